#include "core/exchange/frame_fault.h"

#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/frame_facts.h"
#include "core/records/batch_crc.h"

#include <climits>

namespace brokerscope {
namespace {

// Of the first byte of the first text that has one.
std::optional<std::uint64_t> firstTextOffset(const NodeRef& node) {
    if (!node.isValid()) {
        return std::nullopt;
    }
    if (node.kind() == NodeKind::String && !node.isNull() && !node.content().empty()) {
        return node.span().offset + node.span().length - node.content().size();
    }
    for (std::size_t i = 0; i < node.childCount(); ++i) {
        if (const auto offset = firstTextOffset(node.child(i))) {
            return offset;
        }
    }
    return std::nullopt;
}

void spoilText(ByteBuffer& bytes, const std::shared_ptr<const ValueTree>& frame) {
    for (const NodeRef& within : {bodyOf(frame), NodeRef::root(frame)}) {
        if (const auto offset = firstTextOffset(within)) {
            bytes[*offset] = 0xff;
            return;
        }
    }
}

void spoilVersion(ByteBuffer& bytes, const SchemaRegistry& registry) {
    constexpr std::size_t kVersionAt = kFrameSizeBytes + sizeof(std::int16_t);
    const FrameFacts facts = frameFacts(bytes);
    if (const ApiInfo* api = facts.apiVersion ? registry.api(*facts.apiKey) : nullptr) {
        bytes[kVersionAt] = static_cast<std::uint8_t>((api->request.max + 1) >> 8);
        bytes[kVersionAt + 1] = static_cast<std::uint8_t>(api->request.max + 1);
    }
}

void writeRightCrcs(const NodeRef& node, ByteBuffer& frame) {
    if (node.kind() != NodeKind::Records) {
        for (std::size_t i = 0; i < node.childCount(); ++i) {
            writeRightCrcs(node.child(i), frame);
        }
        return;
    }
    const std::size_t start = node.span().end() - node.content().size();
    BatchIterator entries(node.content());
    for (BatchEntry entry; entries.next(entry);) {
        if (const auto crc = checkCrc(entry); crc && !crc->isMasked) {
            const std::size_t at = start + entry.position + crc->range.at;
            for (std::size_t i = 0; i < sizeof(crc->computed); ++i) {
                frame[at + sizeof(crc->computed) - 1 - i] = static_cast<std::uint8_t>(crc->computed >> (CHAR_BIT * i));
            }
        }
    }
}

}  // namespace

std::optional<ByteBuffer> withRightCrcs(const std::shared_ptr<const ValueTree>& frame) {
    ByteBuffer bytes = *frame->bytes;
    if (const NodeRef body = bodyOf(frame); body.isValid()) {
        writeRightCrcs(body, bytes);
    }
    return bytes == *frame->bytes ? std::nullopt : std::optional(std::move(bytes));
}

std::optional<ByteBuffer> withFault(const SchemaRegistry& registry, const std::shared_ptr<const ValueTree>& frame,
                                    FrameFault fault) {
    ByteBuffer bytes = *frame->bytes;
    const NodeRef body = bodyOf(frame);
    const std::size_t halfBody = body.isValid() ? (body.span().length + 1) / 2 : 0;
    switch (fault) {
        case FrameFault::CutBody:
            bytes.resize(bytes.size() - halfBody);
            fitFrameSize(bytes);
            break;
        case FrameFault::CutFrame:
            bytes.resize(bytes.size() - halfBody);
            break;
        case FrameFault::TrailingBytes:
            bytes.insert(bytes.end(), {0xde, 0xad, 0xbe, 0xef});
            fitFrameSize(bytes);
            break;
        case FrameFault::NegativeSize:
        case FrameFault::HugeSize:
            setFrameSize(bytes, fault == FrameFault::HugeSize ? INT32_MAX : -1);
            break;
        case FrameFault::BadUtf8:
            spoilText(bytes, frame);
            break;
        case FrameFault::UnknownVersion:
            if (frame->layouts.empty() || frame->layouts.back()->spec->type != MessageType::Response) {
                spoilVersion(bytes, registry);
            }
            break;
        case FrameFault::Twice:
            bytes.insert(bytes.end(), frame->bytes->begin(), frame->bytes->end());
            break;
    }
    return bytes == *frame->bytes ? std::nullopt : std::optional(std::move(bytes));
}

}  // namespace brokerscope
