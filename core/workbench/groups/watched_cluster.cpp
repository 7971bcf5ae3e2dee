#include "core/workbench/groups/watched_cluster.h"
#include "core/workbench/workbench.h"

#include "core/exchange/local_clock.h"
#include "core/investigation/investigation_snapshot.h"
#include "core/workbench/client/cluster_client.h"

#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kDescribeTime{1'500};
constexpr std::chrono::seconds kRateWindow{2};
constexpr double kByteRateWeight = 0.3;                   // of the latest of those periods
constexpr std::int64_t kIdlePollingOnlyMs = 15'000;       // the interval of groups whose records are not followed
constexpr std::chrono::milliseconds kIdleStepPause{500};  // news is then handled in batches
constexpr std::int64_t kMinSleepMs = 10'000;              // between two steps
// The first poll brings the session timeouts, and a user may only be passing through the list.
constexpr std::chrono::milliseconds kHistoryDelay{500};
// The present state comes first, unless it takes longer.
constexpr std::chrono::seconds kMaxWaitForPresent{10};
// The first group creates __consumer_offsets, and its leaders take a moment.
constexpr std::chrono::seconds kTopicGrace{3};

}  // namespace

WatchedCluster::WatchedCluster(Workbench& workbench, const SchemaRegistry& registry, const GroupWatchOptions& options,
                               const Limits& limits)
    : m_workbench(workbench)
    , m_earlierBackgroundBytes(ClusterClient::backgroundBytes(workbench))
    , m_poll(options.poll)
    , m_paceMs(options.poll.calmMs)
    , m_recordsSinceMs(options.isReadingRecords ? options.recordsSinceMs.value_or(localTimeMs()) : -1)
    , m_wantsPast(options.recordsSinceMs.has_value())
    , m_throttle(workbench.exchanges())
    , m_watch(workbench, registry, options, limits)
    , m_lag(workbench, registry, m_budget)
    , m_expiry(registry, workbench.exchanges(), limits)
    , m_settings(workbench)
    , m_shareState(workbench, m_recordsSinceMs, !options.defersRecords) {
    if (const auto bootstrap = workbench.settings().bootstrap; !bootstrap.empty()) {
        m_bootstrap = bootstrap.front().toString();
    }
    if (options.defersRecords && options.isReadingRecords) {
        m_history.emplace(workbench, m_watch, m_recordsSinceMs);
    }
}

void WatchedCluster::updateIdle(const GroupWatchStatus& watch) {
    bool hasAllRecords = m_recordsSinceMs >= 0 && !watch.isTopicRefused;
    if (watch.offsetsPartitions > 0) {
        hasAllRecords = hasAllRecords && watch.recordsProblem.empty() &&
                        (!m_history || m_history->followedPartitions() >= watch.offsetsPartitions);
    }
    const Visibility visibility = m_visibility;
    std::int64_t paceMs = 0;
    if (visibility != Visibility::Shown || isThrottled()) {
        paceMs = hasAllRecords || visibility == Visibility::Minimized ? GroupPollOptions::kIdleMs : kIdlePollingOnlyMs;
    }
    if (m_idlePaceMs.exchange(paceMs) != paceMs) {
        askAnew();
    }
}

void WatchedCluster::askAnew() {
    m_watch.setPace(std::max<std::int64_t>(m_paceMs, m_idlePaceMs), isIdle());
}

void WatchedCluster::readAllLag(const LagSurveyOptions& options) {
    const std::lock_guard lock(m_attentionMutex);
    m_survey = options;
}

void WatchedCluster::select(const std::string& group) {
    const std::lock_guard lock(m_attentionMutex);
    m_attention = {group, m_attention.value_or(GroupAttention()).visible};
}

void WatchedCluster::setVisible(std::set<std::string> groups) {
    const std::lock_guard lock(m_attentionMutex);
    m_attention = {m_attention.value_or(GroupAttention()).selected, std::move(groups)};
}

void WatchedCluster::setStarred(std::set<std::string> groups) {
    const std::lock_guard lock(m_attentionMutex);
    m_starred = std::move(groups);
}

void WatchedCluster::setPace(std::chrono::milliseconds interval) {
    m_paceMs = interval.count();
    askAnew();
}

void WatchedCluster::setRunning(bool isRunning) {
    if (!isRunning && m_isRunning) {
        pause();
    }
    const std::lock_guard lock(m_mutex);
    m_pausedMs = -1;
    if (isRunning && !m_isRunning) {
        m_watch.resume();
        m_busy.clear();
        m_visible.clear();
        m_countedRequests = 0;
        m_isRunning = true;
    }
}

void WatchedCluster::pause() {
    if (!m_isRunning.exchange(false)) {
        return;
    }
    m_watch.cancel();  // next() must not wait with the mutex
    const std::lock_guard lock(m_mutex);
    m_pausedMs = localTimeMs();
    m_steppedMs = -1;
    std::ranges::move(m_watch.suspend(), std::back_inserter(m_news.events));
    m_lag.stop(localTimeMs(), m_news);
    m_shareState.stop();
    if (m_history) {
        m_history->stop();
    }
}

// The steady clock of some systems stands still while they sleep.
void WatchedCluster::noticeSleep() {
    const std::int64_t wallMs = localTimeMs();
    const std::int64_t sinceMs = std::exchange(m_steppedMs, wallMs);
    if (sinceMs >= 0 && wallMs - sinceMs >= kMinSleepMs) {
        m_watch.interrupt(sinceMs, m_news.events);
        m_lag.stop(sinceMs, m_news);
    }
}

ClusterNews WatchedCluster::next(const InvestigationSnapshot& latest, std::chrono::milliseconds timeout) {
    if (!m_isRunning || !latest.cluster.failure.empty()) {
        std::this_thread::sleep_for(timeout);
    } else if (isIdle() && timeout.count() > 0 && latest.cluster.isCurrent && !latest.cluster.history.isLoading) {
        std::this_thread::sleep_for(kIdleStepPause);
    }
    const std::optional<GroupAttention> attention = this->attention();
    std::unique_lock attentionLock(m_attentionMutex);
    const std::optional<LagSurveyOptions> survey = m_survey;
    attentionLock.unlock();

    const std::lock_guard lock(m_mutex);
    if (!m_firstGroupSeen && latest.groups != nullptr && !latest.groups->empty()) {
        m_firstGroupSeen = Clock::now();
    }
    markBusyGroups(latest, attention && !attention->isIdle ? attention->selected : std::string());
    if (attention && attention->visible != m_visible) {
        m_visible = attention->visible;
        m_watch.setVisible(m_visible);
    }
    const bool isAsking = m_isRunning && !m_watch.problem();
    std::vector<GroupEvent> events = isAsking ? m_watch.next(timeout) : m_watch.nextProxied();
    if (isAsking) {
        noticeSleep();
    } else if (m_pausedMs >= 0 && events.empty()) {
        return {.events = {}, .offsets = {}, .status = status()};
    }
    m_pausedMs = -1;  // the proxy's clients go on
    std::ranges::move(events, std::back_inserter(m_news.events));
    const GroupWatchStatus watch = m_watch.status();
    m_throttle.update();
    m_lag.setThrottled(isThrottled());
    updateIdle(watch);
    updateBudgets(watch);
    if (isAsking) {
        readHistory(latest, attention.value_or(GroupAttention()));
        // A command that prints reports has no selection, and no list.
        const bool reportsAll = attention && latest.groups == nullptr;
        m_settings.step([&](const std::string& group) { return reportsAll || group == m_selected; }, m_news);
        if (isThrottled()) {
            m_shareState.stop();
        } else if (m_settings.hasShareGroups() && m_recordsSinceMs >= 0 && (attention || survey)) {
            m_shareState.step(isIdle(), m_news);
        }
    }
    if (isAsking && attention && !survey && latest.groups && !m_watch.isResuming()) {
        m_lag.poll(latest, *attention, localTimeMs(), m_news);
        m_expiry.run(latest, Clock::now().time_since_epoch());
    }
    m_news.status = status();
    const bool isReadingOwn = m_settings.isReading() || m_shareState.isLoading();
    m_news.status.hasAllLag =
        isAsking && survey && !isReadingOwn && m_lag.readAll(latest, *survey, localTimeMs(), m_news);
    if (!m_news.history.empty()) {
        m_steppedMs = -1;  // building its timelines may take as long as a short sleep
    }
    return std::exchange(m_news, {});
}

std::optional<GroupAttention> WatchedCluster::attention() {
    const std::lock_guard lock(m_attentionMutex);
    std::optional<GroupAttention> attention = m_attention;
    if (attention) {
        attention->isIdle = isIdle();
        attention->isMetered = m_isMetered;
        attention->wantsPast = m_wantsPast && (!attention->isMetered || m_wantsAllHistory);
    }
    if (attention && !attention->isMetered) {
        attention->starred = m_starred;
        attention->visible.insert(m_starred.begin(), m_starred.end());
    }
    return attention;
}

// Unless the connection is metered, __consumer_offsets takes nothing from the polls.
void WatchedCluster::updateBudgets(const GroupWatchStatus& watch) {
    const bool isMetered = m_isMetered;
    const std::uint64_t pastBytes = m_history ? m_history->bytes() : 0;
    // Without deferred records, the user has asked for a history that comes first.
    const std::uint64_t recordBytes = m_history ? watch.recordBytes + pastBytes : 0;
    if (!isMetered) {
        m_unmeteredBytes += recordBytes - m_recordBytes;
    }
    m_recordBytes = recordBytes;
    const std::uint64_t otherBytes = ClusterClient::backgroundBytes(m_workbench) - m_earlierBackgroundBytes;
    m_budget.update(watch.pollBytes + (recordBytes - m_unmeteredBytes) + m_lag.bytes() + m_shareState.bytes() +
                        otherBytes,
                    Clock::now());
    m_pastBudget.update(pastBytes, Clock::now());
    m_watch.setMaxMissedBytes(isMetered ? ByteBudget::kWatchBytes : ByteBudget::kUnmeteredPastBytes);
}

void WatchedCluster::readHistory(const InvestigationSnapshot& latest, const GroupAttention& attention) {
    if (std::exchange(m_selected, attention.selected) != attention.selected) {
        m_selectedAt = Clock::now();
    }
    const bool awaitsPresent = !attention.isMetered && !m_wantsAllHistory && latest.lags == nullptr &&
                               (latest.groups == nullptr || !latest.groups->empty());
    if (!m_history ||
        (!isThrottled() && Clock::now() - m_began < (awaitsPresent ? kMaxWaitForPresent : kHistoryDelay))) {
        return;
    }
    HistoryReader::Demand demand{.starred = attention.starred,
                                 .isRequested = m_wantsAllHistory,
                                 .isMetered = attention.isMetered,
                                 .budgetBytes = attention.isMetered ? m_budget.left() : m_pastBudget.left(),
                                 .isThrottled = isThrottled()};
    if (!m_selected.empty() && Clock::now() - m_selectedAt >= kHistoryDelay) {
        demand.selected = {m_selected};
    }
    m_history->step(latest, demand, m_news);
}

PastRecordsStatus WatchedCluster::historyStatus(const GroupWatchStatus& watch) const {
    if (m_history) {
        PastRecordsStatus history = m_history->status();
        if (!watch.recordsProblem.empty()) {
            history.commitsSinceMs.clear();
        }
        history.isLoading = history.isLoading && m_isRunning;
        history.isRequested = m_wantsAllHistory;
        return history;
    }
    const FetchProgress& past = watch.past;
    PastRecordsStatus history{.isLoading = watch.isCatchingUp, .isRequested = true, .readBytes = past.bytes};
    if (watch.isCatchingUp && past.offsetsDone > 0 && past.offsetsWanted > past.offsetsDone) {
        history.missingBytes = static_cast<std::uint64_t>(past.offsetsWanted - past.offsetsDone) * past.bytes /
                               static_cast<std::uint64_t>(past.offsetsDone);
    }
    return history;
}

void WatchedCluster::markBusyGroups(const InvestigationSnapshot& latest, const std::string& selected) {
    for (const SharedTimeline& timeline : latest.news.changed) {
        if (!timeline->rebalances.empty() && timeline->rebalances.back().span.toMs == kStillGoing) {
            m_rebalancing.insert(timeline->group);
        } else {
            m_rebalancing.erase(timeline->group);
        }
    }
    std::set<std::string> busy = latest.cluster.isCatchingUp ? std::set<std::string>() : m_rebalancing;
    if (!selected.empty()) {
        busy.insert(selected);
    }
    std::vector<std::string> changed;
    std::ranges::set_symmetric_difference(busy, m_busy, std::back_inserter(changed));
    for (const std::string& group : changed) {
        m_watch.setBusy(group, busy.contains(group));
    }
    m_busy = std::move(busy);
}

ClusterStatus WatchedCluster::status() {
    GroupWatchStatus watch = m_watch.status();
    if (m_history) {
        watch.pastProblem = m_history->problem();
    }
    if (watch.isCatchingUp) {
        m_caughtUp = Clock::now();
    }
    ClusterStatus status{.records = watch.records,
                         .isListed = watch.isListed,
                         .isCatchingUp = watch.isCatchingUp,
                         .missingPast = watch.isTopicRefused ? watch.recordsProblem : watch.pastProblem,
                         .history = historyStatus(watch)};
    status.bootstrap = m_bootstrap;
    status.shareStateProblem = m_recordsSinceMs >= 0 && !isThrottled() ? m_shareState.problem() : "is not read";
    if (watch.pastProblem.empty() && watch.recordsProblem.empty() && (!m_history || status.history.isComplete)) {
        status.commitsSinceMs = m_recordsSinceMs;
    }
    if (!m_isRunning) {
        status.pausedMs = m_pausedMs;
        status.notices = {"watching is stopped"};
        return status;
    }
    if (const std::optional<Error> failure = m_watch.problem()) {
        status.failure = failure->text();
    }
    status.listProblem = watch.listProblem;
    status.isObserved = watch.isObserved || watch.records > 0;
    status.isWatching = !watch.isCatchingUp && status.failure.empty();
    status.isCurrent = status.isWatching && Clock::now() - m_caughtUp >= kDescribeTime &&
                       (watch.isObserved || !watch.listProblem.empty());
    status.activity = activity(watch);
    status.bytesPerSecond = static_cast<std::uint64_t>(m_bytesPerSecond);
    status.notices = notices(watch);
    return status;
}

std::vector<std::string> WatchedCluster::activity(const GroupWatchStatus& watch) {
    if (const std::chrono::duration<double> passed = Clock::now() - m_counted; passed >= kRateWindow) {
        m_requestsPerSecond = static_cast<double>(watch.requests - m_countedRequests) / passed.count();
        m_countedRequests = watch.requests;
        m_counted = Clock::now();
        const std::uint64_t bytes = m_budget.total() + (m_history ? m_unmeteredBytes : watch.recordBytes);
        const double rate = static_cast<double>(bytes - std::exchange(m_countedBytes, bytes)) / passed.count();
        m_bytesPerSecond += kByteRateWeight * (rate - m_bytesPerSecond);
    }
    std::vector<std::string> lines{
        fmt::format("List and describe: {:.1f} requests/s (max {})", m_requestsPerSecond, m_poll.maxRequestsPerSecond)};
    lines.push_back(fmt::format("Lag: every {} s. With many groups, those that are not on the screen take turns",
                                LagPoller::kInterval.count()));
    if (watch.isCatchingUp || watch.recordsProblem.empty()) {
        lines.push_back(fmt::format("__consumer_offsets: {} records", watch.records));
    }
    return lines;
}

std::vector<std::string> WatchedCluster::notices(const GroupWatchStatus& watch) const {
    std::vector<std::string> lines;
    if (!watch.listProblem.empty()) {
        lines.push_back("groups may be missing, because they cannot be listed: " + watch.listProblem);
    }
    if (watch.lost > 0) {
        lines.emplace_back("some responses were dropped: they arrived faster than they could be processed");
    }
    if (isThrottled()) {
        lines.push_back(
            m_throttle.text() +
            ": no more records are read, and groups are polled less often, to spare applications that share its quota");
    }
    if (watch.isCatchingUp) {
        return lines;
    }
    if (!watch.pastProblem.empty()) {
        lines.push_back("not all earlier records were read: " + watch.pastProblem);
    }
    // A cluster without groups has no such topic yet, and nothing to miss.
    const bool expectsRecords = watch.offsetsPartitions > 0 || m_firstGroupSeen.has_value();
    const bool isOverdue = expectsRecords && Clock::now() - m_firstGroupSeen.value_or(m_began) > kTopicGrace;
    if (!watch.recordsProblem.empty() && (watch.isTopicRefused || isOverdue)) {
        lines.push_back("cannot read __consumer_offsets (" + watch.recordsProblem +
                        (watch.isTopicRefused ? "): polling only"
                                              : "): changes between two polls of the coordinator will be missed"));
    }
    return lines;
}

}  // namespace brokerscope
