#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/groups/events/group_lanes.h"

#include <optional>
#include <string>

namespace brokerscope {

// What a timeline remembers of a member to explain its departure. Times in ms since 1970; -1: never.
struct MemberActivity {
    EventEvidence last;            // its latest request or commit
    std::uint32_t connection = 0;  // of its latest classic request
    std::int64_t commitMs = -1;
    std::uint64_t offsetSum = 0;      // of the hashes of that commit's positions
    std::int64_t commitGapMs = 0;     // between its last two commits
    std::int64_t stallEndMs = -1;     // its latest commit after about max.poll.interval.ms without one
    std::int64_t laterSilenceMs = 0;  // its longest silence after the longest of all
    std::int64_t laterSilenceEndMs = -1;
    bool wasStalled = false;      // when it departed
    bool repeatsCommits = false;  // so it commits on a quiet topic too
    bool isSyncRefused = false;
    bool isJoinUnanswered = false;  // the connection of its latest JoinGroup ended without a response
    bool hasRevoked = false;        // Connect: in the latest generation
};

// As the latest LogDetails have them.
struct LogLimits {
    bool hasUnknownOwners = false;
    bool hasSecondRound = false;
    bool startsUnseen = false;
    bool endsUnseen = false;
};

// A coordinator took over the group between these times, and started all sessions again.
struct CoordinatorChange {
    std::int64_t fromMs = -1;
    std::int64_t byMs = -1;
};

// A probing rebalance of Kafka Streams.
struct ScheduledProbe {
    std::int64_t dueMs = -1;
    MemberIndex member = MemberIndex::None;  // that will start it; None: it is over, or there is none
    EventEvidence evidence = {};
};

// Changes whose effect on a group may come much later.
struct PendingCauses {
    std::string grownTopic;  // its new partitions are not assigned yet
    std::int32_t partitionsBefore = 0;
    std::optional<std::int64_t> configOffset;  // Connect: the highest so far
    std::string lostOffsets;                   // describes the deletion, until the group returns
    EventEvidence deletion;
    std::int64_t lastCommitMs = -1;  // by any member: until then there was something to read
    std::string changedTopic;        // the latest that Metadata showed a change of
    std::int32_t leaderEpoch = -1;   // of the group's latest record
    std::int64_t recordMs = -1;      // likewise
    CoordinatorChange coordinatorChange;
    ScheduledProbe probe;
    std::int64_t delayMs = 0;      // Connect: as its latest assignment states it
    std::int64_t delayEndMs = -1;  // of the latest rebalance that had one
    // Classic: the session of the member that last timed out, in ms since 1970; -1: none has.
    std::int64_t expiredFromMs = -1;
    std::int64_t expiredToMs = -1;
};

}  // namespace brokerscope
