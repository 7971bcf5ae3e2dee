#pragma once

#include "core/base/bytes.h"

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace brokerscope {

// The default partitioners of three families of clients. They put most keys into different partitions.
enum class Partitioner : std::uint8_t { Java, Librdkafka, Sarama };

struct PartitionerInfo {
    Partitioner partitioner;
    std::string_view client;
    std::string_view hash;
    std::string_view formula;
};

// By Partitioner.
inline constexpr std::array kPartitioners{
    PartitionerInfo{Partitioner::Java, "Java", "murmur2", "(murmur2 & 0x7fffffff) mod n"},
    PartitionerInfo{Partitioner::Librdkafka, "librdkafka", "crc32", "unsigned CRC-32 mod n"},
    PartitionerInfo{Partitioner::Sarama, "sarama", "fnv1a", "abs(signed FNV-1a) mod n"}};

// `partitions` is above 0. Nothing: the key does not decide, as librdkafka treats an empty key like none.
std::optional<std::int32_t> keyPartition(Partitioner partitioner, ByteView key, std::int32_t partitions);

// How a producer places records. A value.
struct PartitionerChoice {
    std::optional<Partitioner> known = Partitioner::Java;  // nothing: the partition of a key cannot be computed
    bool hashesMissingKey = false;  // null and empty keys have one partition, as with librdkafka's `consistent`
    std::string setting = {};       // "partitioner=consistent"; empty: no configuration names it

    // `partitions` is above 0. Nothing: the key does not decide, or the partitioner is not known.
    std::optional<std::int32_t> partitionOf(const std::optional<ByteBuffer>& key, std::int32_t partitions) const;
};

}  // namespace brokerscope
