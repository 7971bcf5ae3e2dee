#include "ui/pages/traffic/findings_panel.h"

#include "ui/forms/severity_kind.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/widgets/font_follower.h"
#include "ui/widgets/list_placeholder.h"
#include "ui/widgets/status_kind.h"
#include "ui/widgets/text_table.h"

#include <QHBoxLayout>
#include <QLabel>
#include <QTableView>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kFindingsTableHeight = 124;

}  // namespace

FindingsPanel::FindingsPanel(ReadingContext context, QWidget* parent)
    : QFrame(parent)
    , m_analysis(new StoreFindings(std::move(context), this))
    , m_model(new TextTable({tr("Finding"), tr("Subject"), tr("Details")}, 0, 0, this))
    , m_table(m_model->makeView(tr("Findings"), this))
    , m_advice(new QLabel(this))
    , m_evidence(new QLabel(this))
    , m_links(new FindingLinks(this)) {
    connect(m_analysis, &StoreFindings::analysed, this, &FindingsPanel::showFindings);
    setFrameShape(QFrame::StyledPanel);
    followFont(*m_table, [this] { m_table->setFixedHeight(scaledToFont(kFindingsTableHeight)); });
    new ListPlaceholder(*m_table, tr("No findings"));
    m_advice->setWordWrap(true);
    m_advice->setTextFormat(Qt::PlainText);
    m_advice->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_evidence->setTextFormat(Qt::RichText);
    m_evidence->setTextInteractionFlags(Qt::LinksAccessibleByMouse | Qt::LinksAccessibleByKeyboard);
    m_evidence->setAccessibleName(tr("Evidence"));
    connect(m_evidence, &QLabel::linkActivated, this,
            [this](const QString& id) { Q_EMIT evidenceChosen(id.toULongLong()); });
    m_table->setFrameShape(QFrame::NoFrame);
    auto* details = new QHBoxLayout;
    details->setContentsMargins(Metrics::Spacing, 0, Metrics::Spacing, Metrics::Spacing);
    details->addWidget(m_advice, 1);
    details->addWidget(m_links);
    details->addSpacing(Metrics::Margin);
    details->addWidget(m_evidence);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(1, 1, 1, 1);
    layout->addWidget(m_table);
    layout->addLayout(details);
    connect(m_table->selectionModel(), &QItemSelectionModel::currentRowChanged, this, &FindingsPanel::showSelected);
}

void FindingsPanel::showFindings(std::vector<Finding> findings) {
    if (findings == m_findings) {
        return;
    }
    const int before = m_table->currentIndex().row();
    const auto same = std::ranges::find_if(findings, [&](const Finding& finding) {
        const Finding* selected = before >= 0 ? &m_findings[static_cast<std::size_t>(before)] : nullptr;
        return selected != nullptr && finding.code == selected->code && finding.subject == selected->subject &&
               finding.cause == selected->cause;
    });
    const int selected = same != findings.end() ? static_cast<int>(same - findings.begin()) : 0;
    m_findings = std::move(findings);
    std::vector<QStringList> rows;
    for (const Finding& finding : m_findings) {
        rows.push_back({QString::fromStdString(finding.code), QString::fromStdString(finding.subject.toString()),
                        QString::fromStdString(finding.message) +
                            (finding.certainty == Certainty::Inferred ? tr(" (inferred)") : QString())});
    }
    m_model->setTexts(rows);
    for (int row = 0; row < m_model->rowCount(); ++row) {
        const StatusKind kind = kindOf(m_findings[static_cast<std::size_t>(row)].severity);
        m_model->item(row)->setIcon(icon(statusIconName(kind), statusIconRole(kind)));
        m_model->item(row)->setAccessibleDescription(statusName(kind));
    }
    if (selected != before) {
        m_table->setCurrentIndex(m_model->index(selected, 0));
    }
    showSelected();
    Q_EMIT findingsChanged();
}

Finding FindingsPanel::selected() const {
    const auto row = static_cast<std::size_t>(m_table->currentIndex().row());
    return row < m_findings.size() ? m_findings[row] : Finding();
}

void FindingsPanel::showSelected() {
    const Finding finding = selected();
    m_links->setFinding(finding);
    m_advice->setText(QString::fromStdString(finding.advice));
    QStringList links;
    for (const std::uint64_t number : finding.evidence) {
        links.append(QStringLiteral("<a href=\"%1\">%1</a>").arg(number));
    }
    m_evidence->setText(links.isEmpty() ? QString()
                                        : tr("Evidence: exchange %1").arg(links.join(QStringLiteral(", "))));
}

}  // namespace brokerscope
