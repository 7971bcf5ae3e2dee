#include "core/requests/tabs/tab_secrets.h"

#include "core/codec/encoder.h"
#include "core/codec/masked_requests.h"
#include "core/requests/files/request_secrets.h"
#include "core/value/draft/draft_elements.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

void clearSecretFields(const NodeRef& node, DraftStruct& structure, std::vector<StoredInput>& inputs);

void clearSecretElements(const NodeRef& node, const DraftArray& array, std::vector<StoredInput>& inputs) {
    for (std::size_t i = 0; i < array.elements.size(); ++i) {
        if (DraftStruct* element = structIn(array.elements[i])) {
            clearSecretFields(node.isValid() ? node.child(i) : node, *element, inputs);
        }
    }
}

void clearSecretFields(const NodeRef& node, DraftStruct& structure, std::vector<StoredInput>& inputs) {
    structure.unknownTags.clear();
    std::erase_if(structure.overrides, [](const auto& entry) { return entry.second.bytes.has_value(); });
    for (const FieldSpec& field : structure.spec->fields) {
        DraftValue& value = structure.fields[field.index];
        const NodeRef child = node.isValid() ? node.findField(field.jsonName).value_or(NodeRef()) : NodeRef();
        if (DraftStruct* inner = structIn(value)) {
            clearSecretFields(child, *inner, inputs);
        } else if (const DraftArray* array = arrayIn(value)) {
            clearSecretElements(child, *array, inputs);
        } else if (child.isValid() && !child.content().empty() && isHidden(child)) {
            value = blankElement(field);
            inputs.push_back({child.path(), {}, std::string(kOmittedSecretReason)});
        }
    }
}

}  // namespace

std::optional<StoredTab> tabWithoutSecrets(StoredTab tab, const SchemaRegistry& registry) {
    if (tab.request->body && mayHoldSecrets(*tab.request->body->spec)) {
        const auto hasText = [](const StoredInput& input) { return !input.text.empty(); };
        tab.hasOmissions = std::erase_if(tab.inputs, hasText) > 0 || tab.hasOmissions;
    }
    const std::vector<ByteBuffer> secrets = secretsOf(*tab.request, registry);
    if (secrets.empty()) {
        return tab;
    }
    ComposedRequest request = tab.request->clone();
    std::optional<ByteBuffer> raw = std::exchange(request.raw, std::nullopt);
    if (!secretsOf(request, registry).empty()) {
        const auto tree = encodeMessage(MessageLayout::make(request.body->spec, request.version), *request.body);
        clearSecretFields(NodeRef::root(tree), request.body->root, tab.inputs);
        request.body->trailing.clear();
    }
    if (!secretsOf(request, registry).empty()) {
        return std::nullopt;
    }
    if (raw) {
        request.raw = maskedEditedFrames(registry, *request.body->spec, request.version, *raw);
        for (const ByteSpan& span : placesOfSecrets(secrets, *request.raw)) {
            std::fill_n(request.raw->begin() + static_cast<std::ptrdiff_t>(span.offset), span.length, '*');
        }
    }
    tab.request = std::make_shared<const ComposedRequest>(std::move(request));
    tab.hasOmissions = true;
    tab.isExample = false;
    return tab;
}

}  // namespace brokerscope
