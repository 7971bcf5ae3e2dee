#pragma once

#include "core/investigation/events/investigation_event.h"
#include "ui/pages/groups/timeline/timeline_frame.h"

#include <span>
#include <vector>

namespace brokerscope {

class TimeAxis;

// An event in the row *Events*. Rectangles are in the widget.
struct EventFlag {
    const InvestigationEvent* event = nullptr;
    QRect bar;
    QRect label;  // empty: a more important event took the room
};

// The flags in view, the most important first: warnings, and then by cost. Captions are never shortened or merged.
// Events that last end at `nowMs`.
std::vector<EventFlag> layOutFlags(std::span<const InvestigationEvent> events, const TimelineFrame& frame,
                                   const TimeScale& scale, std::int64_t nowMs);
void paintFlags(const TimeAxis& axis, std::span<const EventFlag> flags);
// Null: there is none.
const InvestigationEvent* flagAt(std::span<const EventFlag> flags, const TimelineFrame& frame, QPoint point);

}  // namespace brokerscope
