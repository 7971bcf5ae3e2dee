#include "ui/pages/groups/log_findings_view.h"

#include "ui/pages/groups/source_texts.h"
#include "ui/parts/findings_panel.h"
#include "ui/parts/log_excerpt_view.h"
#include "ui/style/metrics.h"

#include <QPushButton>
#include <QVBoxLayout>

namespace brokerscope {

LogFindingsView::LogFindingsView(QWidget* parent)
    : QWidget(parent)
    , m_panel(new FindingsPanel(this))
    , m_lines(new LogExcerptView(this))
    , m_sources(new QLabel(this))
    , m_back(new QPushButton(tr("Show groups"), this)) {
    m_panel->setStandalone();
    m_sources->setTextFormat(Qt::PlainText);
    m_sources->setForegroundRole(QPalette::PlaceholderText);
    m_sources->setWordWrap(true);
    auto* top = new QHBoxLayout;
    top->addWidget(m_sources, 1);
    top->addWidget(m_back);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addLayout(top);
    layout->addWidget(m_panel);
    layout->addWidget(m_lines, 1);
    connect(m_back, &QPushButton::clicked, this, [this] { setRequested(false); });
    connect(m_panel, &FindingsPanel::selectionChanged, this, &LogFindingsView::showCitedLine);
    connect(m_panel, &FindingsPanel::evidenceChosen, this, &LogFindingsView::showCitation);
    hide();
}

void LogFindingsView::setFeed(InvestigationFeed* feed) {
    if (m_feed) {
        m_feed->disconnect(this);
    }
    m_feed = feed != nullptr && !feed->isLive() ? feed : nullptr;
    m_isRequested = false;
    if (m_feed) {
        connect(m_feed, &InvestigationFeed::changed, this, &LogFindingsView::showSnapshot);
    }
    showSnapshot();
}

bool LogFindingsView::isAvailable() const {
    const auto findings = m_feed ? m_feed->snapshot().findings : nullptr;
    return findings != nullptr && m_feed->snapshot().files.exchanges == 0 &&
           std::ranges::any_of(*findings, [](const Finding& finding) { return !finding.lines.empty(); });
}

bool LogFindingsView::hasGroups() const {
    return m_feed && m_feed->snapshot().groups != nullptr && !m_feed->snapshot().groups->empty();
}

bool LogFindingsView::isActive() const {
    return isAvailable() && (m_isRequested || !hasGroups());
}

void LogFindingsView::setRequested(bool isRequested) {
    m_isRequested = isRequested;
    showSnapshot();
}

void LogFindingsView::showSnapshot() {
    m_panel->setFindings(isActive() ? m_feed->snapshot().findings : nullptr);
    m_sources->setText(isActive() ? sourceActivityText(*m_feed) + u' ' + sourceNoticesText(*m_feed) : QString());
    m_back->setVisible(hasGroups());
    setVisible(isActive());
    Q_EMIT activeChanged();
}

void LogFindingsView::showCitedLine() {
    const Finding finding = m_panel->selected();
    const Citation* cited = mainCitation(finding);
    showCitation(cited != nullptr ? *cited : Citation());
}

void LogFindingsView::showCitation(const Citation& citation) {
    if (const auto& line = citation.place.line; line != nullptr && m_feed) {
        const auto& saved = m_feed->sources().files.firstSaved;
        m_lines->showLine(*line, saved ? saved->lineOf(*line) : std::nullopt);
    } else {
        m_lines->clear();
    }
}

}  // namespace brokerscope
