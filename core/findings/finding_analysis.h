#pragma once

#include "core/findings/membership_detectors.h"
#include "core/findings/producer_detectors.h"
#include "core/findings/request_detectors.h"

namespace brokerscope {

// Finds problems in clients' exchanges from any source: the proxy, a capture or a recording. Streaming, in bounded
// memory. Borrows the registry. Not thread safe.
class FindingAnalysis {
public:
    FindingAnalysis(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits);
    FindingAnalysis(const FindingAnalysis&) = delete;
    FindingAnalysis& operator=(const FindingAnalysis&) = delete;

    // In the order in which exchanges finished. `number` (above 0) names it in the evidence. Brokerscope's own
    // background requests are skipped.
    void add(const Exchange& exchange, std::uint64_t number);
    // So far; errors first.
    std::vector<Finding> findings() const { return m_tallies.findings(); }

private:
    const SchemaRegistry& m_registry;
    SchemaChoice m_choice;
    Limits m_limits;
    NestedOpener m_opener;
    FindingTallies m_tallies;
    RequestDetectors m_requests{m_registry, m_tallies};
    ProducerDetectors m_producers{m_tallies};
    MembershipDetectors m_members{m_opener, m_tallies};
};

}  // namespace brokerscope
