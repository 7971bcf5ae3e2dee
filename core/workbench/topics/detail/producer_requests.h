#pragma once

#include "core/workbench/topics/topic_producer.h"

namespace brokerscope {

// The requests of a TopicProducer. For the workbench's own thread, which they may block.

struct ProducerIdentity {
    BatchSequence sequence = {};
    std::string obstacle = {};  // why there is no producer id: "acks=1"

    bool isIdempotent() const { return sequence.producerId >= 0; }
};

// Whether a restart or a change of leader explains the failure.
bool isTransientFailure(const Error& failure);
void backOffAndRefresh(Workbench& workbench);

// InitProducerId, retried for half of the workbench's timeout.
ProducerIdentity requestProducerId(Workbench& workbench, const ProduceOptions& options);
// The topic's max.message.bytes. Nothing: the broker does not report it.
std::optional<std::size_t> requestMaxMessageBytes(Workbench& workbench, const ProduceOptions& options,
                                                  const std::string& topic);

QFuture<Result<SendResult>> sendProduce(Workbench& workbench, const ProduceOptions& options, const std::string& topic,
                                        std::int32_t partition, ByteView batch);
// With the offset, the error or the failure of this attempt alone.
ProducedBatch produceResult(const Result<SendResult>& sent, std::int32_t partition);

}  // namespace brokerscope
