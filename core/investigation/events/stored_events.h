#pragma once

#include "core/investigation/events/investigation_event.h"

#include <span>
#include <vector>

namespace brokerscope {

inline constexpr std::size_t kMaxStoredEvents = 200;

// The events of one group that outlast their timeline. All lists are newest first.
struct StoredEvents {
    std::vector<InvestigationEvent> events = {};
    // What the present watch last added to them, in their stored form. The watch may correct or withdraw these.
    std::vector<InvestigationEvent> recorded = {};
};

// The latest kMaxStoredEvents, without transient ones and without what points into a timeline. Their messages must be
// whole. An ongoing event becomes an unfinished one that ends at `lastSeenMs`.
std::vector<InvestigationEvent> storedForm(std::span<const InvestigationEvent> events, std::int64_t lastSeenMs);

// Both, with each event once. A live event replaces the stored ones of its kind that it overlaps, unless it is only a
// part of one, as after compaction. Events are then compared with earlier stored ones too.
std::vector<InvestigationEvent> withStoredEvents(std::vector<InvestigationEvent> live, const StoredEvents& stored);

}  // namespace brokerscope
