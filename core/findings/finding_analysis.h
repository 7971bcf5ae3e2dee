#pragma once

#include "core/findings/membership_detectors.h"
#include "core/findings/producer_detectors.h"
#include "core/findings/request_detectors.h"
#include "core/groups/group_event.h"

namespace brokerscope {

// Finds problems in clients' exchanges and in groups' events, from any source. Streaming, in bounded memory. Borrows
// the registry. Not thread safe.
class FindingAnalysis {
public:
    FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);
    ~FindingAnalysis();
    FindingAnalysis(const FindingAnalysis&) = delete;
    FindingAnalysis& operator=(const FindingAnalysis&) = delete;

    // In the order in which exchanges finished. `number` (above 0) names it in the evidence. Brokerscope's own
    // background requests count only for what they show of groups.
    void add(const Exchange& exchange, std::uint64_t number);
    // Of a live watch or of segments.
    void add(std::span<const GroupEvent> events);
    // So far; errors first. Later evidence may withdraw a finding.
    std::vector<Finding> findings() const;
    // Whether the latest findings() covered that group.
    bool hasGroup(const std::string& group) const;

private:
    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;

    FindingTallies m_tallies;
    RequestDetectors m_requests{m_registry, m_tallies};
    ProducerDetectors m_producers{m_tallies};
    struct Consumers;
    std::unique_ptr<Consumers> m_consumers;
};

}  // namespace brokerscope
