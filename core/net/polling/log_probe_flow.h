#pragma once

#include "core/net/cluster/fetch_requests.h"
#include "core/net/polling/probe_flow.h"

namespace brokerscope {

// Looks into the logs of the partitions that a reading of the lag has found:
//
//   ListOffsets for the log starts, the local starts and past log ends
//   -> Fetch of the oldest unread records, in several rounds
//   -> ListTransactions and DescribeTransactions, if an open transaction holds a partition
//
// Groups are served in their order, and within the limits of the options. The flow has no failure: what it could not
// read stays unknown. Borrows the context's registry. Not thread safe.
class LogProbeFlow : public ProbeFlow {
public:
    // `nowMs` is since 1970.
    LogProbeFlow(ProbeContext context, LogProbeOptions options, std::vector<GroupOffsets> groups,
                 std::map<std::int32_t, Endpoint> leaders, std::int64_t nowMs);

    const std::vector<GroupOffsets>& outcome() const { return m_groups; }  // once it is done

private:
    struct Probed {
        const PartitionOffsets* offsets;
        const std::set<std::int64_t>* pastTimes;
        bool isRecordWanted = false;
        std::uint64_t maxBatchBytes = 0;
    };

    using Lookups = std::map<std::pair<std::int32_t, TopicAndPartition>, std::set<std::int64_t>>;  // with the leader

    void planRound() override;
    void stalled() override;
    void selectPartitions();
    void planLookups();
    void planLookupsByTime();
    void listOffsets(std::int32_t leader, OffsetsWanted wanted, std::int64_t timestamp);
    std::optional<ProbeFetch> nextFetch(const Probed& one);
    void planFetches();
    void planTransactions();
    void describeTransactions(const Endpoint& coordinator, const Exchange& list);
    void addProbe(const Endpoint& broker, std::int16_t apiKey, MakeBody makeBody, bool mayBeUnsupported = false);
    void take(const Endpoint& broker, const Exchange& exchange);
    void giveUp(const Endpoint& broker, const std::string& reason);
    std::string omission() const;

    LogProbeOptions m_options;
    std::vector<GroupOffsets> m_groups;
    std::map<std::int32_t, Endpoint> m_leaders;
    std::int64_t m_nowMs;
    std::vector<Probed> m_partitions;  // into m_groups and m_options
    LogProbes m_probes;
    Lookups m_times;  // to look up, in ms since 1970
    int m_lookupRounds = 0;
    bool m_hasRejection = false;  // in the latest of those
    std::uint64_t m_fetchedBytes = 0;
    bool m_hasPlannedLookups = false;
    bool m_hasPlannedTransactions = false;
};

}  // namespace brokerscope
