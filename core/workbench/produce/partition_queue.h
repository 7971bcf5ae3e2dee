#pragma once

#include "core/workbench/produce/producer_requests.h"

#include <QDeadlineTimer>

namespace brokerscope {

enum class ProduceStep : std::uint8_t {
    Report,          // the batch is written or has failed, and has left the queue
    Resend,          // at once: the batch has changed
    Retry,           // after a backoff, with fresh metadata
    RenewProducerId  // setIdentity(), then retry
};

// The unacknowledged records of one partition, and what follows each attempt to write them. Only the first batch is
// retried. Those that were sent behind it, its followers, keep their records and sequence numbers until it is their
// turn, so the broker drops what it has twice. No I/O.
class PartitionQueue {
public:
    // Gives the broker's producer.id.expiration.ms, if that can be read. Called only for a batch that was resent,
    // from complete(), which waits for it.
    using ExpirationSource = std::function<std::optional<std::chrono::milliseconds>()>;

    // A batch is retried for `retryTimeout` from its first failure.
    PartitionQueue(ProducerIdentity identity, std::size_t maxBatchBytes, std::chrono::milliseconds retryTimeout,
                   ExpirationSource expiration);

    // Added records wait for release(), so that they do not change a batch between two attempts. Returns the
    // record's maxSize(), the unit of all sizes here.
    std::size_t add(NewRecord&& record, std::uint64_t line);
    void release();                                     // only while it is empty
    bool isEmpty() const { return m_records.empty(); }  // of released records
    std::size_t addedBytes() const { return m_addedBytes; }
    std::size_t bytes() const { return m_releasedBytes + m_followerBytes + m_addedBytes; }
    bool isRetrying() const { return m_retryDeadline.has_value(); }
    void setIdentity(ProducerIdentity identity);
    void stopRetrying() { m_retryDeadline.emplace(0); }  // the present batch

    // The next attempt: as many records as fit, and at least one. The queue is not empty.
    ByteBuffer batch(CompressionType compression);
    // Takes the result of that attempt, or why none was made, and fills it in for Report. A failure empties the queue.
    ProduceStep complete(ProducedBatch& result, bool wasSent);

    // While the first batch is in flight: whether the added records may follow it, and their batch.
    bool mayAddFollower() const;
    ByteBuffer addFollower(CompressionType compression);
    // After the first batch is written, its follower in flight becomes the first. False: there is none.
    bool promoteFollower();
    // Before complete() with a failure: the result of each follower in flight, in order. They are sent again later.
    void settleFollower(const ProducedBatch& result, bool wasSent);
    std::size_t nextBatchBytes() const;  // an upper bound for batch()

private:
    struct Follower {
        std::vector<NewRecord> records;
        std::vector<std::uint64_t> lines;
        std::size_t bytes = 0;
        std::int64_t producerId = -1;
        bool isInFlight = true;
        std::string uncertainCause = {};  // empty: it is not in the log
    };

    void failFollowers(ProducedBatch& result);
    void chooseBatch();
    bool mayRetry();
    void noteTimestamps();
    std::string whyProducerMayBeForgotten() const;  // empty: the broker still knows it
    void finish(ProducedBatch& result);

    ProducerIdentity m_identity;  // with the sequence number of the first record
    std::size_t m_maxBatchBytes;
    std::chrono::milliseconds m_retryTimeout;
    ExpirationSource m_expiration;
    std::optional<QDeadlineTimer> m_retryDeadline;
    std::vector<NewRecord> m_records;
    std::vector<std::uint64_t> m_lines;
    std::vector<NewRecord> m_addedRecords;
    std::vector<std::uint64_t> m_addedLines;
    std::size_t m_releasedBytes = 0;
    std::size_t m_addedBytes = 0;
    std::size_t m_batchCount = 0;  // 0: not chosen yet
    std::size_t m_batchBytes = 0;  // an upper bound, before compression
    // The first records may be in the log already: how many, why, and under which producer id.
    std::size_t m_uncertainCount = 0;
    std::string m_uncertainCause;
    std::int64_t m_uncertainProducerId = -1;
    std::int64_t m_oldestUncertainMs = INT64_MAX;  // of the timestamps that the input gave to records in flight
    bool m_followsLoss = false;
    std::vector<Follower> m_followers;
    std::size_t m_followerBytes = 0;
    bool m_wasFollower = false;  // the attempt in flight
};

}  // namespace brokerscope
