#include "core/exchange/summary/message_entities.h"

#include "core/base/saturated.h"
#include "core/base/strings/utf8.h"
#include "core/codec/decoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/node_cursor.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <unordered_set>
#include <utility>

namespace brokerscope {
namespace {

std::string_view entityOfNode(const NodeCursor& node) {
    const FieldLayout* field = node.node().field;
    if (field == nullptr || node.kind() == NodeKind::Gap || node.kind() == NodeKind::Array) {
        return {};
    }
    const FieldSpec& spec = *field->spec;
    const std::string_view entity =
        spec.meaning != nullptr && !spec.meaning->entity.empty() ? spec.meaning->entity : spec.entityType;
    if (entity.empty() || !node.hasValue() || (node.kind() == NodeKind::String && isHidden(node.ref()))) {
        return {};
    }
    return entity;
}

std::string_view entityOfNode(const NodeRef& node) {
    return entityOfNode(NodeCursor(node));
}

NodeRef childOfEntity(const NodeRef& structure, std::string_view entity) {
    NodeRef found;
    if (structure.kind() == NodeKind::Struct) {
        NodeCursor(structure).anyChild([&](const NodeCursor& child) {
            found = entityOfNode(child) == entity ? child.ref() : NodeRef();
            return found.isValid();
        });
    }
    return found;
}

// The partition is left at -1, and the topic empty if the structure names none.
PartitionEntry topicOfStructure(const NodeCursor& structure, const TopicLookup& topics) {
    PartitionEntry entry;
    if (structure.kind() != NodeKind::Struct) {
        return entry;
    }
    bool hasId = false;
    bool hasName = false;
    structure.anyChild([&](const NodeCursor& child) {
        const std::string_view entity = entityOfNode(child);
        if (entity == "topicId" && !std::exchange(hasId, true) && child.content().size() == sizeof(Uuid)) {
            entry.topicId = Uuid::fromBytes(child.content());
        } else if (entity == "topicName" && !std::exchange(hasName, true)) {
            entry.topic = displayUtf8(child.content());
        }
        return hasId && hasName;
    });
    if (entry.topic.empty() && !entry.topicId.isZero()) {
        entry.topic = topics ? topics(entry.topicId) : std::string();
        entry.topic = entry.topic.empty() ? entry.topicId.toString() : entry.topic;
    }
    return entry;
}

class EntitySearch {
public:
    explicit EntitySearch(const TopicLookup& topics) : m_topics(topics) {}

    // `topic`: of the nearest structure above that names one.
    void visit(const NodeCursor& node, const PartitionEntry& topic) {
        const PartitionEntry own = topicOfStructure(node, m_topics);
        add(found.topics, own.topic);
        const PartitionEntry& current = own.topic.empty() ? topic : own;
        node.anyChild([&](const NodeCursor& child) { return !found.isComplete || visitChild(node, child, current); });
    }

    MessageEntities found;

private:
    // True: the other children are of no interest.
    bool visitChild(const NodeCursor& parent, const NodeCursor& child, const PartitionEntry& topic) {
        found.isComplete = ++m_nodes < kMaxEntityNodes;
        const std::string_view entity = entityOfNode(child);
        if (entity == "partition" && child.kind() == NodeKind::Scalar && !topic.topic.empty()) {
            const bool isInStructure = parent.kind() == NodeKind::Struct;
            found.partitions.push_back({topic.topic, topic.topicId, static_cast<std::int32_t>(child.node().integer),
                                        isInStructure ? parent.ref() : child.ref()});
            return isInStructure;
        }
        if (entity == "groupId" || entity == "transactionalId" || entity == "topicName") {
            const std::string name = displayUtf8(child.content());
            add(entity == "topicName" ? found.topics : found.subjects, name);
            add(found.groups, entity == "groupId" ? name : std::string());
        } else if (isSearched(child)) {
            visit(child, topic);
        }
        return false;
    }

    static bool isSearched(const NodeCursor& node) {
        const FieldLayout* field = node.isElement() ? nullptr : node.node().field;
        const std::string_view name = field != nullptr ? field->spec->name : std::string_view();
        const NodeKind kind = node.kind();
        const bool mayHaveChildren =
            kind == NodeKind::Struct || kind == NodeKind::Array || kind == NodeKind::Tags || kind == NodeKind::Frame;
        return mayHaveChildren && name != "ForgottenTopicsData" && !name.ends_with("Cursor");
    }

    void add(std::vector<std::string>& names, const std::string& name) {
        if (!name.empty() && m_seen.insert((&names == &found.topics   ? 't'
                                            : &names == &found.groups ? 'g'
                                                                      : 's') +
                                           name)
                                 .second) {
            names.push_back(name);
        }
    }

    const TopicLookup& m_topics;
    std::unordered_set<std::string> m_seen;
    std::size_t m_nodes = 0;
};

}  // namespace

std::optional<PartitionEntry> partitionEntry(const NodeRef& node, const TopicLookup& topics) {
    const NodeRef number = entityOfNode(node) == "partition" ? node : childOfEntity(node, "partition");
    for (NodeRef above = node; number.isValid() && above.isValid(); above = above.parent()) {
        if (const PartitionEntry topic = topicOfStructure(NodeCursor(above), topics); !topic.topic.empty()) {
            return PartitionEntry{topic.topic, topic.topicId, static_cast<std::int32_t>(number.node().integer), node};
        }
    }
    return std::nullopt;
}

MessageEntities messageEntities(const NodeRef& body, const TopicLookup& topics) {
    EntitySearch search(topics);
    if (body.isValid()) {
        search.visit(NodeCursor(body), {});
    }
    return std::move(search.found);
}

std::string elementLabel(const NodeRef& element, const TopicLookup& topics) {
    if (element.kind() != NodeKind::Struct) {
        return {};
    }
    if (const auto partition = partitionEntry(element, topics)) {
        return partition->name();
    }
    for (const std::string_view entity : {"groupId", "transactionalId", "memberId"}) {
        if (const NodeRef name = childOfEntity(element, entity); name.isValid()) {
            return name.text();
        }
    }
    const NodeRef first = element.childCount() > 0 ? element.child(0) : NodeRef();
    return first.isValid() && entityOfNode(first) == "brokerId" ? "broker " + std::to_string(first.node().integer)
                                                                : topicOfStructure(NodeCursor(element), topics).topic;
}

RecordSetExtent recordSetExtent(ByteView set) {
    RecordSetExtent extent;
    BatchIterator entries(set);
    for (BatchEntry entry; entries.next(entry);) {
        if (entry.kind == EntryKind::Batch) {
            const BatchHeader header = BatchHeader::read(entry.bytes);
            extent = {extent.records + (header.isControl() ? 0 : std::max(header.recordsCount, 0)),
                      header.nextOffset()};
        } else if (entry.kind == EntryKind::Message) {
            extent = {extent.records + 1, saturatedSum(entry.offset, 1)};
        }
    }
    return extent;
}

NodeRef consumerStructure(const SchemaRegistry& registry, const std::string& definition, ByteView bytes) {
    const auto layout = registry.layout(definition, bytes.size() < 2 ? -1 : bytes[0] * 256 + bytes[1]);
    const auto tree =
        layout ? decodeMessage(*layout, std::make_shared<const ByteBuffer>(bytes.begin() + 2, bytes.end())) : nullptr;
    return tree != nullptr && !tree->hasErrors() ? NodeRef::root(tree) : NodeRef();
}

std::string consumerStructureLabel(const SchemaRegistry& registry, const NodeRef& bytes) {
    constexpr std::size_t kMaxBytes = 4096;
    const std::string_view message =
        bytes.tree().layouts.empty() ? std::string_view() : bytes.tree().layouts.back()->spec->name;
    const bool isSubscription = message.starts_with("JoinGroup");
    if ((!isSubscription && !message.starts_with("SyncGroup")) || bytes.content().size() > kMaxBytes) {
        return {};
    }
    NodeRef body = bytes.parent();
    while (body.isValid() && !textField(body, "protocolType")) {
        body = body.parent();
    }
    if (!body.isValid() || textField(body, "protocolType") != "consumer") {
        return {};
    }
    const NodeRef structure = consumerStructure(
        registry, isSubscription ? "ConsumerProtocolSubscription" : "ConsumerProtocolAssignment", bytes.content());
    std::vector<std::string> names;
    if (isSubscription && structure.isValid()) {
        std::ranges::transform(elementsField(structure, "topics"), std::back_inserter(names), &NodeRef::text);
    } else {
        std::ranges::transform(messageEntities(structure, {}).partitions, std::back_inserter(names),
                               &PartitionEntry::name);
    }
    return fmt::format("{}", fmt::join(names, ", "));
}

}  // namespace brokerscope
