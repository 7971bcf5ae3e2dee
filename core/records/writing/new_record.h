#pragma once

#include "core/base/bytes.h"
#include "core/records/compression/compression_type.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace brokerscope {

// A record as a producer gives it. Absent bytes are null.
struct NewRecord {
    struct Header {
        std::string key;
        std::optional<ByteBuffer> value;
    };

    std::optional<ByteBuffer> key;
    std::optional<ByteBuffer> value;
    std::vector<Header> headers;
    std::optional<std::int64_t> timestampMs;  // since 1970; absent: when its batch is written

    // An upper bound of its bytes in an uncompressed batch.
    std::size_t maxSize() const;
};

// One batch (magic 2) without a producer id. `records` is not empty; timestamps are -1 or more.
ByteBuffer batchOfRecords(std::span<const NewRecord> records, CompressionType compression = CompressionType::None);

// Where a batch of an idempotent producer starts in its partition (KIP-98). The defaults: it is not idempotent.
struct BatchSequence {
    std::int64_t producerId = -1;
    std::int16_t producerEpoch = -1;
    std::int32_t baseSequence = -1;
};
// batchOfRecords() with these header fields.
ByteBuffer sequencedBatch(std::span<const NewRecord> records, CompressionType compression,
                          const BatchSequence& sequence);

// The partition that Kafka's default partitioner gives a key: its MurmurHash2, modulo `partitions` (above 0). The
// seed and the sign mask are those of the Java client and of librdkafka's partitioner=murmur2.
std::int32_t partitionOfKey(ByteView key, std::int32_t partitions);

}  // namespace brokerscope
