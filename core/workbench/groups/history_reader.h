#pragma once

#include "core/investigation/investigation_snapshot.h"
#include "core/workbench/groups/byte_budget.h"
#include "core/workbench/groups/group_watch.h"
#include "core/workbench/groups/history_plan.h"

namespace brokerscope {

// Reads the earlier records of __consumer_offsets beside a watch that defers its records. It lists their offsets first,
// reads the partitions that planHistory() selects, and lets the watch follow each from where it stopped. Borrows the
// workbench and the watch. It belongs to the watch's reader.
class HistoryReader {
public:
    struct Demand {
        std::set<std::string> selected = {};
        std::set<std::string> starred = {};
        bool wantsOthers = true;  // see HistoryWishes
        bool isRequested = false;
        bool isMetered = true;
        std::uint64_t budgetBytes = 0;
        bool isThrottled = false;  // nothing is read or followed
    };

    // `sinceMs` is since 1970.
    HistoryReader(Workbench& workbench, GroupWatch& watch, std::int64_t sinceMs)
        : m_workbench(workbench), m_watch(watch), m_sinceMs(sinceMs) {}
    ~HistoryReader() { stop(); }
    HistoryReader(const HistoryReader&) = delete;
    HistoryReader& operator=(const HistoryReader&) = delete;

    // Never waits. It adds the history of each partition to `news` once that is complete.
    void step(const InvestigationSnapshot& latest, const Demand& demand, ClusterNews& news);
    void stop();  // drops what it is reading

    PastRecordsStatus status() const;
    const std::string& problem() const { return m_problem; }  // of the latest attempt
    std::ptrdiff_t followedPartitions() const { return std::ssize(m_commitsSinceMs); }
    std::uint64_t bytes() const { return m_bytes; }

private:
    using Clock = ByteBudget::Clock;

    HistoryWishes wishes(const InvestigationSnapshot& latest, const Demand& demand) const;
    void begin(const HistoryWishes& wished, ClusterNews& news);
    void takeChunk(const FetchPiece& chunk);
    void finishPass(ClusterNews& news);
    void limitFollowing(HistoryWishes& wished, ClusterNews& news);
    void updateWatch(ClusterNews& news);
    std::uint64_t bytesPerOffset() const;

    Workbench& m_workbench;
    GroupWatch& m_watch;
    std::int64_t m_sinceMs;
    std::int32_t m_partitionCount = 0;
    std::map<std::int32_t, HistoryPartition> m_partitions;
    std::map<std::int32_t, std::int64_t> m_commitsSinceMs;  // of those that are followed
    std::optional<Clock::time_point> m_listed;              // their offsets

    std::shared_ptr<FetchStream> m_stream;          // null: it is idle
    std::map<std::int32_t, std::int64_t> m_starts;  // of that stream; empty: it lists offsets
    std::map<std::int32_t, std::vector<GroupEvent>> m_events;
    std::set<std::int32_t> m_failed;
    std::uint64_t m_maxPassBytes = 0;
    FetchProgress m_measured;  // all passes together
    std::uint64_t m_bytes = 0;

    std::string m_problem;
    DenialBackoff m_retries;
    Clock::time_point m_notBefore;
    Clock::time_point m_followingSince = Clock::now();
    std::map<std::int32_t, std::uint64_t> m_followedBytes;  // until then, by partition
    std::set<std::int32_t> m_dropped;  // although they were preferred: only a selection brings them back
    bool m_isTooBusy = false;          // to follow all partitions
    bool m_isMetered = true;
    bool m_isThrottled = false;
    std::int64_t m_maxBytesPerSecond = 0;  // as in FetchOptions
    bool m_isWaiting = true;               // for the watch to find the topic
};

}  // namespace brokerscope
