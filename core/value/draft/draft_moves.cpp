#include "core/value/draft/draft_moves.h"

#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_defaults.h"
#include "core/value/draft/draft_elements.h"

#include <algorithm>
#include <span>
#include <utility>

namespace brokerscope {

namespace {

template <typename Visit>
void forEachDraftStruct(DraftStruct& structure, const Visit& visit) {
    visit(structure);
    for (const DraftValue& value : structure.fields) {
        const DraftArray* array = arrayIn(value);
        for (const DraftValue& element : array != nullptr ? std::span(array->elements) : std::span(&value, 1)) {
            if (DraftStruct* inner = structIn(element)) {
                forEachDraftStruct(*inner, visit);
            }
        }
    }
}

DraftArray& ensureDraftArray(DraftValue& value) {
    if (arrayIn(value) == nullptr) {
        value = std::make_unique<DraftArray>();
    }
    return *std::get<std::unique_ptr<DraftArray>>(value);
}

// The field `name` of an element of `owner`, or for an empty name the element itself.
DraftValue& memberOfElement(DraftValue& element, const FieldSpec& owner, const std::string& name) {
    if (name.empty()) {
        return element;
    }
    if (structIn(element) == nullptr) {
        element = blankElement(owner);
    }
    return std::get<std::unique_ptr<DraftStruct>>(element)->fields[owner.structure->find(name)->index];
}

// Matches the fields of structures by name. Those that `source` lacks keep their values.
void copyByName(const DraftValue& source, DraftValue& target, const FieldSpec& targetField) {
    if (const DraftArray* array = arrayIn(source)) {
        auto& elements = ensureDraftArray(target).elements;
        elements.resize(array->elements.size());
        for (std::size_t i = 0; i < elements.size(); ++i) {
            copyByName(array->elements[i], elements[i], targetField);
        }
    } else if (const DraftStruct* structure = structIn(source)) {
        for (const FieldSpec& field : structure->spec->fields) {
            if (const FieldSpec* same = targetField.structure->find(field.jsonName)) {
                copyByName(structure->fields[field.index], memberOfElement(target, targetField, field.jsonName), *same);
            }
        }
    } else {
        target = cloneValue(source);
    }
}

bool isTopicIdWithoutName(const DraftStruct& structure) {
    const FieldSpec* name = fieldOfEntity(*structure.spec, "topicName");
    const FieldSpec* id = fieldOfEntity(*structure.spec, "topicId");
    if (name == nullptr || id == nullptr) {
        return false;
    }
    const auto* text = std::get_if<DraftText>(&structure.fields[name->index]);
    return (text == nullptr || text->bytes.empty()) && !isDefault(*id, structure.fields[id->index]);
}

// Whether the old fields can hold everything in this element.
bool fitsOldFields(const DraftValue& element, const FieldMove& move) {
    DraftStruct* structure = structIn(element);
    if (structure == nullptr) {
        return true;
    }
    bool fits = std::ranges::all_of(structure->spec->fields, [&](const FieldSpec& field) {
        const bool isMoved =
            std::ranges::any_of(move.fields, [&field](const auto& names) { return names.second == field.jsonName; });
        return isMoved || isDefault(field, structure->fields[field.index]);
    });
    forEachDraftStruct(*structure, [&fits](const DraftStruct& inner) {
        fits &= !isTopicIdWithoutName(inner) && inner.unknownTags.empty() && inner.overrides.empty();
    });
    return fits;
}

bool moveToNewField(DraftStruct& structure, const FieldSpec& into, const FieldMove& move) {
    bool isChanged = false;
    DraftValue& target = structure.fields[into.index];
    for (const auto& [oldName, newName] : move.fields) {
        const DraftValue old = std::exchange(structure.fields[structure.spec->find(oldName)->index], {});
        if (std::holds_alternative<std::monostate>(old)) {
            continue;
        }
        isChanged = true;
        const FieldSpec& member = newName.empty() ? into : *into.structure->find(newName);
        if (!into.isArray) {
            copyByName(old, memberOfElement(target, into, newName), member);
            continue;
        }
        auto& elements = ensureDraftArray(target).elements;
        if (!move.isPerElement) {
            elements.resize(std::max<std::size_t>(elements.size(), 1));
            copyByName(old, memberOfElement(elements.front(), into, newName), member);
        } else if (const DraftArray* values = arrayIn(old)) {
            elements.resize(values->elements.size());
            for (std::size_t i = 0; i < elements.size(); ++i) {
                copyByName(values->elements[i], memberOfElement(elements[i], into, newName), member);
            }
        }
    }
    return isChanged;
}

bool moveToOldFields(DraftStruct& structure, const FieldSpec& into, const FieldMove& move) {
    DraftValue& source = structure.fields[into.index];
    std::span<DraftValue> elements;
    if (DraftArray* array = arrayIn(source)) {
        elements = array->elements;
    } else if (structIn(source) != nullptr) {
        elements = {&source, 1};
    }
    if (elements.empty()) {
        return false;
    }
    for (const auto& [oldName, newName] : move.fields) {
        const FieldSpec& old = *structure.spec->find(oldName);
        DraftValue& target = structure.fields[old.index];
        target = std::monostate();
        if (!move.isPerElement) {
            copyByName(memberOfElement(elements.front(), into, newName), target, old);
            continue;
        }
        for (DraftValue& element : elements) {
            const DraftValue& value = memberOfElement(element, into, newName);
            const bool isUnset = std::holds_alternative<std::monostate>(value);
            ensureDraftArray(target).elements.push_back(isUnset ? blankElement(old) : cloneValue(value));
        }
    }
    const bool fits =
        std::ranges::all_of(elements, [&move](const DraftValue& element) { return fitsOldFields(element, move); });
    if (fits && (move.isPerElement || elements.size() == 1)) {
        source = std::monostate();
    }
    return true;
}

// Only where a version replaced the name with the id. The one that `from` sends decides, and only the name is kept.
bool completeTopic(DraftStruct& structure, int from, int to, const TopicIdMapping& topics) {
    const FieldSpec* name = fieldOfEntity(*structure.spec, "topicName");
    const FieldSpec* id = fieldOfEntity(*structure.spec, "topicId");
    if (name == nullptr || id == nullptr || name->versions.max >= id->versions.min ||
        id->versions.contains(from) == id->versions.contains(to)) {
        return false;
    }
    const auto* text = std::get_if<DraftText>(&structure.fields[name->index]);
    const auto* uuid = std::get_if<Uuid>(&structure.fields[id->index]);
    if (id->versions.contains(from)) {
        const std::string known = uuid != nullptr ? topics.nameOf(*uuid) : std::string();
        if (known.empty()) {
            return false;
        }
        structure.fields[name->index] = DraftText{known};
    } else if (uuid == nullptr || text == nullptr || text->bytes.empty()) {
        return false;
    }
    structure.fields[id->index] = std::monostate();
    return true;
}

// Null if this definition lacks one of the fields, as that of another release may.
const FieldSpec* destinationOfMove(const StructSpec& structure, const FieldMove& move) {
    const FieldSpec* into = structure.find(move.into);
    if (into == nullptr) {
        return nullptr;
    }
    for (const auto& [oldName, newName] : move.fields) {
        const bool hasNew =
            newName.empty() || (into->structure != nullptr && into->structure->find(newName) != nullptr);
        if (!hasNew || structure.find(oldName) == nullptr) {
            return nullptr;
        }
    }
    return into;
}

}  // namespace

bool carryOverValues(ValueDraft& draft, int from, int to, const TopicIdMapping& topics) {
    bool isChanged = false;
    const auto complete = [&](DraftStruct& structure) { isChanged |= completeTopic(structure, from, to, topics); };
    // Only the new fields have topic ids, so names are needed before a move down, and ids after a move up.
    if (to < from) {
        forEachDraftStruct(draft.root, complete);
    }
    forEachDraftStruct(draft.root, [&](DraftStruct& structure) {
        for (const FieldMove& move : ruleOfStruct(*structure.spec).moves) {
            const FieldSpec* into = destinationOfMove(*structure.spec, move);
            if (into != nullptr && into->versions.contains(from) != into->versions.contains(to)) {
                isChanged |=
                    to > from ? moveToNewField(structure, *into, move) : moveToOldFields(structure, *into, move);
            }
        }
    });
    if (to > from) {
        forEachDraftStruct(draft.root, complete);
    }
    return isChanged;
}

}  // namespace brokerscope
