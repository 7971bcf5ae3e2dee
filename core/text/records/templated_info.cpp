#include "core/text/records/templated_info.h"

#include "core/base/strings/counted.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/info_template.h"
#include "core/groups/timeline/member_names.h"
#include "core/records/record_trees.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/storage/coordinators/share_drafts.h"
#include "core/text/value_summary.h"

#include <algorithm>
#include <fmt/ranges.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::size_t kSeenMemberBytes = 100;
constexpr std::size_t kMaxInfoSummaryBytes = 192;

const nlohmann::json& recordTemplate(const TopicRecord& record) {
    static const auto kTable = nlohmann::json::parse(embeddedText("resources/record_info.json").value_or(""));
    const nlohmann::json& all = kTable.at(record.isTombstone ? "tombstones" : "values");
    if (all.contains(record.name)) {
        return all.at(record.name);
    }
    const std::string general = record.name.substr(std::min(record.name.find("Group"), record.name.size()));
    return all.at(all.contains(general) ? general : "*");
}

// Invalid: it is null, unknown or malformed.
NodeRef intactFields(const TopicRecordPart& part, const NullableBytes& content, const Limits& limits) {
    if (content.isNull || part.layout == nullptr) {
        return {};
    }
    const auto bytes = std::make_shared<const ByteBuffer>(content.bytes.begin(), content.bytes.end());
    const auto tree =
        decodeWithin(part.layout, bytes, {BufferId::Main, part.fieldsAt, bytes->size() - part.fieldsAt}, limits);
    return tree->hasErrors() ? NodeRef() : NodeRef::root(tree);
}

// "0–3,7"
std::string infoRanges(std::vector<std::int32_t> numbers) {
    std::ranges::sort(numbers);
    std::string text;
    for (auto first = numbers.begin(); first != numbers.end();) {
        const auto gap = std::adjacent_find(first, numbers.end(),
                                            [](std::int64_t left, std::int64_t right) { return left + 1 != right; });
        const auto last = gap == numbers.end() ? gap - 1 : gap;
        addInfoPart(text, ",", first == last ? std::to_string(*first) : fmt::format("{}–{}", *first, *last));
        first = last + 1;
    }
    return text;
}

std::vector<std::string> membersOnlyIn(const std::set<std::string>& ids, const std::set<std::string>& others) {
    std::vector<std::string> names;
    for (const std::string& id : ids) {
        if (!others.contains(id)) {
            names.push_back(infoMemberName(id));
        }
    }
    return names;
}

// "100 archived after 5 deliveries". Whether a record was rejected or dropped, only the group's limit shows.
std::string deliveryText(const NodeRef& batch) {
    const std::int64_t first = integerField(batch, "firstOffset", -1);
    const std::int64_t last = integerField(batch, "lastOffset", -1);
    const std::int64_t count = integerField(batch, "deliveryCount", 0);
    const std::int64_t state = integerField(batch, "deliveryState", -1);
    const std::string offsets = first == last ? std::to_string(first) : fmt::format("{}–{}", first, last);
    const std::string after = "after " + counted(count, "delivery", "deliveries");
    switch (static_cast<DeliveryState>(state)) {
        case DeliveryState::Available:
            return count == 0
                       ? offsets + " available"
                       : fmt::format("{} available again, delivery {} was released or timed out", offsets, count);
        case DeliveryState::Acquired:
            return fmt::format("{} acquired, delivery {}", offsets, count);
        case DeliveryState::Acknowledged:
            return count > 1 ? fmt::format("{} delivered again and acknowledged, delivery {}", offsets, count)
                             : offsets + " acknowledged";
        case DeliveryState::Archiving:
            return fmt::format("{} being archived {}", offsets, after);
        case DeliveryState::Archived:
            return fmt::format("{} archived {}", offsets, after);
    }
    return fmt::format("{} in state {}", offsets, state);
}

class TemplatedRecord {
public:
    TemplatedRecord(const RecordInfoContext& context, const RecordView& view, SeenMembers& members)
        : m_context(context)
        , m_view(view)
        , m_members(members)
        , m_record(context.reader.read(context.topic, view.key, view.value))
        , m_key(intactFields(m_record.key, view.key, context.limits))
        , m_value(intactFields(m_record.value, view.value, context.limits)) {}

    std::string write() {
        if (m_record.name.empty()) {
            return m_record.type ? fmt::format("Unknown record type {}", *m_record.type) : "No record type";
        }
        const bool lacksKey = m_context.topic.form == RecordForm::Keyed && !m_key.isValid();
        if (m_view.isBroken || lacksKey || (!m_value.isValid() && !m_record.isTombstone)) {
            m_members.ofClassicGroups.clear();
            std::string text = m_record.name + " cannot be decoded";
            addInfoPart(text, ": ", derived("about"));
            return text;
        }
        if (m_record.isTombstone && m_record.name == "GroupMetadata") {
            m_members.ofClassicGroups.erase(textField(m_key, "group").value_or(""));
        }
        noteMemberNames();
        const InfoScope scope{[this](std::string_view root) { return root == "key" ? m_key : m_value; },
                              [this](std::string_view name) { return derived(name); }};
        std::string text;
        for (const auto& part : recordTemplate(m_record)) {
            appendInfoTemplate(text, part.get_ref<const std::string&>(), scope);
        }
        text.erase(0, text.find_first_not_of(' '));
        return text.empty() ? m_record.name : text;
    }

private:
    std::string derived(std::string_view name) {
        const ReadableOptions readable{&m_context.reader.registry(), true};
        if (const std::size_t blank = name.find(' '); blank != std::string_view::npos) {
            return ofField(name.substr(0, blank), name.substr(blank + 1), readable);
        }
        if (name == "about") {
            return phraseOf(m_record, m_view, m_context.nameOf, m_context.limits).text;
        }
        if (name == "summary") {
            return valueSummary(m_context.reader, m_record, m_view.value, readable, m_context.limits,
                                kMaxInfoSummaryBytes)
                .text;
        }
        if (name == "sharePartition") {
            return fmt::format("{}-{}", topicName(m_key), integerField(m_key, "partition", -1));
        }
        if (name == "deliveries") {
            return deliveries();
        }
        if (name == "leader") {
            return infoMemberName(textField(m_value, "leader").value_or(""));
        }
        return name == "member" ? member() : membership();
    }

    std::string ofField(std::string_view function, std::string_view field, const ReadableOptions& readable) const {
        const auto node = m_value.findField(field);
        if (!node) {
            return {};
        }
        if (function == "partitions") {
            return partitions(field);
        }
        if (function == "numbers") {
            return node->isNull() ? "" : fmt::format("[{}]", fmt::join(integersField(m_value, field), ","));
        }
        const std::string label = node->kind() == NodeKind::Scalar ? readableMeaning(*node, readable) : "";
        return label.empty() ? readableValue(*node, readable) : label;
    }

    std::string topicName(const NodeRef& element) const {
        for (const char* field : {"topic", "topicName", "subtopologyId"}) {
            if (const auto name = textField(element, field)) {
                return *name;
            }
        }
        const Uuid id = uuidField(element, "topicId");
        return (m_context.nameOf ? m_context.nameOf(id) : std::nullopt).value_or(id.toString());
    }

    std::string partitions(std::string_view field) const {
        std::vector<std::string> topics;
        for (const NodeRef& element : elementsField(m_value, field)) {
            const auto numbers =
                integersField(element, element.findField("partitionIds") ? "partitionIds" : "partitions");
            if (!numbers.empty()) {
                topics.push_back(fmt::format("{} [{}]", topicName(element), infoRanges(numbers)));
            }
        }
        return infoList(topics, topics.size());
    }

    // What went wrong comes first, so that a long list does not hide it.
    std::string deliveries() const {
        std::vector<NodeRef> batches = elementsField(m_value, "stateBatches");
        std::ranges::stable_sort(batches, {}, [](const NodeRef& batch) {
            const auto state = static_cast<DeliveryState>(integerField(batch, "deliveryState", -1));
            return std::pair(state < DeliveryState::Archiving, state == DeliveryState::Acknowledged);
        });
        std::vector<std::string> texts;
        std::ranges::transform(batches, std::back_inserter(texts), deliveryText);
        return infoList(texts, texts.size());
    }

    static std::string namesOf(const std::string& id, const NodeRef& member) {
        std::string names;
        for (const char* field : {"memberId", "clientId", "instanceId", "groupInstanceId", "clientHost"}) {
            if (const auto name = textField(member, field); name && !name->empty()) {
                names.append(*name, static_cast<std::size_t>(name->starts_with('/'))) += '\n';
            }
        }
        if (const auto clientId = textField(member, "clientId"); clientId && !id.empty()) {
            names.append(infoMemberName(id, *clientId)) += '\n';
        }
        return names;
    }

    // Only a member's metadata record has its names. The others have its id alone.
    void noteMemberNames() {
        if (const auto id = m_key.isValid() ? textField(m_key, "memberId") : std::nullopt) {
            if (const std::string names = m_value.isValid() ? namesOf(*id, m_value) : ""; !names.empty()) {
                m_members.footprint += m_members.names.contains(*id) ? 0 : kSeenMemberBytes + id->size() + names.size();
                m_members.names[*id] = names;
            }
            if (const auto known = m_members.names.find(*id); known != m_members.names.end()) {
                m_members.namesInLastRecord = known->second;
            }
        } else if (m_value.isValid()) {
            for (const NodeRef& member : elementsField(m_value, "members")) {
                m_members.namesInLastRecord += namesOf(textField(member, "memberId").value_or(""), member);
            }
        }
    }

    std::string member() {
        const std::string id = textField(m_key, "memberId").value_or("");
        const auto clientId = m_value.isValid() ? textField(m_value, "clientId") : std::nullopt;
        if (clientId && m_members.clientIds[id] != *clientId) {
            m_members.clientIds[id] = *clientId;
            m_members.footprint += kSeenMemberBytes + id.size() + clientId->size();
        }
        const auto known = m_members.clientIds.find(id);
        return infoMemberName(id, known != m_members.clientIds.end() ? known->second : "");
    }

    std::string membership() {
        const auto [entry, isFirst] = m_members.ofClassicGroups.try_emplace(textField(m_key, "group").value_or(""));
        const std::set<std::string> before = std::exchange(entry->second, {});
        for (const NodeRef& element : elementsField(m_value, "members")) {
            const std::string& id = *entry->second.insert(textField(element, "memberId").value_or("")).first;
            m_members.footprint += before.contains(id) ? 0 : kSeenMemberBytes + id.size();
        }
        if (isFirst) {
            m_members.footprint += kSeenMemberBytes + entry->first.size();
            return {};
        }
        const auto joined = membersOnlyIn(entry->second, before);
        const auto gone = membersOnlyIn(before, entry->second);
        std::string text = joined.empty() ? "" : infoList(joined, joined.size()) + " joined";
        if (!gone.empty()) {
            addInfoPart(text, "; ", infoList(gone, gone.size()) + (gone.size() == 1 ? " is gone" : " are gone"));
        }
        return text;
    }

    const RecordInfoContext& m_context;
    const RecordView& m_view;
    SeenMembers& m_members;
    TopicRecord m_record;
    NodeRef m_key;
    NodeRef m_value;
};

}  // namespace

std::string infoMemberName(const std::string& id, const std::string& clientId) {
    constexpr std::size_t kMaxBytes = 28;
    constexpr std::size_t kTailBytes = 20;
    const std::string name = shortMemberId(id, clientId);
    const std::size_t cut =
        name != id && name.size() > kMaxBytes ? name.find_first_of(".-_", name.size() - kTailBytes) : std::string::npos;
    return cut < name.rfind("·") ? "…" + name.substr(cut + 1) : name;
}

std::string templatedInfo(const RecordInfoContext& context, const RecordView& view, SeenMembers& members) {
    return TemplatedRecord(context, view, members).write();
}

}  // namespace brokerscope
