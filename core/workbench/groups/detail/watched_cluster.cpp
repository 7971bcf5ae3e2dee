#include "core/workbench/groups/detail/watched_cluster.h"

#include "core/investigation/detail/investigation_snapshot.h"
#include "core/net/connection.h"

#include <fmt/format.h>
#include <thread>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kDescribeTime{1'500};
constexpr std::chrono::seconds kRateWindow{2};
// The first group creates __consumer_offsets, and its leaders take a moment.
constexpr std::chrono::seconds kTopicGrace{3};

}  // namespace

WatchedCluster::WatchedCluster(Workbench& workbench, const SchemaRegistry& registry, const GroupWatchOptions& options,
                               const Limits& limits)
    : m_poll(options.poll)
    , m_paceMs(options.poll.calmMs)
    , m_recordsSinceMs(options.isReadingRecords ? options.recordsSinceMs.value_or(currentTime().wallMs) : -1)
    , m_watch(workbench, registry, options, limits)
    , m_lag(workbench) {}

void WatchedCluster::select(const std::string& group) {
    const std::lock_guard lock(m_attentionMutex);
    m_attention = {group, m_attention.value_or(GroupAttention()).visible};
}

void WatchedCluster::setVisible(std::set<std::string> groups) {
    const std::lock_guard lock(m_attentionMutex);
    m_attention = {m_attention.value_or(GroupAttention()).selected, std::move(groups)};
}

void WatchedCluster::setPace(std::chrono::milliseconds interval) {
    m_paceMs = interval.count();
    askAnew();
}

void WatchedCluster::setRunning(bool isRunning) {
    if (isRunning == m_isRunning) {
        return;
    }
    if (!isRunning) {
        m_isRunning = false;
        m_watch.cancel();  // next() must not wait with the mutex
    }
    const std::lock_guard lock(m_mutex);
    if (isRunning) {
        m_watch.resume();
        m_busy.clear();
        m_visible.clear();
        m_countedRequests = 0;
        m_isRunning = true;
    } else {
        std::ranges::move(m_watch.suspend(), std::back_inserter(m_news.events));
        m_lag.stop(nowMs(), m_news);
    }
}

ClusterNews WatchedCluster::next(const InvestigationSnapshot& latest, std::chrono::milliseconds timeout) {
    if (!m_isRunning || !latest.cluster.failure.empty()) {
        std::this_thread::sleep_for(timeout);
    }
    std::unique_lock attentionLock(m_attentionMutex);
    const std::optional<GroupAttention> attention = m_attention;
    attentionLock.unlock();

    const std::lock_guard lock(m_mutex);
    markBusyGroups(latest, attention ? attention->selected : std::string());
    if (attention && attention->visible != m_visible) {
        m_visible = attention->visible;
        m_watch.setVisible(m_visible);
    }
    const bool isAsking = m_isRunning && !m_watch.problem();
    std::ranges::move(isAsking ? m_watch.next(timeout) : m_watch.nextProxied(), std::back_inserter(m_news.events));
    if (isAsking && attention && latest.groups) {
        m_lag.poll(latest, *attention, nowMs(), m_news);
    }
    m_news.status = status(latest.timelines.size());
    m_news.status.hasAllLag = isAsking && m_wantsAllLag && m_lag.readAll(latest, nowMs(), m_news);
    return std::exchange(m_news, {});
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

std::int64_t WatchedCluster::nowMs() const {
    return currentTime().wallMs + m_watch.status().wallBehindMs;
}

ClusterStatus WatchedCluster::status(std::size_t groupCount) {
    const GroupWatchStatus watch = m_watch.status();
    if (watch.isCatchingUp) {
        m_caughtUp = Clock::now();
    }
    ClusterStatus status{.wallBehindMs = watch.wallBehindMs,
                         .records = watch.records,
                         .isListed = watch.isListed,
                         .isCatchingUp = watch.isCatchingUp,
                         .missingPast = watch.isTopicRefused ? watch.recordsProblem : watch.pastProblem,
                         .usualCoordinators = watch.preferredLeaders};
    if (watch.pastProblem.empty() && watch.recordsProblem.empty()) {
        status.commitsSinceMs = m_recordsSinceMs;
    }
    if (!m_isRunning) {
        status.notices = {"watching is stopped"};
        return status;
    }
    if (const std::optional<Error> failure = m_watch.problem()) {
        status.failure = failure->text();
    }
    status.isWatching = !watch.isCatchingUp && status.failure.empty();
    status.isCurrent = status.isWatching && Clock::now() - m_caughtUp >= kDescribeTime;
    status.activity = activity(watch, groupCount);
    status.notices = notices(watch);
    return status;
}

std::vector<std::string> WatchedCluster::activity(const GroupWatchStatus& watch, std::size_t groupCount) {
    if (const std::chrono::duration<double> passed = Clock::now() - m_counted; passed >= kRateWindow) {
        m_requestsPerSecond = static_cast<double>(watch.requests - m_countedRequests) / passed.count();
        m_countedRequests = watch.requests;
        m_counted = Clock::now();
    }
    std::vector<std::string> lines{
        fmt::format("List and describe: {:.1f} requests/s (max {})", m_requestsPerSecond, m_poll.maxRequestsPerSecond)};
    m_poll.calmMs = m_paceMs;
    if (const std::chrono::milliseconds interval(m_poll.backgroundMs(groupCount)); interval.count() > m_poll.calmMs) {
        lines.push_back(fmt::format("Stable groups that are not on the screen: every {} s",
                                    std::chrono::round<std::chrono::seconds>(interval).count()));
    }
    lines.push_back(fmt::format("Lag: every {} s", LagPoller::kInterval.count()));
    if (watch.isCatchingUp || watch.recordsProblem.empty()) {
        lines.push_back(fmt::format("__consumer_offsets: {} records", watch.records));
    }
    return lines;
}

std::vector<std::string> WatchedCluster::notices(const GroupWatchStatus& watch) const {
    std::vector<std::string> lines;
    if (watch.lost > 0) {
        lines.emplace_back("some responses were dropped: they arrived faster than they could be processed");
    }
    if (watch.isCatchingUp) {
        return lines;
    }
    if (!watch.pastProblem.empty()) {
        lines.push_back("not all earlier records were read: " + watch.pastProblem);
    }
    if (!watch.recordsProblem.empty() && (watch.isTopicRefused || Clock::now() - m_began > kTopicGrace)) {
        lines.push_back("cannot read __consumer_offsets (" + watch.recordsProblem +
                        "): changes between two polls of the coordinator will be missed");
    }
    return lines;
}

}  // namespace brokerscope
