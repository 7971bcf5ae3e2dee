#include "core/investigation/detectors/analysed_groups.h"

#include "core/schema/definitions/api_keys.h"

namespace brokerscope {
namespace {

constexpr std::size_t kEventsPerFold = 1000;
// The requests of a rebalance are seen with their responses, so each fold among those repeats the whole rebalance.
constexpr std::size_t kEventsPerFoldInRebalance = TimelineLimits().reorderEvents;

}  // namespace

AnalysedGroups::AnalysedGroups(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_sources(registry, {{}, 0, true, choice, limits}) {}

void AnalysedGroups::add(const Exchange& exchange, std::uint64_t number) {
    Exchange numbered = exchange;
    numbered.id = exchangeInPacket(number, m_serial++);
    m_sources.exchange(numbered, m_pending);
    const bool isInRebalance = exchange.apiKey == api_key::kJoinGroup || exchange.apiKey == api_key::kSyncGroup;
    if (m_pending.size() >= (isInRebalance ? kEventsPerFoldInRebalance : kEventsPerFold)) {
        fold();
    }
}

void AnalysedGroups::add(std::span<const GroupEvent> events) {
    m_timelines.append(events);
    m_timelines.takeEvents();
}

const TimelineSet& AnalysedGroups::fold() {
    add(m_pending);
    m_pending.clear();
    return m_timelines;
}

}  // namespace brokerscope
