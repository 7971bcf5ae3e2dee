#include "ui/pages/traffic/colour_rules_dialog.h"

#include "ui/parts/filter_field.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/tint_box.h"

#include <QDialogButtonBox>
#include <QGridLayout>
#include <QLabel>

namespace brokerscope {

ColourRulesDialog::ColourRulesDialog(const SchemaRegistry& registry, const std::vector<ColourRule>& rules,
                                     QWidget* parent)
    : QDialog(parent), m_registry(registry), m_grid(new QGridLayout), m_messages(new MessageBar(this)) {
    setWindowTitle(tr("Colour rules"));
    for (const ColourRule& rule : rules) {
        addLine(rule.text, rule.tint);
    }
    addLine({}, static_cast<int>(rules.size()) + 1);  // the first tint is close to the selection's
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Ok | QDialogButtonBox::Cancel, this);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(new QLabel(
        tr("A row takes the colour of the first matching filter. Clear a filter to remove its rule."), this));
    layout->addLayout(m_grid);
    layout->addWidget(m_messages);
    layout->addStretch(1);
    layout->addWidget(buttons);
    m_lines.back().first->setFocus();
}

void ColourRulesDialog::addLine(const QString& text, int tint) {
    auto* filter = new FilterField(tr("Filter, such as latency>100ms"), trafficVocabulary(m_registry), this);
    filter->setText(text);
    QComboBox* colour = makeTintBox(this);
    colour->setCurrentIndex(tint % colour->count());
    if (!m_lines.empty()) {
        setTabOrder(m_lines.back().second, filter);
        setTabOrder(filter, colour);
    }
    m_grid->addWidget(filter, static_cast<int>(m_lines.size()), 0);
    m_grid->addWidget(colour, static_cast<int>(m_lines.size()), 1);
    m_lines.emplace_back(filter, colour);
    connect(filter, &QLineEdit::textChanged, this, [this, filter] {
        if (filter == m_lines.back().first) {
            addLine({}, static_cast<int>(m_lines.size()) + 1);
        }
    });
}

void ColourRulesDialog::accept() {
    std::vector<ColourRule> rules;
    for (const auto& [filter, colour] : m_lines) {
        if (auto rule = ColourRule::parse(m_registry, filter->text(), colour->currentIndex())) {
            rules.push_back(std::move(*rule));
        } else if (!filter->text().trimmed().isEmpty()) {
            m_messages->showMessage(StatusKind::Error, QString::fromStdString(rule.error().text()));
            filter->setFocus();
            return;
        }
    }
    Q_EMIT rulesChosen(rules);
    QDialog::accept();
}

}  // namespace brokerscope
