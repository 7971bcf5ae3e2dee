#pragma once

#include "core/schema/definitions/message_spec.h"

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// The overlay "structs" (schemas/README.md): what identifies a structure, and how forms and tables treat it. Fields
// have their JSON names. Everything here is immutable, lives as long as the program, and is thread safe.

// Fields that newer versions moved into an array or a structure.
struct FieldMove {
    std::string into;
    std::map<std::string, std::string> fields;  // old name to new name; an empty new name is the element itself
    bool isPerElement = false;  // the one old field is an array, and each of its values becomes an element
};

// The names that a text field takes. A list is one of knownNames(), or an entity such as "topicName".
struct CompletionRule {
    std::string selector;  // the field, here or in a parent, whose enum name selects the list; empty: none
    std::map<std::string, std::string> lists;  // by that enum name, or by the empty string
};

struct StructRule {
    std::vector<std::string> key;
    std::string value;                            // the field that a collapsed element shows
    std::map<std::string, std::int64_t> initial;  // for the first element of an array
    std::map<std::string, CompletionRule> completions;
    std::vector<FieldMove> moves;
    std::string rows;  // of a message: the path of the array that its table shows
};

const std::map<std::string, StructRule>& structRules();               // by the name of the structure
const StructRule& ruleOfStruct(const StructSpec& structure);          // empty if there is none
const std::vector<std::string>& knownNames(const std::string& list);  // the same

// What a field names, such as "topicName"; empty: nothing.
std::string_view fieldEntity(const FieldSpec& field);
// Whether the field identifies an element among its neighbours.
bool isKeyField(const StructSpec& structure, const FieldSpec& field);
// The field that holds one value of the entity; null: there is none.
const FieldSpec* fieldOfEntity(const StructSpec& structure, std::string_view entity);

}  // namespace brokerscope
