#include "core/payloads/payload_paths.h"

#include "core/base/strings/parse_integer.h"
#include "core/payloads/formats/json_walker.h"
#include "core/payloads/schema_store.h"

#include <algorithm>
#include <google/protobuf/descriptor.h>

namespace brokerscope {
namespace {

using TakePayloadChild = PathSchema::TakeChild;

// Unions are unwrapped, so each branch is a child of that name.
bool takeAvroType(std::string_view name, const AvroType& type, const TakePayloadChild& take) {
    if (type.kind == AvroKind::Union) {
        return std::ranges::any_of(type.items, [&](const AvroType* one) { return takeAvroType(name, *one, take); });
    }
    const auto children = [&type](const TakePayloadChild& takeChild) {
        if (type.kind == AvroKind::Array) {
            return takeAvroType({}, *type.items.front(), takeChild);
        }
        return std::ranges::any_of(type.fields, [&](const AvroType::Field& field) {
            return takeAvroType(field.name, *field.type, takeChild);
        });
    };
    return take(name, {.children = children,
                       .isList = type.kind == AvroKind::Array,
                       .isOpen = type.kind == AvroKind::Map || type.logical == AvroLogical::Duration});
}

// Well-known types have JSON forms of their own, and the types of a missing import have no fields.
PathSchema protobufPathSchema(const ProtobufMessage* message) {
    if (message == nullptr) {
        return {};
    }
    const auto children = [message](const TakePayloadChild& take) {
        for (int i = 0; i < message->field_count(); ++i) {
            const auto* field = message->field(i);
            const auto element = [field](const TakePayloadChild& takeElement) {
                return takeElement({}, protobufPathSchema(field->message_type()));
            };
            PathSchema schema{.children = element, .isList = true, .isOpen = field->is_map()};
            if (!field->is_repeated()) {
                schema = protobufPathSchema(field->message_type());
            }
            if (take(field->name(), schema)) {
                return true;
            }
        }
        return false;
    };
    const bool isWellKnown = message->well_known_type() != ProtobufMessage::WELLKNOWNTYPE_UNSPECIFIED;
    return {.children = children, .isOpen = isWellKnown || message->field_count() == 0};
}

// Under the name of the path's first step.
bool takeRootTypes(const PayloadSchema& schema, const FilterPath& path, const TakePayloadChild& take) {
    const std::string& side = path.steps.front().name;
    if (schema.source.format == PayloadFormat::Avro) {
        return takeAvroType(side, schema.avro.root(), take);
    }
    // Protobuf fields that the schema lacks are named by their numbers.
    const auto isNumber = [](const PathStep& step) { return parseInteger<std::uint32_t>(step.name).has_value(); };
    if (schema.source.format != PayloadFormat::Protobuf || std::ranges::any_of(path.steps, isNumber)) {
        return take(side, {.isOpen = true});
    }
    return std::ranges::any_of(schema.protobuf.messageNames(), [&](const std::string& name) {
        return take(side, protobufPathSchema(schema.protobuf.message(name)));
    });
}

}  // namespace

bool PayloadPathNode::visitValue(const FieldVisitor& visit) const {
    if (node().kind == PayloadKind::Array) {
        return visit({FilterValue::Array(), {}});
    }
    if (node().kind != PayloadKind::Value) {
        return visit({FilterValue::Structure(), {}});
    }
    const std::string_view text = m_walk.json(node());
    if (m_walk.warning && text.contains("\uFFFD")) {
        return visit({FilterValue::Unreadable{"its text is not UTF-8"}, {}});
    }
    return visitJsonScalar(text, visit);
}

std::string PayloadPathNode::json() const {
    std::string text;
    m_walk.appendJson(text, m_index);
    return text;
}

bool visitJsonScalar(std::string_view json, const FieldVisitor& visit) {
    if (json.starts_with('"') && json.contains('\\')) {
        return visit({std::string_view(unquotedJson(json)), {}, true});
    }
    if (json.starts_with('"')) {
        return visit({json.substr(1, json.size() - 2), {}, true});
    }
    if (json == "null") {
        return visit({nullptr, {}, true});
    }
    if (json == "true" || json == "false") {
        return visit({json == "true", {}, true});
    }
    if (const auto integer = parseInteger<std::int64_t>(json); integer && json != "-0") {
        return visit({*integer, {}, true});
    }
    return visit({FilterValue::Decimal{json}, {}, true});
}

bool visitJsonNodes(std::string_view json, PathSteps steps, const std::function<bool(const PayloadPathNode&)>& visit) {
    PayloadWalk walk;
    walk.start(asBytes(json), 0, {});
    return walkJson(walk) && visitPathBelow(PayloadPathNode(walk), steps, visit);
}

Result<void> checkPayloadPath(const std::vector<const PayloadSchema*>& schemas, const FilterPath& path) {
    const auto types = [&](const TakePayloadChild& take) {
        return std::ranges::any_of(schemas, [&](const PayloadSchema* one) { return takeRootTypes(*one, path, take); });
    };
    return checkPath({types}, path).transform([](const PathSchema& /*place*/) {});
}

}  // namespace brokerscope
