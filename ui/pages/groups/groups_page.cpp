#include "ui/pages/groups/groups_page.h"
#include <QShowEvent>

#include "core/groups/member_names.h"
#include "core/text/group_report.h"
#include "core/workbench/groups/detail/watched_cluster.h"
#include "ui/charts/line_chart.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/groups/group_details.h"
#include "ui/pages/groups/group_facts.h"
#include "ui/pages/groups/group_findings_list.h"
#include "ui/pages/groups/group_lags.h"
#include "ui/pages/groups/group_now.h"
#include "ui/pages/groups/group_picker.h"
#include "ui/pages/groups/group_tables.h"
#include "ui/pages/groups/groups_source_bar.h"
#include "ui/pages/groups/log_findings_view.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/sequence_view.h"
#include "ui/pages/groups/source_texts.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/groups/timeline_export.h"
#include "ui/pages/groups/timeline_tips.h"
#include "ui/pages/groups/unlisted_findings_bar.h"
#include "ui/style/metrics.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/kept_sizes.h"
#include "ui/widgets/message_bar.h"

#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kGroupListWidth = 206;
constexpr int kLeastListWidth = 200;
constexpr int kGroupWidth = 1000;
constexpr int kTimelineShare = 420;
constexpr int kTablesShare = 200;
constexpr int kMinTablesHeight = 170;     // less than the evidence inspector asks for: the timeline comes first
constexpr std::int64_t kRefreshMs = 500;  // countdowns
constexpr std::int64_t kListMs = 5'000;   // verdicts and findings age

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
    , m_tables(new GroupTables(registry, this))
    , m_columns(new QSplitter(Qt::Horizontal, this))
    , m_empty(new EmptyPage(QStringLiteral("groups"), tr("No groups yet"), {}, {}, this))
    , m_ticker(new QTimer(this))
    , m_idleText(tr("See each consumer group's members, partition assignments and rebalances on a timeline. Connect to "
                    "a broker, or open text logs, a capture, a recording or a __consumer_offsets segment."))
    , m_idleAction(tr("Connect…")) {
    m_columns->addWidget(makeList());
    m_columns->addWidget(makeGroupSide());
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
    layout->addWidget(m_columns, 1);
    layout->addWidget(m_empty, 1);
    layout->addWidget(m_logFindings, 1);
    setUpTimeline();
    setUpTables();
    connect(m_ticker, &QTimer::timeout, this, &GroupsPage::tick);
    connect(m_unlisted, &UnlistedFindingsBar::findingsWanted, this, &GroupsPage::allFindingsWanted);
    connect(m_logFindings, &LogFindingsView::activeChanged, this, &GroupsPage::updateShown);
    updateShown();
}

GroupsPage::~GroupsPage() = default;

GroupListModel& GroupsPage::model() const {
    return m_picker->model();
}

GroupDetails& GroupsPage::details() const {
    return m_tables->details();
}

QTreeView& GroupsPage::list() const {
    return m_picker->list();
}

QWidget* GroupsPage::makeList() {
    auto* side = new QWidget(this);
    side->setMinimumWidth(kLeastListWidth);
    m_picker = new GroupPicker(side);
    m_sourceBar = new GroupsSourceBar(side);
    connect(m_picker, &GroupPicker::chosen, this, &GroupsPage::showChosen);
    auto* layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_picker, 1);
    layout->addWidget(m_sourceBar);
    return side;
}

QWidget* GroupsPage::makeGroupSide() {
    auto* side = new QWidget(this);
    m_bar = new TimelineBar(*m_sourceBar, side);
    m_findings = new GroupFindingsList(side);
    m_view = new TimelineView(side);
    m_noNews = new EmptyPage({}, {}, {}, {}, side);
    m_lag = new LineChart(tr("Total lag"), side);
    m_sources = new QLabel(side);
    m_sources->setTextFormat(Qt::PlainText);
    m_sources->setForegroundRole(QPalette::PlaceholderText);
    m_sources->setWordWrap(true);
    m_tables->setMinimumHeight(kMinTablesHeight);
    details().setFindingLinks(&m_findings->links());
    auto* above = new QWidget(side);
    auto* timeline = new QVBoxLayout(above);
    timeline->setContentsMargins(0, 0, 0, 0);
    timeline->setSpacing(Metrics::Spacing / 2);
    m_problemBar = new MessageBar(above);
    timeline->addWidget(m_problemBar);
    timeline->addWidget(m_findings);
    auto* charts = new QVBoxLayout;
    charts->setSpacing(0);
    charts->addWidget(m_view, 1);
    charts->addWidget(m_noNews, 1);
    charts->addWidget(m_lag);
    timeline->addLayout(charts, 1);
    timeline->addWidget(m_sources);
    auto* rows = new QSplitter(Qt::Vertical, side);
    rows->addWidget(above);
    rows->addWidget(m_tables);
    rows->setChildrenCollapsible(false);
    rows->setHandleWidth(Metrics::Spacing);
    keepSizes(*rows, "groups/rows");
    rows->setSizes({kTimelineShare, kTablesShare});
    connect(m_tables, &GroupTables::maximizeToggled, above, &QWidget::setHidden);
    auto* layout = new QVBoxLayout(side);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing);
    layout->addWidget(m_bar);
    layout->addWidget(rows, 1);
    return side;
}

void GroupsPage::setUpTimeline() {
    m_view->setWords(timelineWords(*m_view, [this] { return nowMs(); }));
    connect(m_bar, &TimelineBar::followWanted, m_view, &TimelineView::setFollowing);
    connect(m_view, &TimelineView::followingChanged, m_bar, &TimelineBar::setFollowing);
    connect(m_view, &TimelineView::rangeChanged, m_lag, [this] {
        if (frameInterval(*m_view) < m_ticker->intervalAsDuration()) {
            m_ticker->setInterval(frameInterval(*m_view));
        }
        m_bar->setSpan(m_view->scale().toMs() - m_view->scale().fromMs());
        m_lag->showTime(m_view->scale().fromMs(), m_view->scale().toMs(), m_view->timeLeft(),
                        std::max(1, m_view->width() - m_view->timeRight()));
    });
    connect(m_bar, &TimelineBar::spanWanted, m_view,
            [this](qint64 ms) { ms > 0 ? m_view->showSpan(ms) : m_view->showAll(); });
    connect(m_bar, &TimelineBar::recordsWanted, this, [this] { Q_EMIT recordsWanted(group()); });
    connect(m_bar, &TimelineBar::exportWanted, this, [this](TimelineBar::Export kind) { askToExport(*this, kind); });
    connect(m_view, &TimelineView::selectionChanged, this, [this] {
        m_isMoveSelected = false;
        m_findings->follow(m_view->selection());
        refreshAll();
        followEvidence();
    });
    connect(m_view, &TimelineView::evidenceWanted, this, [this] {
        const TopicRecordPlace* record = m_view->evidence() ? nullptr : details().record();
        record != nullptr ? Q_EMIT details().recordWanted(*record) : m_tables->setTable(GroupTables::Table::Evidence);
    });
}

void GroupsPage::setUpTables() {
    connect(m_findings, &GroupFindingsList::findingSelected, this, &GroupsPage::showFinding);
    connect(m_picker, &GroupPicker::groupActivated, this, [this] {
        m_findings->count() > 0 ? m_findings->setFocus() : m_view->setFocus();
        m_findings->setCurrentRow(0, QItemSelectionModel::ClearAndSelect);
    });
    connect(&details(), &GroupDetails::evidenceWanted, this,
            [this](const auto& evidence) { askForEvidence(evidence); });
    connect(m_tables, &GroupTables::stepWanted, m_view, &TimelineView::goToRebalance);
    connect(m_tables, &GroupTables::legendToggled, m_view, &TimelineView::setLegendVisible);
    connect(m_tables, &GroupTables::tableChanged, this, &GroupsPage::followEvidence);
    connect(m_tables, &GroupTables::rebalanceChosen, m_view, &TimelineView::selectRebalance);
    connect(m_tables, &GroupTables::memberChosen, m_view, [this](std::uint32_t member) {
        m_view->selectRow({LaneKind::Member, member});
    });
    connect(m_tables, &GroupTables::partitionChosen, m_view, [this](std::uint32_t partition) {
        if (!m_view->rows().arePartitionsOpen()) {
            m_view->setPartitionsOpen(true);
        }
        // The table of moves must not give way to the details of its own row.
        m_isMoveSelected = m_tables->table() == GroupTables::Table::Details;
        const QSignalBlocker blocker(m_isMoveSelected ? m_view : nullptr);
        m_view->selectRow({LaneKind::Partition, partition});
    });
    connect(m_tables, &GroupTables::pathHovered, this, &GroupsPage::pathHovered);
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

void GroupsPage::showFinding(const Finding& finding) {
    if (m_now != nullptr) {
        QSignalBlocker blocker(m_view);
        m_view->selectMoment(finding.timeMs, findMember(current()->lanes, finding.memberId));
        const auto record =
            finding.blockingRecords.empty() ? TopicRecordPlace() : m_now->worstOf(finding.blockingRecords);
        if (const auto lane = m_now->laneOf(record.topic, record.partition); lane && record.offset >= 0) {
            m_view->selectRebalance(0);
            m_view->selectRow({LaneKind::Partition, *lane});
        }
        blocker.unblock();
        m_bar->setFollowing(m_view->scale().isFollowing());
        Q_EMIT m_view->rangeChanged();
    }
    m_isMoveSelected = false;
    refreshAll();
    m_tables->table() == GroupTables::Table::Evidence ? followEvidence()
                                                      : m_tables->setTable(GroupTables::Table::Details);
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
    m_hasList = false;
    m_empty->clearProblem();
    m_refreshedMs = 0;
    m_feed = feed;
    m_messages->clear();
    m_sources->hide();
    m_sources->setText(feed != nullptr ? feed->name() : QString());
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
    m_tables->sequence().setExchanges(m_feed ? m_feed->exchanges() : nullptr);
    m_logFindings->setFeed(m_feed);
}

void GroupsPage::showSnapshot(const InvestigationSnapshot& before) {
    const InvestigationSnapshot& now = m_feed->snapshot();
    if (now.groups != before.groups) {
        takeListings(now.groupsWithLag());
    }
    takeLags(now.newLags);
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
    if (now.findings != before.findings || now.groups != before.groups) {
        m_findings->setFindings(now.findingsOf(m_selection.group()));
        updateShown();
        refreshAll();
    }
    if (now.findings != before.findings || now.lags != before.lags || now.isFinished) {
        refreshList();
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
        m_view->selectMoment(timeout->timeMs, timeout->member);
    }
    m_view->showAll();
}

void GroupsPage::showSources() {
    m_bar->setSources(sourceActivityText(*m_feed));
    const QString files = m_feed->isLive() ? QString() : sourceActivityText(*m_feed);
    m_sources->setText((files + u' ' + sourceNoticesText(*m_feed)).simplified());
    const bool isOfOutage = m_feed->isLive() && MessageBar::isReportedOutage(*this, m_sources->text());
    m_sources->setVisible(!m_sources->text().isEmpty() && !isOfOutage);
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
    refreshList();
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

void GroupsPage::showChosen(const QString& group) {
    if (!m_selection.select(group.toStdString())) {
        return;
    }
    if (m_feed) {
        m_feed->select(m_selection.group());
    }
    showGroup();
}

void GroupsPage::showGroup() {
    const bool isLive = m_feed && (m_feed->isLive() || m_feed->snapshot().files.isFollowing);
    joinLag();
    m_isMoveSelected = false;
    m_findings->follow({});
    m_view->setTimeline(current(), isLive, m_now);
    m_view->refresh(current(), nowMs(), m_now);
    m_tables->setTimeline(current());
    const LagHistory history = m_feed ? m_feed->snapshot().lagOf(m_selection.group()) : LagHistory();
    showLags(*m_lag, history);
    if (!history.empty()) {
        m_tables->takeLag(history.back());
    }
    m_findings->setFindings(m_feed ? m_feed->snapshot().findingsOf(m_selection.group()) : std::vector<Finding>());
    m_bar->setLive(isLive);
    m_problem.clear();
    refreshAll();
    followEvidence();
    updateShown();
}

void GroupsPage::joinLag() {
    m_now.reset();
    if (const SharedTimeline timeline =
            m_feed && !m_selection.group().empty() ? m_timelines->timeline(m_selection.group()) : nullptr) {
        const LagHistory lags = m_feed->snapshot().lagOf(m_selection.group());
        m_now = std::make_shared<const GroupNow>(timeline, lags.empty() ? GroupLag() : lags.back(), m_feed->isLive());
    }
    m_lag->setTrend(m_now != nullptr ? m_now->trend() : QString());
    m_findings->setTimeline(current());
}

SharedTimeline GroupsPage::current() const {
    return m_now != nullptr ? m_now->timeline() : nullptr;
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
    m_view->refresh(current(), nowMs(), m_now);
    refreshAll();
}

void GroupsPage::takeLags(const std::vector<GroupLag>& lags) {
    for (const GroupLag& lag : lags) {
        if (lag.group == m_selection.group()) {
            m_tables->takeLag(lag);
            addLagPoint(*m_lag, lag);
            m_lag->setVisible(!m_lag->isHidden() || lag.lag > 0);
        }
    }
    if (m_now != nullptr && std::ranges::count(lags, m_selection.group(), &GroupLag::group) > 0) {
        takeChanges({m_selection.group()});
    }
}

void GroupsPage::tick() {
    m_ticker->setInterval(frameInterval(*m_view));
    if (!m_feed || !m_feed->isLive()) {
        return;
    }
    const std::int64_t now = m_feed->nowMs();
    if (now - m_refreshedMs >= kRefreshMs) {
        m_refreshedMs = now;
        if (m_feed->cluster() != nullptr) {
            m_feed->cluster()->setVisible(m_picker->visibleGroups());
        }
        if (now - m_listedMs >= kListMs) {
            refreshList();
        }
        refreshStory();
    }
    m_view->refresh(current(), now, m_now);
}

void GroupsPage::refreshList() {
    m_listedMs = m_feed->nowMs();
    m_picker->setGroups(assessGroups(m_feed->snapshot(), m_feed->isLive() ? std::optional(m_listedMs) : std::nullopt));
}

void GroupsPage::refreshAll() {
    if (window()->isMinimized()) {
        return;  // showEvent() catches up
    }
    refreshFacts();
    refreshStory();
    const Rebalance* told = m_view->currentRebalance();
    m_tables->show(current(), m_view->selectedMoment().value_or(nowMs()), told != nullptr ? told->number : 0);
}

void GroupsPage::refreshStory() {
    GroupDetails::Subject subject{m_now, m_view->selection(), m_findings->findings(), {}, nowMs()};
    if (m_isMoveSelected) {
        subject.selection.row.reset();
    } else if (!m_findings->selectedItems().isEmpty()) {
        subject.selectedFinding = m_findings->selected();
    }
    details().setSubject(std::move(subject));
}

void GroupsPage::refreshFacts() {
    const GroupListing* listing = model().listing(model().indexOf(m_selection.group()));
    m_bar->setGroup(QString::fromStdString(m_selection.group()), groupFacts(listing, current().get()));
    const std::string before = std::exchange(m_problem, listing != nullptr ? listing->row.problem : std::string());
    if (m_problem.empty() || !m_sourceBar->isWatching() || !m_feed || !m_feed->isLive()) {
        m_problemBar->clear();
    } else if (m_problem != before) {
        m_problemBar->showMessage(StatusKind::Warning,
                                  tr("Cannot describe the group: %1").arg(QString::fromStdString(m_problem)));
        m_problemBar->markAsEffect();
    }
}

void GroupsPage::updateShown() {
    const bool isEmpty = !m_feed || model().groupCount() == 0;
    const bool showsGroups = !m_logFindings->isActive();
    m_unlisted->setSnapshot(m_feed && showsGroups ? m_feed->snapshot() : InvestigationSnapshot());
    m_empty->setVisible(showsGroups && isEmpty);
    m_columns->setVisible(showsGroups && !isEmpty);
    m_empty->setNextStep(m_feed ? noGroupsText(*m_feed, m_hasList, m_sources->text()) : m_idleText);
    m_empty->setAction(!m_feed ? m_idleAction : !m_feed->isLive() && !m_hasList ? tr("Cancel") : QString());
    const bool hasNews = current() != nullptr;
    m_view->setVisible(hasNews);
    m_noNews->setVisible(!hasNews);
    m_noNews->setNextStep(m_selection.group().empty() ? tr("Select a group to see its timeline.")
                                                      : tr("No data for this group yet."));
}

void GroupsPage::setIdleText(const QString& nextStep, const QString& action) {
    m_idleText = nextStep;
    m_idleAction = action;
    updateShown();
}

void GroupsPage::focusFilter() {
    m_picker->focusFilter();
}

bool GroupsPage::saveAs(TimelineBar::Export kind, const QString& path) {
    if (current() == nullptr) {
        return false;
    }
    // What lasts is known to last until now.
    TimelineSnapshot shown = *m_timelines->timeline(m_selection.group());
    shown.lastMs = m_feed->isLive() ? nowMs() : shown.lastMs;
    const QString problem = saveTimeline(kind, *this, *m_feed, shown, path);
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

}  // namespace brokerscope
