#include "core/capture/identify/frame_repair.h"

#include "core/capture/identify/mistake_walk.h"
#include "core/capture/identify/plausibility.h"
#include "core/capture/identify/repair_text.h"
#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"

#include <algorithm>

namespace brokerscope {

EncodingRepair littleEndianSize(ByteView frame) {
    const ByteSplice size{0, kFrameSizeBytes, fixedBytes(std::ssize(frame.subspan(kFrameSizeBytes)), kFrameSizeBytes)};
    return {.kind = "littleEndian",
            .span = {BufferId::Main, 0, kFrameSizeBytes},
            .path = "size",
            .message = "the size is big-endian, like every integer. " + correctionText(frame, size),
            .summary = "the size is little-endian"};
}

std::optional<EncodingRepair> repairFrameStart(const SchemaRegistry& registry, ByteView frame,
                                               const MessageLayout* response) {
    constexpr std::size_t kKeyAndVersionBytes = 2 * sizeof(std::int16_t);
    if (frame.size() < kFrameSizeBytes + kKeyAndVersionBytes || frame.size() > kMaxRepairedBytes) {
        return std::nullopt;
    }
    const bool hasSize = readInteger(FieldType::Int32, frame.data()) == std::ssize(frame.subspan(kFrameSizeBytes));
    if (hasSize && response != nullptr) {
        return std::nullopt;
    }
    const ByteBuffer size = fixedBytes(std::ssize(frame.subspan(kFrameSizeBytes)), kFrameSizeBytes);
    if (!hasSize && std::equal(size.rbegin(), size.rend(), frame.begin())) {
        return littleEndianSize(frame);
    }
    ByteBuffer bytes(frame.begin(), frame.end());
    ByteSplice splice;
    EncodingRepair repair;
    if (hasSize) {
        const auto key = bytes.begin() + kFrameSizeBytes;
        std::rotate(key, key + sizeof(std::int16_t), key + kKeyAndVersionBytes);
        splice = {kFrameSizeBytes, kKeyAndVersionBytes, {key, key + kKeyAndVersionBytes}};
        repair = {.kind = "fieldOrder",
                  .path = "header.requestApiKey",
                  .message = "the header has the API key first, and then the version. ",
                  .summary = "the version is written before the API key"};
    } else {
        splice = {0, 0, fixedBytes(std::ssize(frame), kFrameSizeBytes)};
        bytes.insert(bytes.begin(), splice.bytes.begin(), splice.bytes.end());
        repair = {.kind = kMissingSizeHint,
                  .path = "size",
                  .message = "every frame starts with an int32 that counts the bytes after it. ",
                  .summary = "the size prefix is missing"};
    }
    repair.span = {BufferId::Main, splice.offset, splice.length};
    repair.message += correctionText(frame, splice);
    repair.addedBytes = std::ssize(bytes) - std::ssize(frame);
    const auto shared = std::make_shared<const ByteBuffer>(std::move(bytes));
    repair.repaired = response == nullptr ? decodeRequestFrame(registry, shared)
                                          : decodeResponseFrame(registry, response->spec->apiKey.value_or(-1),
                                                                response->version, shared);
    if (repair.repaired->hasErrors() || repair.repaired->unread > 0) {
        return std::nullopt;
    }
    repair.cost = treeCost(registry, repair.repaired);
    return repair;
}

}  // namespace brokerscope
