#include "core/schema/overlays/struct_rules.h"
#include "core/schema/schema_registry.h"
#include <gmock/gmock.h>
#include <set>

namespace brokerscope {
namespace {

using StructsByName = std::multimap<std::string, const StructSpec*>;

void collectStructs(const StructSpec& structure, StructsByName& all) {
    all.emplace(structure.name, &structure);
    for (const FieldSpec& field : structure.fields) {
        if (field.structure != nullptr) {
            collectStructs(*field.structure, all);
        }
    }
}

bool hasFieldsOfMove(const StructSpec& structure, const FieldMove& move) {
    const FieldSpec* into = structure.find(move.into);
    return into != nullptr && std::ranges::all_of(move.fields, [&](const auto& names) {
               return structure.find(names.first) != nullptr &&
                      (names.second.empty() || into->structure->find(names.second) != nullptr);
           });
}

std::vector<std::string> fieldsOfRule(const StructRule& rule) {
    std::vector<std::string> fields = rule.key;
    fields.push_back(rule.value);
    fields.push_back(rule.rows.substr(0, rule.rows.find('[')));
    for (const auto& initial : rule.initial) {
        fields.push_back(initial.first);
    }
    for (const auto& completion : rule.completions) {
        fields.push_back(completion.first);
    }
    std::erase(fields, "");
    return fields;
}

TEST(StructRules, EveryRuleNamesFieldsThatExist) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    StructsByName all;
    for (const std::string& name : registry.messageNames()) {
        collectStructs(registry.spec(name).value()->root, all);
    }
    collectStructs(registry.spec("RecordBatch").value()->root, all);
    for (const auto& [name, rule] : structRules()) {
        const auto [first, last] = all.equal_range(name);
        for (const std::string& field : fieldsOfRule(rule)) {
            EXPECT_TRUE(std::any_of(first, last, [&](const auto& one) { return one.second->find(field) != nullptr; }))
                << name << '.' << field;
        }
        for (const FieldMove& move : rule.moves) {
            EXPECT_TRUE(std::any_of(first, last, [&](const auto& one) { return hasFieldsOfMove(*one.second, move); }))
                << name << '.' << move.into;
        }
    }
}

TEST(StructRules, EveryCompletionIsAListOrAnEntity) {
    const std::set<std::string> entities{"topicName", "groupId", "brokerId", "transactionalId"};
    for (const auto& rule : structRules()) {
        for (const auto& completion : rule.second.completions) {
            for (const auto& [selector, list] : completion.second.lists) {
                EXPECT_TRUE(!knownNames(list).empty() || entities.contains(list)) << list;
            }
        }
    }
}

}  // namespace
}  // namespace brokerscope
