#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/text/groups/event_sentences.h"
#include "ui/pages/groups/timeline/lane_status.h"
#include "ui/pages/groups/timeline/timeline_frame.h"
#include "ui/pages/groups/timeline/timeline_selection.h"

#include <QFont>
#include <QStringList>
#include <QTimeZone>

#include <cstdint>
#include <functional>
#include <optional>

class QPainter;

namespace brokerscope {

class FoldedRows;
class UnreadLanes;
struct MemberSilence;
struct Palette;

// Sentences that the timeline shows and does not make itself.
struct TimelineWords {
    // What a member did: "timed out".
    std::function<QString(GroupReason)> reason;
    std::function<QString(const PartitionLane&)> partition;      // "orders-0"
    std::function<QString(const SharedAssignment&)> assignment;  // "orders 0-3"
    std::function<QString(std::int64_t ms)> duration;            // "4.2 s"
    // Of an interval, a mark or a rebalance; plain text, several lines; empty: none.
    std::function<QString(const TimelineHit&)> toolTip;
};

// Everything that one picture of a timeline needs.
struct TimelineScene {
    TimelineLanes& lanes;  // with a timeline
    UnreadLanes& unread;
    const LaneLayout& layout;
    const TimeScale& scale;
    const TimelineFrame& frame;
    const Palette& palette;
    const TimelineWords& words;
    QFont smallFont;
    QTimeZone zone;
    TimelineSelection selection;
    int selectedRow = -1;  // its number in the layout, or that of the fold or topic that it is in
    LaneSpan selectedEvent = {};
    std::int64_t nowMs = 0;                         // what is still going ends here
    MemberIndex pointedMember = MemberIndex::None;  // the partitions of the others are pale
    bool hasFocus = false;
    const LaneStatuses* statuses = nullptr;  // null: there is no Now column
    const FoldedRows* folded = nullptr;      // null: colour shows the owner
    bool mayFold = false;                    // the group is large
    std::string_view namePrefix = {};        // that the names of members leave out
    std::span<const InvestigationEvent> events = {};
    std::span<const InvestigationEvent> brokerEvents = {};
};

// The full colour of a member's fold. The scene is folded.
QColor foldHue(const TimelineScene& scene, MemberIndex member);
// Of a member's own bars: its colour, or the calm one of its fold.
QColor memberBarColour(const TimelineScene& scene, MemberIndex member);
// Past ones, and a present one. None goes beyond the scene's present.
std::vector<MemberSilence> silencesOf(const TimelineScene& scene, MemberIndex member);
// Of a member's bars in the rows of partitions.
QColor ownerColour(const TimelineScene& scene, MemberIndex owner);

// Paints the ruler and the rows that are in view: at most one mark a pixel and lane, but all errors.
void paintTimeline(QPainter& painter, const TimelineScene& scene);

}  // namespace brokerscope
