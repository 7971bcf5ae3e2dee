#pragma once

#include "core/findings/finding_tallies.h"
#include "core/groups/group_sources.h"
#include "core/groups/timeline_set.h"

namespace brokerscope {

// The timelines behind an analysis, with less detail than a view needs. Borrows the registry. Not thread safe.
class AnalysedGroups {
public:
    AnalysedGroups(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);

    // `number` names the exchange in the evidence.
    void add(const Exchange& exchange, std::uint64_t number);
    void add(std::span<const GroupEvent> events);
    // Folds what was added, and counts the problems of all groups from their start.
    void report(FindingTallies& tallies);
    const TimelineSet& timelines() const { return m_timelines; }

private:
    void fold();

    GroupSources m_sources;
    TimelineSet m_timelines;
    std::vector<GroupEvent> m_pending;
    std::uint16_t m_serial = 0;  // distinguishes exchanges with the same number
};

}  // namespace brokerscope
