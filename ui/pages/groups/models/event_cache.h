#pragma once

#include "core/text/groups/event_sentences.h"

#include <tuple>

namespace brokerscope {

// The latest events of groups. A live timeline changes with every commit, so its sentences are written again only after
// a rebalance or a departure, or after some seconds.
class EventCache {
public:
    explicit EventCache(const EventQuery& query) : m_query(query) {}

    // As groupEvents(). `timeline` is not null. Of a group with too many events, the latest up to `untilMs` are added.
    std::vector<EventSentence> eventsOf(const SharedTimeline& timeline, const LagHistory& lags, bool isLive,
                                        std::int64_t untilMs = kStillGoing);
    void clear() { m_entries.clear(); }

private:
    struct Entry {
        std::weak_ptr<const TimelineSnapshot> timeline;
        std::tuple<std::size_t, std::size_t, std::size_t, std::int64_t> shape;
        std::int64_t lastMs = 0;
        std::vector<EventSentence> events;
        std::int64_t earlierUntilMs = -1;
        std::vector<EventSentence> earlier = {};  // than those
    };

    EventQuery m_query;
    std::map<std::string, Entry> m_entries;
};

}  // namespace brokerscope
