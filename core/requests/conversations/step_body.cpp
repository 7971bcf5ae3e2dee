#include "core/requests/conversations/step_body.h"

#include "core/requests/files/variable_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <span>

namespace brokerscope {
namespace {

struct BodyExpansion {
    using Partitions = std::span<const CarriedPartition>;

    // `selected`: the partitions of one topic, or one partition.
    static VariableScope scopeOf(VariableScope scope, Partitions selected) {
        const CarriedPartition& first = selected.front();
        ConversationJson numbers = ConversationJson::array();
        ConversationJson accepted = ConversationJson::array();
        for (const CarriedPartition& one : selected) {
            numbers.push_back(one.partition);
        }
        for (const auto& [from, to] : first.acquired) {
            accepted.push_back(
                {{"firstOffset", from}, {"lastOffset", to}, {"acknowledgeTypes", ConversationJson::array({1})}});
        }
        const ConversationJson values{{"topic", first.topic},         {"topicId", first.topicId.toString()},
                                      {"partition", first.partition}, {"partitions", numbers},
                                      {"offset", first.offset},       {"sequence", first.sequence},
                                      {"accepted", accepted}};
        for (const auto& [name, value] : values.items()) {
            scope.set(VariableLayer::Answer, name,
                      {conversationText(value), std::nullopt,
                       name == "offset"     ? first.offsetOrigin
                       : name == "accepted" ? "ShareFetch"
                                            : first.origin});
        }
        const std::string batch =
            first.unwrittenBatch.empty() ? R"([{"value":"Hello, Kafka"}])" : conversationText(first.unwrittenBatch);
        scope.set(VariableLayer::Answer, "batch", {batch, std::nullopt, {}});
        return scope;
    }

    ConversationJson expand(const ConversationJson& json, const std::string& path, const VariableScope& scope,
                            Partitions selected) {
        if (json.is_array()) {
            return expandArray(json, path, scope, selected);
        }
        ConversationJson expanded = json;
        if (json.is_object()) {
            expanded.erase("$each");
            for (auto&& [name, value] : expanded.items()) {
                value = expand(value, path.empty() ? name : fmt::format("{}.{}", path, name), scope, selected);
            }
            // The name of a topic that does not exist yet is looked up when the request is sent.
            if (expanded.contains("name") && expanded.value("topicId", ConversationJson()) == Uuid().toString()) {
                expanded.erase("topicId");
            }
        } else if (const auto uses = variablesIn(json.is_string() ? json.get<std::string>() : "");
                   uses && !uses->empty()) {
            const VariableValue* value = scope.find(uses->front().name);
            expanded = ConversationJson::parse(value != nullptr ? value->json.value_or("null") : "null");
            if (!expanded.is_null() && !value->setBy.empty()) {
                origins[path] = value->setBy;
            }
        }
        return expanded;
    }

    ConversationJson expandArray(const ConversationJson& json, const std::string& path, const VariableScope& scope,
                                 Partitions selected) {
        ConversationJson elements = ConversationJson::array();
        const auto add = [&](const ConversationJson& element, const VariableScope& own, Partitions ofElement) {
            elements.push_back(expand(element, fmt::format("{}[{}]", path, elements.size()), own, ofElement));
        };
        for (const ConversationJson& element : json) {
            if (!element.contains("$each")) {
                add(element, scope, selected);
                continue;
            }
            const auto list = partitions.list(element.at("$each").get<std::string>());
            for (Partitions rest = list ? Partitions(*list) : selected; !rest.empty();) {
                const auto count = static_cast<std::size_t>(
                    list ? std::ranges::count(rest, rest.front().topic, &CarriedPartition::topic) : 1);
                add(element, scopeOf(scope, rest.first(count)), rest.first(count));
                rest = rest.subspan(count);
            }
        }
        return elements;
    }

    const ConversationPartitions& partitions;
    std::map<std::string, std::string>& origins;
};

}  // namespace

ConversationJson expandStepBody(const ConversationJson& body, const VariableScope& scope,
                                const ConversationPartitions& partitions, std::map<std::string, std::string>& origins) {
    return BodyExpansion{partitions, origins}.expand(body, {}, scope, {});
}

void keepFieldsOfVersion(ConversationJson& body, const StructSpec& structure, int version) {
    for (auto item = body.begin(); body.is_structured() && item != body.end();) {
        const FieldSpec* field = body.is_object() ? structure.find(item.key()) : nullptr;
        if (body.is_object() && (field == nullptr || !(field->versions.contains(version) ||
                                                       (field->ignorable && (field->entityType == "topicName" ||
                                                                             field->type == FieldType::Uuid))))) {
            item = body.erase(item);
            continue;
        }
        if (field == nullptr || field->structure != nullptr) {
            keepFieldsOfVersion(*item, field != nullptr ? *field->structure : structure, version);
        }
        ++item;
    }
}

}  // namespace brokerscope
