#pragma once

#include "core/workbench/topics/detail/partition_queue.h"

namespace brokerscope {

// The sending half of a TopicProducer. It takes one batch from each partition of a broker and sends them together.
// While a broker has not responded, its partitions collect records, so batches grow with the load and a slow broker
// delays no other. For the workbench's own thread.
class ProduceSender {
public:
    // Borrows the workbench.
    ProduceSender(Workbench& workbench, const TopicInfo& topic, ProduceOptions options,
                  std::function<void(const ProducedBatch&)> onBatch);

    std::int32_t partitionCount() const { return static_cast<std::int32_t>(m_partitions.size()); }
    // It has a leader, and its last attempt has not failed.
    bool isAvailable(std::int32_t partition) const;
    // By NewRecord::maxSize(): of the records that wait for the partition's next batch, and of all unreported ones.
    std::size_t waitingBytes(std::int32_t partition) const;
    std::size_t bufferedBytes() const { return m_bufferedBytes; }
    bool hasFailed() const { return m_hasFailed; }

    // Before add(). The first call blocks, for a producer id.
    void start();
    void add(NewRecord&& record, std::int32_t partition, std::uint64_t line);
    // Reports the responses that have arrived and sends what can be sent, without waiting for a response.
    void poll();
    // Reports every remaining record as failed.
    void abandon(const Error& reason);

    bool isMetadataStale() const { return m_metadataExpiry.hasExpired(); }
    // Waits for the new metadata no longer than `maxWait`; poll() takes it later.
    void refreshMetadata(std::chrono::milliseconds maxWait);

private:
    enum class State : std::uint8_t { Ready, InFlight, BackingOff, AwaitingMetadata };
    struct Partition {
        std::int32_t leader = -1;
        State state = State::Ready;
        std::optional<PartitionQueue> queue = {};  // from its first record on
    };
    struct Request {
        std::int32_t broker = -1;
        std::vector<std::int32_t> partitions;
        QFuture<Result<SendResult>> result;
    };

    void adopt(const TopicInfo* topic);
    void startRefresh();
    void takeRefresh();
    void takeResponses();
    void takeResponse(const Request& request);
    void sendReady();
    void sendTo(std::int32_t broker, const std::vector<std::int32_t>& partitions);
    void refuse(std::int32_t partition, std::int16_t errorCode, const std::string& reason);
    ProduceStep complete(ProducedBatch result, bool wasSent);

    Workbench& m_workbench;
    std::string m_topic;
    ProduceOptions m_options;
    std::function<void(const ProducedBatch&)> m_onBatch;
    std::optional<ProducerIdentity> m_identity;  // absent before the first record
    std::size_t m_maxBatchBytes = SIZE_MAX;
    std::vector<Partition> m_partitions;
    std::vector<Request> m_requests;
    std::size_t m_bufferedBytes = 0;
    bool m_mayHaveReady = false;  // spares poll() a pass over all partitions
    bool m_isTopicListed = true;
    bool m_hasFailed = false;
    std::optional<QDeadlineTimer> m_backoff;  // while a partition is BackingOff
    std::optional<QFuture<Result<ClusterView>>> m_refresh;
    QDeadlineTimer m_metadataExpiry;
};

}  // namespace brokerscope
