#include "core/text/exchanges/cell_text.h"

#include "core/base/hex.h"
#include "core/base/strings/utc_time.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/text/readable_value.h"
#include "core/value/element_key.h"
#include "core/value/named_numbers.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

std::string numberCell(const NodeRef& node, const SchemaRegistry* registry) {
    const FieldSpec& field = *node.field()->spec;
    if (field.type == FieldType::Bool || field.type == FieldType::Float64) {
        return readableValue(node, {});
    }
    const std::int64_t number = node.node().integer;
    std::string name;
    if (isTimeField(field) && number > 0) {
        name = utcTime(number);
    } else if (hasNamedValues(field)) {
        name = readableMeaning(node, {.registry = registry});
    }
    // What readableMeaning() gives every number without a name.
    const bool isUnnamed = name.empty() || name == "unknown";
    return isUnnamed ? std::to_string(number) : name;
}

std::string listCell(const CellText& text, const NodeRef& parent) {
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < parent.childCount(); ++i) {
        const NodeRef child = parent.child(i);
        if (child.kind() != NodeKind::Tags || child.childCount() > 0) {
            parts.push_back(text.value(child));
        }
    }
    return fmt::format("{}", fmt::join(parts, parent.kind() == NodeKind::Array ? ", " : " "));
}

}  // namespace

bool hasNamedValues(const FieldSpec& field) {
    const FieldMeaning* meaning = field.meaning;
    if (meaning == nullptr) {
        return field.jsonName == "apiKey";
    }
    return meaning->isErrorCode || meaning->bits != nullptr ||
           (meaning->enumeration != nullptr && !meaning->enumeration->open);
}

std::string CellText::value(const NodeRef& node) const {
    if (!node.isValid() || node.isUnread()) {
        return {};
    }
    if (node.isNull()) {
        return "null";
    }
    if (masksSecrets && isHidden(node)) {
        return "***";
    }
    switch (node.kind()) {
        case NodeKind::Scalar:
            return numberCell(node, registry);
        case NodeKind::String:
            return node.text();
        case NodeKind::Uuid: {
            const Uuid id = Uuid::fromBytes(node.content());
            const bool standsForName = topics && std::ranges::count(elementKey(node.parent()), node) > 0;
            const std::string name = standsForName ? topics(id) : std::string();
            return name.empty() ? id.toString() : name;
        }
        case NodeKind::Array:
        case NodeKind::Struct:
        case NodeKind::Tags:
            return listCell(*this, node);
        case NodeKind::Records:
            return std::to_string(recordSetExtent(node.content()).records);
        default:
            return toHex(node.content());
    }
}

std::string CellText::key(const NodeRef& element) const {
    std::vector<std::string> parts;
    for (const NodeRef& part : elementKey(element)) {
        const bool isUnset =
            part.isNull() || (part.kind() == NodeKind::Uuid && Uuid::fromBytes(part.content()).isZero());
        if (std::string text = value(part); !isUnset && !text.empty()) {
            parts.push_back(std::move(text));
        }
    }
    return fmt::format("{}", fmt::join(parts, " "));
}

std::vector<std::string> brokerErrorMessages(const NodeRef& body, const ErrorSummary& errors) {
    std::vector<std::string> messages;
    for (const ErrorFinding& error : errors.findings) {
        const auto code = body.isValid() ? body.find(error.path) : std::nullopt;
        if (!code || code->field() == nullptr || code->field()->spec->meaning == nullptr) {
            continue;
        }
        const auto message = code->parent().findField(code->field()->spec->meaning->errorText);
        if (message && message->kind() == NodeKind::String && !message->content().empty() && !isHidden(*message) &&
            std::ranges::count(messages, message->text()) == 0) {
            messages.push_back(message->text());
        }
    }
    return messages;
}

}  // namespace brokerscope
