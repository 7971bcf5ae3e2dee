#include "ui/pages/groups/group_panel.h"

#include "core/text/formats/assignment_text.h"
#include "core/text/groups/group_situation.h"
#include "ui/charts/line_chart.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/groups/timeline_bar.h"
#include "ui/parts/group_words.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"

#include <QEvent>
#include <QLabel>
#include <QSplitter>
#include <QVBoxLayout>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr double kMaxTimelineShare = 0.635;
constexpr int kMinTablesHeight = 170;  // less than the evidence inspector asks for: the timeline comes first

}  // namespace

GroupPanel::GroupPanel(const SchemaRegistry& registry, const GroupsSourceBar& source, QWidget* parent)
    : QWidget(parent)
    , m_rows(new QSplitter(Qt::Vertical, this))
    , m_above(new QWidget(this))
    , m_bar(new TimelineBar(source, TimelineBar::Scope::OneGroup, this))
    , m_problemBar(new MessageBar(this))
    , m_situation(new QLabel(this))
    , m_view(new TimelineView(this))
    , m_noData(new EmptyPage({}, {}, {}, {}, this))
    , m_lag(new LineChart(tr("Total lag"), this))
    , m_sources(new QLabel(this))
    , m_tables(new GroupTables(registry, this)) {
    m_situation->setTextFormat(Qt::PlainText);
    m_situation->setWordWrap(true);
    m_situation->hide();
    m_sources->setTextFormat(Qt::PlainText);
    m_sources->setForegroundRole(QPalette::PlaceholderText);
    m_sources->setWordWrap(true);
    m_tables->setMinimumHeight(kMinTablesHeight);
    auto* charts = new QVBoxLayout;
    charts->setSpacing(0);
    charts->addWidget(m_view, 1);
    charts->addWidget(m_noData, 1);
    charts->addWidget(m_lag);
    auto* above = new QVBoxLayout(m_above);
    above->setContentsMargins(0, 0, 0, 0);
    above->setSpacing(Metrics::Spacing / 2);
    above->addLayout(charts, 1);
    // These appear by themselves, and would push the timeline down from above it.
    above->addWidget(m_problemBar);
    above->addWidget(m_situation);
    above->addWidget(m_sources);
    m_rows->addWidget(m_above);
    m_rows->addWidget(m_tables);
    m_rows->setChildrenCollapsible(false);
    m_rows->setHandleWidth(Metrics::Spacing);
    keepSizes(*m_rows, "groups/rows");
    m_rows->installEventFilter(this);
    m_above->installEventFilter(this);
    m_tables->installEventFilter(this);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_bar);
    layout->addWidget(m_rows, 1);
    connectParts();
}

void GroupPanel::connectParts() {
    m_bar->control(*m_view);
    connect(m_rows, &QSplitter::splitterMoved, this, [this] { m_isDragged = true; });
    connect(m_view, &TimelineView::rangeChanged, m_lag, [this] {
        m_lag->showTime(m_view->scale().fromMs(), m_view->scale().toMs(), m_view->timeLeft(),
                        std::max(1, m_view->width() - m_view->timeRight()));
    });
    connect(m_tables, &GroupTables::maximizeToggled, m_above, &QWidget::setHidden);
    connect(m_tables, &GroupTables::stepWanted, m_view, &TimelineView::goToRebalance);
    connect(m_tables, &GroupTables::legendToggled, m_view, &TimelineView::setLegendVisible);
    connect(m_tables, &GroupTables::memberChosen, m_view, [this](std::uint32_t member) {
        m_view->selectRow({LaneKind::Member, member});
    });
    connect(m_tables, &GroupTables::partitionChosen, m_view, [this](std::uint32_t partition) {
        if (!m_view->rows().arePartitionsOpen()) {
            m_view->setPartitionsOpen(true);
        }
        m_view->selectRow({LaneKind::Partition, partition});
    });
}

void GroupPanel::showSituation(const TimelineSnapshot* timeline) {
    QStringList lines;
    if (timeline != nullptr) {
        for (const std::string& line : groupSituation(*timeline, textOptionsIn(QTimeZone::systemTimeZone()))) {
            lines.append(QString::fromStdString(escapedName(line)));
        }
    }
    m_situation->setText(lines.join(u'\n'));
    m_situation->setVisible(!lines.isEmpty());
}

void GroupPanel::fitTimeline() {
    m_wantedHeight = 0;
    growTimeline();
}

void GroupPanel::growTimeline() {
    if (m_isDragged || m_above->isHidden()) {
        return;
    }
    m_above->layout()->activate();  // Qt updates its hint later, and not at all while the page is hidden
    m_wantedHeight = std::max(m_wantedHeight, m_above->sizeHint().height());
    const int room = m_rows->height() - m_rows->handleWidth();
    const int height = std::min(m_wantedHeight, static_cast<int>(room * kMaxTimelineShare));
    m_rows->setSizes({height, room - height});
}

bool GroupPanel::eventFilter(QObject* watched, QEvent* event) {
    const QEvent::Type type = event->type();
    const bool isWanted = watched == m_above && type == QEvent::LayoutRequest && !m_tables->underMouse();
    if (isWanted || (watched == m_rows && type == QEvent::Resize) || (watched == m_tables && type == QEvent::Leave)) {
        growTimeline();
    }
    return QWidget::eventFilter(watched, event);
}

}  // namespace brokerscope
