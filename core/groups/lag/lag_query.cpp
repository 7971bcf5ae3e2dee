#include "core/groups/lag/lag_query.h"

#include "core/groups/lag/lag_analysis.h"
#include "core/groups/lag/partition_owners.h"

#include <algorithm>
#include <array>
#include <iterator>

namespace brokerscope {

void LagQuery::add(const TimelineSnapshot& group) {
    m_options.groups.push_back(group.group);
    const PartitionOwners owners = partitionOwners(group, m_nowMs);
    m_options.subscribedTopics[group.group] = owners.topics;
    // Neither OffsetFetch nor Metadata has the partitions of a topic that the user may not describe.
    for (const auto& [partition, owner] : owners.owners) {
        if (!partition.first.empty()) {
            m_options.assignedPartitions[group.group][partition.first].insert(partition.second);
        }
    }
    if (group.type == GroupType::Share) {
        m_options.shareGroups.insert(group.group);
    }
}

void LagQuery::probeDepartures(const TimelineSnapshot& group) {
    m_probes.pastTimes[group.group].merge(departureProbeTimes(group));
}

void LagQuery::probeRecords(const std::string& group, const std::set<TopicAndPartition>& partitions) {
    probe(group);
    if (partitions.empty()) {
        m_probes.wholeGroups.insert(group);
    } else {
        m_probes.records[group] = partitions;
    }
}

void LagQuery::inspect(const std::string& group, std::set<CommitPlace> commits) {
    probe(group);
    m_probes.inspections.merge(commits);
}

// The two look-ups around the present show whether the timestamps track arrival.
void LagQuery::probeRates(const std::string& group) {
    constexpr std::array<std::int64_t, 4> kAgesMs{30'000, 90'000, 300'000, 1'800'000};
    probe(group, {m_nowMs - kTimestampToleranceMs, m_nowMs + kTimestampToleranceMs});
    for (const std::int64_t ageMs : kAgesMs) {
        probe(group, {m_nowMs - ageMs});
    }
}

// With many partitions, fewer of the times fit half of the budget.
bool LagQuery::probePastLag(const TimelineSnapshot& group) {
    std::set<std::int64_t> all = pastLagTimes(m_nowMs);
    if (!group.lanes.marks.empty()) {
        all.erase(all.begin(), all.lower_bound(group.firstMs));  // its offsets before are not known
    }
    const std::size_t step = 1 + 2 * all.size() * group.lanes.partitions.size() / m_probes.maxLookups;
    std::set<std::int64_t> times;
    std::size_t index = 0;
    std::ranges::copy_if(all, std::inserter(times, times.end()), [&](std::int64_t) { return index++ % step == 0; });
    std::size_t lookups = 0;
    for (const PartitionLane& lane : group.lanes.partitions) {
        lookups += std::ranges::includes(m_pastLagTimes[lane.topic], times) ? 0 : times.size();
    }
    if (m_pastLagLookups > 0 && 2 * (m_pastLagLookups + lookups) > m_probes.maxLookups) {
        return false;
    }
    m_pastLagLookups += lookups;
    for (const PartitionLane& lane : group.lanes.partitions) {
        m_pastLagTimes[lane.topic].insert(times.begin(), times.end());
    }
    probe(group.group, std::move(times));
    return true;
}

GroupOffsetsOptions LagQuery::options() const {
    GroupOffsetsOptions options = m_options;
    options.isReadingCommitted = true;
    options.probes = std::make_shared<const LogProbeOptions>(m_probes);
    return options;
}

}  // namespace brokerscope
