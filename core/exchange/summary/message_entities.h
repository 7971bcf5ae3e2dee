#pragma once

#include "core/base/strings/uuid.h"
#include "core/schema/schema_registry.h"
#include "core/value/node_ref.h"

#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// The topics, partitions and groups that a message is about, by the entity types of its fields.

// The name of a topic id; empty: unknown.
using TopicLookup = std::function<std::string(const Uuid& id)>;

struct PartitionEntry {
    std::string topic;  // its id where the name is unknown
    Uuid topicId;
    std::int32_t partition = -1;
    NodeRef node;  // its structure, or its number in a list

    std::string name() const { return topic + '-' + std::to_string(partition); }
};

// Of a structure that has a partition number, or a number in a list of partitions, in or below one that names a topic.
std::optional<PartitionEntry> partitionEntry(const NodeRef& node, const TopicLookup& topics);

// Searches stop after so many nodes.
inline constexpr std::size_t kMaxEntityNodes = 100'000;

struct MessageEntities {
    std::vector<PartitionEntry> partitions;  // in wire order
    std::vector<std::string> topics;         // these two have each name once
    std::vector<std::string> subjects;       // groups and transactional ids
    std::vector<std::string> groups;
    bool isComplete = true;
};
// `body` may be invalid.
MessageEntities messageEntities(const NodeRef& body, const TopicLookup& topics);

// What an element of an array stands for: "orders-3", "orders", "billing". Empty: it names no entity.
std::string elementLabel(const NodeRef& element, const TopicLookup& topics);

// By the headers of the complete batches in a record set.
struct RecordSetExtent {
    std::int64_t records = 0;  // without control records; a compressed legacy message counts as one
    std::int64_t nextOffset = -1;
};
RecordSetExtent recordSetExtent(ByteView set);

// A subscription or assignment of the consumer protocol, after its version. Invalid: the bytes are none.
NodeRef consumerStructure(const SchemaRegistry& registry, const std::string& definition, ByteView bytes);
// The topics of a subscription or the partitions of an assignment in JoinGroup or SyncGroup. Empty: the node is
// neither.
std::string consumerStructureLabel(const SchemaRegistry& registry, const NodeRef& bytes);

}  // namespace brokerscope
