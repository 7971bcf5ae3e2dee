#pragma once

#include "core/groups/sources/group_sources.h"
#include "core/groups/timeline_set.h"

namespace brokerscope {

// The timelines behind an analysis outside an investigation. Borrows the registry. Not thread safe.
class AnalysedGroups {
public:
    AnalysedGroups(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);

    // `number` names the exchange in the evidence.
    void add(const Exchange& exchange, std::uint64_t number);
    void add(std::span<const GroupEvent> events);
    // Folds what was added.
    const TimelineSet& fold();

private:
    GroupSources m_sources;
    TimelineSet m_timelines;
    std::vector<GroupEvent> m_pending;
    std::uint16_t m_serial = 0;  // distinguishes exchanges with the same number
};

}  // namespace brokerscope
