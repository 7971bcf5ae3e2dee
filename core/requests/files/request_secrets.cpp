#include "core/requests/files/request_secrets.h"

#include "core/base/strings/base64.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/codec/masked_requests.h"
#include "core/value/json_text.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {

std::vector<ByteBuffer> secretsOf(const ComposedRequest& request, const SchemaRegistry& registry) {
    std::vector<ByteBuffer> secrets;
    const auto addOf = [&secrets](const std::shared_ptr<const ValueTree>& tree) {
        for (const ByteSpan& span : hiddenSpans(NodeRef::root(tree))) {
            if (const ByteView secret = ByteView(*tree->bytes).subspan(span.offset, span.length); !secret.empty()) {
                secrets.emplace_back(secret.begin(), secret.end());
            }
        }
    };
    if (request.body && mayHoldSecrets(*request.body->spec)) {
        addOf(encodeMessage(MessageLayout::make(request.body->spec, request.version), *request.body));
    }
    if (request.raw && request.body) {
        addOf(decodeEditedFrame(registry, *request.body->spec, request.version, *request.raw));
    } else if (request.raw) {
        addOf(decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(*request.raw)));
    }
    return secrets;
}

std::shared_ptr<const ValueTree> decodeEditedFrame(const SchemaRegistry& registry, const MessageSpec& message,
                                                   int version, ByteBuffer frame, const Limits& limits) {
    const SchemaChoice withPreviews{{}, true};
    auto bytes = std::make_shared<const ByteBuffer>(std::move(frame));
    if (message.type == MessageType::Response) {
        return decodeResponseFrame(registry, message.apiKey.value_or(-1), version, std::move(bytes), withPreviews,
                                   limits);
    }
    return decodeRequestFrame(registry, std::move(bytes), withPreviews, limits);
}

ByteBuffer maskedEditedFrames(const SchemaRegistry& registry, const MessageSpec& message, int version,
                              ByteView frames) {
    if (message.type != MessageType::Response) {
        return maskedRequests(registry, frames);
    }
    ByteBuffer masked(frames.begin(), frames.end());
    for (const ByteSpan& span : hiddenSpans(NodeRef::root(decodeEditedFrame(registry, message, version, masked)))) {
        std::ranges::fill(std::span(masked).subspan(span.offset, span.length), '*');
    }
    return masked;
}

bool revealsSecret(std::string_view text, const ComposedRequest& request, const SchemaRegistry& registry) {
    return std::ranges::any_of(secretsOf(request, registry), [&](const ByteBuffer& secret) {
        const std::string_view own = asText(secret);
        if (own.starts_with("{{") && own.ends_with("}}")) {
            return false;
        }
        std::string quoted;
        appendJsonString(quoted, own);
        return request.raw || text.find(quoted) != std::string_view::npos ||
               text.find('"' + toBase64(secret) + '"') != std::string_view::npos;
    });
}

}  // namespace brokerscope
