#include "ui/pages/groups/all_groups_panel.h"

#include "core/groups/events/undated_time.h"
#include "core/text/groups/event_summary.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/timeline_bar.h"
#include "ui/parts/exchanges/titled_panel.h"
#include "ui/parts/group_words.h"
#include "ui/parts/investigation_feed.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"

#include <QLabel>
#include <QSplitter>
#include <QVBoxLayout>
#include <functional>

namespace brokerscope {
namespace {

constexpr int kLanesShare = 430;
constexpr int kEventsShare = 200;

// The starred first, then the worst; of the others, those that rebalanced most.
void sortLanes(std::vector<OverviewView::Lane>& lanes) {
    std::ranges::stable_sort(lanes, {}, [](const OverviewView::Lane& lane) {
        const bool isProblem = lane.health.section() <= GroupHealth::Section::Earlier;
        const bool isEmpty = lane.health.section() == GroupHealth::Section::Empty;
        return isProblem || isEmpty ? std::pair(lane.health.rank(), 0)
                                    : std::pair(GroupHealth().rank(), -lane.health.rebalances);
    });
    std::ranges::stable_partition(lanes, &OverviewView::Lane::isStarred);
}

}  // namespace

AllGroupsPanel::AllGroupsPanel(const GroupsSourceBar& source, QWidget* parent)
    : QWidget(parent)
    , m_bar(new TimelineBar(source, TimelineBar::Scope::AllGroups, this))
    , m_view(new OverviewView(this))
    , m_events(new EventTable(EventTable::Scope::AllGroups, this)) {
    auto* rows = new QSplitter(Qt::Vertical, this);
    rows->addWidget(m_view);
    rows->addWidget(new TitledPanel(tr("Events"), m_events, this));
    rows->setChildrenCollapsible(false);
    rows->setHandleWidth(Metrics::Spacing);
    keepSizes(*rows, "groups/all");
    rows->setSizes({kLanesShare, kEventsShare});
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_bar);
    layout->addWidget(rows, 1);
    m_bar->control(*m_view);
    connect(m_view, &OverviewView::allHistoryWanted, &source, &GroupsSourceBar::allHistoryWanted);
    connect(m_view, &OverviewView::groupOpened, this,
            [this](const QString& group, qint64 timeMs) { Q_EMIT groupOpened(group, timeMs, {}, -1); });
    connect(m_events, &EventTable::rowChosen, this, [this] {
        const EventRow* row = m_events->selectedRow();
        if (row == nullptr || row->event->group.empty()) {
            return;
        }
        const QString group = QString::fromStdString(row->event->group);
        if (row->rebalance != nullptr) {
            Q_EMIT groupOpened(group, row->fromMs(), {}, -1);
        } else {
            Q_EMIT groupOpened(group, momentOfEvent(*row->event), QString::fromStdString(row->event->memberId),
                               row->fromMs());
        }
    });
}

QString AllGroupsPanel::summary() const {
    const EventTextOptions options = textOptionsIn(QTimeZone::systemTimeZone());
    EventSummary summary = eventSummary(tr("All groups").toStdString(), m_events->eventsWithMessages(), true, options);
    if (const QString omission = m_events->omission().text(); !omission.isEmpty()) {
        summary.notes.push_back(omission.toStdString());
    }
    return QString::fromStdString(summaryMarkdown(summary));
}

void AllGroupsPanel::clear() {
    m_hasScale = false;
    m_view->setContent({}, 0, true);
    m_events->clear();
}

void AllGroupsPanel::showGroups(const InvestigationFeed& feed, std::vector<GroupHealth> groups) {
    const InvestigationSnapshot& snapshot = feed.snapshot();
    const std::vector<SharedTimeline> timelines = snapshot.timelinesByName();
    const bool isLive = feed.isLive() || snapshot.files.isFollowing;
    OverviewView::Content content{.brokerEvents = asOutages(snapshot.events->ofCluster),
                                  .brokersKnown = snapshot.brokersKnown,
                                  .beginMs = feed.nowMs(),
                                  .isLive = isLive,
                                  .isPaused = feed.isPaused(),
                                  .history = snapshot.cluster.history};
    ConcludedEvents events = snapshot.events->ofCluster;
    int problems = 0;
    for (GroupHealth& health : groups) {
        problems += health.hasProblem() ? 1 : 0;
        const auto timeline = std::ranges::lower_bound(timelines, health.listing.group, {}, &TimelineSnapshot::group);
        OverviewView::Lane lane{.health = std::move(health)};
        lane.isStarred = m_starred.contains(lane.health.listing.group);
        // Records without timestamps have no place on an axis.
        if (timeline != timelines.end() && (*timeline)->group == lane.health.listing.group &&
            (*timeline)->firstMs > 0 && !isUndated((*timeline)->firstMs)) {
            lane.timeline = *timeline;
            lane.lag = snapshot.latestLag(lane.health.listing.group);
            content.beginMs = std::min(content.beginMs, lane.timeline->firstMs);
        }
        std::ranges::copy_if(snapshot.events->of(lane.health.listing.group), std::back_inserter(events),
                             std::not_fn(&InvestigationEvent::isRoutine));
        content.lanes.push_back(std::move(lane));
    }
    sortLanes(content.lanes);
    QStringList chips;
    if (content.lanes.empty()) {
        chips = {tr("No group matches the filter.")};
    } else if (problems > 0) {
        chips = {problems == 1 ? tr("1 needs attention") : tr("%L1 need attention").arg(problems)};
    }
    m_bar->setGroup(tr("All groups"), chips);
    m_bar->setLive(isLive);
    m_bar->setPaused(feed.isPaused());
    m_view->setContent(std::move(content), feed.nowMs(), !m_hasScale);
    m_hasScale = !feed.isReading();
    m_events->setContent({.events = std::move(events), .timelines = timelines});
}

}  // namespace brokerscope
