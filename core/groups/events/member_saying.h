#pragma once

#include "core/storage/consumer_offsets/group_assignment.h"

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

using SharedNames = std::shared_ptr<const std::vector<std::string>>;  // ascending; null: not told

struct MemberDetails;
using SharedMemberDetails = std::shared_ptr<const MemberDetails>;  // null: not reported

// What a source may say about one member. What is nothing, null, empty or -1 was not told, and what was known before
// stays true.

// One member: what it is and has.
struct MemberStatus {
    std::string memberId;
    std::optional<std::string> instanceId;  // static
    std::string clientId;
    std::string host;
    std::optional<std::string> rackId;
    std::optional<bool> isClassic;  // it uses the classic protocol, as members of consumer groups may
    SharedNames topics;
    std::optional<std::string> regularExpression;  // "": none; what it resolves to is in the group's events
    std::string assignor;
    std::int32_t sessionTimeoutMs = -1;
    std::int32_t epoch = -1;  // member epoch; of classic groups the generation. Never a sentinel: see `isAway`
    std::int32_t previousEpoch = -1;
    std::optional<std::int8_t> stateCode;  // reconciliationOf(); records alone have it
    SharedAssignment assigned;             // what it may use now: without what it must give up
    SharedAssignment pendingRevocation;
    SharedAssignment target;
    std::optional<bool> isAway;                     // static, epoch -2: it left and keeps its place
    std::string undecoded;                          // why subscription or assignment stayed raw
    bool isAssignmentRaw = false;                   // it has one, and nobody knows what is in it
    std::int32_t rebalanceTimeoutMs = -1;           // a consumer's max.poll.interval.ms
    std::optional<std::int64_t> configOffset = {};  // Connect: how far the config topic was read
    SharedMemberDetails details = {};
};

// Why a member is not in the group any more, and why a group rebalances.
// Stored files depend on these numbers.
enum class GroupReason : std::uint8_t {
    Unknown = 0,
    Joined = 1,
    Left = 2,
    SessionTimeout = 3,
    PollTimeout = 4,
    Fenced = 5,
    StaticReplaced = 6,
    SubscriptionChanged = 7,
    MetadataChanged = 8,
    ConfigChanged = 9,
    AssignorChanged = 10,
    CoordinatorMoved = 11,
    Migration = 12,
    LeaderRejoined = 13,  // classic: its JoinGroup always starts a rebalance, and nothing else explains this one
    Rejoined = 14,        // classic: another member sent JoinGroup without being asked to
    Probing = 15,         // classic Kafka Streams: the leader checks whether warm-up tasks have caught up
    EitherTimeout = 16    // its silence fits both the session and the poll timeout; its name is "unknown"
};
std::string_view groupReasonName(GroupReason reason);  // "sessionTimeout"
// PollTimeout if the reason in a LeaveGroup is the Java client's for that; else Left.
GroupReason leaveReason(std::string_view reason);

struct MemberGone {
    std::string memberId;
    GroupReason reason = GroupReason::Unknown;  // as far as the source knows
    std::string words;                          // the client's own: "the consumer is being closed"
    std::string replacedBy;                     // member id of the static member that took its place
};

// The complete list of members at that moment: who is not in it is not in the group. MemberStatus events of the same
// moment come before it.
struct MemberRoster {
    SharedNames memberIds;
};

// A step that a member took, or was told to take, seen on the wire.
enum class MemberStepKind : std::uint8_t {
    JoinSent,    // JoinGroup, or a heartbeat with epoch 0
    IdRequired,  // error 79: a normal step before the join, with the id to use next
    JoinAnswered,
    SyncSent,
    SyncAnswered,
    ToldToRejoin,        // Heartbeat with error 27
    ToldToRevoke,        // a heartbeat's answer lacks partitions that it has
    RevokeAcknowledged,  // a heartbeat names what it still has
    ToldToTake,
    LeaveSent,
    StaticLeaveSent,
    Heartbeat  // nothing else: it is alive
};
struct MemberStep {
    std::string memberId;
    MemberStepKind kind = MemberStepKind::Heartbeat;
    std::int32_t epoch = -1;
    std::string words;  // reason that the client gave, the id to use next
    std::int64_t answeredMs = -1;
    bool isNew = false;            // of JoinSent: it was no member before. False: it was one, or that is not known
    bool keepsGeneration = false;  // of JoinSent: a static member took its place again without a rebalance (KIP-345)
    bool isUnknownMember = false;  // the coordinator had removed it before
    std::uint32_t connection = 0;  // of a classic member's request; 0: unknown
};

// Offsets were committed. One event for each request or operation.
struct OffsetsCommitted {
    struct Position {
        std::string topic;  // its id where the name is not known
        std::int32_t partition = 0;
        std::int64_t offset = 0;
    };

    std::string memberId;  // empty: unknown, as in records
    SharedAssignment partitions;
    bool isTransactional = false;
    std::int16_t errorCode = 0;                                    // the first one above 0: a stale commit
    std::shared_ptr<const std::vector<Position>> offsets = {};     // null: not known
    std::vector<std::pair<Position, std::int64_t>> backward = {};  // those below the previous commit, with its offset
    std::vector<std::int64_t> recordOffsets = {};  // of `offsets` in __consumer_offsets; empty: of another source
    // As `backward`, those above it. Only of records, and only if they show the group as Empty.
    std::vector<std::pair<Position, std::int64_t>> forward = {};
    bool hasNoMembers = false;  // the records, read from the start of the log, show none
};

// A request of a member was refused: stale epochs and generations, fenced ids, wrong coordinators.
struct MemberRefused {
    std::string memberId;
    std::string api;  // "Heartbeat"
    std::int16_t errorCode = 0;
    std::string words;
    std::string clientId = {};
    bool isJoin = false;
};

}  // namespace brokerscope
