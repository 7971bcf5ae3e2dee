#pragma once

#include "core/workbench/await_result.h"
#include "core/workbench/produce/partition_queue.h"
#include <deque>
#include <map>

namespace brokerscope {

// The sending half of a TopicProducer. It takes one batch from each partition of a broker and sends them together.
// While a broker has not responded, its partitions collect records, and only a large amount is sent behind. So batches
// grow with the load, and a slow or throttling broker delays no other. For the workbench's own thread.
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

    void setThrottleHandler(TopicProducer::ThrottleHandler handler) { m_onThrottle = std::move(handler); }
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
        std::int32_t sentTo = -1;  // the broker that has its batches in flight
        State state = State::Ready;
        std::optional<PartitionQueue> queue = {};  // from its first record on
    };
    struct Request {
        std::vector<std::int32_t> partitions;
        QFuture<Result<SendResult>> result;
        // Once it has ended.
        bool hasEnded = false;
        bool wasSent = false;
        bool isFinal = false;                                // a failure is not retried
        std::map<std::int32_t, ProducedBatch> batches = {};  // by partition
    };
    struct Broker {
        std::deque<Request> requests;  // oldest first
        std::size_t maxRequests = 1;
        std::optional<QDeadlineTimer> throttle;
        std::int32_t nextPartition = 0;  // so that each gets its turn

        bool hasRoom() const;
    };

    void adopt(const TopicInfo* topic);
    std::optional<std::chrono::milliseconds> producerExpiration(std::int32_t brokerId);  // the first call blocks
    void startRefresh();
    void takeRefresh();
    void takeResponses();
    void readResponse(std::int32_t brokerId, Request& request);
    static void giveUp(Request& request, const Error& reason);
    void completeEnded(Broker& broker);
    void completeFirst(Broker& broker);
    std::size_t sendableBytes(std::int32_t partition) const;
    void sendReady();
    void sendTo(std::int32_t brokerId, std::vector<std::int32_t> partitions);
    void refuse(std::int32_t partition, std::int16_t errorCode, const std::string& reason);
    ProduceStep complete(ProducedBatch result, bool wasSent);

    Workbench& m_workbench;
    std::string m_topic;
    ProduceOptions m_options;
    std::function<void(const ProducedBatch&)> m_onBatch;
    std::optional<ProducerIdentity> m_identity;  // absent before the first record
    std::size_t m_maxBatchBytes = SIZE_MAX;
    std::vector<Partition> m_partitions;
    std::map<std::int32_t, Broker> m_brokers;
    std::map<std::int32_t, std::optional<std::chrono::milliseconds>> m_expirations;  // by broker
    TopicProducer::ThrottleHandler m_onThrottle;
    std::size_t m_bufferedBytes = 0;
    bool m_mayHaveReady = false;  // spares poll() a pass over all partitions
    bool m_isTopicListed = true;
    bool m_hasFailed = false;
    std::optional<QDeadlineTimer> m_backoff;  // while a partition is BackingOff
    std::optional<QFuture<Result<ClusterView>>> m_refresh;
    std::optional<FutureWaiter> m_refreshWaiter;  // of m_refresh
    QDeadlineTimer m_metadataExpiry;
};

}  // namespace brokerscope
