#include "ui/pages/groups/timeline/timeline_selection.h"

#include "ui/pages/groups/timeline/timeline_lanes.h"

#include <algorithm>

namespace brokerscope {

std::optional<EventEvidence> evidenceOf(const TimelineSelection& selection, const GroupLanes& lanes) {
    if (!selection.row || selection.interval < 0) {
        return std::nullopt;
    }
    const auto at = static_cast<std::size_t>(selection.interval);
    const auto of = [at](const auto& intervals) {
        return at < intervals.size() ? std::optional(intervals[at].evidence) : std::nullopt;
    };
    switch (selection.row->kind) {
        case LaneKind::State:
            return of(lanes.states);
        case LaneKind::Member:
            return of(lanes.members[selection.row->index].intervals);
        case LaneKind::Partition:
            return of(lanes.partitions[selection.row->index].intervals);
        default:
            return std::nullopt;
    }
}

int lastIntervalOf(const GroupLanes& lanes, LaneRow row) {
    std::size_t count = lanes.states.size();
    if (row.kind == LaneKind::Member) {
        count = lanes.members[row.index].intervals.size();
    } else if (row.kind == LaneKind::Partition) {
        count = lanes.partitions[row.index].intervals.size();
    }
    return static_cast<int>(count) - 1;
}

void followPartition(TimelineSelection& selection, const TimelineSnapshot& before, const TimelineLanes& now) {
    if (!selection.row || selection.row->kind != LaneKind::Partition) {
        return;
    }
    const PartitionLane& selected = before.lanes.partitions[selection.row->index];
    const auto& lanes = now.timeline()->lanes.partitions;
    if (!selected.intervals.empty() && selection.row->index < lanes.size()) {
        if (const LaneRow row = now.shownRow(*selection.row); row != selection.row) {
            selection.row = row;
            selection.interval = -1;
        }
        return;
    }
    const auto found = std::ranges::find_if(lanes, [&selected](const PartitionLane& lane) {
        return lane.partition == selected.partition && lane.topic == selected.topic;
    });
    if (found == lanes.end()) {
        selection.row.reset();
    } else {
        selection.row->index = static_cast<std::uint32_t>(found - lanes.begin());
    }
}

}  // namespace brokerscope
