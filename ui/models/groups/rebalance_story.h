#pragma once

#include "core/groups/timeline_snapshot.h"

#include <QStringList>
#include <QTimeZone>

#include <optional>
#include <vector>

namespace brokerscope {

// One row of a rebalance's details: "Trigger" and its value.
struct StoryLine {
    QString label;  // empty: it continues the row above
    QString text;
    std::optional<EventEvidence> evidence = {};
    bool isPressing = false;                 // something is still awaited
    QString toolTip = {};                    // grounds and caveats
    MemberIndex member = MemberIndex::None;  // whom it is about

    bool operator==(const StoryLine&) const = default;
};

// The details of a rebalance, without its moves (MovesModel).
struct RebalanceStory {
    QString title;  // "Rebalance 3"
    bool isRunning = false;
    std::vector<StoryLine> lines;  // the first trigger first
};

// `rebalance` is one of the timeline's. `nowMs` is what a countdown counts from.
RebalanceStory storyOf(const TimelineSnapshot& timeline, const Rebalance& rebalance, std::int64_t nowMs,
                       const QTimeZone& zone);

// What the flag of the rebalances at the positions `first` to `last` may say, the longest text first:
// "web·7be0 timed out · 2 moved · 4.2 s", "2 joined, 1 left".
QStringList flagTexts(const TimelineSnapshot& timeline, std::size_t first, std::size_t last);

}  // namespace brokerscope
