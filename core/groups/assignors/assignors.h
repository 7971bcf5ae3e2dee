#pragma once

#include "core/base/error.h"
#include "core/groups/events/group_lanes.h"

#include <array>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Kafka's assignors as pure functions, without rack awareness. docs/reference/groups.md says how closely each follows
// Kafka.
enum class Assignor : std::uint8_t { Range, RoundRobin, Sticky, CooperativeSticky, BrokerRange, Uniform };

struct AssignorInfo {
    Assignor assignor;
    std::string_view name;          // for users
    std::string_view protocolName;  // on the wire
    bool isOfBroker;                // KIP-848
    bool isSticky;                  // else its result follows from the order of the members alone
    bool isEager;                   // a rebalance revokes all partitions
};

// By Assignor.
inline constexpr std::array kAssignors{
    AssignorInfo{Assignor::Range, "range", "range", false, false, true},
    AssignorInfo{Assignor::RoundRobin, "roundrobin", "roundrobin", false, false, true},
    AssignorInfo{Assignor::Sticky, "sticky", "sticky", false, true, true},
    AssignorInfo{Assignor::CooperativeSticky, "cooperative-sticky", "cooperative-sticky", false, true, false},
    AssignorInfo{Assignor::BrokerRange, "broker-range", "range", true, false, false},
    AssignorInfo{Assignor::Uniform, "uniform", "uniform", true, true, false}};

const AssignorInfo& assignorInfo(Assignor assignor);
// Of the assignors of one protocol; nothing: it is a custom one.
std::optional<Assignor> assignorOfProtocol(std::string_view protocolName, bool isOfBroker);

inline constexpr std::uint32_t kNoOwner = UINT32_MAX;
// By topic and partition: a position in AssignorGroup::members. One beyond them is a member that has left.
using OwnersByPartition = std::vector<std::vector<std::uint32_t>>;

struct AssignorMember {
    std::string id;
    std::string sortKey;                     // see memberSortKey()
    std::vector<std::uint32_t> topics = {};  // positions in AssignorGroup::topics, ascending
    std::string name = {};                   // for display
    MemberIndex lane = MemberIndex::None;

    bool isStatic() const;
};

struct AssignorGroup {
    std::vector<AssignorMember> members;
    std::vector<std::string> topics;  // ascending
    OwnersByPartition owners;         // at present; this also gives the partition counts

    std::uint32_t topicIndex(std::string_view topic) const;  // it must be among `topics`
    std::vector<std::uint32_t> memberOrder() const;          // as assignors sort them
    bool hasEqualSubscriptions() const;
    // By member.
    std::vector<Assignment> assignments(const OwnersByPartition& assigned) const;
    std::vector<std::int64_t> counts(const OwnersByPartition& assigned) const;
};

// Static members come first, by their instance id.
std::string memberSortKey(const std::string& memberId, const std::string& instanceId);

inline constexpr std::uint64_t kMaxAssignorMembers = 10'000;
inline constexpr std::uint64_t kMaxAssignorPartitions = 200'000;
inline constexpr std::uint64_t kMaxAssignorSubscriptions = 5'000'000;  // members times topics
// Call it before building a group. Errors: Other, with the limit.
Result<void> checkAssignorLimits(std::uint64_t members, std::uint64_t topics, std::uint64_t partitions);

// The owners after all rounds of a rebalance. A topic without subscribers gets none.
OwnersByPartition assignPartitions(Assignor assignor, const AssignorGroup& group);
// The partitions that had an owner, and have another. `after` has at least the partitions of `before`.
std::uint64_t movedPartitions(const OwnersByPartition& before, const OwnersByPartition& after);

}  // namespace brokerscope
