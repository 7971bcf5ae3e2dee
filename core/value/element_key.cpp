#include "core/value/element_key.h"

#include "core/schema/overlays/struct_rules.h"

#include <algorithm>

namespace brokerscope {

namespace {

const StructSpec* specOfElement(const NodeRef& element) {
    const bool isStructure = element.isValid() && element.kind() == NodeKind::Struct && element.field() != nullptr &&
                             element.tree().descriptions == nullptr;
    return isStructure ? element.field()->spec->structure : nullptr;
}

}  // namespace

std::vector<NodeRef> elementKey(const NodeRef& element) {
    const StructSpec* structure = specOfElement(element);
    std::vector<NodeRef> key;
    bool hasTopicName = false;
    for (std::size_t i = 0; structure != nullptr && i < element.childCount(); ++i) {
        NodeRef child = element.child(i);
        if (child.field() != nullptr && child.kind() != NodeKind::Gap && !child.isUnread() &&
            isKeyField(*structure, *child.field()->spec)) {
            hasTopicName |= fieldEntity(*child.field()->spec) == "topicName" && !child.content().empty();
            key.push_back(std::move(child));
        }
    }
    if (hasTopicName) {
        std::erase_if(key, [](const NodeRef& part) { return fieldEntity(*part.field()->spec) == "topicId"; });
    }
    return key;
}

NodeRef elementValue(const NodeRef& element) {
    const StructSpec* structure = specOfElement(element);
    if (structure == nullptr || ruleOfStruct(*structure).value.empty()) {
        return {};
    }
    return element.findField(ruleOfStruct(*structure).value).value_or(NodeRef());
}

}  // namespace brokerscope
