#include "core/groups/sources/replay_events.h"

#include "core/groups/sources/assignment_reading.h"
#include "core/groups/sources/rebalance_mode.h"

#include <algorithm>
#include <functional>
#include <map>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

// Numbers of the events that one record gives: its own fact, what follows from it, then members by their place.
constexpr std::uint32_t kOwnFact = 0;
constexpr std::uint32_t kConsequence = 1;
constexpr std::uint32_t kFirstMember = 2;

template <class Fact>
const Fact* factIn(const GroupFact& fact) {
    const auto* held = std::get_if<std::shared_ptr<const Fact>>(&fact);
    return held != nullptr ? held->get() : nullptr;
}

bool isMemberMetadata(std::int16_t type) {
    const auto known = static_cast<GroupRecordType>(type);
    return known == GroupRecordType::ConsumerMember || known == GroupRecordType::ShareMember ||
           known == GroupRecordType::StreamsMember;
}

bool isOffsetCommit(std::int16_t type) {
    const auto known = static_cast<GroupRecordType>(type);
    return known == GroupRecordType::OffsetCommit || known == GroupRecordType::LegacyOffsetCommit;
}

SharedNames sharedNames(std::vector<std::string> names) {
    std::ranges::sort(names);
    names.erase(std::ranges::unique(names).begin(), names.end());
    return std::make_shared<const std::vector<std::string>>(std::move(names));
}

std::string configurationText(const std::vector<std::pair<std::string, std::string>>& configs) {
    std::string text;
    for (const auto& [key, value] : configs) {
        text += (text.empty() ? "" : " ") + key + '=' + value;
    }
    return text;
}

// A member that the group still has after the operation, under whichever protocol.
bool isStillThere(const GroupState& group, std::string_view id) {
    const auto member = group.members.find(id);
    if (member != group.members.end() && member->second.metadata != nullptr) {
        return true;
    }
    const auto hasId = [&](const auto& classic) { return classic->memberId == id; };
    return group.classic != nullptr && std::ranges::any_of(group.classic->members, hasId);
}

// Whether the operation writes such a current assignment of that member.
template <class Test>
bool writesCurrent(const GroupOperation& operation, std::string_view member, Test test) {
    return std::ranges::any_of(operation.changes, [&](const GroupStateChange& change) {
        const auto* current = factIn<MemberCurrentFact>(change.after);
        return current != nullptr && change.key.member == member && test(*current);
    });
}

// Who came with the instance id of a member that went; empty: nobody, or it has none. Of one whose metadata was never
// read: the static member that is written with epoch 0, as only a successor is.
std::string replacementOf(const GroupOperation& operation, const MemberMetadataFact* gone) {
    const auto isTakenOver = [](const MemberCurrentFact& current) { return current.memberEpoch == 0; };
    for (const GroupStateChange& change : operation.changes) {
        const auto* came = factIn<MemberMetadataFact>(change.after);
        if (came != nullptr && came->instanceId &&
            (gone != nullptr ? came->instanceId == gone->instanceId
                             : writesCurrent(operation, change.key.member, isTakenOver))) {
            return std::string(change.key.member);
        }
    }
    return {};
}

const GroupStateChange* epochChangeOf(const GroupOperation& operation) {
    const auto change = std::ranges::find_if(
        operation.changes, [](const GroupStateChange& one) { return factIn<GroupEpochFact>(one.after) != nullptr; });
    return change != operation.changes.end() ? &*change : nullptr;
}

// Metadata that raises the epoch is that of a join, which brings a first assignment, or of another subscription.
bool isOfOldMember(const GroupOperation& operation, const GroupStateChange& change) {
    const auto isFirst = [](const MemberCurrentFact& current) { return current.previousMemberEpoch == 0; };
    return factIn<MemberMetadataFact>(change.before) == nullptr && epochChangeOf(operation) != nullptr &&
           !writesCurrent(operation, change.key.member, isFirst);
}

// What a record that broke did not say is not to be told.
bool isCut(const GroupFact& fact) {
    return std::visit(
        [](const auto& held) {
            if constexpr (requires { held->cut; }) {
                return held != nullptr && held->cut != nullptr;
            } else {
                return false;
            }
        },
        fact);
}

void sayGone(const GroupOperation& operation, const GroupStateChange& change, EventList& events) {
    const std::string id(change.key.member);
    if (isStillThere(*operation.group, id)) {
        return;
    }
    const std::string replacement = replacementOf(operation, factIn<MemberMetadataFact>(change.before));
    const GroupReason reason = replacement.empty() ? GroupReason::Unknown : GroupReason::StaticReplaced;
    events.say(MemberGone{id, reason, {}, replacement});
}

void sayEpoch(GroupType type, const GroupEpochFact& fact, EventList& events) {
    GroupStatus status;
    status.epoch = fact.epoch;
    status.metadataHash = fact.metadataHash;
    if (type == GroupType::Streams) {
        status.configuration = configurationText(fact.assignmentConfigs);
    }
    events.say(std::move(status));
}

void sayTopology(const TopologyFact& fact, EventList& events) {
    std::map<std::string, std::string, std::less<>> readers;
    for (const Subtopology& one : fact.subtopologies) {
        for (const std::string& topic : one.sourceTopics) {
            readers.emplace(topic, one.id);
        }
        for (const TopologyTopic& topic : one.repartitionSourceTopics) {
            readers.emplace(topic.name, one.id);
        }
    }
    GroupStatus status;
    status.topology = std::make_shared<const decltype(readers)>(std::move(readers));
    events.say(std::move(status));
}

void sayTargetEpoch(const TargetEpochFact& fact, EventList& events) {
    GroupStatus status;
    status.assignmentEpoch = fact.assignmentEpoch;
    events.say(std::move(status));
}

// Who has an assignment and never said who it is was there before the records begin.
void dateMember(const GroupOperation& operation, const std::string& member, EventList& events) {
    const auto known = operation.group->members.find(member);
    if (known != operation.group->members.end() && known->second.metadata == nullptr) {
        events.at(operation.timestampMs, 0);
    }
}

bool isStateKnown(const GroupState& group) {
    return std::ranges::all_of(group.doubtful, [](const auto& doubt) { return isOffsetCommit(doubt.first.type); });
}

// Releases that write no hash of a group's topics write the topics, as the first field of a record.
bool listsNoTopics(const GroupState& group) {
    constexpr std::uint8_t kEmptyCompactArray = 1;
    const auto topics = group.others.find(static_cast<std::int16_t>(GroupRecordType::ConsumerTopics));
    return topics != group.others.end() && !topics->second->value.empty() &&
           topics->second->value.front() == kEmptyCompactArray;
}

// That a replay knows of no member means little. An empty group has no topics any more, or (that of Streams, whose
// topology stays) needs no new assignment. A consumer group that lacks a hash may never have had one.
bool isKnownToBeEmpty(const GroupState& group, const GroupStateChange& epochChange) {
    const auto* before = factIn<GroupEpochFact>(epochChange.before);
    const bool isHashed = group.type != GroupType::Consumer || (before != nullptr && before->metadataHash != 0);
    return (isHashed && group.epoch->metadataHash == 0) || listsNoTopics(group) ||
           (group.targetEpoch != nullptr && group.targetEpoch->assignmentEpoch == group.epoch->epoch);
}

void sayState(const GroupOperation& operation, EventList& events) {
    const GroupState& group = *operation.group;
    const GroupStateChange* epochChange = group.epoch != nullptr ? epochChangeOf(operation) : nullptr;
    if (group.members.empty() && epochChange == nullptr) {
        return;  // neither members nor epochs have changed
    }
    GroupStatus status;
    const bool isKnown = !group.members.empty() || isKnownToBeEmpty(group, *epochChange);
    status.state = isKnown ? stateWord(group) : std::string_view();
    status.isOfRecordedMembers = true;
    events.say(std::move(status));
}

}  // namespace

void ReplayEvents::take(const GroupOperation& operation, std::vector<GroupEvent>& events) const {
    EventEvidence evidence;
    evidence.source = EventSource::Offsets;
    evidence.feed = m_feed;
    EventList list(events, evidence);
    const GroupState& group = *operation.group;
    list.of(group.id, group.type);
    const GroupStateChange* last = nullptr;  // that is about more than offsets
    for (const GroupStateChange& change : operation.changes) {
        if (!isOffsetCommit(change.key.type)) {
            list.at(operation.timestampMs);
            list.from(change.record, kOwnFact);
            sayChange(operation, change, list);
            last = &change;
        }
    }
    list.at(operation.timestampMs);
    sayCommits(operation, list);
    // Also where nothing is left of the group: a replay that began late may have known its offsets alone.
    if (last == nullptr) {
        return;
    }
    list.from(last->record, kConsequence);
    if (group.isGone) {
        const auto lost = std::ranges::count_if(operation.changes, [](const GroupStateChange& change) {
            return change.isTombstone && isOffsetCommit(change.key.type);
        });
        list.say(GroupGone{std::string(operationName(operation.kind)), static_cast<std::uint32_t>(lost)});
    } else if (group.classic == nullptr && group.type != GroupType::Unknown && isStateKnown(group)) {
        sayState(operation, list);
    }
}

void ReplayEvents::sayChange(const GroupOperation& operation, const GroupStateChange& change, EventList& events) const {
    const std::string member(change.key.member);
    if (isCut(change.after)) {
        events.say(SourceBlind{"record " + placeText(change.record) + " could not be fully decoded", false});
    } else if (change.isTombstone) {
        if (isMemberMetadata(change.key.type)) {
            sayGone(operation, change, events);
        } else if (static_cast<GroupRecordType>(change.key.type) == GroupRecordType::RegularExpression) {
            events.say(ExpressionResolved{member, nullptr});
        }
    } else if (const auto* classic = factIn<ClassicGroupFact>(change.after)) {
        events.at(operation.timestampMs,
                  classic->stateTimestampMs >= 0 ? classic->stateTimestampMs : operation.timestampMs);
        sayClassic(*classic, factIn<ClassicGroupFact>(change.before), events);
    } else if (const auto* metadata = factIn<MemberMetadataFact>(change.after)) {
        if (isOfOldMember(operation, change)) {
            events.at(operation.timestampMs, 0);
        }
        sayMetadata(member, *metadata, events);
    } else if (const auto* target = factIn<MemberTargetFact>(change.after)) {
        dateMember(operation, member, events);
        sayTarget(member, *target, events);
    } else if (const auto* current = factIn<MemberCurrentFact>(change.after)) {
        dateMember(operation, member, events);
        sayCurrent(member, *current, events);
    } else if (const auto* epoch = factIn<GroupEpochFact>(change.after)) {
        sayEpoch(operation.group->type, *epoch, events);
    } else if (const auto* targetEpoch = factIn<TargetEpochFact>(change.after)) {
        sayTargetEpoch(*targetEpoch, events);
    } else if (const auto* topology = factIn<TopologyFact>(change.after)) {
        sayTopology(*topology, events);
    } else if (const auto* resolved = factIn<ResolvedTopicsFact>(change.after)) {
        events.say(ExpressionResolved{member, sharedNames(resolved->topics)});
    }
}

void ReplayEvents::sayClassic(const ClassicGroupFact& fact, const ClassicGroupFact* before, EventList& events) const {
    GroupStatus status;
    status.state = fact.members.empty() ? "Empty" : "Stable";
    status.epoch = fact.generation;
    status.protocolType = fact.protocolType;
    status.assignor = fact.protocol.value_or("");
    status.mode = rebalanceModeName(modeOfChosen(status.assignor, hasKept(fact)));
    status.leader = fact.leader.value_or("");
    for (const auto& member : fact.members) {
        status.rebalanceTimeoutMs = std::max(status.rebalanceTimeoutMs, member->rebalanceTimeoutMs);
    }
    events.say(std::move(status));
    std::vector<std::string> ids;
    std::map<std::string, std::string> byInstance;
    std::set<const ClassicMemberFact*> unchanged;
    if (before != nullptr && before->generation == fact.generation) {
        for (const auto& member : before->members) {
            unchanged.insert(member.get());
        }
    }
    for (std::size_t i = 0; i < fact.members.size(); ++i) {
        const auto& member = fact.members[i];
        ids.push_back(member->memberId);
        if (member->instanceId) {
            byInstance.emplace(*member->instanceId, member->memberId);
        }
        if (!unchanged.contains(member.get())) {
            events.from(fact.record, kFirstMember + static_cast<std::uint32_t>(i));
            events.say(classicMember(fact, *member));
        }
    }
    auto next = kFirstMember + static_cast<std::uint32_t>(fact.members.size());
    if (before != nullptr) {
        for (const auto& member : before->members) {
            const auto replacement = member->instanceId ? byInstance.find(*member->instanceId) : byInstance.end();
            if (replacement != byInstance.end() && replacement->second != member->memberId) {
                events.from(fact.record, next + 1);
                events.say(MemberGone{member->memberId, GroupReason::StaticReplaced, {}, replacement->second});
                ++next;
            }
        }
    }
    // The first JoinGroup makes the coordinator write the empty generation 0, which does not end that membership.
    if (fact.generation != 0 || !ids.empty()) {
        events.from(fact.record, kFirstMember + static_cast<std::uint32_t>(fact.members.size()));
        events.say(MemberRoster{sharedNames(std::move(ids))});
    }
}

bool ReplayEvents::hasKept(const ClassicGroupFact& group) const {
    return std::ranges::any_of(group.members, [&](const auto& member) {
        return m_data.subscription(group.protocolType, group.protocol.value_or(""), member->subscription).keepsAny();
    });
}

MemberStatus ReplayEvents::classicMember(const ClassicGroupFact& group, const ClassicMemberFact& member) const {
    MemberStatus status;
    status.memberId = member.memberId;
    status.instanceId = member.instanceId;
    status.clientId = member.clientId;
    status.host = member.clientHost;
    status.sessionTimeoutMs = member.sessionTimeoutMs;
    status.rebalanceTimeoutMs = member.rebalanceTimeoutMs;
    status.epoch = group.generation;
    const std::string protocol = group.protocol.value_or("");
    putData(status, m_data.subscription(group.protocolType, protocol, member.subscription),
            m_data.assignment(group.protocolType, protocol, member.assignment));
    status.assigned = m_names.named(status.assigned);
    return status;
}

void ReplayEvents::sayMetadata(const std::string& id, const MemberMetadataFact& fact, EventList& events) const {
    MemberStatus status;
    status.memberId = id;
    status.instanceId = fact.instanceId;
    status.clientId = fact.clientId;
    status.host = fact.clientHost;
    status.rackId = fact.rackId;
    status.isClassic = fact.classicSessionTimeoutMs.has_value();
    status.sessionTimeoutMs = fact.classicSessionTimeoutMs.value_or(-1);
    status.rebalanceTimeoutMs = fact.rebalanceTimeoutMs;
    status.topics = sharedNames(fact.topics);
    status.regularExpression = fact.regularExpression;
    status.assignor = fact.assignor.value_or("");
    events.say(std::move(status));
    if (fact.rebalanceTimeoutMs >= 0) {
        GroupStatus group;
        group.rebalanceTimeoutMs = fact.rebalanceTimeoutMs;
        events.from(fact.record, kFirstMember);
        events.say(std::move(group));
    }
}

void ReplayEvents::sayTarget(const std::string& id, const MemberTargetFact& fact, EventList& events) const {
    MemberStatus status;
    status.memberId = id;
    status.target = m_names.named(fact.target);
    events.say(std::move(status));
}

void ReplayEvents::sayCurrent(const std::string& id, const MemberCurrentFact& fact, EventList& events) const {
    MemberStatus status;
    status.memberId = id;
    status.isAway = fact.memberEpoch == kStaticLeaveEpoch;
    status.epoch = fact.memberEpoch >= 0 ? fact.memberEpoch : -1;
    status.previousEpoch = fact.previousMemberEpoch;
    status.stateCode = fact.stateCode;
    status.assigned = m_names.named(fact.assigned);
    status.pendingRevocation = m_names.named(fact.pendingRevocation);
    events.say(std::move(status));
}

void ReplayEvents::sayCommits(const GroupOperation& operation, EventList& events) const {
    OffsetsCommitted committed;
    Assignment partitions;
    std::vector<OffsetsCommitted::Position> offsets;
    const GroupStateChange* first = nullptr;
    const bool isEmpty = operation.group->members.empty() && stateWord(*operation.group) == "Empty";
    for (const GroupStateChange& change : operation.changes) {
        if (isOffsetCommit(change.key.type) && change.isCommitInForce()) {
            first = first != nullptr ? first : &change;
            partitions.push_back({std::string(change.key.topic),
                                  change.commitAfter->topicId,
                                  TaskRole::Active,
                                  {change.key.partition},
                                  {}});
            offsets.push_back({std::string(change.key.topic), change.key.partition, change.commitAfter->offset});
            committed.recordOffsets.push_back(change.record.offset);
            if (change.isBackwardCommit()) {
                committed.backward.emplace_back(offsets.back(), change.commitBefore->offset);
            } else if (isEmpty && change.commitBefore != nullptr &&
                       change.commitBefore->offset < change.commitAfter->offset) {
                committed.forward.emplace_back(offsets.back(), change.commitBefore->offset);
            }
        }
    }
    if (first == nullptr) {
        return;
    }
    committed.partitions = shared(normalized(std::move(partitions)));
    committed.offsets = std::make_shared<const std::vector<OffsetsCommitted::Position>>(std::move(offsets));
    committed.isTransactional = operation.kind == GroupOperationKind::TransactionCommitted;
    // Of a transaction the marker is what makes it so.
    events.from(committed.isTransactional ? RecordPlace{operation.partition, operation.lastOffset} : first->record);
    events.say(std::move(committed));
}

}  // namespace brokerscope
