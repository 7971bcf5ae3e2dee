#include "core/groups/assignors/assignors.h"

#include <algorithm>
#include <fmt/format.h>
#include <numeric>
#include <set>

namespace brokerscope {
namespace {

// With differing subscriptions, a move in one topic may allow another in an earlier one.
constexpr int kMaxBalancingRounds = 32;
constexpr char kStaticKeyPrefix = '0';
constexpr char kDynamicKeyPrefix = '1';

using MemberList = std::vector<std::uint32_t>;

// By topic, in the assignors' order.
std::vector<MemberList> subscribersOf(const AssignorGroup& group) {
    std::vector<MemberList> subscribers(group.topics.size());
    for (const std::uint32_t member : group.memberOrder()) {
        for (const std::uint32_t topic : group.members[member].topics) {
            subscribers[topic].push_back(member);
        }
    }
    return subscribers;
}

void assignRanges(const AssignorGroup& group, OwnersByPartition& owners) {
    const std::vector<MemberList> subscribers = subscribersOf(group);
    for (std::size_t topic = 0; topic < owners.size(); ++topic) {
        const MemberList& members = subscribers[topic];
        auto next = owners[topic].begin();
        for (std::size_t at = 0; at < members.size() && next != owners[topic].end(); ++at) {
            const bool getsExtra = at < owners[topic].size() % members.size();
            next = std::fill_n(next, owners[topic].size() / members.size() + (getsExtra ? 1 : 0), members[at]);
        }
    }
}

void assignRoundRobin(const AssignorGroup& group, OwnersByPartition& owners) {
    const std::vector<MemberList> subscribers = subscribersOf(group);
    const auto keyOf = [&group](std::uint32_t member) -> std::string_view { return group.members[member].sortKey; };
    std::string_view previous;
    for (std::size_t topic = 0; topic < owners.size(); ++topic) {
        const MemberList& members = subscribers[topic];
        if (members.empty() || owners[topic].empty()) {
            continue;
        }
        auto next = std::ranges::upper_bound(members, previous, {}, keyOf);
        for (std::uint32_t& owner : owners[topic]) {
            if (next == members.end()) {
                next = members.begin();
            }
            owner = *next++;
        }
        previous = keyOf(owners[topic].back());
    }
}

// All members subscribe to the same topics. Each keeps up to its quota, and the rest is dealt to those with room.
void assignByQuota(const AssignorGroup& group, OwnersByPartition& owners) {
    const std::vector<std::uint32_t>& topics = group.members.front().topics;
    std::size_t total = 0;
    for (const std::uint32_t topic : topics) {
        total += owners[topic].size();
    }
    MemberList order = group.memberOrder();
    const std::vector<std::int64_t> owned = group.counts(owners);
    const auto quota = static_cast<std::int64_t>(total / order.size());
    std::ranges::stable_partition(order, [&](std::uint32_t member) { return owned[member] > quota; });
    std::vector<std::int64_t> room(order.size(), quota);
    for (std::size_t at = 0; at < total % order.size(); ++at) {
        ++room[order[at]];
    }
    std::vector<std::uint32_t*> unassigned;
    for (const std::uint32_t topic : topics) {
        for (std::uint32_t& owner : owners[topic]) {
            if (owner != kNoOwner && room[owner] > 0) {
                --room[owner];
            } else {
                unassigned.push_back(&owner);
            }
        }
    }
    for (auto next = unassigned.begin(); next != unassigned.end();) {
        std::erase_if(order, [&room](std::uint32_t member) { return room[member] == 0; });
        for (const std::uint32_t member : order) {
            **next++ = member;
            --room[member];
        }
    }
}

// Gives a topic's unassigned partitions to the subscribers with the fewest and, if it `mayMove`, also those whose owner
// has two more than they. Returns whether anything changed.
bool balanceTopic(std::vector<std::uint32_t>& owners, const MemberList& subscribers, std::vector<std::int64_t>& counts,
                  bool mayMove) {
    const auto countOf = [&counts](std::uint32_t member) { return counts[member]; };
    const auto isAvailable = [&](std::uint32_t owner, std::int64_t fewest) {
        return owner == kNoOwner || (mayMove && counts[owner] > fewest + 1);
    };
    const std::int64_t fewestBefore = countOf(std::ranges::min(subscribers, {}, countOf));
    std::vector<std::uint32_t*> candidates;
    for (std::uint32_t& owner : owners) {
        if (isAvailable(owner, fewestBefore)) {
            candidates.push_back(&owner);
        }
    }
    if (candidates.empty()) {
        return false;
    }
    if (mayMove) {
        std::ranges::stable_sort(candidates, std::greater(),
                                 [&counts](const std::uint32_t* owner) { return counts[*owner]; });
    }
    std::vector<std::pair<std::int64_t, std::uint32_t>> takers;
    takers.reserve(subscribers.size());
    for (const std::uint32_t member : subscribers) {
        takers.emplace_back(counts[member], member);
    }
    std::ranges::make_heap(takers, std::greater());
    for (std::uint32_t* owner : candidates) {
        if (isAvailable(*owner, takers.front().first)) {
            if (*owner != kNoOwner) {
                --counts[*owner];
            }
            std::ranges::pop_heap(takers, std::greater());
            *owner = takers.back().second;
            takers.back().first = ++counts[*owner];
            std::ranges::push_heap(takers, std::greater());
        }
    }
    return true;
}

// Only the number of a topic's partitions that each member has matters for the balance, so a member keeps its own.
void restoreOwners(std::vector<std::uint32_t>& owners, const std::vector<std::uint32_t>& before) {
    std::multiset<std::uint32_t> takers;
    std::vector<std::size_t> changed;
    for (std::size_t at = 0; at < owners.size(); ++at) {
        if (owners[at] != before[at]) {
            takers.insert(owners[at]);
            changed.push_back(at);
        }
    }
    for (const std::size_t at : changed) {
        owners[at] = takers.extract(before[at]) ? before[at] : kNoOwner;
    }
    for (const std::size_t at : changed) {
        if (owners[at] == kNoOwner) {
            owners[at] = takers.extract(takers.begin()).value();
        }
    }
}

// Topics with few subscribers leave the least choice, so they go first.
void assignByBalancing(const AssignorGroup& group, OwnersByPartition& owners) {
    const std::vector<MemberList> subscribers = subscribersOf(group);
    std::vector<std::size_t> topics(owners.size());
    std::iota(topics.begin(), topics.end(), 0);
    std::erase_if(topics, [&subscribers](std::size_t topic) { return subscribers[topic].empty(); });
    std::ranges::stable_sort(topics, {}, [&subscribers](std::size_t topic) { return subscribers[topic].size(); });
    std::vector<std::int64_t> counts = group.counts(owners);
    bool isSettled = false;
    for (int round = 0; round < kMaxBalancingRounds && !isSettled; ++round) {
        isSettled = round > 0;
        for (const std::size_t topic : topics) {
            if (balanceTopic(owners[topic], subscribers[topic], counts, round > 0)) {
                isSettled = false;
            }
        }
    }
    for (const std::size_t topic : topics) {
        restoreOwners(owners[topic], group.owners[topic]);
    }
}

}  // namespace

const AssignorInfo& assignorInfo(Assignor assignor) {
    return kAssignors.at(static_cast<std::size_t>(assignor));
}

std::optional<Assignor> assignorOfProtocol(std::string_view protocolName, bool isOfBroker) {
    for (const AssignorInfo& info : kAssignors) {
        if (info.protocolName == protocolName && info.isOfBroker == isOfBroker) {
            return info.assignor;
        }
    }
    return std::nullopt;
}

std::uint32_t AssignorGroup::topicIndex(std::string_view topic) const {
    return static_cast<std::uint32_t>(std::ranges::lower_bound(topics, topic) - topics.begin());
}

std::vector<std::uint32_t> AssignorGroup::memberOrder() const {
    MemberList order(members.size());
    std::iota(order.begin(), order.end(), 0);
    std::ranges::stable_sort(order, {},
                             [this](std::uint32_t member) -> const std::string& { return members[member].sortKey; });
    return order;
}

bool AssignorGroup::hasEqualSubscriptions() const {
    return std::ranges::adjacent_find(members, std::not_equal_to(), &AssignorMember::topics) == members.end();
}

std::vector<Assignment> AssignorGroup::assignments(const OwnersByPartition& assigned) const {
    std::vector<Assignment> all(members.size());
    for (std::size_t topic = 0; topic < assigned.size(); ++topic) {
        for (std::size_t partition = 0; partition < assigned[topic].size(); ++partition) {
            const std::uint32_t owner = assigned[topic][partition];
            if (owner >= all.size()) {
                continue;
            }
            if (all[owner].empty() || all[owner].back().name != topics[topic]) {
                all[owner].emplace_back().name = topics[topic];
            }
            all[owner].back().partitions.push_back(static_cast<std::int32_t>(partition));
        }
    }
    return all;
}

std::vector<std::int64_t> AssignorGroup::counts(const OwnersByPartition& assigned) const {
    std::vector<std::int64_t> all(members.size());
    for (const auto& topic : assigned) {
        for (const std::uint32_t owner : topic) {
            if (owner < all.size()) {
                ++all[owner];
            }
        }
    }
    return all;
}

std::string memberSortKey(const std::string& memberId, const std::string& instanceId) {
    return instanceId.empty() ? kDynamicKeyPrefix + memberId : kStaticKeyPrefix + instanceId;
}

bool AssignorMember::isStatic() const {
    return sortKey.starts_with(kStaticKeyPrefix);
}

Result<void> checkAssignorLimits(std::uint64_t members, std::uint64_t topics, std::uint64_t partitions) {
    for (const auto& [count, max, what] : {std::tuple{members, kMaxAssignorMembers, "members"},
                                           {partitions, kMaxAssignorPartitions, "partitions"},
                                           {members * topics, kMaxAssignorSubscriptions, "members times topics"}}) {
        if (count > max) {
            return failure(MessageId::Other,
                           {fmt::format("Assignments are computed for at most {} {}, not {}", max, what, count)});
        }
    }
    return {};
}

OwnersByPartition assignPartitions(Assignor assignor, const AssignorGroup& group) {
    const bool isSticky = assignorInfo(assignor).isSticky;
    const bool areEqual = isSticky && !group.members.empty() && group.hasEqualSubscriptions();
    OwnersByPartition owners = group.owners;
    for (std::uint32_t topic = 0; topic < owners.size(); ++topic) {
        const auto subscribes = [&](std::uint32_t member) {
            return std::ranges::binary_search(group.members[member].topics, topic);
        };
        const bool isOfAll = areEqual && subscribes(0);
        for (std::uint32_t& owner : owners[topic]) {
            if (!isSticky || owner >= group.members.size() || (!isOfAll && !subscribes(owner))) {
                owner = kNoOwner;
            }
        }
    }
    if (assignor == Assignor::RoundRobin) {
        assignRoundRobin(group, owners);
    } else if (!isSticky) {
        assignRanges(group, owners);
    } else if (areEqual) {
        assignByQuota(group, owners);
    } else {
        assignByBalancing(group, owners);
    }
    return owners;
}

std::uint64_t movedPartitions(const OwnersByPartition& before, const OwnersByPartition& after) {
    std::uint64_t moved = 0;
    for (std::size_t topic = 0; topic < before.size(); ++topic) {
        for (std::size_t at = 0; at < before[topic].size(); ++at) {
            const std::uint32_t from = before[topic][at];
            const std::uint32_t to = after[topic][at];
            if (from != kNoOwner && to != kNoOwner && from != to) {
                ++moved;
            }
        }
    }
    return moved;
}

}  // namespace brokerscope
