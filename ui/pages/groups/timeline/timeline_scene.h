#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/timeline/lane_status.h"
#include "ui/pages/groups/timeline/timeline_frame.h"

#include <QFont>
#include <QStringList>
#include <QTimeZone>

#include <cstdint>
#include <functional>
#include <optional>

class QPainter;

namespace brokerscope {

struct Palette;

// What is chosen in a timeline.
struct TimelineSelection {
    std::optional<LaneRow> row;
    std::int64_t timeMs = -1;     // the moment that was pointed at; -1: none
    int interval = -1;            // position in the row's intervals
    std::uint32_t rebalance = 0;  // its number; 0: none

    bool operator==(const TimelineSelection&) const = default;
};

// Sentences that the timeline shows and does not make itself.
struct TimelineWords {
    // What a member did: "timed out".
    std::function<QString(GroupReason)> reason;
    std::function<QString(const PartitionLane&)> partition;      // "orders-0"
    std::function<QString(const SharedAssignment&)> assignment;  // "orders 0-3"
    std::function<QString(std::int64_t ms)> duration;            // "4.2 s"
    // For the flag of the rebalances at these positions, the longest text first.
    std::function<QStringList(std::size_t first, std::size_t last)> flag;
    // Of an interval, a mark or a rebalance; plain text, several lines; empty: none.
    std::function<QString(const TimelineHit&)> toolTip;
};

// Everything that one picture of a timeline needs.
struct TimelineScene {
    TimelineLanes& lanes;  // with a timeline
    const LaneLayout& layout;
    const TimeScale& scale;
    const TimelineFrame& frame;
    const Palette& palette;
    const TimelineWords& words;
    QFont smallFont;
    QTimeZone zone;
    TimelineSelection selection;
    std::int64_t nowMs = 0;                         // what is still going ends here
    MemberIndex pointedMember = MemberIndex::None;  // the partitions of the others are pale
    bool hasFocus = false;
    bool hasRowPerMember = false;
    const LaneStatuses* statuses = nullptr;  // null: there is no Now column
    std::span<const EventSentence> brokerEvents = {};
};

// Of a member's bars in the rows of partitions.
QColor ownerColour(const TimelineScene& scene, MemberIndex owner);

// Paints the ruler and the rows that are in view: at most one mark a pixel and lane, but all errors.
void paintTimeline(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
