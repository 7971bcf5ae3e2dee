#include "ui/pages/compose/preview_pane.h"

#include "ui/models/base/value_format.h"
#include "ui/style/destructive_button.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/maximize_button.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/text_table.h"
#include "ui/widgets/title_bar.h"
#include <QBoxLayout>
#include <QHeaderView>
#include <QKeyEvent>

namespace brokerscope {
namespace {

enum EffectColumn : std::uint8_t { EffectResource, EffectName, EffectFrom, EffectTo, EffectNote, EffectColumnCount };
constexpr std::size_t kMaxEffectRows = 5000;

QString effectCellText(const std::string& text) {
    return visibleText(QString::fromStdString(text));
}

// "7 days" for a setting in milliseconds, where that is exact. The tooltip has the number.
QString effectValueText(const std::string& name, const EffectValue& value) {
    if (!value) {
        return PreviewPane::tr("(none)");
    }
    constexpr qint64 kHourMs = 3'600'000;
    constexpr qint64 kDayMs = 24 * kHourMs;
    const qint64 ms = name.ends_with(".ms") ? QString::fromStdString(*value).toLongLong() : 0;
    if (ms == -1 && name == "retention.ms") {
        return PreviewPane::tr("-1 (forever)");
    }
    if (ms <= 0) {
        return value->empty() ? PreviewPane::tr("(empty)") : effectCellText(*value);
    }
    if (ms % kHourMs != 0) {
        return PreviewPane::tr("%1 ms").arg(ms);
    }
    return ms % kDayMs == 0 ? countText(ms / kDayMs, PreviewPane::tr("day"), PreviewPane::tr("days"))
                            : PreviewPane::tr("%1 h").arg(ms / kHourMs);
}

}  // namespace

PreviewPane::PreviewPane(QWidget* parent)
    : QFrame(parent)
    , m_banner(new MessageBar(this))
    , m_effects(new TextTable({tr("Resource"), tr("Name"), tr("Now"), tr("After"), tr("Note")}, 0, 0, this))
    , m_table(m_effects->makeView(tr("Effects of the request"), this))
    , m_destination(new QLabel(this))
    , m_send(new QPushButton(this))
    , m_waiver(new QCheckBox(tr("Don't ask again"), this))
    , m_incremental(new QLabel(this)) {
    setFrameShape(QFrame::StyledPanel);
    setAutoFillBackground(true);
    setBackgroundRole(QPalette::Base);
    auto* title = new TitleBar(tr("Before you send"), TitleBar::Height::Panel, this);
    title->addAfter(new MaximizeButton(*this));
    m_banner->hideCloseButton();
    m_table->setFrameShape(QFrame::NoFrame);
    m_table->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored);
    m_table->setTextElideMode(Qt::ElideMiddle);
    m_table->horizontalHeader()->setSectionResizeMode(QHeaderView::Interactive);
    m_destination->setWordWrap(true);
    m_destination->setForegroundRole(QPalette::PlaceholderText);
    m_send->setDefault(true);
    m_incremental->setTextFormat(Qt::RichText);
    m_incremental->setWordWrap(true);
    m_incremental->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_incremental->setText(
        QStringLiteral("<a href='#'>%1</a>").arg(tr("Keep the other settings, with IncrementalAlterConfigs")));
    auto* cancel = new QPushButton(tr("Cancel"), this);
    setTabOrder(m_send, cancel);
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_send);
    buttons->addWidget(cancel);
    buttons->addWidget(m_waiver, 1);
    auto* footer = new QVBoxLayout;
    footer->setContentsMargins(Metrics::Spacing, Metrics::Spacing / 2, Metrics::Spacing, Metrics::Spacing);
    footer->setSpacing(Metrics::Spacing);
    footer->addWidget(m_incremental);
    footer->addWidget(m_destination);
    footer->addLayout(buttons);  // last, so that they stay in place when the preview arrives
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->setSpacing(0);
    layout->addWidget(title);
    layout->addWidget(m_banner);
    layout->addWidget(m_table, 1);
    layout->addLayout(footer);
    connect(cancel, &QPushButton::clicked, this, &PreviewPane::cancelled);
    connect(m_incremental, &QLabel::linkActivated, this, &PreviewPane::incrementalRequested);
    hide();
}

void PreviewPane::showQuestion(const QString& question, const QString& api, const WritePreview* preview) {
    const WritePreview none;
    const WritePreview& shown = preview != nullptr ? *preview : none;
    QStringList sentences;
    std::ranges::transform(shown.sentences(), std::back_inserter(sentences), effectCellText);
    if (shown.effects.size() > kMaxEffectRows) {
        sentences.append(tr("Only %1 of %2 changes are listed.").arg(kMaxEffectRows).arg(shown.effects.size()));
    }
    const QString action = QString::fromStdString(shown.action);
    const QString resource = effectCellText(shown.onlyResource());
    QString headline = question;
    if (!action.isEmpty()) {
        headline = resource.isEmpty() ? tr("%1?").arg(action) : tr("%1 of %2?").arg(action, resource);
    }
    m_banner->showMessage(StatusKind::Warning, headline,
                          preview != nullptr ? sentences.join(u' ') : tr("Reading the current values…"));
    m_send->setText(action.isEmpty() ? tr("Send %1").arg(api) : action);
    const bool hasImplicit = std::ranges::any_of(shown.effects, &WriteEffect::isImplicit);
    m_send->setProperty(kDestructiveProperty, shown.isIrreversible || hasImplicit);
    m_send->update();
    m_incremental->setVisible(hasImplicit);
    showEffects(shown);
    m_table->setColumnHidden(EffectResource, !action.isEmpty() && !resource.isEmpty());
    fitColumns();
}

void PreviewPane::showEffects(const WritePreview& preview) {
    m_effects->setRowCount(0);
    bool hasValues = false;
    bool hasNotes = false;
    for (const WriteEffect& effect :
         std::span(preview.effects).first(std::min(preview.effects.size(), kMaxEffectRows))) {
        const int row = m_effects->rowCount();
        m_effects->addTexts({effectCellText(effect.resource), effectCellText(effect.name),
                             effectValueText(effect.name, effect.from), effectValueText(effect.name, effect.to),
                             effectCellText(effect.note)});
        int column = 0;
        for (const std::string& whole :
             {effect.resource, effect.name, effect.from.value_or(""), effect.to.value_or(""), effect.note}) {
            m_effects->item(row, column++)->setToolTip(effectCellText(whole));
        }
        if (effect.isImplicit || !effect.to) {
            m_effects->item(row, EffectTo)->setForeground(Palette::of(palette()).error);
            m_effects->item(row, EffectNote)->setForeground(Palette::of(palette()).error);
        }
        hasValues = hasValues || !effect.name.empty();
        hasNotes = hasNotes || !effect.note.empty();
    }
    for (const int column : {EffectName, EffectFrom, EffectTo}) {
        m_table->setColumnHidden(column, !hasValues);
    }
    m_table->setColumnHidden(EffectNote, !hasNotes);
    m_table->horizontalHeader()->setVisible(!preview.effects.empty());
}

// The widest columns give way, so that the new values are never out of sight.
void PreviewPane::fitColumns() {
    QHeaderView* header = m_table->horizontalHeader();
    std::vector<std::pair<int, int>> widths;
    for (int column = 0; column < EffectColumnCount; ++column) {
        if (!m_table->isColumnHidden(column)) {
            const int cells = static_cast<QAbstractItemView*>(m_table)->sizeHintForColumn(column) + 1;
            widths.emplace_back(std::max(cells, header->sectionSizeHint(column)), column);
        }
    }
    std::ranges::sort(widths);
    int room = contentsRect().width() - 2 * Metrics::Spacing;
    int remaining = static_cast<int>(widths.size());
    for (const auto& [wanted, column] : widths) {
        const int given = std::min(wanted, room / remaining--);
        header->resizeSection(column, given);
        room -= given;
    }
}

void PreviewPane::resizeEvent(QResizeEvent* event) {
    QFrame::resizeEvent(event);
    fitColumns();
}

void PreviewPane::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape) {
        Q_EMIT cancelled();
    } else {
        QFrame::keyPressEvent(event);
    }
}

}  // namespace brokerscope
