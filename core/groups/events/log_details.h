#pragma once

#include "core/groups/events/group_incident.h"

#include <optional>
#include <string>

namespace brokerscope {

// What a text log adds to an event: the causes that it states, and what it cannot show.
struct LogDetails {
    std::string memberId = {};  // of the trigger, the departure, or the forgotten assignment
    std::string reason = {};    // of the trigger
    std::optional<GroupReason> trigger = {};
    Certainty certainty = Certainty::Observed;  // of the trigger, or of the reason of a departure
    EventEvidence cause = {};                   // the member's own line with that reason
    bool mayHidePollTimeout = false;            // a plain leave, or a static member's expired session
    std::int64_t silentSinceMs = -1;            // of a timeout; -1: unknown
    std::int32_t members = -1;                  // of the group; -1: unknown
    std::int32_t epochBefore = -1;              // of the rebalance that starts; -1: unknown

    std::optional<bool> hasUnknownOwners = {};  // from now on, a partition without a known owner may have one
    bool forgetsAssignment = false;             // the member's partitions are unknown from now on
    bool hasSecondRound = false;                // this Stable does not end the cooperative rebalance
    bool startsUnseen = false;                  // the rebalance began before this line
    bool endsUnseen = false;                    // the open rebalance ends here, and its duration is not logged
};

}  // namespace brokerscope
