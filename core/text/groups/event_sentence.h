#pragma once

#include "core/base/diagnostic.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "core/investigation/findings/finding.h"

#include <optional>
#include <string>

namespace brokerscope {

// An earlier event of the same kind.
struct ComparedEvent {
    std::int64_t fromMs = 0;
    Figure partitionMs = {};

    bool operator==(const ComparedEvent&) const = default;
};

// One thing that happened, with its cost, as the window, the reports and bscope show it. Times are ms since 1970. The
// texts are not escaped (see group_labels.h).
struct EventSentence {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;  // kStillGoing: it lasts
    std::string message;    // whole sentences, the cost included
    Severity severity = Severity::Note;
    bool isRoutine = false;  // the view of all groups leaves it out
    bool isCoordinatorMove = false;
    std::string group = {};     // empty: it is about the cluster
    std::string memberId = {};  // empty: it is about no single member
    std::string caption = {};   // for its flag or its broker's lane: "Deployment, timeouts"; empty: it has none

    EventKind kind = EventKind::Other;
    std::string summary = {};          // for a table that has the figures: "16 replaced in 17 rebalances"
    std::string headline = {};         // its cost: "All 120 partitions paused, for up to 62 s"; empty: none is known
    std::string cause = {};            // `message` without the headline
    std::uint32_t firstRebalance = 0;  // its number; the others follow it
    std::size_t rebalances = 0;
    UnreadCost cost = {};
    Figure peakLag = {};                             // of the whole group; see addLagEvents()
    std::optional<ComparedEvent> previous = {};      // of its kind
    std::optional<ComparedEvent> lastHarmless = {};  // of its kind without a warning, unless that is `previous`
    std::optional<TopicRecordPlace> blockingRecord = {};
    std::string condition = {};  // of an episode of lag: "stuck"; see lagCondition()

    bool isTransient = false;   // it describes the present, and vanishes instead of ending
    bool isStored = false;      // it comes from a file, and the timeline does not have it
    bool isUnfinished = false;  // it was stored while it lasted, and `toMs` is when it was last seen

    const std::string& shortText() const { return summary.empty() ? message : summary; }
    bool operator==(const EventSentence&) const = default;
};

}  // namespace brokerscope
