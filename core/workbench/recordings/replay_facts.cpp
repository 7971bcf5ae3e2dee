#include "core/workbench/recordings/replay_facts.h"

#include "core/schema/definitions/embedded_text.h"
#include "core/schema/overlays/field_meaning.h"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

std::vector<std::string> textsIn(const nlohmann::json& array) {
    std::vector<std::string> texts;
    for (const nlohmann::json& value : array) {
        texts.push_back(value.is_string() ? value.get<std::string>() : value.dump());
    }
    return texts;
}

std::string_view entityOf(const FieldSpec& field) {
    return field.meaning != nullptr ? std::string_view(field.meaning->entity) : std::string_view();
}

}  // namespace

bool AssignedEntity::isNone(std::string_view value) const {
    return std::find(none.begin(), none.end(), value) != none.end();
}

const ReplayFacts& ReplayFacts::embedded() {
    static const ReplayFacts s_facts = parse(embeddedText("resources/replay.json").value_or(std::string_view()));
    return s_facts;
}

ReplayFacts ReplayFacts::parse(std::string_view json) {
    ReplayFacts facts;
    const auto file = nlohmann::json::parse(json);
    for (const nlohmann::json& row : file.at("assigned")) {
        facts.m_assigned.push_back(
            {textsIn(row.at("entities")), row.value("within", ""), textsIn(row.at("none")), row.value("why", "")});
    }
    for (const nlohmann::json& row : file.at("volatile")) {
        facts.m_volatile.push_back(
            {row.value("field", ""), row.value("entity", ""), row.contains("time"), row.value("why", "")});
    }
    return facts;
}

const AssignedEntity* ReplayFacts::assigned(const FieldSpec& field) const {
    const std::string_view entity = entityOf(field);
    const auto found = std::find_if(m_assigned.begin(), m_assigned.end(), [&](const AssignedEntity& row) {
        return !entity.empty() && std::find(row.entities.begin(), row.entities.end(), entity) != row.entities.end();
    });
    return found != m_assigned.end() ? &*found : nullptr;
}

std::string_view ReplayFacts::volatileReason(const FieldSpec& field) const {
    const bool isTime = field.meaning != nullptr && field.meaning->time == FieldMeaning::TimeKind::Time;
    const auto found = std::find_if(m_volatile.begin(), m_volatile.end(), [&](const VolatileField& row) {
        return (row.isTime && isTime) || (!row.field.empty() && row.field == field.jsonName) ||
               (!row.entity.empty() && row.entity == entityOf(field));
    });
    return found != m_volatile.end() ? std::string_view(found->why) : std::string_view();
}

}  // namespace brokerscope
