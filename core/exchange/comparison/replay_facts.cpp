#include "core/exchange/comparison/replay_facts.h"

#include "core/base/strings/uuid.h"
#include "core/schema/definitions/embedded_text.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/value/leaf_value.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

std::vector<std::string> textsAt(const nlohmann::json& row, const char* key) {
    std::vector<std::string> texts;
    for (const nlohmann::json& value : row.value(key, nlohmann::json::array())) {
        texts.push_back(value.is_string() ? value.get<std::string>() : value.dump());
    }
    return texts;
}

std::string_view meaningEntity(const FieldSpec& field) {
    return field.meaning != nullptr ? std::string_view(field.meaning->entity) : std::string_view();
}

}  // namespace

bool AssignedEntity::isNone(std::string_view value) const {
    return std::ranges::find(none, value) != none.end();
}

const ReplayFacts& ReplayFacts::embedded() {
    static const ReplayFacts s_facts(embeddedText("resources/replay.json").value_or(std::string_view()));
    return s_facts;
}

ReplayFacts::ReplayFacts(std::string_view json) {
    const auto file = nlohmann::json::parse(json);
    for (const nlohmann::json& row : file.at("assigned")) {
        m_assigned.push_back({.entities = textsAt(row, "entities"),
                              .within = row.value("within", ""),
                              .none = textsAt(row, "none"),
                              .why = row.value("why", "")});
    }
    for (const nlohmann::json& row : file.at("volatile")) {
        m_volatile.push_back({.field = row.value("field", ""),
                              .path = row.value("path", ""),
                              .entity = row.value("entity", ""),
                              .isEveryTimestamp = row.contains("time"),
                              .isTime = row.value("isTime", false),
                              .none = textsAt(row, "none"),
                              .why = row.value("why", "")});
    }
}

const AssignedEntity* ReplayFacts::assigned(const FieldSpec& field) const {
    const std::string_view entity = meaningEntity(field);
    const auto found = std::ranges::find_if(m_assigned, [entity](const AssignedEntity& row) {
        return std::ranges::find(row.entities, entity) != row.entities.end();
    });
    return found != m_assigned.end() ? &*found : nullptr;
}

const VolatileField* ReplayFacts::volatileField(const NodeRef& node) const {
    if (node.field() == nullptr) {
        return nullptr;
    }
    const FieldSpec& field = *node.field()->spec;
    const bool isTimestamp = field.meaning != nullptr && field.meaning->time == FieldMeaning::TimeKind::Time;
    const auto found = std::ranges::find_if(m_volatile, [&](const VolatileField& row) {
        return (row.isEveryTimestamp && isTimestamp) || row.field == field.jsonName ||
               (!row.entity.empty() && row.entity == meaningEntity(field)) ||
               (row.path.ends_with(field.jsonName) && row.path == node.path());
    });
    return found != m_volatile.end() ? &*found : nullptr;
}

std::optional<std::string> leafText(const NodeRef& node) {
    const auto leaf = node.isValid() ? leafOf(node) : std::nullopt;
    if (!leaf || leaf->isNull) {
        return std::nullopt;
    }
    switch (leaf->kind) {
        case NodeKind::Scalar:
            return std::to_string(leaf->integer);
        case NodeKind::Uuid:
            return Uuid::fromBytes(leaf->content).toString();
        case NodeKind::String:
            return std::string(asText(leaf->content));
        default:
            return std::nullopt;
    }
}

}  // namespace brokerscope
