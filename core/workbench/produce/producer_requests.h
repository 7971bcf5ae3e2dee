#pragma once

#include "core/workbench/produce/topic_producer.h"

namespace brokerscope {

// The requests of a TopicProducer. For the workbench's own thread, which they may block.

struct ProducerIdentity {
    BatchSequence sequence = {};
    std::string obstacle = {};  // why there is no producer id: "acks=1"

    bool isIdempotent() const { return sequence.producerId >= 0; }
};

struct PartitionBatch {
    std::int32_t partition = 0;
    ByteBuffer bytes;
};

inline constexpr std::chrono::milliseconds kProducerBackoff{200};

// InitProducerId, retried for half of the workbench's timeout.
ProducerIdentity requestProducerId(Workbench& workbench, const ProduceOptions& options);
// The topic's max.message.bytes. Nothing: the broker does not report it.
std::optional<std::size_t> requestMaxMessageBytes(Workbench& workbench, const ProduceOptions& options,
                                                  const std::string& topic);
// A broker's producer.id.expiration.ms. Nothing: it cannot be read.
std::optional<std::chrono::milliseconds> requestProducerExpiration(Workbench& workbench, const ProduceOptions& options,
                                                                   std::int32_t broker);

// One request with all the batches, which are of different partitions. A broker serves the requests of a connection in
// turn, so each one ahead adds a timeout.
QFuture<Result<SendResult>> sendProduce(Workbench& workbench, const ProduceOptions& options, const std::string& topic,
                                        std::int32_t broker, std::vector<PartitionBatch> batches, int requestsAhead);
// For each partition of that request: the offset, the error or the failure of this attempt alone.
std::vector<ProducedBatch> produceResults(const Result<SendResult>& sent, const std::vector<std::int32_t>& partitions);

}  // namespace brokerscope
