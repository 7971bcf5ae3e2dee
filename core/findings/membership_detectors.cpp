#include "core/findings/membership_detectors.h"

#include "core/groups/member_data.h"
#include "core/schema/api_keys.h"
#include "core/schema/error_codes.h"
#include "core/topology/node_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxGroupsFollowed = 1000;
constexpr std::size_t kMaxMembersFollowed = 2000;
constexpr std::int64_t kDefaultMinSessionMs = 6000;  // group.min.session.timeout.ms
// A consumer group's session timeout is not on the wire; so many missed heartbeats stand for it.
constexpr std::int64_t kMissedHeartbeats = 3;

bool isPresent(const NodeRef& structure, std::string_view name) {
    const auto field = structure.findField(name);
    return field && !field->isNull();
}

std::set<std::pair<std::string, std::int32_t>> partitionsOf(const NodeRef& structure) {
    std::set<std::pair<std::string, std::int32_t>> partitions;
    for (const NodeRef& topic : elementsField(structure, "topicPartitions")) {
        for (const std::int32_t partition : integersField(topic, "partitions")) {
            partitions.emplace(uuidField(topic, "topicId").toString(), partition);
        }
    }
    return partitions;
}

}  // namespace

void MembershipDetectors::observe(const ObservedExchange& seen) {
    const std::int16_t api = *seen.exchange.apiKey;
    if ((api < api_key::kJoinGroup || api > api_key::kSyncGroup) && api != api_key::kConsumerGroupHeartbeat) {
        return;
    }
    const std::string id = textField(seen.request, "groupId").value_or("");
    Group& group = boundedEntry(m_groups, id, kMaxGroupsFollowed);
    group.id = id;
    const std::string memberId = textField(seen.request, "memberId").value_or("");
    const auto code =
        seen.response.isValid() ? std::optional(integerField(seen.response, "errorCode", 0)) : std::nullopt;
    if (api == api_key::kLeaveGroup) {
        observeLeave(seen, group);
    } else if (!code) {
        const auto member = group.members.find(memberId);
        if (member != group.members.end() && member->second.firstUnanswered == 0) {
            member->second.firstUnanswered = seen.number;
        }
    } else if (*code == error_code::kUnknownMemberId) {
        removeMissing(seen, group, [&](const std::string& member) { return member == memberId; });
    } else if (*code != 0 && *code != error_code::kRebalanceInProgress) {
        return;
    } else if (api == api_key::kConsumerGroupHeartbeat) {
        observeConsumerHeartbeat(seen, group, textField(seen.response, "memberId").value_or(memberId));
    } else if (api == api_key::kJoinGroup && *code == 0) {
        observeJoin(seen, group, textField(seen.response, "memberId").value_or(memberId));
    } else if (Member& member = heardFrom(seen, group, memberId); api == api_key::kSyncGroup && *code == 0) {
        const auto assignment =
            MemberData(m_opener).assignment(group.protocolType, "", bytesField(seen.response, "assignment"));
        const bool isIdle = group.protocolType == "consumer" && assignment.isRead && assignment.assigned->empty();
        member.idleSinceMs = isIdle ? std::optional(seen.doneMs) : std::nullopt;
        member.assigned = seen.number;
    }
}

MembershipDetectors::Member& MembershipDetectors::heardFrom(const ObservedExchange& seen, Group& group,
                                                            const std::string& memberId) {
    const bool isNew = !group.members.contains(memberId);
    Member& member = boundedEntry(group.members, memberId, kMaxMembersFollowed);
    member.clientId = seen.clientId;
    member.joinedMs = isNew ? seen.doneMs : member.joinedMs;
    member.heardMs = std::max(member.heardMs, seen.doneMs);
    member.heard = seen.number;
    member.firstUnanswered = 0;
    const auto idleMs = static_cast<double>(seen.doneMs - member.idleSinceMs.value_or(seen.doneMs));
    if (idleMs >= findingCatalog().at("IDLE_MEMBERS").minValue) {
        m_tallies.hit("IDLE_MEMBERS", {{}, group.id},
                      {seen.doneMs, {member.assigned}, seen.clientId.value_or(memberId), idleMs});
        member.idleSinceMs.reset();
    }
    return member;
}

// The coordinator no longer has these members, and they did not leave.
void MembershipDetectors::removeMissing(const ObservedExchange& seen, Group& group,
                                        const std::function<bool(const std::string&)>& isGone) {
    std::erase_if(group.members, [&](const auto& entry) {
        const auto& [id, member] = entry;
        if (!isGone(id)) {
            return false;
        }
        const std::int64_t silentMs = seen.doneMs - member.heardMs;
        // The coordinator's timer starts a moment before its response is seen.
        if (silentMs >= (member.sessionMs > 0 ? member.sessionMs : kDefaultMinSessionMs) * 9 / 10) {
            m_tallies.hit(
                "SESSION_TIMEOUT", {member.clientId, group.id},
                {seen.doneMs, {member.heard, member.firstUnanswered, seen.number}, id, static_cast<double>(silentMs)});
        }
        return true;
    });
}

bool MembershipDetectors::advanceEpoch(const ObservedExchange& seen, Group& group, std::int64_t epoch) {
    if (epoch <= group.epoch) {
        return false;
    }
    group.epoch = epoch;
    m_tallies.hit("REBALANCE_STORM", {{}, group.id}, {seen.doneMs, {seen.number}});
    return true;
}

void MembershipDetectors::observeJoin(const ObservedExchange& seen, Group& group, const std::string& memberId) {
    const bool wasMember = group.members.contains(memberId);
    if (const auto left = group.leftLate.extract(seen.exchange.connection)) {
        m_tallies.hit("POLL_TIMEOUT", {seen.clientId, group.id},
                      {seen.sentMs, {left.mapped(), seen.number}, "it left and joined again (inferred)"});
    }
    if (const std::vector<NodeRef> listed = elementsField(seen.response, "members"); !listed.empty()) {
        std::set<std::string> ids;
        for (const NodeRef& member : listed) {
            ids.insert(textField(member, "memberId").value_or(""));
        }
        removeMissing(seen, group, [&ids](const std::string& id) { return !ids.contains(id); });
    }
    Member& member = heardFrom(seen, group, memberId);
    member.sessionMs = integerField(seen.request, "sessionTimeoutMs", 0);
    member.maxPollMs = integerField(seen.request, "rebalanceTimeoutMs", 0);
    member.idleSinceMs.reset();
    group.protocolType = textField(seen.request, "protocolType").value_or("");
    if (const auto protocols = elementsField(seen.request, "protocols");
        group.protocolType == "consumer" && !protocols.empty()) {
        observeSubscription(
            seen, group, member,
            MemberData(m_opener).subscription("consumer", "", bytesField(protocols[0], "metadata")).topics);
    }
    observeGeneration(seen, group, wasMember);
}

void MembershipDetectors::observeGeneration(const ObservedExchange& seen, Group& group, bool wasMember) {
    const std::int64_t generation = integerField(seen.response, "generationId", 0);
    if (advanceEpoch(seen, group, generation)) {
        group.size = 0;
        group.joins.clear();
    }
    if (generation != group.epoch || group.joins.size() >= kMaxMembersFollowed) {
        return;
    }
    group.size = std::max(group.size, elementsField(seen.response, "members").size());
    group.joins.push_back({seen.sentMs, seen.number, seen.clientId, wasMember});
    if (group.joins.size() != group.size || group.size < 2) {
        return;
    }
    std::ranges::sort(group.joins, std::greater(), &Join::sentMs);
    const Join& last = group.joins[0];
    // Nobody waits for a new member.
    if (last.wasMember) {
        m_tallies.hit("SLOW_REJOIN", {last.clientId, group.id},
                      {last.sentMs,
                       {last.number},
                       std::to_string(group.size - 1),
                       static_cast<double>(last.sentMs - group.joins[1].sentMs)});
    }
}

void MembershipDetectors::observeLeave(const ObservedExchange& seen, Group& group) {
    std::vector<NodeRef> leaving = elementsField(seen.request, "members");
    if (leaving.empty()) {
        leaving.push_back(seen.request);
    }
    for (const NodeRef& entry : leaving) {
        const auto member = group.members.extract(textField(entry, "memberId").value_or(""));
        const auto reason = textField(entry, "reason");
        if (reason && reason->find("poll timeout") != std::string::npos) {
            m_tallies.hit("POLL_TIMEOUT", {seen.clientId, group.id}, seen.occurrence('"' + *reason + '"'));
        } else if (!reason && member && member.mapped().maxPollMs > 0 &&
                   seen.sentMs - member.mapped().joinedMs >= member.mapped().maxPollMs) {
            boundedEntry(group.leftLate, seen.exchange.connection, kMaxMembersFollowed) = seen.number;
        }
    }
}

void MembershipDetectors::observeConsumerHeartbeat(const ObservedExchange& seen, Group& group,
                                                   const std::string& memberId) {
    if (integerField(seen.request, "memberEpoch", 0) < 0) {
        group.members.erase(memberId);
        return;
    }
    Member& member = heardFrom(seen, group, memberId);
    member.sessionMs = kMissedHeartbeats * integerField(seen.response, "heartbeatIntervalMs", 0);
    if (isPresent(seen.request, "topicPartitions")) {
        member.owned = partitionsOf(seen.request);
    }
    if (isPresent(seen.request, "subscribedTopicNames")) {
        std::vector<std::string> topics;
        std::ranges::transform(elementsField(seen.request, "subscribedTopicNames"), std::back_inserter(topics),
                               &NodeRef::text);
        std::ranges::sort(topics);
        observeSubscription(seen, group, member, std::move(topics));
    }
    advanceEpoch(seen, group, integerField(seen.response, "memberEpoch", 0));
    if (isPresent(seen.response, "assignment")) {
        observeAssignment(seen, group, member, *seen.response.findField("assignment"));
    }
}

// A partition moves only after its owner has given it up, or is gone.
void MembershipDetectors::observeAssignment(const ObservedExchange& seen, Group& group, Member& member,
                                            const NodeRef& assignment) {
    const Partitions assigned = partitionsOf(assignment);
    member.idleSinceMs = assigned.empty() ? std::optional(seen.doneMs) : std::nullopt;
    member.assigned = seen.number;
    removeMissing(seen, group, [&](const std::string& id) {
        const Member& other = group.members.at(id);
        return &other != &member &&
               std::ranges::any_of(other.owned, [&](const auto& partition) { return assigned.contains(partition); });
    });
}

void MembershipDetectors::observeSubscription(const ObservedExchange& seen, Group& group, Member& member,
                                              std::vector<std::string> topics) {
    if (topics.empty() || std::exchange(member.topics, topics) == topics) {
        return;
    }
    for (const auto& [id, other] : group.members) {
        if (!other.topics.empty() && other.topics != topics && seen.doneMs - other.heardMs < other.sessionMs) {
            m_tallies.hit("SUBSCRIPTIONS_DIFFER", {{}, group.id},
                          seen.occurrence(fmt::format("{} subscribes to {}, but {} to {}",
                                                      seen.clientId.value_or("one"), fmt::join(topics, ","),
                                                      other.clientId.value_or(id), fmt::join(other.topics, ","))));
            return;
        }
    }
}

}  // namespace brokerscope
