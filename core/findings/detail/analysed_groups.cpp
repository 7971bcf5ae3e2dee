#include "core/findings/detail/analysed_groups.h"

#include "core/findings/detail/timeline_rules.h"
#include "core/schema/api_keys.h"

namespace brokerscope {
namespace {

constexpr std::size_t kEventsPerFold = 1000;
// A JoinGroup is seen with its response, up to max.poll.interval.ms after it was sent.
constexpr TimelineLimits kAnalysisLimits{
    .intervals = 50'000, .marks = 100, .reorderMs = 310'000, .reorderEvents = 1000};

}  // namespace

AnalysedGroups::AnalysedGroups(const SchemaRegistry& registry, const SchemaChoice& choice, const Limits& limits)
    : m_sources(registry, {{}, 0, true, choice, limits}), m_timelines(kAnalysisLimits) {}

void AnalysedGroups::add(const Exchange& exchange, std::uint64_t number) {
    // Only a recorded watch fetches __consumer_offsets for its groups.
    if (exchange.apiKey == api_key::kProduce || (exchange.apiKey == api_key::kFetch && !exchange.internal)) {
        return;
    }
    Exchange numbered = exchange;
    numbered.id = exchangeInPacket(number, m_serial++);
    m_sources.exchange(numbered, m_pending);
    if (m_pending.size() >= kEventsPerFold) {
        fold();
    }
}

void AnalysedGroups::add(std::span<const GroupEvent> events) {
    m_timelines.append(events);
    m_timelines.takeEvents();
}

void AnalysedGroups::fold() {
    add(m_pending);
    m_pending.clear();
}

void AnalysedGroups::report(FindingTallies& tallies) {
    fold();
    for (const auto& [group, timeline] : m_timelines.timelines()) {
        applyTimelineRules(*timeline.snapshot(), tallies);
    }
}

}  // namespace brokerscope
