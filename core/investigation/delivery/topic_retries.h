#pragma once

#include "core/investigation/delivery/batch_attempt.h"
#include <array>

namespace brokerscope {

// A record with a failed attempt.
struct RetriedRecord {
    BatchContent::Record content;
    std::vector<std::pair<SharedBatch, std::int32_t>> attempts = {};  // with its position in each
    SharedBatch overtaker = {};
    bool isOrderCertain = false;      // the overtaker's records are younger
    bool isMatchedByContent = false;  // alone: a retry had another timestamp or partition
    bool isIncomplete = false;        // an attempt may be missing
};

// Recognizes retries among the records of a topic, since a client may choose their partition anew. Borrows the records.
// Not thread safe.
class TopicRetries {
public:
    void await(RetriedRecord& record);
    // The awaited record that this one repeats, or null.
    RetriedRecord* take(const BatchAttempt& batch, const BatchContent::Record& record);
    void forget(const RetriedRecord& record);
    bool isEmpty() const { return m_awaited.empty(); }

    // True: it repeats acknowledged records so soon after a failure that the client may have sent a whole request
    // again.
    bool noteAcknowledged(const BatchAttempt& batch, const BatchContent& content);
    // The application repeats itself, so content alone identifies nothing.
    bool hasEqualRecords() const { return m_hasEqualRecords; }

private:
    static constexpr std::size_t kRecentRecords = 127;

    std::multimap<std::pair<std::uint64_t, std::int64_t>, RetriedRecord*> m_awaited;  // by hash and timestamp
    std::array<std::uint64_t, kRecentRecords> m_recent = {};  // hashes, each in the slot of its remainder
    std::int64_t m_retriesUntilMs = -1;
    bool m_hasEqualRecords = false;
};

}  // namespace brokerscope
