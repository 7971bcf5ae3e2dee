#pragma once

#include "core/investigation/cluster_source.h"
#include "core/workbench/groups/first_throttle.h"
#include "core/workbench/groups/group_watch.h"
#include "core/workbench/groups/history_reader.h"
#include "core/workbench/groups/lag_poller.h"
#include "core/workbench/groups/poll_expiry.h"
#include "core/workbench/groups/settings_reader.h"
#include "core/workbench/groups/share_state_reader.h"

namespace brokerscope {

// The cluster that a workbench is connected to, as the source of an investigation: its groups' events and their lag.
// The workbench and the registry must outlive it. All but next() is called in the workbench's thread, also while
// next() runs.
class WatchedCluster : public ClusterSource {
public:
    WatchedCluster(Workbench& workbench, const SchemaRegistry& registry, const GroupWatchOptions& options,
                   const Limits& limits);

    ClusterNews next(const InvestigationSnapshot& latest, std::chrono::milliseconds timeout) override;

    // Those are asked about most often. From the first call on, lag is polled and old polls expire.
    void select(const std::string& group);
    void setVisible(std::set<std::string> groups);
    // These count as visible, also while no page shows them, and their history is read first.
    void setStarred(std::set<std::string> groups);
    // It is metered at first: it has only the small ByteBudget, and starred groups get no more than the others.
    void setMetered(bool isMetered) { m_isMetered = isMetered; }
    // It sends fewer requests while it is not shown.
    enum class Visibility : std::uint8_t { Shown, Hidden, Minimized };
    void setVisibility(Visibility visibility) { m_visibility = visibility; }
    // Reads the lag of all groups; ClusterStatus::hasAllLag then says so. From any thread.
    void readAllLag(const LagSurveyOptions& options);
    // With deferred records: reads the history of all groups, whatever its size and although brokers throttle it.
    void readAllHistory() { m_wantsAllHistory = true; }
    void setPace(std::chrono::milliseconds interval);  // of stable groups
    // Asks at once for what is asked only now and then, such as session timeouts.
    void askAnew();
    // Stops asking, or goes on with the same cluster; the timelines show the gap.
    void setRunning(bool isRunning);
    // Stops too, but the news stays as it is: the gap shows only once it runs again.
    void pause();
    std::optional<Error> problem() const { return m_watch.problem(); }  // why nothing can be asked

private:
    using Clock = std::chrono::steady_clock;

    void markBusyGroups(const InvestigationSnapshot& latest, const std::string& selected);
    void noticeSleep();
    bool isIdle() const { return m_idlePaceMs > 0; }
    // Without deferred records, the user has asked for them.
    bool isThrottled() const { return m_throttle.hasOccurred() && m_history && !m_wantsAllHistory; }
    void updateIdle(const GroupWatchStatus& watch);
    void readHistory(const InvestigationSnapshot& latest, const GroupAttention& attention);
    void updateBudgets(const GroupWatchStatus& watch);
    std::optional<GroupAttention> attention();
    PastRecordsStatus historyStatus(const GroupWatchStatus& watch) const;
    ClusterStatus status();
    std::vector<std::string> activity(const GroupWatchStatus& watch);
    std::vector<std::string> notices(const GroupWatchStatus& watch) const;

    const Workbench& m_workbench;
    std::uint64_t m_earlierBackgroundBytes;  // of other reads, before this watch began
    GroupPollOptions m_poll;
    std::string m_bootstrap;
    std::atomic<std::int64_t> m_paceMs;
    std::int64_t m_recordsSinceMs;  // -1: none are read
    bool m_wantsPast;
    std::atomic<bool> m_wantsAllHistory = false;
    std::atomic<Visibility> m_visibility = Visibility::Shown;
    std::atomic<std::int64_t> m_idlePaceMs = 0;  // 0: it is not idle
    std::atomic<bool> m_isMetered = true;
    std::atomic<bool> m_isRunning = true;
    std::mutex m_attentionMutex;
    std::optional<GroupAttention> m_attention;
    std::set<std::string> m_starred;
    std::optional<LagSurveyOptions> m_survey;

    std::mutex m_mutex;  // for the rest
    FirstThrottle m_throttle;
    GroupWatch m_watch;
    ByteBudget m_budget{ByteBudget::kWatchBytes};
    ByteBudget m_pastBudget{ByteBudget::kUnmeteredPastBytes};
    std::uint64_t m_unmeteredBytes = 0;      // of __consumer_offsets, which m_budget does not count
    std::uint64_t m_recordBytes = 0;         // all of them
    std::optional<HistoryReader> m_history;  // nothing: the watch reads it first
    LagPoller m_lag;
    PollExpiry m_expiry;
    SettingsReader m_settings;
    ShareStateReader m_shareState;
    std::string m_selected;
    Clock::time_point m_selectedAt;
    ClusterNews m_news;             // not yet returned
    std::int64_t m_pausedMs = -1;   // see ClusterStatus
    std::int64_t m_steppedMs = -1;  // by the wall clock; -1: it was not asking
    std::set<std::string> m_rebalancing;
    std::set<std::string> m_busy;     // as the watch knows them
    std::set<std::string> m_visible;  // likewise
    Clock::time_point m_began = Clock::now();
    Clock::time_point m_caughtUp = m_began;
    std::optional<Clock::time_point> m_firstGroupSeen;
    Clock::time_point m_counted = m_began;
    std::uint64_t m_countedRequests = 0;
    std::uint64_t m_countedBytes = 0;
    double m_bytesPerSecond = 0;
    double m_requestsPerSecond = 0;
};

}  // namespace brokerscope
