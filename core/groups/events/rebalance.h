#pragma once

#include "core/groups/events/group_event.h"
#include "core/groups/events/group_lanes.h"
#include "core/groups/events/last_sign.h"

#include <cstdint>
#include <string>
#include <vector>

namespace brokerscope {

// Steps of a rebalance, in each protocol's own order (KIP-62, KIP-429, KIP-848).
// Stored files depend on these numbers.
enum class RebalancePhaseKind : std::uint8_t {
    // the coordinator cannot call: until the next heartbeat is answered with error 27, or a new epoch alone
    Notice = 0,

    // Classic.
    Rejoin = 1,    // from there to its JoinGroup
    JoinWait = 2,  // JoinGroup sent to answered
    Sync = 3,      // to the SyncGroup answer; then it owns
    // Consumer and streams.
    TargetWait = 4,    // group epoch above assignment epoch: the assignment interval, then any member's heartbeat
    ToldToRevoke = 5,  // target computed to the answer that takes partitions away
    Revoke = 6,        // from there to the acknowledgement
    Take = 7,          // freed to told, by the taker's next heartbeat
    NotLogged = 8      // the sources do not show what was between: records of classic groups
};
std::string_view rebalancePhaseName(RebalancePhaseKind kind);  // "joinWait"

// A smaller doubt about when a rebalance began is the time that an answer takes, and is not put into words.
inline constexpr std::int64_t kLeastToldDoubtMs = 100;

// Whether that is one of the two states of a classic group in a rebalance.
bool isClassicRebalancing(std::string_view state);

// Of one member, or of the group (member None).
struct RebalancePhase {
    RebalancePhaseKind kind = RebalancePhaseKind::NotLogged;
    MemberIndex member = MemberIndex::None;
    LaneSpan span;
};

struct MovedPartition {
    PartitionIndex partition = PartitionIndex::None;
    MemberIndex from = MemberIndex::None;  // None: nobody had it
    MemberIndex to = MemberIndex::None;    // None: nobody has it yet, or any more
    std::int64_t unownedMs = 0;            // -1: not known
    Certainty certainty = Certainty::Observed;
    // Where unownedMs is not known: for so long at least, inferred. -1: nothing is known. Records of classic groups
    // hide when a partition was given up. They tell when all members had joined the new generation, and who joins anew,
    // or is gone, has given up what it does not keep: from then to the record nobody owned it. Looks tell only that it
    // was given up, or taken, since the look before.
    std::int64_t atLeastMs = -1;
};

// What changed together in why a group rebalances: several as they came, but what polling the metadata found after the
// others.
struct RebalanceTrigger {
    GroupReason reason = GroupReason::Unknown;
    MemberIndex member = MemberIndex::None;
    std::int64_t timeMs = 0;
    Certainty certainty = Certainty::Observed;
    EventEvidence evidence;
    std::string words;              // "c-3 joined from /10.0.0.9 (ConsumerGroupHeartbeat with member epoch 0)"
    std::int64_t lastAliveMs = -1;  // of a member that timed out: its last heartbeat or commit; -1: unknown
};

// A rebalance keeps no more triggers than this.
inline constexpr std::size_t kMaxRebalanceTriggers = 100;

// From the first sign that the assignment is to change until every member has its part, or until the next one begins.
//   classic   out of Stable or Empty until Stable or Empty again; a cooperative one that moves partitions takes two
//             generations and is one rebalance
//   others    group epoch rises until all members that are not away are at an assignment epoch that equals it
// Epochs that rise again and again while nothing moves (members that ask for different assignors) are folded into one.
// Members that come together, or go together, are one with several triggers.
struct Rebalance {
    std::uint32_t number = 0;  // from 1, as seen by this timeline
    LaneSpan span;
    GroupType type = GroupType::Unknown;
    std::int32_t epochBefore = -1;  // of classic groups generations
    std::int32_t epochAfter = -1;
    std::vector<std::int32_t> assignedEpochs;  // those that got an assignment: some are skipped
    std::vector<RebalanceTrigger> triggers;    // never empty: Unknown where nothing tells it
    std::string mode;                          // "eager", "cooperative"; empty: of the other protocols, or not known
    std::vector<RebalancePhase> phases;        // by beginning
    MemberIndex slowest = MemberIndex::None;   // whose phase was the longest; waiting for others is none of its own
    RebalancePhase slowestPhase;
    // To another owner. Those that nobody has got yet come into it when the rebalance ends; until then the lanes have
    // them.
    std::vector<MovedPartition> moved;
    std::vector<MovedPartition> returned;  // unowned for a while, and then back with whom it was
    std::vector<MemberIndex> waitingFor;   // while it lasts: who is known not to have rejoined, revoked or been told
    // While it lasts, the end of the largest rebalance timeout. Afterwards, that of Connect's scheduled delay. -1:
    // none.
    std::int64_t waitsAtMostUntilMs = -1;
    std::uint32_t foldedEpochs = 0;
    bool isInterrupted = false;      // the next one began before it ended
    bool hasRawAssignments = false;  // before or after it: more may have moved than `moved` has
    bool isUnseen = false;  // nobody saw the group for a part of it: it may have been over, or another, meanwhile
    std::int64_t unseenWaitMs = 0;  // classic: how long a round went on after the last JoinGroup that was seen
    bool hasUnknownOwners = false;  // text logs lack assignments: `moved` is empty or incomplete
    // Of a rebalance that may be eager: the last commit of each member whose own JoinGroup was not seen.
    std::vector<std::pair<MemberIndex, LastSign>> lastCommits = {};

    // -1: it goes on, or nobody knows.
    std::int64_t durationMs() const { return span.toMs == kStillGoing || isUnseen ? -1 : span.toMs - span.fromMs; }
};

}  // namespace brokerscope
