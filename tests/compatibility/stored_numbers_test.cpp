// Recordings, saved workspaces, settings and tabs store these enumerators by number. A new one takes the next number.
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
#include "ui/forms/bytes_editor.h"
#include "ui/models/base/roles.h"
#include "ui/pages/reference/layout_tree_model.h"
#include "ui/pages/traffic/models/traffic_columns.h"
#include "ui/style/theme.h"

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
                           Migration, LeaderRejoined, Rejoined, Probing, EitherTimeout});
}

TEST(StoredNumbers, OfGroupRule) {
    using enum GroupRule;
    expectNumberedInOrder({OneOwner, StateTransition, MemberTransition, EpochBackwards, AssignmentAhead, MemberAhead,
                           RevokedNotOwned, UnrevokedAdvanced, AssignedNotInTarget});
}

TEST(StoredNumbers, OfTheme) {
    using enum Theme;
    expectNumberedInOrder({System, Light, Dark, HighContrastLight, HighContrastDark});
}

TEST(StoredNumbers, OfBytesEditorForm) {
    using enum BytesEditor::Form;
    expectNumberedInOrder({Hex, Base64, Text});
}

TEST(StoredNumbers, OfTreeColumn) {
    using enum TreeColumn::Name;
    expectNumberedInOrder({Field, Value, Type, Offset, Length});
}

TEST(StoredNumbers, OfLayoutTreeColumn) {
    using enum LayoutTreeModel::Column;
    expectNumberedInOrder({FieldColumn, TypeColumn, VersionsColumn, TraitsColumn, HelpColumn});
}

TEST(StoredNumbers, OfTrafficColumn) {
    using enum TrafficColumnIds::Column;
    expectNumberedInOrder({TimeColumn, ConnectionColumn, BrokerColumn, ApiColumn, VersionColumn, CorrelationColumn,
                           RequestColumn, ResponseColumn, LatencyColumn, ThrottleColumn, ErrorColumn, ClientIdColumn,
                           ClientColumn, SoftwareColumn, FrameColumn});
}

}  // namespace
}  // namespace brokerscope
