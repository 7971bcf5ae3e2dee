#pragma once

#include "core/base/cancel_token.h"
#include "core/records/writing/new_record.h"
#include "core/records/writing/partitioner.h"
#include "core/workbench/workbench.h"

#include <functional>
#include <map>

namespace brokerscope {

struct ProduceOptions {
    // Absent: by key; records without one share a partition that has a leader, until its batch is sent.
    std::optional<std::int32_t> partition;
    CompressionType compression = CompressionType::None;
    std::int16_t acks = -1;  // as in Produce: -1 all in-sync replicas, 1 the leader, 0 no response
    std::shared_ptr<const BrokerVersions> versions = {};  // APIs that it lacks are not tried; null: all are
    // A record is partitioned with metadata of at most this age, so that added partitions are used.
    std::chrono::milliseconds metadataMaxAge = std::chrono::minutes(1);
    // Of the batches in one request; a larger record goes alone. Event Hubs closes the connection above 1,046,528
    // bytes.
    std::size_t maxRequestBytes = 1'000'000;
    // No record is accepted after it. Those before get a few seconds, and are then reported as failed with Cancelled.
    CancelToken cancel = {};
    PartitionerChoice partitioner = {};  // if it is not known, a record with a key needs a partition
};

// What became of one batch.
struct ProducedBatch {
    std::int32_t partition = 0;
    std::size_t count = 0;
    std::int64_t baseOffset = -1;  // -1: not written, or not reported
    std::int16_t errorCode = 0;    // the broker rejected the batch
    std::string errorMessage = {};
    std::optional<Error> failure = {};  // there is no response
    // Not empty: an unacknowledged attempt may be in the log, as a duplicate if the batch is written. Gives the reason.
    std::string uncertainty = {};
    std::size_t abandoned = 0;    // later records of the partition, which are not sent because this batch failed
    std::uint64_t firstLine = 0;  // of its first and last record, as given to add()
    std::uint64_t lastLine = 0;
    // The broker returned OUT_OF_ORDER_SEQUENCE_NUMBER: it may have lost records that it acknowledged earlier.
    bool followsLoss = false;

    bool isWritten() const { return errorCode == 0 && !failure; }
};

class PartitionQueue;
class ProduceSender;
struct ProducerIdentity;

// Writes records to one topic, in order within each partition, and idempotently if acks is -1 and the cluster grants a
// producer id. Transient failures are retried for the workbench's timeout, and a batch that is too large is split.
// It buffers at most 8 MiB of records. Blocks the workbench's own thread, the only one that may call it.
class TopicProducer {
public:
    // Borrows the workbench. `topic` has partitions, and that of the options among them.
    TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                  std::function<void(const ProducedBatch&)> onBatch);

    // All return false once a batch has failed; no record is accepted after that. Batches stay in flight between
    // calls, so only flush() reports the last ones.
    // `partition` exists and overrides the options. `line` identifies the record in ProducedBatch.
    bool add(NewRecord record, std::optional<std::int32_t> partition, std::uint64_t line);
    bool flush();
    // As flush(), but returns as soon as `hasInput` is true: for a caller that waits for its next record.
    bool flushUntil(const std::function<bool()>& hasInput);

    // It is called for each response with a throttle time, during which that broker gets no request.
    using ThrottleHandler = std::function<void(std::int32_t broker, std::chrono::milliseconds time)>;
    void setThrottleHandler(ThrottleHandler handler);

    std::int32_t partitionCount() const;
    // Requests the metadata again before it returns false.
    bool hasPartition(std::int32_t partition);

private:
    std::int32_t choosePartition(const NewRecord& record);
    // Polls at least once.
    void pollUntil(const std::function<bool()>& isDone);

    ProduceOptions m_options;
    std::shared_ptr<ProduceSender> m_sender;
    std::size_t m_bytesSincePoll = 0;
    std::int32_t m_stickyPartition;
};

}  // namespace brokerscope
