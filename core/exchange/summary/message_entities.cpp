#include "core/exchange/summary/message_entities.h"

#include "core/base/saturated.h"
#include "core/codec/decoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <unordered_set>

namespace brokerscope {
namespace {

std::string_view entityOfNode(const NodeRef& node) {
    if (node.kind() == NodeKind::Gap || (node.kind() == NodeKind::String && isHidden(node))) {
        return {};
    }
    const FieldLayout* field =
        node.field() != nullptr || node.elementIndex() < 0 ? node.field() : node.parent().field();
    if (field == nullptr || node.isNull() || node.isUnread() || node.kind() == NodeKind::Array) {
        return {};
    }
    const FieldSpec& spec = *field->spec;
    return spec.meaning != nullptr && !spec.meaning->entity.empty() ? spec.meaning->entity : spec.entityType;
}

NodeRef childOfEntity(const NodeRef& structure, std::string_view entity) {
    for (std::size_t at = 0; structure.kind() == NodeKind::Struct && at < structure.childCount(); ++at) {
        if (NodeRef child = structure.child(at); entityOfNode(child) == entity) {
            return child;
        }
    }
    return {};
}

// The partition is left at -1, and the topic empty if the structure names none.
PartitionEntry topicOfStructure(const NodeRef& structure, const TopicLookup& topics) {
    PartitionEntry entry;
    if (const NodeRef id = childOfEntity(structure, "topicId"); id.isValid() && id.content().size() == sizeof(Uuid)) {
        entry.topicId = Uuid::fromBytes(id.content());
    }
    if (const NodeRef name = childOfEntity(structure, "topicName"); name.isValid()) {
        entry.topic = name.text();
    }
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
    void visit(const NodeRef& node, const PartitionEntry& topic) {
        const bool isStructure = node.kind() == NodeKind::Struct;
        const PartitionEntry own = topicOfStructure(node, m_topics);
        add(found.topics, own.topic);
        const PartitionEntry& current = own.topic.empty() ? topic : own;
        for (std::size_t at = 0; at < node.childCount() && found.isComplete; ++at) {
            found.isComplete = ++m_nodes < kMaxEntityNodes;
            const NodeRef child = node.child(at);
            const std::string_view entity = entityOfNode(child);
            if (entity == "partition" && child.kind() == NodeKind::Scalar && !current.topic.empty()) {
                found.partitions.push_back({current.topic, current.topicId,
                                            static_cast<std::int32_t>(child.node().integer),
                                            isStructure ? node : child});
                if (isStructure) {
                    return;
                }
            } else if (entity == "groupId" || entity == "transactionalId" || entity == "topicName") {
                add(entity == "topicName" ? found.topics : found.subjects, child.text());
                add(found.groups, entity == "groupId" ? child.text() : std::string());
            } else if (child.childCount() > 0 && child.name() != "ForgottenTopicsData" &&
                       !child.name().ends_with("Cursor")) {
                visit(child, current);
            }
        }
    }

    MessageEntities found;

private:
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
        if (const PartitionEntry topic = topicOfStructure(above, topics); !topic.topic.empty()) {
            return PartitionEntry{topic.topic, topic.topicId, static_cast<std::int32_t>(number.node().integer), node};
        }
    }
    return std::nullopt;
}

MessageEntities messageEntities(const NodeRef& body, const TopicLookup& topics) {
    EntitySearch search(topics);
    if (body.isValid()) {
        search.visit(body, {});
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
                                                                : topicOfStructure(element, topics).topic;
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
