#pragma once

#include "core/cluster/group_lag_flow.h"
#include "core/lag/detail/log_probes.h"

namespace brokerscope {

// Looks into the logs of the partitions that a GroupLagFlow has returned:
//
//   ListOffsets for the log starts -> Fetch of the oldest unread records -> ListOffsets for past log ends
//
// A partition may appear once per request, so each step may take several. Groups are served in their order, and within
// the limits of the options. The flow has no failure: what it could not read stays unknown. Borrows the context's
// registry. Not thread safe.
class LogProbeFlow : public Flow {
public:
    LogProbeFlow(GroupLagFlow::Context context, LogProbeOptions options, std::vector<GroupOffsets> groups,
                 std::map<std::int32_t, Endpoint> leaders);

    FlowStep start() override;
    FlowStep prepared(const PreparedResult& result) override;
    FlowStep answered(const AnsweredResult& result) override;
    FlowStep waited() override { return next(); }
    bool hasAlternative() const override { return m_leaders.size() > 1; }
    FlowStep stalled() override { return giveUpLeader("its leader did not respond"); }

    const std::vector<GroupOffsets>& outcome() const { return m_groups; }  // after Done

private:
    struct Request {
        std::int32_t leader = -1;
        OffsetsWanted lookups = {};
        std::map<TopicAndPartition, ProbeFetch> fetches = {};  // of one isolation level; empty: it is a ListOffsets
    };
    struct Probed {
        const PartitionOffsets* offsets;
        const std::set<std::int64_t>* pastTimes;
    };
    using Lookups =
        std::map<std::int32_t, std::map<TopicAndPartition, std::set<std::int64_t>>>;  // timestamps by leader

    FlowStep next();
    FlowStep giveUpLeader(const std::string& reason);
    void planLookups(const Lookups& lookups);
    void planFetches();
    void planPastEnds();

    GroupLagFlow::Context m_context;
    LogProbeOptions m_options;
    std::vector<GroupOffsets> m_groups;
    std::map<std::int32_t, Endpoint> m_leaders;
    std::vector<Probed> m_partitions;  // into m_groups and m_options
    LogProbes m_probes;
    std::deque<Request> m_requests;
    std::uint64_t m_fetchedBytes = 0;
    bool m_hasPlannedPastEnds = false;
};

}  // namespace brokerscope
