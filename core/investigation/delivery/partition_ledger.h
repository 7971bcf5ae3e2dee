#pragma once

#include "core/investigation/delivery/batch_attempt.h"
#include "core/investigation/delivery/topic_retries.h"
#include <deque>
#include <functional>
#include <map>
#include <set>

namespace brokerscope {

// What became of some records of a batch, unless they were simply written once.
struct BatchVerdict {
    enum class Fate : std::uint8_t {
        Discarded,         // acknowledged, but the broker took them for a retry of `other`
        MayBeDiscarded,    // the same, if `other` was written
        Overwritten,       // acknowledged, but the same log has other records at their offset
        MayBeOverwritten,  // the same, unless that is another cluster or a recreated topic
        MayBeTruncated,    // acknowledged behind an offset that was overwritten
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
    std::size_t copies = 0;   // of Duplicated, with the first; 0: at least two

    bool isLoss() const { return fate <= Fate::MayBeTruncated; }  // proven or not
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

    // Borrows `retries`. The ledgers that share it refer to each other, so they must be destroyed together.
    explicit PartitionLedger(TopicRetries& retries) : m_retries(retries) {}
    PartitionLedger(const PartitionLedger&) = delete;
    PartitionLedger& operator=(const PartitionLedger&) = delete;

    Added addProduced(const SharedBatch& batch, const BatchContent& content);
    // The broker's own response to the latest batch, as the proxy saw it.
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
    using Placements = std::map<const BatchAttempt*, std::int64_t>;
    using Claims = std::set<std::pair<std::int32_t, std::int64_t>>;  // partitions and offsets of fetched batches
    // The acknowledged record of a connection that was first sent last.
    struct Newest {
        SharedBatch origin;
        SharedBatch batch;
        std::int64_t timestamp = -1;
    };

    void followRecords(const SharedBatch& batch, const BatchContent& content, Added& added);
    void findOvertaker(RetriedRecord& record) const;
    static void addAttempt(RetriedRecord& record, const SharedBatch& batch, std::int32_t position, Added& added);
    static BatchVerdict withoutRescued(BatchVerdict verdict);
    std::int64_t lastUnseenOffset() const;
    SharedBatch earlierRetryOf(const BatchAttempt& failed) const;
    void checkSequence(const SharedBatch& batch);
    void checkRepetition(const SharedBatch& batch, const BatchContent& content);
    void addWritten(const SharedBatch& batch, Added& added);
    void checkReplaced(const SharedBatch& batch);
    void suspectLoss(BatchVerdict verdict);
    bool isSuspectedLost(const BatchAttempt& batch) const;
    void withdrawLoss(const FetchedBatch& fetched);
    void checkOverlapped(const FetchedBatch& fetched);
    bool confirm(const SharedBatch& written, const FetchedBatch& fetched);
    void suspect(BatchVerdict verdict);
    std::int64_t placeOf(const BatchAttempt& batch, Claims& claimed) const;
    std::vector<BatchVerdict> judge(const RetriedRecord& record, const Placements& places,
                                    std::int64_t unseenOffset) const;
    std::vector<BatchVerdict> verdictsOf(std::size_t records, std::size_t suspects) const;

    TopicRetries& m_retries;
    std::map<std::int64_t, SharedBatch> m_written;   // by offset
    std::map<std::int64_t, FetchedBatch> m_fetched;  // those that are not in m_written
    std::deque<RetriedRecord> m_records;
    std::map<std::uint64_t, BatchVerdict> m_suspects;      // about whole batches, by serial
    std::map<SequenceKey, SharedBatch> m_failedSequences;  // until that or a later one is acknowledged
    std::multimap<std::int64_t, SharedBatch> m_lost;       // suspects, by their acknowledged offset
    std::map<std::int64_t, SequenceKey> m_lastSequences;   // the highest that was written, by producer id
    std::map<ConnectionId, Newest> m_newest;
    std::map<std::string, std::int64_t> m_consumers;
    SharedBatch m_latest;
    bool m_wasCutBack = false;  // perhaps; then the order of offsets no longer places a batch
};

}  // namespace brokerscope
