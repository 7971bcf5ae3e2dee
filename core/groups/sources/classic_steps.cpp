#include "core/groups/sources/classic_steps.h"

#include "core/exchange/brokers/node_values.h"
#include "core/groups/sources/assignment_reading.h"
#include "core/groups/sources/heartbeat_state.h"
#include "core/groups/sources/rebalance_mode.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::string_view kPreparing = "PreparingRebalance";
constexpr std::string_view kCompleting = "CompletingRebalance";
constexpr std::string_view kSynced = "Stable";

std::string idIn(const NodeRef& structure) {
    return textField(structure, "memberId").value_or("");
}

std::int32_t generationIn(const NodeRef& structure) {
    return static_cast<std::int32_t>(integerField(structure, "generationId", -1));
}

ByteView contentOf(const NodeRef& structure, std::string_view field) {
    const auto found = structure.findField(field);
    return found && found->kind() == NodeKind::Bytes && !found->isNull() ? found->content() : ByteView();
}

MemberStep stepOf(const std::string& memberId, MemberStepKind kind, std::int32_t epoch, const GroupExchange& exchange,
                  std::string words = {}) {
    return {memberId,
            kind,
            epoch,
            std::move(words),
            exchange.answeredMs.value_or(-1),
            false,
            false,
            exchange.errorCode == error_code::kUnknownMemberId,
            exchange.connection};
}

std::vector<std::string> assignorsIn(const NodeRef& request) {
    std::vector<std::string> names;
    for (const NodeRef& protocol : elementsField(request, "protocols")) {
        names.push_back(textField(protocol, "name").value_or(""));
    }
    return names;
}

GroupStatus statusIn(const FollowedGroup& group, std::string_view state) {
    GroupStatus status;
    status.epoch = group.generation;
    status.state = state;
    return status;
}

void sayToldToRejoin(const GroupExchange& exchange, const FollowedGroup& group, const std::string& id,
                     EventList& events) {
    events.at(exchange.endMs());
    events.say(stepOf(id, MemberStepKind::ToldToRejoin, group.generation, exchange));
    GroupStatus status;
    status.state = kPreparing;
    events.say(std::move(status));
}

// A member that is seen the first time, or at another generation.
void saySeen(const GroupExchange& exchange, FollowedGroup& group, const std::string& id, EventList& events) {
    if (exchange.errorCode == error_code::kUnknownMemberId || exchange.errorCode == error_code::kFencedInstanceId) {
        return;
    }
    const std::int32_t generation = generationIn(exchange.request);
    FollowedGroup::Member& member = group.members[id];
    if (std::exchange(member.generation, generation) == generation) {
        return;
    }
    MemberStatus status;
    status.memberId = id;
    status.clientId = exchange.clientId;
    status.epoch = generation >= 0 ? generation : -1;
    status.instanceId = textField(exchange.request, "groupInstanceId");
    events.at(exchange.sentMs);
    events.say(std::move(status));
}

// Who leaves: one member in old versions, a list since version 3. An administrator names static members by their
// instance id alone.
struct Leaver {
    std::string memberId;
    std::string words;
    std::int16_t errorCode = 0;
};

void setAssignors(FollowedGroup& group, FollowedGroup::Member& member, std::vector<std::string> assignors) {
    const auto before = group.assignorLists.find(member.assignors);
    if (before != group.assignorLists.end() && --before->second == 0) {
        group.assignorLists.erase(before);
    }
    if (!assignors.empty()) {
        ++group.assignorLists[assignors];
    }
    member.assignors = std::move(assignors);
}

void setInstanceId(FollowedGroup& group, const std::string& id, const std::string& instanceId) {
    group.instances.erase({std::exchange(group.members[id].instanceId, instanceId), id});
    if (!instanceId.empty()) {
        group.instances.emplace(instanceId, id);
    }
}

void removeMember(FollowedGroup& group, const std::string& id) {
    if (const auto member = group.members.find(id); member != group.members.end()) {
        setAssignors(group, member->second, {});
        setInstanceId(group, id, {});
        group.members.erase(member);
    }
}

std::vector<std::string> idsOfInstance(const FollowedGroup& group, const std::string& instanceId) {
    std::vector<std::string> ids;
    for (auto entry = group.instances.lower_bound({instanceId, {}});
         entry != group.instances.end() && entry->first == instanceId; ++entry) {
        ids.push_back(entry->second);
    }
    return ids;
}

std::string idOfInstance(const FollowedGroup& group, const std::string& instanceId) {
    const std::vector<std::string> ids = idsOfInstance(group, instanceId);
    return ids.empty() ? std::string() : ids.front();
}

// A static member that comes back has another id: the one before is not in the group any more.
void sayReplaced(FollowedGroup& group, const std::string& id, EventList& events) {
    for (const std::string& other : idsOfInstance(group, group.members[id].instanceId)) {
        if (other != id) {
            events.say(MemberGone{other, GroupReason::StaticReplaced, {}, id});
            removeMember(group, other);
        }
    }
}

std::vector<Leaver> leaversIn(const GroupExchange& exchange, const FollowedGroup& group) {
    const std::vector<NodeRef> answers = elementsField(exchange.answer, "members");
    std::vector<Leaver> leavers;
    if (const std::string alone = idIn(exchange.request); !alone.empty()) {
        leavers.push_back({alone, {}, exchange.errorCode});
    }
    for (const NodeRef& entry : elementsField(exchange.request, "members")) {
        Leaver leaver{idIn(entry), textField(entry, "reason").value_or(""), exchange.errorCode};
        const std::string instanceId = textField(entry, "groupInstanceId").value_or("");
        leaver.memberId = leaver.memberId.empty() ? idOfInstance(group, instanceId) : leaver.memberId;
        for (const NodeRef& answer : answers) {
            const bool isOwn =
                idIn(answer) == idIn(entry) && textField(answer, "groupInstanceId").value_or("") == instanceId;
            leaver.errorCode = isOwn && leaver.errorCode == 0
                                   ? static_cast<std::int16_t>(integerField(answer, "errorCode", 0))
                                   : leaver.errorCode;
        }
        leavers.push_back(std::move(leaver));
    }
    return leavers;
}

}  // namespace

void ClassicSteps::join(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    const std::string asked = idIn(exchange.request);
    const std::string given = idIn(exchange.answer);
    const std::string id = asked.empty() ? given : asked;
    if (exchange.errorCode == error_code::kMemberIdRequired) {
        sayIdGiven(exchange, group, given, events);
        return;
    }
    // Who is refused was no member, and is none.
    const bool isOutside =
        exchange.errorCode == error_code::kUnknownMemberId || (exchange.errorCode != 0 && !group.members.contains(id));
    if (!isOutside) {
        sayJoining(exchange, group, id, events);
    }
    if (exchange.isDone()) {
        sayJoined(exchange, group, id, events);
    } else {
        sayRefused(events, exchange, id, exchange.errorCode);
    }
}

// Not a member yet: it asks again with the id.
void ClassicSteps::sayIdGiven(const GroupExchange& exchange, FollowedGroup& group, const std::string& id,
                              EventList& events) const {
    if (group.givenIds.size() < HeartbeatState::kMost) {
        group.givenIds.insert(id);
    }
    events.at(exchange.endMs());
    events.say(stepOf(id, MemberStepKind::IdRequired, -1, exchange, id));
}

void ClassicSteps::sayJoining(const GroupExchange& exchange, FollowedGroup& group, const std::string& id,
                              EventList& events) const {
    group.protocolType = textField(exchange.request, "protocolType").value_or(group.protocolType);
    MemberStep step =
        stepOf(id, MemberStepKind::JoinSent, -1, exchange, textField(exchange.request, "reason").value_or(""));
    step.isNew = group.givenIds.erase(id) > 0 || idIn(exchange.request).empty();
    const auto before =
        group.members.find(idOfInstance(group, textField(exchange.request, "groupInstanceId").value_or("")));
    step.keepsGeneration = exchange.isDone() && before != group.members.end() && before->first != id &&
                           before->second.generation == generationIn(exchange.answer);
    events.at(exchange.sentMs);
    events.say(std::move(step));
    if (id.empty()) {
        return;
    }
    FollowedGroup::Member& member = group.members[id];
    std::vector<std::string> assignors = assignorsIn(exchange.request);
    // A Connect worker lists the eager protocol only as a fallback.
    if (group.protocolType == "connect" && !assignors.empty()) {
        assignors.resize(1);
    }
    setAssignors(group, member, std::move(assignors));
    setInstanceId(group, id, textField(exchange.request, "groupInstanceId").value_or(""));
    MemberStatus status;
    status.memberId = id;
    status.clientId = exchange.clientId;
    status.sessionTimeoutMs = static_cast<std::int32_t>(integerField(exchange.request, "sessionTimeoutMs", -1));
    status.rebalanceTimeoutMs = static_cast<std::int32_t>(integerField(exchange.request, "rebalanceTimeoutMs", -1));
    status.instanceId = textField(exchange.request, "groupInstanceId");
    const auto protocols = elementsField(exchange.request, "protocols");
    if (!protocols.empty()) {
        const MemberSubscription said =
            m_data.subscription(group.protocolType, member.assignors.front(), contentOf(protocols.front(), "metadata"));
        MemberAssignment kept;
        kept.isRead = true;
        kept.assigned = member.owned = said.owned;
        if (rebalanceMode({member.assignors}).mode == RebalanceMode::Eager) {
            kept.assigned = shared({});
        }
        putData(status, said, kept);
    }
    events.say(std::move(status));
    sayMode(exchange, group, events);
}

void ClassicSteps::sayMode(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    std::vector<std::vector<std::string>> lists;
    for (const auto& [assignors, members] : group.assignorLists) {
        lists.push_back(assignors);
    }
    const std::string mode(rebalanceModeName(rebalanceMode(lists).mode));
    const auto timeout = static_cast<std::int32_t>(integerField(exchange.request, "rebalanceTimeoutMs", -1));
    if (mode == group.mode && timeout <= group.rebalanceTimeoutMs) {
        return;
    }
    group.mode = mode;
    group.rebalanceTimeoutMs = std::max(timeout, group.rebalanceTimeoutMs);
    GroupStatus status;
    status.protocolType = group.protocolType;
    status.mode = mode;
    status.rebalanceTimeoutMs = group.rebalanceTimeoutMs;
    events.say(std::move(status));
}

void ClassicSteps::sayJoined(const GroupExchange& exchange, FollowedGroup& group, const std::string& id,
                             EventList& events) const {
    const std::int32_t generation = generationIn(exchange.answer);
    const bool isNewGeneration = generation > group.generation;
    group.generation = generation;
    events.at(exchange.endMs());
    sayReplaced(group, id, events);
    group.members[id].generation = generation;
    group.assignor = textField(exchange.answer, "protocolName").value_or(group.assignor);
    events.say(stepOf(id, MemberStepKind::JoinAnswered, generation, exchange));
    GroupStatus status = statusIn(group, isNewGeneration ? kCompleting : std::string_view());
    status.protocolType = group.protocolType;
    status.assignor = group.assignor;
    status.leader = textField(exchange.answer, "leader").value_or("");
    events.say(std::move(status));
    MemberStatus member;
    member.memberId = id;
    member.epoch = generation;
    events.say(std::move(member));
    sayListed(exchange, group, events);
}

// The leader is told of every member of the generation.
void ClassicSteps::sayListed(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    std::vector<std::string> ids;
    for (const NodeRef& entry : elementsField(exchange.answer, "members")) {
        MemberStatus status;
        status.memberId = idIn(entry);
        status.epoch = group.generation;
        status.instanceId = textField(entry, "groupInstanceId");
        const MemberSubscription said =
            m_data.subscription(group.protocolType, group.assignor, contentOf(entry, "metadata"));
        MemberAssignment unsaid;
        unsaid.isRead = true;
        putData(status, said, unsaid);
        ids.push_back(status.memberId);
        group.members[status.memberId].owned = said.owned;
        setInstanceId(group, status.memberId, status.instanceId.value_or(""));
        events.say(std::move(status));
    }
    if (ids.empty()) {
        return;
    }
    std::ranges::sort(ids);
    for (auto next = group.members.begin(); next != group.members.end();) {
        const std::string& id = next++->first;
        if (!std::ranges::binary_search(ids, id)) {
            removeMember(group, id);
        }
    }
    events.say(MemberRoster{std::make_shared<const std::vector<std::string>>(std::move(ids))});
}

MemberStatus ClassicSteps::assigned(const FollowedGroup& group, const std::string& id, const NodeRef& holder) const {
    MemberStatus status;
    status.memberId = id;
    status.epoch = group.generation;
    MemberSubscription unsaid;
    if (const auto member = group.members.find(id); member != group.members.end()) {
        unsaid.owned = member->second.owned;
    }
    unsaid.isRead = true;
    putData(status, unsaid, m_data.assignment(group.protocolType, group.assignor, contentOf(holder, "assignment")));
    status.topics = nullptr;
    status.assigned = m_names.named(status.assigned);
    return status;
}

void ClassicSteps::sync(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    const std::string id = idIn(exchange.request);
    group.generation = std::max(group.generation, generationIn(exchange.request));
    for (const NodeRef& told : {exchange.request, exchange.answer}) {
        group.protocolType = textField(told, "protocolType").value_or(group.protocolType);
        group.assignor = textField(told, "protocolName").value_or(group.assignor);
    }
    saySeen(exchange, group, id, events);
    events.at(exchange.sentMs);
    events.say(stepOf(id, MemberStepKind::SyncSent, generationIn(exchange.request), exchange));
    if (exchange.errorCode == error_code::kRebalanceInProgress) {
        sayToldToRejoin(exchange, group, id, events);
    } else if (!exchange.isDone()) {
        sayRefused(events, exchange, id, exchange.errorCode);
    } else {
        events.at(exchange.endMs());
        events.say(stepOf(id, MemberStepKind::SyncAnswered, group.generation, exchange));
        events.at(exchange.endMs(), exchange.sentMs);
        events.say(statusIn(group, kSynced));
        events.at(exchange.endMs());
        events.say(assigned(group, id, exchange.answer));
        for (const NodeRef& entry : elementsField(exchange.request, "assignments")) {
            const auto member = group.members.find(idIn(entry));
            const bool speaksForItself = member != group.members.end() && !member->second.assignors.empty();
            if (idIn(entry) != id && !speaksForItself) {
                events.say(assigned(group, idIn(entry), entry));
            }
        }
    }
}

void ClassicSteps::heartbeat(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    const std::string id = idIn(exchange.request);
    saySeen(exchange, group, id, events);
    events.at(exchange.sentMs);
    events.say(stepOf(id, MemberStepKind::Heartbeat, generationIn(exchange.request), exchange));
    if (exchange.errorCode == error_code::kRebalanceInProgress) {
        sayToldToRejoin(exchange, group, id, events);
    } else {
        sayRefused(events, exchange, id, exchange.errorCode);
    }
}

void ClassicSteps::leave(const GroupExchange& exchange, FollowedGroup& group, EventList& events) const {
    for (const Leaver& leaver : leaversIn(exchange, group)) {
        if (leaver.memberId.empty()) {
            continue;
        }
        events.at(exchange.sentMs);
        events.say(stepOf(leaver.memberId, MemberStepKind::LeaveSent, -1, exchange, leaver.words));
        if (leaver.errorCode != 0) {
            sayRefused(events, exchange, leaver.memberId, leaver.errorCode);
            continue;
        }
        events.at(exchange.endMs());
        events.say(MemberGone{leaver.memberId, leaveReason(leaver.words), leaver.words, {}});
        removeMember(group, leaver.memberId);
    }
}

}  // namespace brokerscope
