#include "core/exchange/recording/recording_masking.h"

#include "core/codec/frame_layouts.h"
#include "core/codec/frame_size.h"
#include "core/codec/masked_requests.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/document/secret_records.h"
#include "core/exchange/exchange_annotation.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/topic_names.h"
#include "core/records/masked_batch.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/overlay_values.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint8_t kMaskedByte = '*';

using Frame = std::shared_ptr<const ByteBuffer>;

// The frame itself where there is nothing to hide.
Frame hidden(const Frame& frame, const std::vector<ByteSpan>& spans) {
    std::shared_ptr<ByteBuffer> copy;
    for (const ByteSpan& span : spans) {
        const std::uint64_t begin = std::min<std::uint64_t>(span.offset, frame->size());
        const std::uint64_t end = std::min<std::uint64_t>(span.end(), frame->size());
        if (begin < end) {
            copy = copy != nullptr ? copy : std::make_shared<ByteBuffer>(*frame);
            std::fill(copy->begin() + static_cast<std::ptrdiff_t>(begin),
                      copy->begin() + static_cast<std::ptrdiff_t>(end), kMaskedByte);
        }
    }
    return copy != nullptr ? copy : frame;
}

Frame withoutHidden(const Frame& frame, const std::shared_ptr<const ValueTree>& tree) {
    return hidden(frame, hiddenSpans(NodeRef::root(tree)));
}

Frame hiddenToken(const Frame& frame) {
    return frame == nullptr ? nullptr : hidden(frame, {{BufferId::Main, kFrameSizeBytes, frame->size()}});
}

void maskRecordsBelow(const NodeRef& node, const Exchange& exchange, ByteBuffer& frame) {
    const std::size_t end = std::min<std::size_t>(node.span().end(), frame.size());
    if (node.kind() == NodeKind::Records || node.kind() == NodeKind::Gap) {
        const std::size_t size = node.kind() == NodeKind::Gap ? node.span().length : node.content().size();
        const auto bytes = std::span(frame).first(end).last(std::min(size, end));
        node.kind() == NodeKind::Gap ? std::fill(bytes.begin(), bytes.end(), kMaskedByte) : maskRecordSet(bytes);
        return;
    }
    if (node.kind() == NodeKind::Struct && exchange.apiKey == api_key::kFetch && !exchange.malformed) {
        const auto named = exchange.topicNames ? exchange.topicNames->name(uuidField(node, "topicId")) : std::nullopt;
        if (textField(node, "topic").value_or(named.value_or("")) == "__consumer_offsets") {
            return;
        }
    }
    for (std::size_t at = 0; at < node.childCount(); ++at) {
        maskRecordsBelow(node.child(at), exchange, frame);
    }
}

bool mayCarryRecords(const Exchange& exchange) {
    return exchange.apiKey == api_key::kProduce || exchange.apiKey == api_key::kFetch ||
           exchange.apiKey == api_key::kShareFetch || exchange.apiKey == api_key::kFetchSnapshot;
}

// Masks whole batches: a secret in one may be compressed, and the checksum covers it.
struct SecretBatchMasker {
    void visit(const NodeRef& node) {
        if (!node.isValid() || node.isNull()) {
            return;
        }
        if (node.kind() == NodeKind::Records) {
            mask(node);
        } else {
            for (std::size_t at = 0; at < node.childCount(); ++at) {
                visit(node.child(at));
            }
        }
    }

    void mask(const NodeRef& records) {
        for (const BatchEntry& entry : batchesWithSecrets(registry, topics, records, CompressedSearch::All, limits)) {
            if (copy == nullptr) {
                copy = std::make_shared<ByteBuffer>(*records.tree().bytes);
            }
            const std::size_t start = records.span().end() - records.content().size();
            const auto rest =
                std::span(*copy).subspan(start + entry.position, records.content().size() - entry.position);
            if (entry.kind == EntryKind::Batch || entry.kind == EntryKind::Message) {
                maskRecordSet(rest.first(entry.bytes.size()));
            } else if (isUnaligned && entry.position == 0) {
                std::ranges::fill(rest, kMaskedByte);  // it may begin within a batch
            } else {
                maskRecordSet(rest);
            }
        }
    }

    const SchemaRegistry& registry;
    TopicRecordReader topics;
    const Limits& limits;
    bool isUnaligned = false;
    std::shared_ptr<ByteBuffer> copy = {};  // null: nothing is masked
};

void maskSecretBatches(const SchemaRegistry& registry, Exchange& exchange, const SchemaChoice& choice,
                       const Limits& limits) {
    const bool isProduce = exchange.apiKey == api_key::kProduce;
    Frame& frame = isProduce ? exchange.request : exchange.response;
    if (frame == nullptr || !mayCarryRecords(exchange)) {
        return;
    }
    SecretBatchMasker masker{registry, TopicRecordReader(registry, choice), limits,
                             exchange.apiKey == api_key::kFetchSnapshot};
    masker.visit(bodyOf(isProduce ? requestTree(registry, exchange, choice, limits)
                                  : responseTree(registry, exchange, choice, limits)));
    if (masker.copy != nullptr) {
        frame = std::move(masker.copy);
    }
}

// A request whose size is wrong or missing has no API, but its bytes are those of one.
bool hasRequestWithoutApi(const Exchange& exchange) {
    return exchange.request != nullptr && !exchange.apiKey && !exchange.saslMechanism;
}

Frame hiddenInBothReadings(const SchemaRegistry& registry, Exchange exchange, const SchemaChoice& choice,
                           const Limits& limits) {
    const Frame& frame = exchange.request;
    ByteBuffer sized(kFrameSizeBytes + frame->size());
    std::ranges::copy(*frame, sized.begin() + kFrameSizeBytes);
    const auto namesRequest = [&](const FrameFacts& head) {
        return head.apiKey && registry.request(*head.apiKey, head.apiVersion.value_or(-1), choice).has_value();
    };
    const ByteSpan afterHead{BufferId::Main, kFrameHeadBytes - kFrameSizeBytes, frame->size()};
    if (const FrameFacts unsized = frameFacts(sized); namesRequest(unsized)) {
        const bool mayHoldSecrets =
            unsized.apiKey == api_key::kProduce ||
            requestMayHoldSecrets(registry, unsized.apiKey.value_or(-1), unsized.apiVersion.value_or(-1), choice);
        return mayHoldSecrets ? hidden(frame, {afterHead}) : frame;
    }
    const FrameFacts facts = frameFacts(*frame);
    if (!facts.apiKey) {
        return frame;
    }
    if (!namesRequest(facts)) {
        return hidden(frame, {afterHead});  // it may be the rest of any request
    }
    exchange.apiKey = facts.apiKey;
    exchange.apiVersion = facts.apiVersion;
    return withoutSecrets(registry, exchange, choice, limits).exchange.request;
}

}  // namespace

Exchange withoutRecordContents(const SchemaRegistry& registry, const Exchange& exchange, const Limits& limits) {
    Exchange masked = exchange;
    if (hasRequestWithoutApi(exchange)) {
        masked.request = hidden(exchange.request, {{BufferId::Main, kFrameHeadBytes, exchange.request->size()}});
    }
    const bool isProduce = exchange.apiKey == api_key::kProduce;
    Frame& frame = isProduce ? masked.request : masked.response;
    if (frame == nullptr || (exchange.apiKey && !mayCarryRecords(exchange))) {
        return masked;
    }
    const auto tree =
        isProduce ? requestTree(registry, exchange, {}, limits) : responseTree(registry, exchange, {}, limits);
    if (const NodeRef body = bodyOf(tree); !body.isValid() || !exchange.apiKey) {
        frame = hidden(frame, {{BufferId::Main, 2 * kFrameSizeBytes, frame->size()}});
    } else {
        auto copy = std::make_shared<ByteBuffer>(*frame);
        maskRecordsBelow(NodeRef::root(tree), exchange, *copy);
        frame = std::move(copy);
    }
    return masked;
}

RecordedExchange withoutSecrets(const SchemaRegistry& registry, const Exchange& exchange, const SchemaChoice& choice,
                                const Limits& limits) {
    RecordedExchange recorded{exchange, false, false};
    Exchange& masked = recorded.exchange;
    if (exchange.saslMechanism) {
        masked.request = hiddenToken(exchange.request);
        masked.response = hiddenToken(exchange.response);
    } else if (hasRequestWithoutApi(exchange)) {
        masked.request = hiddenInBothReadings(registry, exchange, choice, limits);
    } else {
        const int apiKey = exchange.apiKey.value_or(-1);
        const int version = exchange.apiVersion.value_or(-1);
        if (exchange.request && requestMayHoldSecrets(registry, apiKey, version, choice)) {
            masked.request = withoutHidden(exchange.request, requestTree(registry, exchange, choice, limits));
        }
        if (exchange.response && responseMayHoldSecrets(registry, apiKey, version, choice)) {
            masked.response = withoutHidden(exchange.response, responseTree(registry, exchange, choice, limits));
        }
        maskSecretBatches(registry, masked, choice, limits);
    }
    if (exchange.annotation != nullptr && masked.request != nullptr) {
        masked.request = hidden(masked.request, placesOfSecrets(exchange.annotation->straySecrets, *exchange.request));
    }
    recorded.isRequestMasked = exchange.isRequestMasked || masked.request != exchange.request;
    recorded.isResponseMasked = exchange.isResponseMasked || masked.response != exchange.response;
    return recorded;
}

}  // namespace brokerscope
