#include "ui/shell/settings_dialog.h"

#include "ui/shell/limits_panel.h"
#include "ui/shell/shortcuts_panel.h"
#include "ui/style/fonts.h"
#include "ui/widgets/behaviour/first_size.h"
#include "ui/widgets/behaviour/font_follower.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDialogButtonBox>
#include <QFormLayout>
#include <QPushButton>
#include <QSpinBox>
#include <QTabWidget>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr QSize kSettingsSize(760, 600);
constexpr int kFontSizeWidth = 110;
constexpr int kSystemFontSize = kSmallestFontSize - 1;  // the spin box's special value

}  // namespace

SettingsDialog::SettingsDialog(WindowSettings settings, const Actions& actions, QWidget* parent)
    : QDialog(parent)
    , m_settings(std::move(settings))
    , m_tabs(new QTabWidget(this))
    , m_theme(new QComboBox(this))
    , m_fontSize(new QSpinBox(this))
    , m_rowLength(new QComboBox(this))
    , m_decimalOffsets(new QCheckBox(tr("Decimal offsets"), this))
    , m_shortcuts(new ShortcutsPanel(actions.shortcuts(), this))
    , m_limits(new LimitsPanel(m_settings.limits, this)) {
    setWindowTitle(tr("Settings"));
    m_tabs->setAccessibleName(tr("Settings"));
    m_tabs->addTab(makeAppearance(actions), tr("Appearance"));
    m_tabs->addTab(m_shortcuts, tr("Shortcuts"));
    m_tabs->addTab(m_limits, tr("Limits"));
    showAppearance(m_settings);
    auto* buttons =
        new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel | QDialogButtonBox::RestoreDefaults, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    connect(buttons->button(QDialogButtonBox::RestoreDefaults), &QPushButton::clicked, this,
            &SettingsDialog::restoreDefaults);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_tabs, 1);
    layout->addWidget(buttons);
    resize(firstSize(kSettingsSize, *this));
}

QWidget* SettingsDialog::makeAppearance(const Actions& actions) {
    for (const auto& [theme, id] : kThemeActions) {
        m_theme->addItem(actions.action(id)->text(), static_cast<int>(theme));
    }
    m_fontSize->setRange(kSystemFontSize, kLargestFontSize);
    m_fontSize->setSpecialValueText(tr("System"));
    m_fontSize->setSuffix(tr(" px"));
    followFontWidth(*m_fontSize, kFontSizeWidth);
    for (const int length : kHexRowLengths) {
        m_rowLength->addItem(QString::number(length), length);
    }
    m_rowLength->addItem(tr("Fit to width"), 0);
    auto* page = new QWidget(this);
    auto* form = new QFormLayout(page);
    form->setFieldGrowthPolicy(QFormLayout::FieldsStayAtSizeHint);
    const auto addRow = [form](const QString& label, QWidget* field) {
        field->setAccessibleName(label);
        form->addRow(label, field);
    };
    addRow(tr("Theme"), m_theme);
    addRow(tr("Font size"), m_fontSize);
    addRow(tr("Bytes per row"), m_rowLength);
    form->addRow(QString(), m_decimalOffsets);
    return page;
}

void SettingsDialog::showAppearance(const WindowSettings& settings) {
    m_theme->setCurrentIndex(m_theme->findData(static_cast<int>(settings.theme)));
    m_fontSize->setValue(settings.fontSize);
    m_rowLength->setCurrentIndex(m_rowLength->findData(settings.hex.columns));
    m_decimalOffsets->setChecked(settings.hex.offsets == HexOffsets::Decimal);
}

void SettingsDialog::restoreDefaults() {
    if (m_tabs->currentWidget() == m_shortcuts) {
        m_shortcuts->restoreDefaults();
    } else if (m_tabs->currentWidget() == m_limits) {
        m_limits->restoreDefaults();
    } else {
        showAppearance({});
    }
}

void SettingsDialog::showTab(Tab tab) {
    m_tabs->setCurrentIndex(static_cast<int>(tab));
}

WindowSettings SettingsDialog::settings() const {
    WindowSettings edited = m_settings;
    edited.theme = static_cast<Theme>(m_theme->currentData().toInt());
    edited.fontSize = m_fontSize->value() == kSystemFontSize ? 0 : m_fontSize->value();
    edited.hex = {m_rowLength->currentData().toInt(),
                  m_decimalOffsets->isChecked() ? HexOffsets::Decimal : HexOffsets::Hex};
    edited.shortcuts = m_shortcuts->changed(m_settings.shortcuts);
    edited.limits = m_limits->limits();
    return edited;
}

}  // namespace brokerscope
