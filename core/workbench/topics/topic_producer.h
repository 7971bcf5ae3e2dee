#pragma once

#include "core/records/new_record.h"
#include "core/workbench/workbench.h"

#include <functional>
#include <map>

namespace brokerscope {

struct ProduceOptions {
    // Absent: by key; records without one share a partition until the next flush.
    std::optional<std::int32_t> partition;
    CompressionType compression = CompressionType::None;
    std::int16_t acks = -1;  // as in Produce: -1 all in-sync replicas, 1 the leader, 0 no response
    std::shared_ptr<const BrokerVersions> versions = {};  // APIs that it lacks are not tried; null: all are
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
    std::uint64_t firstLine = 0;  // of its first and last record, as given to addLine()
    std::uint64_t lastLine = 0;

    bool isWritten() const { return errorCode == 0 && !failure; }
};

class PartitionQueue;
struct ProducerIdentity;

// Writes records to one topic, in order within each partition, and idempotently if acks is -1 and the cluster grants a
// producer id. Transient failures are retried for the workbench's timeout, and a batch that is too large is split.
// Blocks the workbench's own thread, the only one that may call it.
class TopicProducer {
public:
    // Borrows the workbench. `topic` has partitions, and that of the options among them.
    TopicProducer(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                  std::function<void(const ProducedBatch&)> onBatch);

    // All return false once a batch has failed; no record is accepted after that. Batches stay in flight between
    // calls, so only flush() reports the last ones.
    bool add(NewRecord record);
    // `partition` exists and overrides the options. `line` identifies the record in ProducedBatch.
    bool addLine(NewRecord record, std::optional<std::int32_t> partition, std::uint64_t line);
    bool flush();

private:
    void start();
    // Starts to send what was added. The next records are collected meanwhile.
    void release();
    // One batch of each partition.
    void sendPending();
    void takeResults();
    // Until all that was released is written or has failed. False: a batch has failed.
    bool finishSending();

    Workbench& m_workbench;
    std::string m_topic;
    std::int32_t m_partitionCount;
    ProduceOptions m_options;
    std::function<void(const ProducedBatch&)> m_onBatch;
    std::shared_ptr<const ProducerIdentity> m_identity;  // null before the first record
    std::size_t m_maxBatchBytes = SIZE_MAX;
    std::map<std::int32_t, std::shared_ptr<PartitionQueue>> m_queues;
    std::map<std::int32_t, QFuture<Result<SendResult>>> m_sending;
    std::size_t m_pendingBytes = 0;
    std::int32_t m_stickyPartition;
    bool m_hasFailed = false;
};

}  // namespace brokerscope
