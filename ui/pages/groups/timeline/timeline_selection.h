#pragma once

#include "ui/pages/groups/timeline/lane_layout.h"

#include "core/groups/timeline/timeline_snapshot.h"

#include <optional>

namespace brokerscope {

class TimelineLanes;

// What is selected in a timeline.
struct TimelineSelection {
    std::optional<LaneRow> row;
    std::int64_t timeMs = -1;     // the moment that was pointed at; -1: none
    int interval = -1;            // position in the row's intervals
    std::uint32_t rebalance = 0;  // its number; 0: none

    bool operator==(const TimelineSelection&) const = default;
};

// Of the selected interval; nothing if there is none.
std::optional<EventEvidence> evidenceOf(const TimelineSelection& selection, const GroupLanes& lanes);
// The position of a row's last interval; -1: it has none.
int lastIntervalOf(const GroupLanes& lanes, LaneRow row);
// Keeps the same partition selected in a newer timeline. One that only has offsets comes after the timeline's own, so
// its position can change.
void followPartition(TimelineSelection& selection, const TimelineSnapshot& before, const TimelineLanes& now);

}  // namespace brokerscope
