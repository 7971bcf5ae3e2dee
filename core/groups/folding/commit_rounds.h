#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/storage/consumer_offsets/group_assignment.h"
#include "core/storage/consumer_offsets/reset_rule.h"

#include <optional>
#include <string>

namespace brokerscope {

// What a timeline knows of its latest rounds of commits without members.
struct CommitRounds {
    struct Moves {
        Assignment partitions;
        std::string first;  // "orders-0 from 70 to 2"
    };

    ResetRule rule;
    std::array<std::optional<std::int64_t>, ResetRule::kOpenRounds> markMs = {};  // by age; nothing: it has no mark
    // Of the latest round.
    Assignment partitions = {};
    Moves back = {};
    Moves forward = {};
    EventSource source = EventSource::Timeline;  // of its first commit
    std::int64_t lastMs = 0;
};

}  // namespace brokerscope
