#include "ui/pages/compose/response/response_copy.h"

#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/named_topic_ids.h"
#include "core/exchange/recording/recording_masking.h"
#include "core/proxy/element_keys.h"
#include "core/proxy/error_response.h"
#include "ui/models/base/field_texts.h"
#include "ui/models/draft/draft_document.h"
#include "ui/parts/cluster_names.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

const SchemaChoice kResponsesWithPreviews{{}, true};

// Errors: those of SchemaRegistry::response().
Result<ComposedRequest> blankResponse(const SchemaRegistry& registry, int apiKey, int version) {
    return registry.response(apiKey, version, kResponsesWithPreviews).transform([&](const auto& layout) {
        return ComposedRequest{.apiKey = static_cast<std::int16_t>(apiKey),
                               .version = static_cast<std::int16_t>(version),
                               .header = ValueDraft::fromDefaults(*registry.spec("ResponseHeader")),
                               .body = ValueDraft::fromDefaults(layout->spec),
                               .raw = {}};
    });
}

FrameBytes frameOfDrafts(const SchemaRegistry& registry, ComposedRequest message) {
    const DraftDocument document(registry, std::move(*message.header), std::move(*message.body), message.version);
    return document.preview()->bytes;
}

// With a size prefix and a header, if it has none.
FrameBytes wholeFrameOf(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& response,
                        const ComposedRequest& blank) {
    const NodeRef root = NodeRef::root(response);
    const bool isFrame = root.kind() == NodeKind::Frame;
    if (isFrame && (root.childCount() == 0 || (root.child(0).node().flags & NodeDerived) == 0)) {
        return response->bytes;
    }
    ByteBuffer frame(kFrameSizeBytes);
    if (!isFrame) {
        const auto header = registry.responseHeader(
            *MessageSide(registry, MessageType::Response).headerVersion(blank.apiKey, blank.version));
        std::ranges::copy(encodeBytes(**header, ValueDraft::fromDefaults((*header)->spec)), std::back_inserter(frame));
    }
    const ByteView bytes = ByteView(*response->bytes).subspan(root.span().offset);
    std::ranges::copy(isFrame ? bytes.first(root.span().length) : bytes, std::back_inserter(frame));
    fitFrameSize(frame);
    return std::make_shared<const ByteBuffer>(std::move(frame));
}

// Nothing: it is malformed, which a form would not show, or a form would give other bytes.
std::optional<FrameDraft> exactDraftOf(const std::shared_ptr<const ValueTree>& frame) {
    auto draft = frame->hasErrors() ? std::nullopt : frameDraftFromTree(*frame);
    if (!draft || draft->size ||
        *encodeFrame(frame->layouts.front(), draft->header, frame->layouts.back(), draft->body)->bytes !=
            *frame->bytes) {
        return std::nullopt;
    }
    return draft;
}

ResponseCopy copyOfFrame(const ReadingContext& context, ComposedRequest message, FrameBytes frame) {
    Exchange exchange;
    exchange.apiKey = message.apiKey;
    exchange.apiVersion = message.version;
    exchange.response = std::move(frame);
    const RecordedExchange masked =
        withoutSecrets(context.registry(), exchange, kResponsesWithPreviews, context.limits());
    const OriginalResponse original{masked.exchange.response, message.version};
    if (auto draft = exactDraftOf(decodeResponseFrame(context.registry(), message.apiKey, message.version,
                                                      original.frame, kResponsesWithPreviews, context.limits()))) {
        message.header = std::move(draft->header);
        message.body = std::move(draft->body);
    } else {
        message.raw = *original.frame;
    }
    return {std::make_shared<const ComposedRequest>(std::move(message)), original, masked.isResponseMasked};
}

}  // namespace

Result<ResponseCopy> copyOfResponse(const ReadingContext& context, const std::shared_ptr<const ValueTree>& response) {
    if (response->bytes->size() > kMaxResponseCopyBytes) {
        return failure(MessageId::Other, {fmt::format("it has {} bytes, and the limit is {}", response->bytes->size(),
                                                      kMaxResponseCopyBytes)});
    }
    const MessageLayout& layout = *response->layouts.back();
    return blankResponse(context.registry(), layout.spec->apiKey.value_or(-1), layout.version)
        .transform([&](ComposedRequest blank) {
            FrameBytes frame = wholeFrameOf(context.registry(), response, blank);
            return copyOfFrame(context, std::move(blank), std::move(frame));
        });
}

Result<ResponseCopy> exampleResponse(const ReadingContext& context, int apiKey, int version,
                                     const std::shared_ptr<const ValueTree>& request, bool keepsNames) {
    constexpr std::int16_t kNoError = 0;
    const SchemaRegistry& registry = context.registry();
    return blankResponse(registry, apiKey, version).transform([&](ComposedRequest blank) {
        FrameBytes frame = request ? errorResponse(registry, kResponsesWithPreviews, *request, kNoError) : nullptr;
        if (frame != nullptr && !keepsNames) {
            frame = editFrame(*decodeResponseFrame(registry, apiKey, version, frame, kResponsesWithPreviews),
                              [](DraftStruct& body) {
                                  clearElementNames(body);
                                  return true;
                              });
        }
        if (frame == nullptr) {
            frame = frameOfDrafts(registry, blank.clone());
        }
        ResponseCopy copy = copyOfFrame(context, std::move(blank), std::move(frame));
        copy.original.isExample = true;
        return copy;
    });
}

std::shared_ptr<const ValueTree> baselineOf(const ReadingContext& context, const OriginalResponse& original,
                                            const ValueDraft& body, int version, const ClusterSnapshot* cluster) {
    auto tree = decodeResponseFrame(context.registry(), body.spec->apiKey.value_or(-1), original.version,
                                    original.frame, kResponsesWithPreviews, context.limits());
    auto draft = version != original.version || original.isExample ? exactDraftOf(tree) : std::nullopt;
    if (!draft) {
        return tree;
    }
    DraftDocument document(context.registry(), draft->header.clone(), std::move(draft->body), original.version);
    const EntityNames names = entityNames(cluster);
    if (auto carried = document.carriedBody(version, topicIdMapping(names))) {
        document.replace(std::move(draft->header), std::move(*carried));
    }
    document.setVersion(version);
    resolveTopicNames(document.expandedBody().root, version, cluster);
    if (original.isExample) {
        copyElementKeys(document.expandedBody().root, body.root);
    }
    document.changed();
    return document.preview() != nullptr ? document.preview() : tree;
}

}  // namespace brokerscope
