#include "ui/pages/cluster/scenario_details.h"

#include "ui/inspector/inspector.h"
#include "ui/parts/cited_field.h"
#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QComboBox>
#include <QLabel>
#include <QVBoxLayout>

namespace brokerscope {
namespace {

constexpr int kRequestSide = 0;
constexpr int kResponseSide = 1;

QString detailsHtml(const std::vector<std::string>& lines) {
    QString rows;
    for (const std::string& line : lines) {
        const QString text = QString::fromStdString(line).toHtmlEscaped();
        rows += QStringLiteral("<tr><td style='white-space:pre'><b>%1</b>  </td><td>%2</td></tr>")
                    .arg(text.section(u':', 0, 0), text.section(u':', 1));
    }
    return QStringLiteral("<table>%1</table>").arg(rows);
}

}  // namespace

ScenarioDetails::ScenarioDetails(ReadingContext reading, QWidget* parent)
    : QWidget(parent)
    , m_reading(std::move(reading))
    , m_text(new QLabel(this))
    , m_steps(new QComboBox(this))
    , m_side(new SegmentedControl({tr("Request"), tr("Response")}, this))
    , m_inspector(new Inspector(m_reading.registry(), this)) {
    m_text->setObjectName(QStringLiteral("scenarioDetails"));
    m_text->setTextFormat(Qt::RichText);
    m_text->setWordWrap(true);
    m_text->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_side->setAccessibleName(tr("Side of the exchange"));
    connect(m_side, &SegmentedControl::currentIndexChanged, this, &ScenarioDetails::showSide);
    m_steps->setAccessibleName(tr("Step"));
    connect(m_steps, &QComboBox::activated, this, &ScenarioDetails::showStep);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_text);
    auto* selectors = new QHBoxLayout();
    selectors->addWidget(m_steps, 1);
    selectors->addWidget(m_side);
    layout->addLayout(selectors);
    layout->addWidget(m_inspector, 1);
}

void ScenarioDetails::showScenario(const Scenario* scenario, const ScenarioResult* result) {
    if (result != nullptr) {
        m_text->setText(detailsHtml(scenarioDetails(*result)));
        m_inspector->setEmptyText(tr("No request or response"));
    } else if (scenario != nullptr) {
        m_text->setText(detailsHtml({"Rule: " + scenario->rule, "If broken: " + scenario->consequence}));
        m_inspector->setEmptyText(tr("Run the scenarios to test whether this broker behaves like Apache Kafka"));
    } else {
        m_text->clear();
        m_inspector->setEmptyText(tr("Select a scenario"));
    }
    m_result = result != nullptr ? *result : ScenarioResult();
    m_steps->clear();
    for (const auto& [name, sent] : m_result.exchanges) {
        m_steps->addItem(tr("Step %1: %2").arg(m_steps->count() + 1).arg(QString::fromStdString(name)));
        if (m_result.evidence && sent.exchange == m_result.evidence->exchange) {
            m_steps->setCurrentIndex(m_steps->count() - 1);
        }
    }
    m_steps->setVisible(m_steps->count() > 0);
    showStep();
    if (!m_result.field.empty()) {
        selectCitedField(*m_inspector, QString::fromStdString(m_result.field));
    }
}

void ScenarioDetails::showStep() {
    m_documents = {};
    if (m_steps->currentIndex() >= 0) {
        const SendResult& sent = m_result.exchanges[static_cast<std::size_t>(m_steps->currentIndex())].second;
        m_documents = documentsOf(m_reading, *sent.exchange, {sent.request, sent.response});
    }
    m_side->setVisible(m_documents.request != nullptr);
    m_side->setItemEnabled(kResponseSide, m_documents.response != nullptr);
    m_side->setCurrentIndex(m_documents.response != nullptr ? kResponseSide : kRequestSide);
    showSide();
}

void ScenarioDetails::showSide() {
    const bool isResponse = m_side->currentIndex() == kResponseSide;
    m_inspector->setDocument(isResponse ? m_documents.response : m_documents.request);
    m_inspector->titleBar().setHeading(m_documents.request != nullptr ? m_side->items().at(m_side->currentIndex())
                                                                      : QString());
}

}  // namespace brokerscope
