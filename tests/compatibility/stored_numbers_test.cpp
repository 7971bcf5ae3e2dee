// Recordings and saved workspaces depend on the numbers of these enumerators. A new one takes the next free number.
#include "core/base/diagnostic.h"
#include "core/exchange/close_cause.h"
#include "core/groups/events/event_evidence.h"
#include "core/groups/events/group_incident.h"
#include "core/groups/events/group_lanes.h"
#include "core/groups/events/member_saying.h"
#include "core/groups/events/rebalance.h"
#include "core/groups/timeline/group_invariants.h"
#include "core/storage/consumer_offsets/group_assignment.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

template <class Enum>
void expectNumberedInOrder(std::initializer_list<Enum> enumerators) {
    int number = 0;
    for (const Enum enumerator : enumerators) {
        EXPECT_EQ(static_cast<int>(enumerator), number);
        ++number;
    }
}

TEST(StoredNumbers, OfSeverity) {
    using enum Severity;
    expectNumberedInOrder({Note, Warning, Error});
}

TEST(StoredNumbers, OfCloseReason) {
    using enum CloseReason;
    expectNumberedInOrder({BadSize, EmptyFrame, UnreadableHeader, UnknownApi, RemovedApi, DisabledApi,
                           UnsupportedVersion, RefusedVersion, MalformedBody, UnexpectedClose});
}

TEST(StoredNumbers, OfEventSource) {
    using enum EventSource;
    expectNumberedInOrder({Offsets, Exchange, Describe, Metadata, Timeline, BrokerLog, ClientLog});
}

TEST(StoredNumbers, OfCertainty) {
    using enum Certainty;
    expectNumberedInOrder({Observed, Inferred, Blind, Thinned});
}

TEST(StoredNumbers, OfGroupType) {
    using enum GroupType;
    expectNumberedInOrder({Unknown, Classic, Consumer, Share, Streams});
}

TEST(StoredNumbers, OfTaskRole) {
    using enum TaskRole;
    expectNumberedInOrder({Active, Standby, Warmup});
}

TEST(StoredNumbers, OfOwnership) {
    using enum Ownership;
    expectNumberedInOrder({Owned, PendingRevocation, Unowned, Unknown});
}

TEST(StoredNumbers, OfLaneMarkKind) {
    using enum LaneMark::Kind;
    expectNumberedInOrder({Committed, Refused, StaleCommit, Deleted, CoordinatorMoved, ClockJump, BackwardCommit,
                           OffsetReset, OffsetsSet, TopicChanged});
}

TEST(StoredNumbers, OfGroupIncidentKind) {
    using enum GroupIncident::Kind;
    expectNumberedInOrder({Departure, RemovedMemberAlive, DuplicateInstance, BackwardCommit, OffsetsReset, OffsetsLost,
                           CommitRejected, PositionReset, OutOfRange, PollTimeout});
}

TEST(StoredNumbers, OfRebalancePhaseKind) {
    using enum RebalancePhaseKind;
    expectNumberedInOrder({Notice, Rejoin, JoinWait, Sync, TargetWait, ToldToRevoke, Revoke, Take, NotLogged});
}

TEST(StoredNumbers, OfGroupReason) {
    using enum GroupReason;
    expectNumberedInOrder({Unknown, Joined, Left, SessionTimeout, PollTimeout, Fenced, StaticReplaced,
                           SubscriptionChanged, MetadataChanged, ConfigChanged, AssignorChanged, CoordinatorMoved,
                           Migration, LeaderRejoined, Rejoined, Probing});
}

TEST(StoredNumbers, OfGroupRule) {
    using enum GroupRule;
    expectNumberedInOrder({OneOwner, StateTransition, MemberTransition, EpochBackwards, AssignmentAhead, MemberAhead,
                           RevokedNotOwned, UnrevokedAdvanced, AssignedNotInTarget});
}

}  // namespace
}  // namespace brokerscope
