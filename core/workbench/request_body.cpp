#include "core/workbench/request_body.h"

#include "core/records/writing/record_json.h"
#include "core/value/overlay_values.h"
#include "core/workbench/minimal_requests.h"

namespace brokerscope {

Result<DraftWithRemarks> givenBody(const SchemaRegistry& registry, const SendRequest& request,
                                   const MessageLayout& layout, const Limits& limits, const ClusterSnapshot* cluster,
                                   bool isForController) {
    if (const auto* draft = std::get_if<ValueDraft>(&request.body)) {
        return DraftWithRemarks{draft->clone(), {}};
    }
    if (const auto* json = std::get_if<JsonBody>(&request.body)) {
        auto body = bodyFromJson(layout.spec, json->text, limits);
        if (body && json->complete) {
            json->complete(body->draft.root);
        }
        return body;
    }
    // The table of minimal requests has the fields of the newest definition; those that a chosen release lacks go when
    // the draft is bound to it.
    const auto newest = registry.request(request.apiKey, layout.version);
    const MinimalRequest* minimal = MinimalRequests::embedded().find(request.apiKey, layout.version, isForController);
    return bodyFromJson(newest ? (*newest)->spec : layout.spec, minimalBodyText(minimal, requestVariables(cluster)),
                        limits);
}

Result<void> refuseMisleadingWrite(const std::vector<Diagnostic>& diagnostics) {
    for (const Diagnostic& diagnostic : diagnostics) {
        if (diagnostic.id == MessageId::FieldNotInVersion) {
            return failure(MessageId::WriteLacksField, diagnostic.arguments);
        }
        if (diagnostic.id == MessageId::TopicIdConflict) {
            return failure(MessageId::WriteToOtherTopic, diagnostic.arguments);
        }
    }
    return {};
}

bool isMisleadingWrite(const Error& error) {
    return error.id == MessageId::WriteLacksField || error.id == MessageId::WriteToOtherTopic;
}

Result<void> refuseMaskedSecret(const NodeRef& body) {
    constexpr std::size_t kShortestMask = 3;  // the value of a plugin's setting may well be "*"
    if (!body.isValid() || !mayHoldSecrets(body.tree())) {
        return {};
    }
    for (const ByteSpan& span : hiddenSpans(body)) {
        const std::string_view secret = asText(*body.tree().bytes).substr(span.offset, span.length);
        if (secret.size() >= kShortestMask && secret.find_first_not_of('*') == std::string_view::npos) {
            return failure(MessageId::WriteHasMask);
        }
    }
    return {};
}

}  // namespace brokerscope
