#include "core/records/writing/partitioner.h"

#include "core/records/compression/crc.h"
#include "core/records/writing/new_record.h"

#include <cstdlib>

namespace brokerscope {
namespace {

std::int32_t signedFnv1a(ByteView bytes) {
    constexpr std::uint32_t kOffsetBasis = 2'166'136'261;
    constexpr std::uint32_t kPrime = 16'777'619;
    std::uint32_t hash = kOffsetBasis;
    for (const std::uint8_t byte : bytes) {
        hash = (hash ^ byte) * kPrime;
    }
    return static_cast<std::int32_t>(hash);
}

}  // namespace

std::optional<std::int32_t> keyPartition(Partitioner partitioner, ByteView key, std::int32_t partitions) {
    if (partitioner == Partitioner::Java) {
        return partitionOfKey(key, partitions);
    }
    if (partitioner == Partitioner::Sarama) {
        return std::abs(signedFnv1a(key) % partitions);
    }
    if (key.empty()) {
        return std::nullopt;
    }
    return static_cast<std::int32_t>(crc32Ieee(key) % static_cast<std::uint32_t>(partitions));
}

std::optional<std::int32_t> PartitionerChoice::partitionOf(const std::optional<ByteBuffer>& key,
                                                           std::int32_t partitions) const {
    if (!known || (!key && !hashesMissingKey)) {
        return std::nullopt;
    }
    const auto partition = keyPartition(*known, key ? ByteView(*key) : ByteView(), partitions);
    // The CRC-32 of no bytes is 0.
    return hashesMissingKey ? partition.value_or(0) : partition;
}

}  // namespace brokerscope
