#include "ui/pages/groups/groups_page.h"

#include "core/groups/timeline/member_names.h"
#include "core/workbench/groups/watched_cluster.h"
#include "ui/charts/line_chart.h"
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/sequence_view.h"
#include "ui/pages/groups/events_period.h"
#include "ui/pages/groups/group_facts.h"
#include "ui/pages/groups/group_lags.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/log_findings_view.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/source_texts.h"
#include "ui/pages/groups/timeline_export.h"
#include "ui/pages/groups/timeline_tips.h"
#include "ui/pages/groups/unlisted_findings_bar.h"
#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QPushButton>
#include <QShowEvent>
#include <QSplitter>
#include <QStackedWidget>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kGroupListWidth = 206;
constexpr int kLeastListWidth = 200;
constexpr int kGroupWidth = 1000;
constexpr std::int64_t kRefreshMs = 500;  // countdowns
constexpr std::int64_t kListMs = 5'000;   // verdicts and findings age
constexpr std::int64_t kFastListMs = 1'000;

// A frame costs milliseconds, so an overview in which nothing happens advances only with each snapshot.
std::chrono::milliseconds frameInterval(const TimelineView& view) {
    constexpr std::int64_t kMinOverviewSpanMs = 50'000;
    constexpr std::chrono::milliseconds kZoomedIn{16};
    constexpr std::chrono::milliseconds kRebalancing{250};
    constexpr std::chrono::milliseconds kWithoutSnapshots{1'500};
    if (view.shown() == nullptr) {
        return kWithoutSnapshots;
    }
    if (view.scale().isFollowing() && view.scale().toMs() - view.scale().fromMs() < kMinOverviewSpanMs) {
        return kZoomedIn;
    }
    const RebalanceList& rebalances = view.shown()->rebalances;
    return !rebalances.empty() && rebalances.back().span.toMs == kStillGoing ? kRebalancing : kWithoutSnapshots;
}

}  // namespace

GroupsPage::GroupsPage(const SchemaRegistry& registry, QWidget* parent)
    : QWidget(parent)
    , m_timelines(new GroupTimelines(this))
    , m_messages(new MessageBar(this))
    , m_unlisted(new UnlistedFindingsBar(this))
    , m_logFindings(new LogFindingsView(this))
    , m_panels(new QStackedWidget(this))
    , m_columns(new QSplitter(Qt::Horizontal, this))
    , m_empty(new EmptyPage(QStringLiteral("groups"), tr("No groups yet"), {}, {}, this))
    , m_ticker(new QTimer(this))
    , m_idleText(tr("See each consumer group's members, partition assignments and rebalances on a timeline. Connect to "
                    "a broker, or open text logs, a capture, a recording or a __consumer_offsets segment."))
    , m_idleAction(tr("Connect…")) {
    m_columns->addWidget(makeList());
    m_panel = new GroupPanel(registry, *m_sourceBar, this);
    m_events = new GroupEvents(*m_panel, this);
    m_evidence = new GroupEvidence(m_selection, timeline(), tables(), this);
    m_allGroups = new AllGroupsPanel(*m_sourceBar, this);
    m_panels->addWidget(m_panel);
    m_panels->addWidget(m_allGroups);
    m_columns->addWidget(m_panels);
    m_columns->setChildrenCollapsible(false);
    m_columns->setHandleWidth(Metrics::Spacing);
    m_columns->setStretchFactor(1, 1);
    keepSizes(*m_columns, "groups/columns");
    m_columns->setSizes({kGroupListWidth, kGroupWidth});
    connect(m_empty, &EmptyPage::actionWanted, this,
            [this] { Q_EMIT m_feed && !m_hasList ? m_sourceBar->cancelWanted() : actionWanted(); });
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(Metrics::Margin, Metrics::Spacing, Metrics::Margin, Metrics::Margin);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_messages);
    layout->addWidget(m_unlisted);
    m_unlisted->setNarrow();
    layout->addWidget(m_columns, 1);
    layout->addWidget(m_empty, 1);
    layout->addWidget(m_logFindings, 1);
    setUpTimeline();
    setUpTables();
    const auto reloadEvents = [this] { showsAllGroups() ? refreshAllGroups() : refreshStory(); };
    followPeriod(timeline(), details().events(), reloadEvents);
    followPeriod(m_allGroups->view(), m_allGroups->events(), reloadEvents);
    connect(&timeline(), &TimeView::pointerMoved, &lag(), &LineChart::showValueAt);
    connect(m_ticker, &QTimer::timeout, this, &GroupsPage::tick);
    connect(m_unlisted, &UnlistedFindingsBar::findingsWanted, this, &GroupsPage::allFindingsWanted);
    connect(m_logFindings, &LogFindingsView::activeChanged, this, &GroupsPage::updateShown);
    updateShown();
}

QWidget* GroupsPage::makeList() {
    auto* side = new QWidget(this);
    side->setMinimumWidth(kLeastListWidth);
    m_picker = new GroupPicker(side);
    m_sourceBar = new GroupsSourceBar(side);
    connect(m_picker, &GroupPicker::chosen, this, &GroupsPage::showChosen);
    connect(m_picker, &GroupPicker::allGroupsChosen, this, [this] { showChosen({}); });
    connect(m_picker, &GroupPicker::filterChanged, this, &GroupsPage::refreshAllGroups);
    auto* layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_picker, 1);
    layout->addWidget(m_sourceBar);
    return side;
}

void GroupsPage::setUpTimeline() {
    timeline().setWords(timelineWords(timeline(), [this] { return nowMs(); }));
    connect(&timeline(), &TimelineView::rangeChanged, this, [this] {
        if (frameInterval(timeline()) < m_ticker->intervalAsDuration()) {
            m_ticker->setInterval(frameInterval(timeline()));
        }
    });
    connect(&bar(), &TimelineBar::recordsWanted, this, [this] { Q_EMIT recordsWanted(group()); });
    connectSharing(*this);
    connect(&bar(), &TimelineBar::summaryCopyWanted, this, &GroupsPage::copySummary);
    connect(&m_allGroups->bar(), &TimelineBar::summaryCopyWanted, this, &GroupsPage::copySummary);
    connect(&timeline(), &TimelineView::selectionChanged, this, [this] {
        refreshAll();
        m_evidence->follow();
    });
    connect(&timeline(), &TimelineView::evidenceWanted, this, [this] {
        const TopicRecordPlace* record = timeline().evidence() ? nullptr : details().record();
        record != nullptr ? Q_EMIT details().recordWanted(*record) : tables().setTable(GroupTables::Table::Evidence);
    });
}

void GroupsPage::setUpTables() {
    connect(m_picker, &GroupPicker::groupActivated, this, [this] {
        if (showsAllGroups()) {
            m_allGroups->view().setFocus();
            return;
        }
        const std::optional<InvestigationEvent> present = m_events->presentEvent();
        if (!present || !present->needsAttention) {
            timeline().setFocus();
            return;
        }
        tables().setTable(GroupTables::Table::Details);
        m_events->select(*present);
        details().events().table().setFocus();
    });
    connect(&details(), &GroupDetails::evidenceWanted, this,
            [this](const auto& evidence) { m_evidence->request(evidence); });
    connect(&details(), &GroupDetails::summaryWanted, this,
            [this] { QGuiApplication::clipboard()->setText(m_events->summaryOfDetails()); });
    connect(m_events, &GroupEvents::selectionChanged, this, &GroupsPage::refreshAll);
    connect(&tables(), &GroupTables::tableChanged, m_evidence, &GroupEvidence::follow);
    connect(&tables(), &GroupTables::pathHovered, this, &GroupsPage::pathHovered);
    connect(m_timelines, &GroupTimelines::changed, this, &GroupsPage::takeChanges);
    connect(m_timelines, &GroupTimelines::concluded, this, [this](const std::vector<TimelineEvent>& events) {
        for (const TimelineEvent& event : events) {
            if (const QString news =
                    m_feed && m_feed->isLive() ? m_timelines->rebalanceNews(event, m_feed->nowMs()) : QString();
                !news.isEmpty()) {
                Q_EMIT rebalanceBegan(QString::fromStdString(event.group), news);
            }
        }
    });
}

void GroupsPage::showOutages() {
    ConcludedEvents outages;
    if (m_feed) {
        outages = asOutages(m_feed->snapshot().events->reaching(m_selection.group()));
    }
    timeline().setBrokerEvents(std::move(outages));
}

void GroupsPage::copySummary() const {
    if (const QString summary = showsAllGroups() ? m_allGroups->summary() : m_events->summary(); !summary.isEmpty()) {
        QGuiApplication::clipboard()->setText(summary);
    }
}

void GroupsPage::setFeed(InvestigationFeed* feed) {
    if (m_feed) {
        m_feed->disconnect(this);
    }
    // Views first: they must not look at what goes.
    m_selection.clear();
    showGroup();
    m_timelines->clear();
    m_picker->setGroups({});
    model().setLive(feed != nullptr && feed->isLive());
    m_allGroups->clear();
    m_range = {};
    m_hasList = false;
    m_assessor.cancel();
    m_empty->clearProblem();
    m_refreshedMs = 0;
    m_feed = feed;
    m_messages->clear();
    m_panel->sources().hide();
    m_panel->sources().setText(feed != nullptr ? feed->name() : QString());
    if (m_feed) {
        connect(m_feed, &InvestigationFeed::changed, this, &GroupsPage::showSnapshot);
        connect(m_feed, &QObject::destroyed, this, [this] { setFeed(nullptr); });
        m_feed->start();
        const InvestigationSnapshot& known = m_feed->snapshot();
        m_timelines->take({known.timelinesByName(), {}});
        showFailure(known.failure());
        if (known.groups != nullptr) {
            takeListings(known.groupsWithLag());
            showSources();
        }
        if (known.isFinished) {
            showFinished();
        }
    }
    tables().sequence().setExchanges(m_feed ? m_feed->exchanges() : nullptr);
    m_logFindings->setFeed(m_feed);
}

void GroupsPage::showSnapshot(const InvestigationSnapshot& before) {
    const InvestigationSnapshot& now = m_feed->snapshot();
    if (now.groups != before.groups) {
        takeListings(now.groupsWithLag());
    }
    takeLags(now.newLags);
    tables().setSettings(now.settings);
    if (now.rebuiltGroups.contains(m_selection.group())) {
        m_now.reset();  // so that it is shown anew
    }
    m_timelines->take(now.news);
    // Only the history shows which group rebalanced last.
    const PastRecordsStatus& history = now.cluster.history;
    if (m_selection.isAutomatic() && history.isComplete && !before.cluster.history.isComplete && !history.isRequested) {
        m_selection.makeProvisional(nowMs());
        takeListings(now.groupsWithLag());
    }
    if (now.events != before.events || now.findings != before.findings || now.groups != before.groups) {
        showOutages();
        updateShown();
        refreshAll();
    }
    const bool togglesPause = now.cluster.pausedMs != before.cluster.pausedMs;
    if (togglesPause && m_now != nullptr) {
        takeChanges({m_selection.group()});
    }
    if (now.groups == before.groups && (now.isFinished || GroupAssessor::isOutdated(before, now))) {
        m_assessor.assess(*m_feed);
    }
    if (now.cluster.listProblem != before.cluster.listProblem) {
        updateShown();
    }
    if (now.failure() != before.failure()) {
        showFailure(now.failure());
    }
    if (now.isFinished) {
        showFinished();
    }
    showSources();
    if (m_ticker->isActive()) {
        tick();
    }
    if (now.isFinished || !now.news.empty()) {
        Q_EMIT loaded();
    }
}

void GroupsPage::showFinished() {
    if (const auto [group, timeout] = m_timelines->loggedTimeout(); timeout != nullptr && m_selection.isAutomatic()) {
        m_picker->choose(QString::fromStdString(group));
        timeline().selectMoment(timeout->timeMs, timeout->member);
    }
    timeline().showAll();
}

void GroupsPage::showSources() {
    bar().setSources(sourceActivityText(*m_feed));
    const QString files = m_feed->isLive() ? QString() : sourceActivityText(*m_feed);
    m_panel->sources().setText((files + u' ' + sourceNoticesText(*m_feed)).simplified());
    const bool isOfOutage = m_feed->isLive() && MessageBar::isReportedOutage(*this, m_panel->sources().text());
    m_panel->sources().setVisible(!m_panel->sources().text().isEmpty() && !isOfOutage);
}

void GroupsPage::showFailure(const std::string& message) {
    if (message.empty()) {
        m_messages->clear();
        m_empty->clearProblem();
        return;
    }
    m_messages->showMessage(StatusKind::Error, QString::fromStdString(message));
    if (m_feed->isLive()) {
        m_messages->markAsEffect();
        m_empty->setProblem(StatusKind::Error, tr("The groups could not be listed."), {}, {});
        connect(m_messages->addAction(tr("Retry")), &QPushButton::clicked, this, [this] {
            Q_EMIT sourceBar().watchingWanted(false);
            Q_EMIT sourceBar().watchingWanted(true);
        });
    }
}

void GroupsPage::takeListings(const std::vector<GroupListing>& groups) {
    m_hasList = true;
    m_assessor.assessNow(*m_feed);
    chooseGroup(QString::fromStdString(m_selection.requested()));
    const GroupSelection::Listing listing{
        .isLive = m_feed->isLive(),
        .hasMembers = std::ranges::any_of(groups, [](const auto& one) { return one.row.members > 0; })};
    if (m_selection.needsAutomatic(listing, nowMs())) {
        m_picker->choose(QString::fromStdString(m_timelines->mostActive(groups)));
        m_selection.markAutomatic(listing, nowMs());
    }
    refreshFacts();
    updateShown();
}

void GroupsPage::chooseGroup(const QString& group) {
    m_selection.request(group.toStdString(), !group.isEmpty() && m_picker->choose(group));
}

// Empty: all groups.
void GroupsPage::showChosen(const QString& group) {
    if (!m_selection.select(group.toStdString())) {
        return;
    }
    if (m_feed) {
        m_feed->select(m_selection.group());
    }
    showGroup();
    refreshAllGroups();
    if (showsAllGroups()) {
        m_allGroups->view().setChosenRange(m_range);
    }
}

void GroupsPage::showGroup() {
    const bool isLive = m_feed && (m_feed->isLive() || m_feed->snapshot().files.isFollowing);
    if (m_panels->currentWidget() == m_allGroups) {
        m_range = m_allGroups->view().chosenRange();
    } else if (timeline().shown() != nullptr) {
        m_range = timeline().chosenRange();
    }
    m_panels->setCurrentWidget(showsAllGroups() ? static_cast<QWidget*>(m_allGroups) : m_panel);
    joinLag();
    showOutages();
    timeline().setTimeline(current(), isLive, m_now);
    timeline().refresh(current(), nowMs(), m_now);
    timeline().setChosenRange(m_range);
    m_events->clear();  // after the timeline, which forgets its events and may have refreshed them
    tables().setSettings(m_feed ? m_feed->snapshot().settings : nullptr);
    tables().setTimeline(current());
    const LagHistory history = m_feed ? m_feed->snapshot().lagOf(m_selection.group()) : LagHistory();
    showLags(lag(), history);
    if (!history.empty()) {
        tables().takeLag(history.back());
    }
    bar().setLive(isLive);
    m_problem.clear();
    refreshAll();
    m_evidence->follow();
    updateShown();
    m_panel->fitTimeline();
}

void GroupsPage::joinLag() {
    m_now.reset();
    if (const SharedTimeline known =
            m_feed && !m_selection.group().empty() ? m_timelines->timeline(m_selection.group()) : nullptr) {
        m_now = std::make_shared<const GroupNow>(known, m_feed->snapshot().latestLag(known->group), m_feed->isLive(),
                                                 m_feed->isPaused());
    }
    lag().setTrend(m_now != nullptr ? m_now->trend() : QString());
}

std::int64_t GroupsPage::nowMs() const {
    const SharedTimeline shown = current();
    const std::int64_t last = shown != nullptr ? shown->lastMs : 0;
    // What other files cover says nothing about this group.
    return m_feed && (m_feed->isLive() || shown == nullptr) ? std::max(last, m_feed->nowMs()) : last;
}

void GroupsPage::takeChanges(const std::vector<std::string>& groups) {
    if (!std::ranges::binary_search(groups, m_selection.group())) {
        return;
    }
    if (m_now == nullptr) {
        // The first that is heard of it.
        showGroup();
        return;
    }
    joinLag();
    timeline().refresh(current(), nowMs(), m_now);
    refreshAll();
}

void GroupsPage::takeLags(const std::vector<GroupLag>& lags) {
    for (const GroupLag& reading : lags) {
        if (reading.group == m_selection.group()) {
            tables().takeLag(reading);
            addLagPoint(lag(), reading);
            lag().setVisible(!lag().isHidden() || reading.lag > 0);
        }
    }
    if (m_now != nullptr && std::ranges::count(lags, m_selection.group(), &GroupLag::group) > 0) {
        takeChanges({m_selection.group()});
    }
}

void GroupsPage::tick() {
    m_ticker->setInterval(frameInterval(timeline()));
    if (!m_feed || !m_feed->isLive()) {
        return;
    }
    const std::int64_t now = m_feed->nowMs();
    if (now - m_refreshedMs >= kRefreshMs) {
        m_refreshedMs = now;
        if (m_feed->cluster() != nullptr) {
            m_feed->cluster()->setVisible(showsAllGroups() ? m_allGroups->view().visibleGroups()
                                                           : m_picker->visibleGroups());
        }
        const bool hasSilence = m_now != nullptr && m_now->firstSilent() != nullptr;
        if (now - m_assessor.assessedMs() >= (showsAllGroups() || hasSilence ? kFastListMs : kListMs)) {
            m_assessor.assess(*m_feed);
        }
        refreshStory();
    }
    timeline().refresh(current(), now, m_now);
}

void GroupsPage::showList(std::vector<GroupHealth> groups) {
    m_picker->setGroups(std::move(groups));
    refreshAllGroups();
}

void GroupsPage::refreshAllGroups() {
    if (m_feed && showsAllGroups()) {
        m_allGroups->showGroups(*m_feed, m_picker->filteredGroups());
    }
}

void GroupsPage::refreshAll() {
    if (window()->isMinimized()) {
        return;  // showEvent() catches up
    }
    refreshFacts();
    refreshStory();
    const Rebalance* told = timeline().currentRebalance();
    tables().show(current(), timeline().selectedMoment().value_or(nowMs()), told != nullptr ? told->number : 0);
}

void GroupsPage::refreshStory() {
    if (const SharedTimeline known =
            m_now != nullptr && m_feed ? m_timelines->timeline(m_selection.group()) : nullptr) {
        m_events->refresh(known, m_feed->snapshot().lagOf(m_selection.group()), *m_feed->snapshot().events);
    } else if (m_feed) {
        m_events->showWithoutTimeline(m_selection.group(), *m_feed->snapshot().events);
    } else {
        m_events->showWithoutTimeline(m_selection.group(), {});
    }
    GroupDetails::Subject subject{.group = m_now,
                                  .selection = timeline().selection(),
                                  .presentEvent = m_events->presentEvent(),
                                  .selectedEvent = m_events->describedEvent(),
                                  .selectedRange = m_events->selectedRange(),
                                  .nowMs = nowMs()};
    if (subject.selection.row) {
        std::ranges::copy_if(
            details().events().allEvents(), std::back_inserter(subject.recentEvents),
            [](const InvestigationEvent& event) { return event.runStartsMs.empty() || event.toMs == kStillGoing; });
    }
    details().setSubject(std::move(subject));
}

void GroupsPage::refreshFacts() {
    const GroupListing* listing = model().listing(model().indexOf(m_selection.group()));
    bar().setPaused(m_feed && m_feed->isPaused());
    bar().setGroup(QString::fromStdString(m_selection.group()), groupFacts(listing, current().get()),
                   groupToolTip(listing, current().get()));
    bar().setShareGroup(current() != nullptr && current()->type == GroupType::Share);
    m_panel->showSituation(current().get());
    const std::string before = std::exchange(m_problem, listing != nullptr ? listing->row.problem : std::string());
    if (m_problem.empty() || !m_sourceBar->isWatching() || !m_feed || !m_feed->isLive()) {
        m_panel->problemBar().clear();
    } else if (m_problem != before) {
        m_panel->problemBar().showMessage(StatusKind::Warning,
                                          tr("Cannot describe the group: %1").arg(QString::fromStdString(m_problem)));
        m_panel->problemBar().markAsEffect();
    }
}

// Below the list of groups, it moves nothing when it appears.
void GroupsPage::placeUnlistedBar(bool isBesideGroups) {
    QWidget* parent = isBesideGroups ? m_picker->parentWidget() : this;
    if (m_unlisted->parentWidget() != parent) {
        const bool isShown = !m_unlisted->isHidden();
        static_cast<QBoxLayout*>(parent->layout())->insertWidget(1, m_unlisted);
        m_unlisted->setVisible(isShown);
    }
}

void GroupsPage::updateShown() {
    const bool isEmpty = !m_feed || model().groupCount() == 0;
    const bool showsGroups = !m_logFindings->isActive();
    placeUnlistedBar(!isEmpty);
    m_unlisted->setSnapshot(m_feed && showsGroups ? m_feed->snapshot() : InvestigationSnapshot());
    m_empty->setVisible(showsGroups && isEmpty);
    m_columns->setVisible(showsGroups && !isEmpty);
    m_empty->setNextStep(m_feed ? noGroupsText(*m_feed, m_hasList, m_panel->sources().text()) : m_idleText);
    m_empty->setAction(!m_feed ? m_idleAction : !m_feed->isLive() && !m_hasList ? tr("Cancel") : QString());
    const bool hasNews = current() != nullptr;
    timeline().setVisible(hasNews);
    m_panel->noData().setVisible(!hasNews);
    m_panel->noData().setNextStep(m_selection.group().empty() ? tr("Select a group to see its timeline.")
                                                              : tr("No data for this group yet."));
}

void GroupsPage::setIdleText(const QString& nextStep, const QString& action) {
    m_idleText = nextStep;
    m_idleAction = action;
    updateShown();
}

bool GroupsPage::saveAs(TimelineBar::Export kind, const QString& path) {
    if (!m_feed || (current() == nullptr && !showsAllGroups())) {
        return false;
    }
    const QString problem = saveTimeline(kind, *this, path);
    if (problem.isEmpty()) {
        m_messages->showMessage(StatusKind::Ok, tr("Saved %1.").arg(path));
    } else {
        m_messages->showMessage(StatusKind::Error, problem, tr("Select another location."));
    }
    return problem.isEmpty();
}

void GroupsPage::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    m_ticker->start(0);
    if (event->spontaneous()) {
        QTimer::singleShot(0, this, &GroupsPage::refreshAll);
    }
}

void GroupsPage::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    m_ticker->stop();
    if (m_feed && m_feed->cluster() != nullptr) {
        m_feed->cluster()->setVisible({});
    }
}

EventTable& GroupsPage::events() const {
    return showsAllGroups() ? m_allGroups->events() : details().events();
}

}  // namespace brokerscope
