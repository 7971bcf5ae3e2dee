#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/text/groups/group_event_text.h"

#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// One row of a rebalance's details: "Trigger" and its value. The texts are not escaped (see group_labels.h).
struct RebalanceRow {
    std::string label;  // empty: it continues the row above
    std::string text;
    std::string note = {};  // grounds and caveats, for a tooltip
    std::optional<EventEvidence> evidence = {};
    MemberIndex member = MemberIndex::None;  // whom it is about
    bool isPressing = false;                 // something is still awaited

    // With the note, and the whole path of a log file, for media without tooltips and links.
    std::string fullText() const;
};

// The details of one of the timeline's rebalances without its moves, the first trigger first. A rebalance in progress
// is measured up to `nowMs`. Of the options only the zone applies.
std::vector<RebalanceRow> rebalanceRows(const TimelineSnapshot& timeline, const Rebalance& rebalance,
                                        std::int64_t nowMs, const EventTextOptions& options = {});

// "Moves": their summary, then "a → b: orders-3, orders-4, unassigned for 184 ms" for each distinct kind of move.
// At most `maxPartitions` are named (0: all).
std::vector<RebalanceRow> moveRows(const TimelineSnapshot& timeline, const Rebalance& rebalance,
                                   std::size_t maxPartitions);

}  // namespace brokerscope
