#include "core/lag/detail/lag_query.h"

#include "core/lag/detail/lag_analysis.h"
#include "core/lag/detail/partition_owners.h"

namespace brokerscope {

void LagQuery::add(const TimelineSnapshot& group) {
    m_options.groups.push_back(group.group);
    m_options.subscribedTopics[group.group] = partitionOwners(group, m_nowMs).topics;
    if (group.type == GroupType::Share) {
        m_options.shareGroups.insert(group.group);
    }
}

void LagQuery::probeDepartures(const TimelineSnapshot& group) {
    m_probes.pastTimes[group.group].merge(departureProbeTimes(group));
}

void LagQuery::probeRates(const std::string& group) {
    for (const std::int64_t windowMs : kRateWindowsMs) {
        m_probes.pastTimes[group].insert(m_nowMs - windowMs);
    }
}

// With many partitions, fewer of the times fit half of the budget.
void LagQuery::probePastLag(const TimelineSnapshot& group) {
    std::set<std::int64_t> times = pastLagTimes(m_nowMs);
    if (!group.lanes.marks.empty()) {
        times.erase(times.begin(), times.lower_bound(group.firstMs));  // its offsets before are not known
    }
    const std::size_t step = 1 + 2 * times.size() * group.lanes.partitions.size() / m_probes.maxLookups;
    std::size_t index = 0;
    for (const std::int64_t timeMs : times) {
        if (index++ % step == 0) {
            m_probes.pastTimes[group.group].insert(timeMs);
        }
    }
}

GroupOffsetsOptions LagQuery::options() const {
    GroupOffsetsOptions options = m_options;
    options.isReadingCommitted = true;
    if (!m_probes.pastTimes.empty()) {
        options.probes = std::make_shared<const LogProbeOptions>(m_probes);
    }
    return options;
}

}  // namespace brokerscope
