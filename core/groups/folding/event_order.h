#pragma once

#include "core/groups/events/group_event.h"
#include "core/groups/timeline/timeline_event.h"
#include "core/groups/timeline/timeline_limits.h"
#include "core/groups/timeline/timeline_snapshot.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace brokerscope {

// The latest events in their order, so that one that comes late finds its place. Not thread safe.
//
// A source whose clock is set back by more than reorderMs keeps its own order: its times are moved so that none of its
// events comes before the last one, until its clock has caught up.
//
// The records of a gap come later than the polls that follow it, so nothing is settled from its start until they have.
class EventOrder {
public:
    explicit EventOrder(const TimelineLimits& limits) : m_limits(limits) {}

    enum class Place : std::uint8_t { Taken, Duplicate, TooLate };
    struct Put {
        Place place = Place::Taken;
        std::int64_t timeMs = 0;        // at which it counts, or the start of the gap that it closes
        std::int64_t clockSetByMs = 0;  // other than 0: the source's clock was set by so much just before it
        // Set: it is the first one whose clock is so far behind (GroupEvent::clockBehindMs).
        std::optional<std::int64_t> clockBehindMs;
    };
    // Events come in batches, each source's in the order in which it said them: begin, put…, end.
    void beginBatch();
    Put put(GroupEvent event);
    void endBatch();

    const std::deque<GroupEvent>& events() const { return m_events; }
    // Whether the limits let no more events come before `timeMs`.
    bool isSettled(std::int64_t timeMs) const;
    // Drops the events before `timeMs`: nothing may be put there any more.
    void settle(std::int64_t timeMs);
    std::int64_t newestMs() const { return m_events.empty() ? m_settledMs : m_events.back().timeMs; }

private:
    struct Clock {
        EventEvidence last;
        std::int64_t lastMs = 0;
        std::int64_t shiftMs = 0;
        std::int64_t behindMs = 0;  // as it was told last
        bool isRunning = false;
    };

    Clock& clockOf(const EventEvidence& evidence);
    void noteDistance(const GroupEvent& event, Put& put);
    std::int64_t counted(const GroupEvent& event, Put& put);
    void followGaps(GroupEvent& event, Put& put);
    std::int64_t withdrawRecordGap();
    bool awaitsRecords() const;

    TimelineLimits m_limits;
    std::int64_t m_earliestMs = INT64_MIN;  // of this batch
    std::vector<GroupEvent> m_batch;
    std::deque<GroupEvent> m_events;
    std::set<EventEvidence> m_evidence;  // of m_events
    std::map<std::pair<EventSource, std::pair<std::uint32_t, std::int32_t>>, Clock> m_clocks;
    std::int64_t m_settledMs = INT64_MIN;
    bool m_hasRequests = false;    // of members
    std::int64_t m_gapFromMs = 0;  // of the latest gaps that overlap
    std::int64_t m_awaitsRecordsUntilMs = INT64_MIN;
    bool m_hasSessions = false;
    bool m_lacksPolls = false;
    bool m_lacksRecords = false;  // that are recoverable
};

}  // namespace brokerscope
