#pragma once

#include "core/exchange/exchange.h"
#include "core/groups/lag/replica_states.h"
#include "core/groups/offsets/group_offsets.h"
#include "core/schema/schema_registry.h"

#include <map>
#include <vector>

namespace brokerscope {

class LogProbes;
struct ProbeMemory;

struct TimedOffsets {
    std::int64_t timeMs = 0;  // when the committed offsets were asked for, since 1970
    GroupOffsets offsets;
    std::optional<std::int64_t> clockAheadMs = {};  // that clock, of the cluster's; nothing: it was not measured
    // In a recording: the ends of all partitions that its poll listed, for whichever group, without commits.
    std::shared_ptr<const GroupOffsets> listed = {};
};

// With the listed partitions of those topics for which the group has no commit.
TimedOffsets withListedTopics(TimedOffsets reading, const std::set<std::string>& topics);

// What GroupLagFlow was told, put together again from its exchanges: the offsets of a group, and the ends of its
// partitions that were listed right after. Exchanges of other clients are passed over: they ask about a part of a
// group. Borrows the registry. Not thread safe.
class RecordedOffsets {
public:
    // An end that is listed later than this says nothing about the lag.
    static constexpr std::int64_t kSameRoundMs = 4'000;

    RecordedOffsets(const SchemaRegistry& registry, const Limits& limits) : m_registry(registry), m_limits(limits) {}

    // Of any API, in the order in which they ended. Adds the rounds that are over to `told`.
    void take(const Exchange& exchange, std::vector<TimedOffsets>& told);
    // Adds the others.
    void finish(std::vector<TimedOffsets>& told);

private:
    void begin(const Exchange& exchange, std::vector<GroupOffsets> groups, std::vector<TimedOffsets>& told);
    void takeEnds(const Exchange& exchange);
    void endProbes();

    const SchemaRegistry& m_registry;
    Limits m_limits;
    std::map<std::string, TimedOffsets> m_rounds;  // the last one of each group
    std::set<std::string> m_polled;                // the groups of the latest poll
    std::shared_ptr<LogProbes> m_probes;           // of that poll; null: it has listed no offsets yet
    std::map<std::pair<std::string, std::int32_t>, PartitionOffsets> m_listed;  // by that poll
    std::shared_ptr<ProbeMemory> m_memory;
    ReplicaStates m_replicas;
    std::optional<std::int64_t> m_clockAheadMs;
};

}  // namespace brokerscope
