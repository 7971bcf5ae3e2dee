#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/investigation/events/investigation_event.h"

#include <set>

namespace brokerscope {

// What one source shows of an event: a run of rebalances, a mark, an episode of lag or a finding.
struct EventPart {
    enum class Kind : std::uint8_t { Run, Lag, OffsetsMark, TopicMark, OtherMark, Finding };

    // A finding, where it occurred in this part.
    struct Occurred {
        SharedFinding finding;
        const FindingSpan* span = nullptr;  // in that finding
    };

    Kind kind = Kind::Run;
    InvestigationEvent event = {};  // as it would be on its own, without its cost and severity
    // Of the lag.
    LagState state = LagState::Unknown;
    std::set<PartitionIndex> partitions = {};
    std::set<std::string> topics = {};

    std::vector<Occurred> findings = {};

    bool overlaps(std::int64_t fromMs, std::int64_t toMs) const { return event.fromMs <= toMs && event.toMs >= fromMs; }
};

// `message`, which is that of the finding or of one of its spans, as sentences with the mark of an inference.
std::string conclusionOf(const Finding& finding, std::string message);

// The timeline's runs at their own positions, then its marks. `lag` is the latest reading, a gap, or empty.
std::vector<EventPart> timelineParts(const TimelineSnapshot& timeline, const GroupLag& lag);
// The episodes of the lag, and the members that have stopped committing.
std::vector<EventPart> lagParts(const TimelineSnapshot& timeline, const GroupLag& lag);

}  // namespace brokerscope
