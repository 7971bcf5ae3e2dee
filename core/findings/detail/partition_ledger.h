#pragma once

#include "core/findings/detail/batch_attempt.h"
#include <deque>
#include <functional>
#include <map>
#include <set>

namespace brokerscope {

using SharedBatch = std::shared_ptr<BatchAttempt>;

// What became of some records of a batch, unless they were simply written once.
struct BatchVerdict {
    enum class Fate : std::uint8_t {
        Discarded,         // acknowledged, but the broker took them for a retry of `other`
        MayBeDiscarded,    // the same, if `other` was written
        Overwritten,       // acknowledged, but the same log has other records at their offset
        MayBeOverwritten,  // the same, unless that is another cluster or a recreated topic
        Duplicated,        // `other` wrote them first
        MayBeDuplicated,
        Reordered,  // behind `other`
        MayBeReordered,
        Resent,  // in `other`
        Refused,
        Unknown,
        SequenceGap,
        ExplainedGap
    };

    Fate fate = Fate::Unknown;
    SharedBatch batch = {};
    SharedBatch other = {};
    std::int64_t offset = -1;  // of Duplicated: the first copy
    std::uint64_t records = 0;
    std::uint64_t fetch = 0;  // the exchange that proves it; 0: none does
};

// A Fetch that brought a batch to a consumer for the first time.
struct BatchDelivery {
    std::string consumer;
    std::uint64_t number = 0;
    std::int64_t sentMs = 0;
    std::int64_t doneMs = 0;
    std::int64_t minBytes = -1;
    std::int64_t maxWaitMs = -1;
    bool readsCommitted = false;
};

// A batch in a Fetch response.
struct FetchedBatch {
    std::uint64_t number = 0;
    std::int64_t offset = -1;
    std::int32_t count = 0;  // of offsets
    std::uint32_t crc = 0;
    Uuid topicId = {};                              // zero: unknown, or the proxy altered the response
    std::optional<std::uint64_t> contentHash = {};  // nothing: it was not needed, or records were compacted away
    std::vector<BatchDelivery> deliveries = {};
};

// Follows the batches of one partition by content and offset. Only records with a failed attempt are followed singly,
// because a client may regroup them. Evidence arrives in any order, so verdicts are derived on demand. Not thread safe.
class PartitionLedger {
public:
    struct Added {
        SharedBatch retried = {};  // an unconfirmed batch whose records it repeats
        bool isHarmless = false;   // that one is known not to be written
        bool isRepeatedAck = false;
        std::vector<BatchDelivery> deliveries = {};  // that came before its acknowledgement
    };

    Added addProduced(const SharedBatch& batch, const BatchContent& content);
    // What the broker told the proxy about the latest batch.
    void addBrokerSide(const BatchAttempt& forwarded);
    // Whether addFetched() has a use for its content hash.
    bool needsContent(const FetchedBatch& fetched) const;
    // Returns the acknowledged batch that it is, or null.
    SharedBatch addFetched(const FetchedBatch& fetched);
    // False: that consumer has had this offset before.
    bool advanceConsumer(const std::string& consumer, std::int64_t offset);

    std::vector<BatchVerdict> verdicts() const { return verdictsOf(m_records.size(), m_suspects.size()); }
    std::size_t size() const { return m_written.size() + m_fetched.size() + m_records.size() + m_suspects.size(); }
    // Forgets the older half of everything, and returns the final verdicts on that.
    std::vector<BatchVerdict> trim();

private:
    using Order = std::pair<std::int64_t, std::uint64_t>;
    using Placements = std::map<const BatchAttempt*, std::int64_t>;
    struct RetriedRecord {
        BatchContent::Record content;
        std::vector<std::pair<SharedBatch, std::int32_t>> attempts = {};  // with its position in each
        SharedBatch overtaker = {};
        bool isRestamped = false;
        bool isIncomplete = false;  // an attempt may be missing
    };

    RetriedRecord* takeRetried(const BatchAttempt& batch, const BatchContent::Record& record);
    void followRecords(const SharedBatch& batch, const BatchContent& content, Added& added);
    SharedBatch overtakerOf(const RetriedRecord& record) const;
    SharedBatch earlierRetryOf(const BatchAttempt& failed) const;
    void checkSequence(const SharedBatch& batch);
    void checkRepetition(const SharedBatch& batch);
    void addWritten(const SharedBatch& batch, Added& added);
    bool confirm(const SharedBatch& written, const FetchedBatch& fetched);
    void suspect(BatchVerdict verdict);
    std::int64_t placeOf(const BatchAttempt& batch, std::set<std::int64_t>& claimed) const;
    std::vector<BatchVerdict> judge(const RetriedRecord& record, const Placements& places) const;
    std::vector<BatchVerdict> verdictsOf(std::size_t records, std::size_t suspects) const;

    std::map<std::int64_t, SharedBatch> m_written;   // by offset
    std::map<std::int64_t, FetchedBatch> m_fetched;  // those that are not in m_written
    std::deque<RetriedRecord> m_records;
    std::multimap<std::pair<std::uint64_t, std::int64_t>, RetriedRecord*> m_awaitingRetry;  // by hash and timestamp
    std::map<std::uint64_t, BatchVerdict> m_suspects;      // about whole batches, by serial
    std::map<SequenceKey, SharedBatch> m_failedSequences;  // until that or a later one is acknowledged
    std::map<ConnectionId, std::pair<Order, SharedBatch>>
        m_newest;  // acknowledged, by when its records were first sent
    std::map<std::string, std::int64_t> m_consumers;
    SharedBatch m_latest;
    bool m_hasEqualBatches = false;  // the application repeats itself, so content alone identifies nothing
};

}  // namespace brokerscope
