#include "core/storage/consumer_offsets/group_object.h"

#include "core/storage/consumer_offsets/consumer_protocol.h"
#include "core/storage/consumer_offsets/fact_list.h"
#include "core/storage/consumer_offsets/fact_slot.h"

#include <algorithm>
#include <fmt/format.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr const char* kMembers = "members";
constexpr const char* kOffsets = "offsets";

std::string partitionText(std::string_view topic, std::int32_t partition) {
    return fmt::format("{}-{}", topic, partition);
}

void writeTexts(FactJson& json, const std::vector<std::string>& texts) {
    json.array(texts, [&](const std::string& text) { json.text(std::string_view(text)); });
}

void writeTextPairs(FactJson& json, const std::vector<std::pair<std::string, std::string>>& pairs) {
    json.object([&] {
        for (const auto& [key, value] : pairs) {
            json.key(key).text(std::string_view(value));
        }
    });
}

std::string_view roleName(TaskRole role) {
    return role == TaskRole::Standby ? "standby" : role == TaskRole::Warmup ? "warmup" : "active";
}

void writeAssignment(FactJson& json, const SharedAssignment& assignment) {
    if (assignment == nullptr) {
        json.null();
        return;
    }
    json.array(*assignment, [&](const AssignedTopic& topic) {
        json.object([&] {
            if (topic.name.empty()) {
                json.key("topicId").text(topic.id.toString());
            } else {
                json.key("subtopologyId").text(topic.name);
                json.key("role").text(roleName(topic.role));
            }
            json.key("partitions").numbers(topic.partitions);
            if (!topic.epochs.empty()) {
                json.key("assignmentEpochs").numbers(topic.epochs);
            }
        });
    });
}

// Writes what was read: a key of the object for each field.
template <class Fact>
class CutObject {
public:
    CutObject(FactJson& json, const Fact& fact, std::string prefix = {})
        : m_json(json), m_fact(fact), m_prefix(std::move(prefix)) {}

    // `field` is called so in its record; `write` writes the value.
    template <class Write>
    void add(std::string_view key, std::string_view field, Write write) {
        if (isRead(m_fact, m_prefix + std::string(field))) {
            m_json.key(key);
            write();
        }
    }
    void number(std::string_view key, std::string_view field, std::int64_t value) {
        add(key, field, [&] { m_json.number(value); });
    }
    void text(std::string_view key, std::string_view field, std::string_view value) {
        add(key, field, [&] { m_json.text(value); });
    }
    void textOrNull(std::string_view key, std::string_view field, const std::optional<std::string>& value) {
        add(key, field, [&] { m_json.textOrNull(value); });
    }

private:
    FactJson& m_json;
    const Fact& m_fact;
    std::string m_prefix;
};

template <class Fact>
void addNumber(FactList& list, const char* name, const Fact& fact, std::string_view field, std::int64_t value) {
    if (isRead(fact, field)) {
        list.number({name}, fact.record, value);
    }
}

void writeClassicMember(FactJson& json, const ClassicMemberFact& member, const TopicRecordReader* ofConsumer) {
    json.object([&] {
        CutObject object(json, member, "members.");
        object.textOrNull("instanceId", "groupInstanceId", member.instanceId);
        object.text("clientId", "clientId", member.clientId);
        object.text("clientHost", "clientHost", member.clientHost);
        object.number("rebalanceTimeoutMs", "rebalanceTimeout", member.rebalanceTimeoutMs);
        object.number("sessionTimeoutMs", "sessionTimeout", member.sessionTimeoutMs);
        object.add("subscription", "subscription", [&] { json.base64(member.subscription); });
        object.add("assignment", "assignment", [&] { json.base64(member.assignment); });
        if (ofConsumer != nullptr) {
            writeConsumerProtocol(json, *ofConsumer, member);
        }
    });
}

void addClassic(FactList& list, const ClassicGroupFact& fact, const TopicRecordReader* reader) {
    const RecordPlace& from = fact.record;
    addNumber(list, "generationId", fact, "generation", fact.generation);
    if (isRead(fact, "protocolType")) {
        list.text({"protocolType"}, from, fact.protocolType);
    }
    for (const auto& [name, value] : {std::pair("protocol", &fact.protocol), std::pair("leader", &fact.leader)}) {
        if (isRead(fact, name)) {
            list.add({name}, from, [&](FactJson& json) { json.textOrNull(*value); });
        }
    }
    addNumber(list, "stateTimestampMs", fact, "currentStateTimestamp", fact.stateTimestampMs);
    for (const auto& member : fact.members) {
        list.add({kMembers, member->memberId}, from, [&](FactJson& json) {
            writeClassicMember(json, *member, fact.protocolType == "consumer" ? reader : nullptr);
        });
    }
}

void addEpochs(FactList& list, const GroupState& group) {
    if (group.epoch != nullptr) {
        const GroupEpochFact& fact = *group.epoch;
        addNumber(list, "epoch", fact, "epoch", fact.epoch);
        addNumber(list, "metadataHash", fact, "metadataHash", fact.metadataHash);
        if (group.type == GroupType::Streams) {
            addNumber(list, "validatedTopologyEpoch", fact, "validatedTopologyEpoch", fact.validatedTopologyEpoch);
            list.add({"lastAssignmentConfigs"}, fact.record,
                     [&](FactJson& json) { writeTextPairs(json, fact.assignmentConfigs); });
        }
    }
    if (group.targetEpoch != nullptr) {
        const TargetEpochFact& fact = *group.targetEpoch;
        addNumber(list, "assignmentEpoch", fact, "assignmentEpoch", fact.assignmentEpoch);
        addNumber(list, "assignmentTimestampMs", fact, "assignmentTimestamp", fact.assignmentTimestampMs);
    }
}

void writeStreamsMember(FactJson& json, const MemberMetadataFact& member) {
    CutObject object(json, member);
    object.number("topologyEpoch", "topologyEpoch", member.topologyEpoch);
    object.text("processId", "processId", member.processId);
    object.text("userEndpoint", "userEndpoint.port", member.userEndpoint);
    object.add("clientTags", "clientTags", [&] { writeTextPairs(json, member.clientTags); });
}

void writeMember(FactJson& json, GroupType type, const MemberMetadataFact& member) {
    json.object([&] {
        CutObject object(json, member);
        object.textOrNull("instanceId", "instanceId", member.instanceId);
        object.textOrNull("rackId", "rackId", member.rackId);
        object.text("clientId", "clientId", member.clientId);
        object.text("clientHost", "clientHost", member.clientHost);
        object.add("subscribedTopicNames", "subscribedTopicNames", [&] { writeTexts(json, member.topics); });
        object.text("subscribedTopicRegex", "subscribedTopicRegex", member.regularExpression);
        object.textOrNull("serverAssignor", "serverAssignor", member.assignor);
        object.number("rebalanceTimeoutMs", "rebalanceTimeoutMs", member.rebalanceTimeoutMs);
        if (member.classicSessionTimeoutMs) {
            json.key("classicSessionTimeoutMs").number(*member.classicSessionTimeoutMs);
        }
        if (type == GroupType::Streams) {
            writeStreamsMember(json, member);
        }
    });
}

void writeCurrent(FactJson& json, GroupType type, const MemberCurrentFact& current) {
    const Reconciliation state = reconciliationOf(type, current.stateCode);
    // A list that is empty is not told from one that was not read.
    const auto assignment = [&](std::string_view key, const SharedAssignment& assigned) {
        if (current.cut == nullptr || (assigned != nullptr && !assigned->empty())) {
            json.key(key);
            writeAssignment(json, assigned);
        }
    };
    json.object([&] {
        CutObject object(json, current);
        object.number("memberEpoch", "memberEpoch", current.memberEpoch);
        object.number("previousMemberEpoch", "previousMemberEpoch", current.previousMemberEpoch);
        object.text("state", "state", reconciliationName(type, state));
        object.number("stateCode", "state", current.stateCode);
        assignment("assigned", current.assigned);
        assignment("pendingRevocation", current.pendingRevocation);
    });
}

void addMember(FactList& list, GroupType type, const std::string& id, const MemberFacts& member) {
    if (member.metadata != nullptr) {
        list.add({kMembers, id, "metadata"}, member.metadata->record,
                 [&](FactJson& json) { writeMember(json, type, *member.metadata); });
    }
    if (member.target != nullptr) {
        list.add({kMembers, id, "target"}, member.target->record,
                 [&](FactJson& json) { writeAssignment(json, member.target->target); });
    }
    if (member.current != nullptr) {
        list.add({kMembers, id, "current"}, member.current->record,
                 [&](FactJson& json) { writeCurrent(json, type, *member.current); });
    }
}

void writeCommit(FactJson& json, const CommittedOffset& commit) {
    const auto has = [&commit](CommitField field) { return (commit.unread & field) == 0; };
    json.object([&] {
        json.key("offset").number(commit.offset);
        if (has(kCommitLeaderEpoch)) {
            json.key("leaderEpoch").number(commit.leaderEpoch);
        }
        if (has(kCommitMetadata)) {
            json.key("metadata").text(commit.metadata);
        }
        if (has(kCommitTimestamp)) {
            json.key("commitTimestampMs").number(commit.commitTimestampMs);
        }
        if (commit.expireTimestampMs >= 0) {
            json.key("expireTimestampMs").number(commit.expireTimestampMs);
        }
        if (!commit.topicId.isZero()) {
            json.key("topicId").text(commit.topicId.toString());
        }
        if (commit.decidedBy >= 0) {
            json.key("decidedBy").number(commit.decidedBy);
        }
    });
}

struct NamedCommit {
    std::string_view topic;
    std::int32_t partition = -1;
    std::int64_t producerId = -1;
    const CommittedOffset* commit = nullptr;
};

void sortByPartition(std::vector<NamedCommit>& commits) {
    std::ranges::sort(commits, {}, [](const NamedCommit& commit) {
        return std::tuple(commit.topic, commit.partition, commit.producerId);
    });
}

void addCommit(FactList& list, const GroupStateReplay& replay, const NamedCommit& named) {
    list.add({kOffsets, partitionText(named.topic, named.partition)}, {replay.partition(), named.commit->record, -1},
             [&](FactJson& json) { writeCommit(json, *named.commit); });
}

void addOffsets(FactList& list, const GroupStateReplay& replay, const GroupState& group) {
    std::vector<NamedCommit> commits;
    for (const auto& [key, commit] : group.offsets) {
        commits.push_back({replay.topicName(key.topic), key.partition, -1, &commit});
    }
    sortByPartition(commits);
    for (const NamedCommit& named : commits) {
        addCommit(list, replay, named);
    }
}

std::vector<NamedCommit> pendingOf(const GroupStateReplay& replay, const GroupState& group) {
    std::vector<NamedCommit> commits;
    for (const PendingOffsets::OfGroup& pending : replay.pending().of(group.id)) {
        commits.push_back(
            {replay.topicName(pending.key.topic), pending.key.partition, pending.producerId, pending.commit});
    }
    sortByPartition(commits);
    return commits;
}

void addPending(FactList& list, const GroupStateReplay& replay, const std::vector<NamedCommit>& commits) {
    for (const NamedCommit& named : commits) {
        list.add({"pendingOffsets", partitionText(named.topic, named.partition), "producer",
                  std::to_string(named.producerId)},
                 {replay.partition(), named.commit->record, -1},
                 [&](FactJson& json) { writeCommit(json, *named.commit); });
    }
}

void writeResolved(FactJson& json, const ResolvedTopicsFact& resolved) {
    json.object([&] {
        json.key("topics");
        writeTexts(json, resolved.topics);
        CutObject object(json, resolved);
        object.number("version", "version", resolved.version);
        object.number("timestampMs", "timestamp", resolved.timestampMs);
    });
}

void writeTopologyTopics(FactJson& json, const std::vector<TopologyTopic>& topics) {
    json.array(topics, [&](const TopologyTopic& topic) {
        json.object([&] {
            json.key("name").text(std::string_view(topic.name));
            json.key("partitions").number(topic.partitions);
            json.key("replicationFactor").number(topic.replicationFactor);
            json.key("topicConfigs");
            writeTextPairs(json, topic.configs);
        });
    });
}

void writeSubtopology(FactJson& json, const Subtopology& one) {
    json.object([&] {
        json.key("sourceTopics");
        writeTexts(json, one.sourceTopics);
        json.key("sourceTopicRegex");
        writeTexts(json, one.sourceTopicRegex);
        json.key("stateChangelogTopics");
        writeTopologyTopics(json, one.stateChangelogTopics);
        json.key("repartitionSinkTopics");
        writeTexts(json, one.repartitionSinkTopics);
        json.key("repartitionSourceTopics");
        writeTopologyTopics(json, one.repartitionSourceTopics);
        json.key("copartitionGroups").array(one.copartitionGroups, [&](const CopartitionGroup& group) {
            json.object([&] {
                json.key("sourceTopics").numbers(group.sourceTopics);
                json.key("sourceTopicRegex").numbers(group.sourceTopicRegex);
                json.key("repartitionSourceTopics").numbers(group.repartitionSourceTopics);
            });
        });
    });
}

void addTopology(FactList& list, const TopologyFact& topology) {
    addNumber(list, "topologyEpoch", topology, "epoch", topology.epoch);
    for (const Subtopology& one : topology.subtopologies) {
        list.add({"subtopologies", one.id}, topology.record, [&](FactJson& json) { writeSubtopology(json, one); });
    }
}

void writeRaw(FactJson& json, const RawFact& raw) {
    json.object([&] {
        json.key("version").number(raw.version);
        json.key("value").base64(raw.value);
    });
}

bool isWithin(const FactPath& fact, const FactPath& path) {
    return fact.size() >= path.size() && std::equal(path.begin(), path.end(), fact.begin());
}

// The facts that a record which broke has set; where it has set none, those that it should have replaced.
std::vector<DoubtfulFact> doubtfulFacts(const std::vector<StateFact>& facts, const FactPath& path,
                                        const RecordPlace& record) {
    std::vector<DoubtfulFact> doubtful;
    const auto addThoseFrom = [&](const RecordPlace& from) {
        for (const StateFact& fact : facts) {
            if (fact.from == from) {
                doubtful.push_back({.name = factName(fact.path), .record = record});
            }
        }
    };
    addThoseFrom(record);
    const auto old = std::ranges::find_if(facts, [&](const StateFact& fact) { return isWithin(fact.path, path); });
    if (doubtful.empty() && old != facts.end()) {
        addThoseFrom(old->from);
    }
    if (doubtful.empty()) {
        doubtful.push_back({.name = factName(path), .record = record});
    }
    return doubtful;
}

}  // namespace

StateObject groupObject(const GroupStateReplay& replay, const GroupState& group,
                        const std::function<std::string(std::int32_t)>& typeName, const TopicRecordReader* reader) {
    FactList list;
    list.text({"type"}, {}, groupTypeName(group.type));
    list.text({"state"}, {}, stateWord(group));
    if (group.classic != nullptr) {
        addClassic(list, *group.classic, reader);
    }
    addEpochs(list, group);
    for (const auto& [id, member] : group.members) {
        addMember(list, group.type, id, member);
    }
    for (const auto& [expression, resolved] : group.regularExpressions) {
        list.add({"regularExpressions", expression}, resolved->record,
                 [&](FactJson& json) { writeResolved(json, *resolved); });
    }
    if (group.topology != nullptr) {
        addTopology(list, *group.topology);
    }
    for (const auto& [type, raw] : group.others) {
        list.add({"records", typeName(type)}, raw->record, [&](FactJson& json) { writeRaw(json, *raw); });
    }
    addOffsets(list, replay, group);
    if (group.pendingOffsets > 0) {
        addPending(list, replay, pendingOf(replay, group));
    }
    StateObject object{{StateObjectKind::Group, group.id}, list.take(), group.doubtfulFacts};
    for (const auto& [key, offset] : group.doubtful) {
        const FactPath path = factPathOf({key.type, group.id, key.member, key.topic, key.partition}, typeName);
        std::ranges::copy(doubtfulFacts(object.facts, path, {replay.partition(), offset, -1}),
                          std::back_inserter(object.doubtful));
    }
    // The state's word is concluded from the others.
    const auto known =
        std::ranges::find_if(group.doubtful, [](const auto& one) { return !isOffsetCommit(one.first.type); });
    if (known != group.doubtful.end()) {
        object.doubtful.push_back({.name = "state", .record = {replay.partition(), known->second, -1}});
    }
    return object;
}

std::optional<StateFact> committedOffsetFact(const GroupStateReplay& replay, const GroupState& group,
                                             std::string_view topic, std::int32_t partition) {
    const auto number = replay.topicNumber(topic);
    const auto commit = number ? group.offsets.find({*number, partition}) : group.offsets.end();
    if (commit == group.offsets.end()) {
        return std::nullopt;
    }
    FactList list;
    addCommit(list, replay, {topic, partition, -1, &commit->second});
    return std::move(list.take().front());
}

std::vector<StateFact> pendingOffsetFacts(const GroupStateReplay& replay, const GroupState& group,
                                          std::string_view topic, std::int32_t partition) {
    std::vector<NamedCommit> commits;
    if (group.pendingOffsets > 0) {
        commits = pendingOf(replay, group);
    }
    std::erase_if(commits,
                  [&](const NamedCommit& named) { return named.topic != topic || named.partition != partition; });
    FactList list;
    addPending(list, replay, commits);
    return list.take();
}

FactPath factPathOf(const GroupRecordKey& key, const std::function<std::string(std::int32_t)>& typeName) {
    const std::string member(key.member);
    switch (factSlotOf(key.type)) {
        case FactSlot::None:
            return {kOffsets, partitionText(key.topic, key.partition)};
        case FactSlot::Classic:
            return {"generationId"};
        case FactSlot::Epoch:
            return {"epoch"};
        case FactSlot::TargetEpoch:
            return {"assignmentEpoch"};
        case FactSlot::MemberMetadata:
            return {kMembers, member, "metadata"};
        case FactSlot::MemberTarget:
            return {kMembers, member, "target"};
        case FactSlot::MemberCurrent:
            return {kMembers, member, "current"};
        case FactSlot::Expression:
            return {"regularExpressions", member};
        case FactSlot::Topology:
            return {"topologyEpoch"};
        case FactSlot::Raw:
            return {"records", typeName(key.type)};
    }
    return {};
}

}  // namespace brokerscope
