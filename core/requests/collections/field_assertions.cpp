#include "core/requests/collections/field_assertions.h"

#include "core/base/strings/utf8.h"
#include "core/exchange/document/path_values.h"
#include "core/records/record_formats.h"
#include "core/requests/files/variable_text.h"
#include "core/schema/overlays/field_meaning.h"
#include "core/schema/schema_registry.h"
#include "core/value/leaf_value.h"

#include <fmt/format.h>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxLiteralBytes = 1024;
constexpr std::size_t kMaxMarkedFields = 1000;

// Empty: it does not fit on a line.
std::string quotedForAssertion(std::string_view text) {
    if (text.size() > kMaxLiteralBytes || firstInvalidUtf8(asBytes(text)) ||
        std::ranges::any_of(text, [](unsigned char letter) { return letter < ' '; })) {
        return {};
    }
    std::string quoted = "\"";
    for (const char letter : text) {
        // A brace after another would begin a variable.
        if (letter == '"' || letter == '\\' || (letter == '{' && quoted.back() == '{')) {
            quoted += '\\';
        }
        quoted += letter;
    }
    return quoted + '"';
}

std::string literalOfField(const NodeRef& node, const SchemaRegistry& registry) {
    const auto leaf = leafOf(node);
    if (!leaf || node.isNull()) {
        return node.isNull() ? "null" : "";
    }
    if (node.kind() == NodeKind::String) {
        return quotedForAssertion(asText(node.content()));
    }
    const FieldMeaning* meaning = node.field()->spec->meaning;
    const bool isErrorCode = meaning != nullptr && meaning->isErrorCode;
    if (const ErrorCodeInfo* error = isErrorCode ? registry.errorCode(static_cast<int>(leaf->integer)) : nullptr) {
        return error->name;
    }
    return node.kind() == NodeKind::Records || node.content().size() > kMaxLiteralBytes ? "" : leafJson(*leaf);
}

}  // namespace

std::string assertionOfField(const NodeRef& node, const SchemaRegistry& registry) {
    if (node.field() == nullptr) {
        return {};
    }
    if (node.parent().field() == &RecordFormats::embedded().recordsField() && node.kind() == NodeKind::Bytes) {
        const std::string literal = node.isNull() ? "null" : quotedForAssertion(asText(node.content()));
        return literal.empty() ? "" : fmt::format("some records[].{} == {}", node.field()->spec->jsonName, literal);
    }
    if (node.kind() == NodeKind::Array && !node.isNull()) {
        return fmt::format("response.{} count == {}", node.path(), node.childCount());
    }
    const std::string literal = literalOfField(node, registry);
    return literal.empty() ? "" : fmt::format("response.{} == {}", node.path(), literal);
}

Result<Expectation> parseAssertion(std::string_view text, int apiKey, const VariableScope& variables,
                                   const SchemaRegistry& registry) {
    const auto expanded = expandText(text, lookUpIn(variables));
    if (!expanded) {
        return std::unexpected(expanded.error());
    }
    if (!expanded->pending.empty()) {
        return failure(MessageId::Other, {fmt::format("the variable {} has no value yet", expanded->pending)});
    }
    ConditionContext context{&registry, nullptr, nullptr, registry.spec("RequestHeader").value_or(nullptr)};
    if (const ApiInfo* api = registry.api(apiKey)) {
        context.request = registry.spec(api->name + "Request").value_or(nullptr);
        context.response = registry.spec(api->name + "Response").value_or(nullptr);
    }
    return Expectation::parse(expanded->text, context);
}

std::vector<NodeRef> fieldsOfResult(const ConditionResult& result, const NodeRef& response) {
    // "some", "latency" and "failure" do not begin a path of the response.
    const auto path = FilterPath::parse(result.path);
    std::vector<NodeRef> fields;
    if (path && path->scope == PathScope::Response && response.isValid()) {
        visitPathNodes(response, *path, [&fields](const NodeRef& node) {
            fields.push_back(node);
            return fields.size() == kMaxMarkedFields;
        });
    }
    return result.ok || fields.size() == 1 ? fields : std::vector<NodeRef>();
}

}  // namespace brokerscope
