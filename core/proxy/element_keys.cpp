#include "core/proxy/element_keys.h"

#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <span>

namespace brokerscope {
namespace {

bool isTopicField(const FieldSpec& field) {
    return !field.isArray && (fieldEntity(field) == "topicName" || fieldEntity(field) == "topicId");
}

bool identifiesElement(const StructSpec& element, const FieldSpec& field) {
    return isTopicField(field) || isKeyField(element, field);
}

std::string equalityTest(const std::string& path, const FieldSpec& field, const std::string& text) {
    std::string quoted;
    appendJsonString(quoted, text);
    return fmt::format("response.{}.{}:{}", path, field.jsonName, quoted);
}

// Empty: the element names no topic. A client may use a version with either field.
std::string topicTest(const DraftStruct& element, const std::string& path, const ClusterSnapshot* cluster) {
    const FieldSpec* nameField = fieldOfEntity(*element.spec, "topicName");
    const FieldSpec* idField = fieldOfEntity(*element.spec, "topicId");
    const auto* givenName = nameField != nullptr ? std::get_if<DraftText>(&element.fields[nameField->index]) : nullptr;
    const auto* givenId = idField != nullptr ? std::get_if<Uuid>(&element.fields[idField->index]) : nullptr;
    std::string name = givenName != nullptr ? givenName->bytes : std::string();
    Uuid id = givenId != nullptr ? *givenId : Uuid();
    if (cluster != nullptr && (!name.empty() || !id.isZero())) {
        if (const TopicInfo* known = name.empty() ? cluster->topic(id) : cluster->topic(name)) {
            name = known->name;
            id = known->id;
        }
    }
    const std::string byName = nameField != nullptr && !name.empty() ? equalityTest(path, *nameField, name) : "";
    const std::string byId = idField != nullptr && !id.isZero() ? equalityTest(path, *idField, id.toString()) : "";
    return byName.empty() || byId.empty() ? byName + byId : fmt::format("({} or {})", byName, byId);
}

std::span<DraftValue> elementsOf(const DraftValue& value) {
    DraftArray* array = arrayIn(value);
    return array != nullptr ? std::span(array->elements) : std::span<DraftValue>();
}

void copyOwnKeys(DraftStruct& target, const DraftStruct& source) {
    for (const FieldSpec& field : target.spec->fields) {
        const FieldSpec* same = source.spec->find(field.jsonName);
        if (same != nullptr && identifiesElement(*target.spec, field)) {
            target.fields[field.index] = cloneValue(source.fields[same->index]);
        }
    }
}

void clearOwnNames(DraftStruct& element) {
    for (const FieldSpec& field : element.spec->fields) {
        if (identifiesElement(*element.spec, field) &&
            (field.type == FieldType::String || field.type == FieldType::Uuid)) {
            element.fields[field.index] = std::monostate();
        }
    }
}

}  // namespace

void ElementTests::add(const DraftStruct& element, const std::string& path, int version,
                       const ClusterSnapshot* cluster) {
    if (std::string topic = topicTest(element, path, cluster); !topic.empty()) {
        tests.push_back(std::move(topic));
    } else if (std::ranges::any_of(element.spec->fields, isTopicField)) {
        isForAnyName = true;
    }
    for (const FieldSpec& field : element.spec->fields) {
        if (isTopicField(field) || !isKeyField(*element.spec, field) || !field.versions.contains(version)) {
            continue;
        }
        const auto* number = std::get_if<std::int64_t>(&element.fields[field.index]);
        const auto* text = std::get_if<DraftText>(&element.fields[field.index]);
        if (number != nullptr && (*number != 0 || !isForAnyName)) {
            tests.push_back(fmt::format("response.{}.{}:{}", path, field.jsonName, *number));
        } else if (text != nullptr && !text->bytes.empty()) {
            tests.push_back(equalityTest(path, field, text->bytes));
        } else if (field.type == FieldType::String) {
            isForAnyName = true;
        }
    }
}

void copyElementKeys(DraftStruct& target, const DraftStruct& source) {
    for (const FieldSpec& field : target.spec->fields) {
        const FieldSpec* same = source.spec->find(field.jsonName);
        if (same == nullptr || field.structure == nullptr) {
            continue;
        }
        const std::span<DraftValue> to = elementsOf(target.fields[field.index]);
        const std::span<DraftValue> from = elementsOf(source.fields[same->index]);
        for (std::size_t i = 0; i < std::min(to.size(), from.size()); ++i) {
            if (structIn(to[i]) != nullptr && structIn(from[i]) != nullptr) {
                copyOwnKeys(*structIn(to[i]), *structIn(from[i]));
                copyElementKeys(*structIn(to[i]), *structIn(from[i]));
            }
        }
    }
}

void clearElementNames(DraftStruct& structure) {
    for (const DraftValue& value : structure.fields) {
        for (const DraftValue& element : elementsOf(value)) {
            if (DraftStruct* inner = structIn(element)) {
                clearOwnNames(*inner);
                clearElementNames(*inner);
            }
        }
    }
}

}  // namespace brokerscope
