#include "core/records/batch_header.h"

namespace brokerscope {
std::string_view timestampTypeName(TimestampType type) {
    return type == TimestampType::CreateTime ? "CreateTime" : "LogAppendTime";
}

BatchHeader BatchHeader::read(ByteView batch) {
    // Not readInteger(): with small batches its calls are a tenth of the time.
    const auto word = [&](std::size_t at) {
        const std::uint8_t* bytes = batch.data() + at;
        return std::uint32_t{bytes[0]} << 24 | std::uint32_t{bytes[1]} << 16 | std::uint32_t{bytes[2]} << 8 | bytes[3];
    };
    const auto int64 = [&](std::size_t at) {
        return static_cast<std::int64_t>(std::uint64_t{word(at)} << 32 | word(at + 4));
    };
    const auto int32 = [&](std::size_t at) { return static_cast<std::int32_t>(word(at)); };
    const auto int16 = [&](std::size_t at) { return static_cast<std::int16_t>(batch[at] << 8 | batch[at + 1]); };
    BatchHeader header;
    header.baseOffset = int64(0);
    header.batchLength = int32(8);
    header.partitionLeaderEpoch = int32(kLengthEnd);
    header.magic = static_cast<std::int8_t>(batch[kMagicAt]);
    header.crc = static_cast<std::uint32_t>(int32(kCrcAt));
    header.attributes = int16(kAttributesAt);
    header.lastOffsetDelta = int32(23);
    header.baseTimestamp = int64(27);
    header.maxTimestamp = int64(35);
    header.producerId = int64(43);
    header.producerEpoch = int16(51);
    header.baseSequence = int32(53);
    header.recordsCount = int32(57);
    return header;
}

std::int32_t BatchHeader::sequenceAt(std::int32_t delta) const {
    if (baseSequence < 0) {
        return -1;
    }
    const std::int64_t sum = (std::int64_t{baseSequence} + delta) % BatchHeader::kSequences;
    return static_cast<std::int32_t>(sum < 0 ? sum + BatchHeader::kSequences : sum);
}

}  // namespace brokerscope
