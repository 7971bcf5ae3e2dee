#include "core/schema/overlays/struct_rules.h"

#include "core/schema/definitions/embedded_text.h"
#include "core/schema/overlays/field_meaning.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

namespace brokerscope {

namespace {

constexpr std::array<std::string_view, 6> kKeyEntities{"topicName", "topicId",         "partition",
                                                       "groupId",   "transactionalId", "memberId"};

struct StructOverlay {
    std::map<std::string, StructRule> rules;
    std::map<std::string, std::vector<std::string>> lists;
};

void addStructRule(StructRule& rule, const nlohmann::json& json) {
    rule.key = json.value("key", rule.key);
    rule.value = json.value("value", rule.value);
    rule.initial = json.value("initial", rule.initial);
    rule.rows = json.value("rows", rule.rows);
    if (const auto found = json.find("complete"); found != json.end()) {
        CompletionRule& completion = rule.completions[found->value("field", "")];
        completion.selector = found->value("by", "");
        completion.lists = found->value("lists", completion.lists);
        if (completion.selector.empty()) {
            completion.lists[""] = found->value("list", "");
        }
    }
    if (const auto found = json.find("move"); found != json.end()) {
        FieldMove& move = rule.moves.emplace_back();
        move.into = found->value("into", "");
        move.fields = found->value("fields", move.fields);
        move.isPerElement = found->value("each", false);
    }
}

// The text is embedded, and a test checks all of it.
const StructOverlay& structOverlay() {
    static const StructOverlay kOverlay = [] {
        const auto json = nlohmann::json::parse(embeddedText("schemas/overlays/structs.json").value_or(""));
        StructOverlay overlay;
        json.at("lists").get_to(overlay.lists);
        for (const nlohmann::json& rule : json.at("rules")) {
            for (const nlohmann::json& name : rule.at("structs")) {
                addStructRule(overlay.rules[name.get<std::string>()], rule);
            }
        }
        return overlay;
    }();
    return kOverlay;
}

}  // namespace

const std::map<std::string, StructRule>& structRules() {
    return structOverlay().rules;
}

const StructRule& ruleOfStruct(const StructSpec& structure) {
    static const StructRule kNone;
    const auto found = structRules().find(structure.name);
    return found != structRules().end() ? found->second : kNone;
}

const std::vector<std::string>& knownNames(const std::string& list) {
    static const std::vector<std::string> kNone;
    const auto found = structOverlay().lists.find(list);
    return found != structOverlay().lists.end() ? found->second : kNone;
}

std::string_view fieldEntity(const FieldSpec& field) {
    return field.meaning != nullptr && !field.meaning->entity.empty() ? field.meaning->entity : field.entityType;
}

bool isKeyField(const StructSpec& structure, const FieldSpec& field) {
    if (const auto& key = ruleOfStruct(structure).key; !key.empty()) {
        return std::ranges::count(key, field.jsonName) > 0;
    }
    return field.mapKey || (!field.isArray && std::ranges::count(kKeyEntities, fieldEntity(field)) > 0);
}

const FieldSpec* fieldOfEntity(const StructSpec& structure, std::string_view entity) {
    const auto found = std::ranges::find_if(
        structure.fields, [entity](const FieldSpec& field) { return !field.isArray && fieldEntity(field) == entity; });
    return found != structure.fields.end() ? &*found : nullptr;
}

}  // namespace brokerscope
