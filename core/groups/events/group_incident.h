#pragma once

#include "core/groups/events/group_lanes.h"
#include "core/groups/events/last_sign.h"
#include "core/groups/events/member_saying.h"

namespace brokerscope {

// Something that happened to a group and may be a problem; the detectors decide. Times in ms since 1970.
struct GroupIncident {
    // Stored files depend on these numbers.
    enum class Kind : std::uint8_t {
        Departure = 0,
        RemovedMemberAlive = 1,  // a member sent a request after its session had expired
        DuplicateInstance = 2,   // a live process was fenced or refused for its group.instance.id
        BackwardCommit = 3,
        OffsetsReset = 4,  // a backward commit by no member
        OffsetsLost = 5,   // the group returned after its offsets were deleted
        // From a member's log.
        CommitRejected = 6,
        PositionReset = 7,  // to auto.offset.reset, or by a seek to the beginning or end
        OutOfRange = 8,
        PollTimeout = 9  // without a departure for it
    };

    Kind kind = Kind::Departure;
    std::int64_t timeMs = 0;
    MemberIndex member = MemberIndex::None;
    std::vector<EventEvidence> evidence = {};
    std::string details = {};

    // Of departures.
    GroupReason reason = GroupReason::Unknown;
    Certainty certainty = Certainty::Observed;
    std::int64_t joinedMs = -1;       // -1: before the observation began
    std::int64_t silentSinceMs = -1;  // of a timeout
    std::size_t partitions = 0;       // that it owned; of Kafka Streams, its active tasks
    bool isLogged = false;            // a text log has it
    LastSign lastSign = {};
};

using IncidentList = SharedList<GroupIncident, 64>;  // ascending by time

}  // namespace brokerscope
