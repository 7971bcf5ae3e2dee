#include "core/proxy/element_keys.h"

#include "core/exchange/comparison/node_pairing.h"
#include "core/proxy/element_selector.h"
#include "core/schema/overlays/struct_rules.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/element_key.h"
#include "core/value/json_text.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <span>

namespace brokerscope {
namespace {

bool isTopicField(const FieldSpec& field) {
    return !field.isArray && (fieldEntity(field) == "topicName" || fieldEntity(field) == "topicId");
}

bool identifiesElement(const StructSpec& element, const FieldSpec& field) {
    return isTopicField(field) || isKeyField(element, field);
}

std::string equalityTest(const FieldSpec& field, std::string_view text) {
    std::string test = field.jsonName + ':';
    appendJsonString(test, text);
    return test;
}

// Empty: the key has no value. A client may use a version with a topic's name, or one with its id.
std::string keyTest(const StructSpec& element, const NodeRef& key, const ClusterSnapshot* cluster) {
    const FieldSpec& field = *key.field()->spec;
    if (key.kind() == NodeKind::Scalar) {
        return fmt::format("{}:{}", field.jsonName, key.node().integer);
    }
    Uuid id;
    std::string text;
    if (key.kind() == NodeKind::String) {
        text = asText(key.content());
    } else if (key.kind() == NodeKind::Uuid) {
        id = Uuid::fromBytes(key.content());
        text = id.isZero() ? "" : id.toString();
    }
    if (text.empty()) {
        return {};
    }
    const FieldSpec* nameField = fieldOfEntity(element, "topicName");
    const FieldSpec* idField = fieldOfEntity(element, "topicId");
    if (cluster != nullptr && isTopicField(field) && nameField != nullptr && idField != nullptr) {
        const TopicInfo* topic = id.isZero() ? cluster->topic(text) : cluster->topic(id);
        if (topic != nullptr && !topic->id.isZero()) {
            return equalityTest(*nameField, topic->name) + '|' + equalityTest(*idField, topic->id.toString());
        }
    }
    return equalityTest(field, text);
}

bool hasNeighbourWithKey(const NodeRef& element, const std::vector<NodeRef>& key) {
    const NodeRef array = element.parent();
    for (std::size_t i = 0; i < array.childCount(); ++i) {
        if (std::cmp_not_equal(i, element.elementIndex()) &&
            std::ranges::equal(elementKey(array.child(i)), key, isSameValue)) {
            return true;
        }
    }
    return false;
}

// Below an element without a name, as an example has, partition 0 stands for any too.
std::vector<std::string> keyTerms(const NodeRef& element, const ClusterSnapshot* cluster, bool& isForAnyName) {
    const std::vector<NodeRef> key = elementKey(element);
    std::vector<std::string> terms;
    for (const NodeRef& part : key) {
        std::string test = keyTest(*element.field()->spec->structure, part, cluster);
        if (test.empty()) {
            isForAnyName = true;
        } else if (!isForAnyName || part.kind() != NodeKind::Scalar || part.node().integer != 0) {
            terms.push_back(std::move(test));
        }
    }
    if (terms.empty() || terms.size() < key.size() || hasNeighbourWithKey(element, key)) {
        terms.insert(terms.begin(), std::to_string(element.elementIndex()));
    }
    return terms;
}

// Empty: setting the path `below` the element leaves its records as they are.
std::string baseOffsetTerm(const NodeRef& element, std::string_view below, std::optional<std::int64_t> newOffset) {
    for (std::size_t i = 0; i < element.childCount(); ++i) {
        const NodeRef records = element.child(i);
        if (records.field() == nullptr || records.field()->spec->type != FieldType::Records) {
            continue;
        }
        const std::string& name = records.field()->spec->jsonName;
        if (!below.empty() && below != '.' + name && below != "._overrides") {
            continue;
        }
        const std::string test = fmt::format("{}{}:", name, ElementSelector::kBaseOffset);
        if (const auto offset = baseOffsetOf(records.content())) {
            return test + std::to_string(*offset);
        }
        if (newOffset) {
            return fmt::format("{0}null|{0}{1}", test, *newOffset);
        }
        return test + "null";
    }
    return {};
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

std::string keyedPath(const NodeRef& body, std::string_view path, const KeyedPathOptions& options) {
    const bool mayReplaceRecords = options.setsValue && body.tree().layouts.back()->spec->type == MessageType::Response;
    std::string keyed;
    std::size_t copied = 0;
    bool isForAnyName = false;
    for (std::size_t close = path.find(']'); close != std::string_view::npos; close = path.find(']', close + 1)) {
        const std::size_t open = path.rfind('[', close);
        const auto element = body.find(path.substr(0, close + 1));
        if (!element) {
            break;  // [] and [+] end a path
        }
        std::vector<std::string> terms = keyTerms(*element, options.cluster, isForAnyName);
        if (mayReplaceRecords) {
            terms.push_back(baseOffsetTerm(*element, path.substr(close + 1), options.newBaseOffset));
            std::erase(terms, "");
        }
        keyed += fmt::format("{}[{}]", path.substr(copied, open - copied), fmt::join(terms, ","));
        copied = close + 1;
    }
    return keyed.append(path.substr(copied));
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
