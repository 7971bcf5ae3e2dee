#include "ui/pages/groups/models/event_cache.h"

#include <utility>

namespace brokerscope {

std::vector<EventSentence> EventCache::eventsOf(const SharedTimeline& timeline, const LagHistory& lags, bool isLive,
                                                std::int64_t untilMs) {
    constexpr std::int64_t kMaxStaleMs = 3'000;
    const RebalanceList& rebalances = timeline->rebalances;
    const std::tuple shape(rebalances.size(), timeline->incidents.size(), timeline->lanes.states.size(),
                           rebalances.empty() ? 0 : rebalances.back().span.toMs);
    Entry& entry = m_entries[timeline->group];
    const bool isRecent = isLive && shape == entry.shape && timeline->lastMs - entry.lastMs < kMaxStaleMs;
    if (entry.timeline.lock() != timeline && !isRecent) {
        entry = {.timeline = timeline,
                 .shape = shape,
                 .lastMs = timeline->lastMs,
                 .events = timelineEvents(*timeline, m_query)};
    }
    const bool isCut = entry.events.size() == m_query.max && untilMs < entry.events.front().fromMs;
    if (isCut && std::exchange(entry.earlierUntilMs, untilMs) != untilMs) {
        EventQuery query = m_query;
        query.untilMs = std::min(untilMs, entry.events.back().fromMs - 1);
        entry.earlier = timelineEvents(*timeline, query);
    }
    std::vector<EventSentence> events = entry.events;
    events.insert(events.end(), entry.earlier.begin(), entry.earlier.end());
    addLagEvents(events, *timeline, lags);
    sortNewestFirst(events);
    return events;
}

}  // namespace brokerscope
