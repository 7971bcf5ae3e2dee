#include "core/requests/conversations/conversation_partitions.h"

#include "core/base/strings/base64.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/groups/assignors/assignors.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/requests/conversations/conversation_table.h"
#include "core/requests/files/record_times.h"
#include "core/value/json_reader.h"

#include <algorithm>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

std::string assignmentBytes(const SchemaRegistry& registry, const Assignment& topics) {
    ConversationJson assigned = ConversationJson::array();
    for (const AssignedTopic& topic : topics) {
        assigned.push_back({{"topic", topic.name}, {"partitions", topic.partitions}});
    }
    const auto layout = registry.layout("ConsumerProtocolAssignment", 0);
    const auto read = layout.and_then([&](const auto& known) {
        return draftFromJson(known->spec, conversationText({{"assignedPartitions", assigned}}));
    });
    ByteBuffer bytes = read ? encodeBytes(**layout, read->draft) : ByteBuffer();
    bytes.insert(bytes.begin(), 2, 0);
    return toBase64(bytes);
}

Result<AssignorGroup> joinedGroup(const ConversationTurn& turn) {
    AssignorGroup group;
    std::vector<NodeRef> subscriptions;
    std::map<std::string, std::set<std::size_t>> subscribers;
    for (const NodeRef& member : elementsField(turn.response, "members")) {
        const NodeRef& subscription = subscriptions.emplace_back(
            consumerStructure(turn.registry, "ConsumerProtocolSubscription", bytesField(member, "metadata")));
        for (const NodeRef& topic :
             subscription.isValid() ? elementsField(subscription, "topics") : std::vector<NodeRef>()) {
            subscribers[topic.text()].insert(group.members.size());
        }
        const std::string id = textField(member, "memberId").value_or("");
        group.members.push_back({id, memberSortKey(id, textField(member, "groupInstanceId").value_or(""))});
    }
    std::size_t partitions = 0;
    for (const auto& [name, members] : subscribers) {
        for (const std::size_t member : members) {
            group.members[member].topics.push_back(static_cast<std::uint32_t>(group.topics.size()));
        }
        const TopicInfo* topic = turn.cluster.topic(name);
        group.topics.push_back(name);
        partitions += group.owners.emplace_back(topic != nullptr ? topic->partitions.size() : 0, kNoOwner).size();
    }
    for (std::uint32_t member = 0; member < subscriptions.size(); ++member) {
        for (const PartitionEntry& owned : turn.partitionsIn(subscriptions[member])) {
            const auto partition = static_cast<std::size_t>(owned.partition);
            if (subscribers.contains(owned.topic) && partition < group.owners[group.topicIndex(owned.topic)].size()) {
                group.owners[group.topicIndex(owned.topic)][partition] = member;
            }
        }
    }
    return checkAssignorLimits(group.members.size(), group.topics.size(), partitions).transform([&group] {
        return group;
    });
}

void readPosition(CarriedPartition& partition, std::string_view what, const NodeRef& node, const std::string& api) {
    const bool hasError = integerField(node, "errorCode", 0) != 0;
    if (what == "acquired") {
        partition.acquired.resize(api == "ShareAcknowledge" ? 0 : partition.acquired.size());
        for (const NodeRef& range : elementsField(node, "acquiredRecords")) {
            partition.acquired.emplace_back(integerField(range, "firstOffset", 0),
                                            integerField(range, "lastOffset", 0));
        }
        std::ranges::sort(partition.acquired);
        partition.acquired.erase(std::ranges::unique(partition.acquired).begin(), partition.acquired.end());
        return;
    }
    partition.offsetOrigin = api;
    partition.isFetched = what == "records" && !hasError;
    partition.offset = hasError            ? -1
                       : what == "offsets" ? integerField(node, "committedOffset", integerField(node, "offset", -1))
                                           : std::max(integerField(node, "fetchOffset", partition.offset),
                                                      recordSetExtent(bytesField(node, "records")).nextOffset);
}

}  // namespace

std::vector<PartitionEntry> ConversationTurn::partitionsIn(const NodeRef& node) const {
    return messageEntities(node,
                           [this](const Uuid& id) {
                               const TopicInfo* topic = cluster.topic(id);
                               return topic != nullptr ? topic->name : std::string();
                           })
        .partitions;
}

CarriedPartition& ConversationPartitions::add(const ConversationTurn& turn, const PartitionEntry& entry) {
    CarriedPartition& carried =
        m_partitions
            .try_emplace({entry.topic, entry.partition},
                         CarriedPartition{entry.topic, entry.topicId, entry.partition, -1, turn.api})
            .first->second;
    if (const TopicInfo* topic = turn.cluster.topic(entry.topic)) {
        const auto partition = std::ranges::find(topic->partitions, entry.partition, &PartitionInfo::index);
        carried.topicId = topic->id;
        carried.leader = partition != topic->partitions.end() ? partition->leader : -1;
    }
    return carried;
}

void ConversationPartitions::assign(const ConversationTurn& turn) {
    const NodeRef node = turn.response.findField("assignment").value_or(NodeRef());
    if (!node.isValid() || node.isNull()) {
        return;
    }
    auto before = std::exchange(m_partitions, {});
    for (const PartitionEntry& entry :
         turn.partitionsIn(node.kind() == NodeKind::Bytes
                               ? consumerStructure(turn.registry, "ConsumerProtocolAssignment", node.content())
                               : node)) {
        m_partitions.insert(before.extract({entry.topic, entry.partition}));
        add(turn, entry);
    }
}

bool ConversationPartitions::isDuplicateWrite(const ConversationTurn& turn) const {
    std::map<Key, std::int64_t> offsets;
    for (const PartitionEntry& entry : turn.partitionsIn(turn.response)) {
        offsets[{entry.topic, entry.partition}] = integerField(entry.node, "baseOffset", -1);
    }
    return std::ranges::any_of(turn.partitionsIn(turn.request), [&](const PartitionEntry& entry) {
        const Key key{entry.topic, entry.partition};
        const auto known = m_partitions.find(key);
        BatchEntry batch;
        return known != m_partitions.end() && offsets.contains(key) && offsets[key] <= known->second.writtenOffset &&
               BatchIterator(bytesField(entry.node, "records")).next(batch) && batch.kind == EntryKind::Batch &&
               BatchHeader::read(batch.bytes).baseSequence < known->second.sequence;
    });
}

void ConversationPartitions::keepUnwritten(const ConversationTurn& turn) {
    const bool isWritten = turn.error.empty() && !isDuplicateWrite(turn);
    for (const PartitionEntry& entry : turn.partitionsIn(turn.request)) {
        const ByteView records = bytesField(entry.node, "records");
        BatchEntry batch;
        const bool isOneBatch = BatchIterator(records).next(batch) && batch.kind == EntryKind::Batch &&
                                batch.bytes.size() == records.size();
        if (const auto known = m_partitions.find({entry.topic, entry.partition}); known != m_partitions.end()) {
            known->second.unwrittenBatch =
                !isWritten && isOneBatch ? toBase64(withoutSendTimes(records, turn.sentMs)) : std::string();
        }
    }
}

void ConversationPartitions::write(const ConversationTurn& turn) {
    for (const PartitionEntry& entry : turn.partitionsIn(turn.api == "Produce" ? turn.response : NodeRef())) {
        add(turn, entry).writtenOffset = integerField(entry.node, "baseOffset", -1);
    }
    for (const PartitionEntry& entry : turn.partitionsIn(turn.request)) {
        m_written = {entry.topic, entry.partition};
        m_isWrittenExample = false;
        CarriedPartition& partition = add(turn, entry);
        BatchIterator batches(entry.node.kind() == NodeKind::Struct ? bytesField(entry.node, "records") : ByteView());
        for (BatchEntry batch; batches.next(batch) && batch.kind == EntryKind::Batch;) {
            const BatchHeader header = BatchHeader::read(batch.bytes);
            partition.sequence = std::max(partition.sequence, header.sequenceAt(header.recordsCount));
        }
    }
}

void ConversationPartitions::read(std::string_view what, const ConversationTurn& turn, bool isMember) {
    if (what == "assignment") {
        assign(turn);
    } else if (what == "written") {
        write(turn);
    } else if (what == "members") {
        m_partitions.clear();
    } else if (what == "producer") {
        m_partitions.clear();
        if (m_written.first.empty()) {
            m_written.first = "brokerscope-example";  // an example never writes to a topic of the user's
            m_isWrittenExample = true;
        }
        add(turn, {m_written.first, {}, m_written.second, {}}).origin.clear();
    } else if (!what.empty()) {
        auto entries = turn.partitionsIn(what == "records" ? turn.request : NodeRef());
        std::ranges::copy(turn.partitionsIn(turn.response), std::back_inserter(entries));
        for (const PartitionEntry& entry : entries) {
            if (!isMember || m_partitions.contains({entry.topic, entry.partition})) {
                readPosition(add(turn, entry), what, entry.node, turn.api);
            }
        }
    }
}

std::optional<std::vector<CarriedPartition>> ConversationPartitions::list(std::string_view name) const {
    const std::int32_t leader = m_partitions.empty() ? -1 : m_partitions.begin()->second.leader;
    const std::map<std::string_view, std::function<bool(const CarriedPartition&)>> lists{
        {"assigned", [](const auto&) { return true; }},
        {"oneLeader", [&](const auto& one) { return one.leader == leader; }},
        {"unpositioned", [&](const auto& one) { return one.leader == leader && one.offset < 0; }},
        {"fetchable", [&](const auto& one) { return one.leader == leader && one.offset >= 0; }},
        {"fetched", [](const auto& one) { return one.isFetched; }},
        {"acquired", [](const auto& one) { return !one.acquired.empty(); }},
        {"written", [&](const auto& one) { return Key(one.topic, one.partition) == m_written; }}};
    const auto fits = lists.find(name);
    if (fits == lists.end()) {
        return std::nullopt;
    }
    std::vector<CarriedPartition> found;
    for (const auto& [key, partition] : m_partitions) {
        if (fits->second(partition)) {
            found.push_back(partition);
        }
    }
    return found;
}

std::string proposedAssignments(const ConversationTurn& turn) {
    const AssignorGroup group = textField(turn.request, "protocolType") == "consumer"
                                    ? joinedGroup(turn).value_or(AssignorGroup())
                                    : AssignorGroup();
    const Assignor assignor =
        assignorOfProtocol(textField(turn.response, "protocolName").value_or(""), false).value_or(Assignor::Range);
    OwnersByPartition owners = assignPartitions(assignor, group);
    for (std::size_t topic = 0; topic < owners.size() && !assignorInfo(assignor).isEager; ++topic) {
        std::ranges::transform(owners[topic], group.owners[topic], owners[topic].begin(),
                               [](std::uint32_t next, std::uint32_t present) {
                                   return present == kNoOwner || present == next ? next : kNoOwner;
                               });
    }
    const std::vector<Assignment> shares = group.assignments(owners);
    ConversationJson assignments = ConversationJson::array();
    for (const std::uint32_t member : group.memberOrder()) {
        assignments.push_back(
            {{"memberId", group.members[member].id}, {"assignment", assignmentBytes(turn.registry, shares[member])}});
    }
    return conversationText(assignments);
}

}  // namespace brokerscope
