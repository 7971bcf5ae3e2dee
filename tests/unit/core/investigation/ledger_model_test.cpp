#include "core/investigation/delivery/partition_ledger.h"

#include <gtest/gtest.h>
#include <random>

namespace brokerscope {
namespace {

// A partition with one producer that retries whole batches, and a ledger that sees its traffic. A record is its number.
class ModelPartition {
public:
    explicit ModelPartition(unsigned seed)
        : m_random(seed), m_isIdempotent(seed % 2 == 0), m_recompresses(seed % 3 == 0), m_hasTopicId(seed % 5 != 0) {}

    void step() {
        const auto action = m_random() % 20;
        if (action == 0 && !m_log.empty()) {
            m_log.resize(m_log.size() - 1 - m_random() % std::min<std::size_t>(m_log.size(), 3));
            m_fetched = std::min(m_fetched, m_log.size());
        } else if (action < 3) {
            fetch();
        }
        const Batch batch{m_nextRecord, static_cast<std::int32_t>(1 + m_random() % 6)};
        m_nextRecord += batch.count;
        const auto fault = m_random() % 12;
        const bool isWrittenFirst = fault <= 1;
        if (fault <= 2) {
            // 0: the response is lost; 1: it comes too late for the client; 2: the request is lost.
            const std::int64_t offset = isWrittenFirst ? append(batch) : -1;
            send(batch, fault == 1 ? offset : -1);
        }
        const bool hasExpired = m_random() % 2 == 0;
        const bool isDiscarded = isWrittenFirst && m_isIdempotent && !hasExpired;
        send(batch, isDiscarded ? m_log.back().offset : append(batch));
        m_acknowledged.push_back(batch);
    }

    // From the start, as a new consumer does.
    void fetchAll() {
        m_fetched = 0;
        fetch();
    }

    void expectNoContradiction(bool isAllFetched) const {
        std::map<BatchVerdict::Fate, std::uint64_t> found;
        std::uint64_t possiblyLost = 0;
        for (const BatchVerdict& verdict : m_ledger.verdicts()) {
            found[verdict.fate] += verdict.records;
            possiblyLost += verdict.isLoss() ? verdict.records : 0;
        }
        std::uint64_t lost = 0;
        std::uint64_t duplicated = 0;
        for (const Batch& batch : m_acknowledged) {
            const auto copies = std::ranges::count(m_log, batch.first, &Batch::first);
            lost += copies == 0 ? static_cast<std::uint64_t>(batch.count) : 0;
            duplicated += copies > 1 ? static_cast<std::uint64_t>(batch.count) : 0;
        }
        EXPECT_LE(found[BatchVerdict::Fate::Discarded] + found[BatchVerdict::Fate::Overwritten], lost);
        EXPECT_LE(found[BatchVerdict::Fate::Duplicated], duplicated);
        if (isAllFetched) {
            EXPECT_GE(possiblyLost, lost);
            EXPECT_GE(found[BatchVerdict::Fate::Duplicated] + found[BatchVerdict::Fate::MayBeDuplicated], duplicated);
        }
    }

private:
    struct Batch {
        std::int32_t first = 0;
        std::int32_t count = 0;
        std::int64_t offset = -1;
    };

    std::int64_t append(Batch batch) {
        batch.offset = m_log.empty() ? 0 : m_log.back().offset + m_log.back().count;
        return m_log.emplace_back(batch).offset;
    }

    Uuid topicId() const { return m_hasTopicId ? Uuid::fromBytes(asBytes("0123456789abcdef")) : Uuid(); }

    // `offset` is that of the response; -1: there is none.
    void send(const Batch& batch, std::int64_t offset) {
        BatchContent content{.records = {}, .hash = static_cast<std::uint64_t>(batch.first)};
        for (std::int32_t record = batch.first; record < batch.first + batch.count; ++record) {
            content.records.push_back({static_cast<std::uint64_t>(record), record});
        }
        auto attempt = std::make_shared<BatchAttempt>();
        attempt->number = attempt->serial = ++m_serial;
        attempt->sentMs = static_cast<std::int64_t>(m_serial) * 2'000;
        attempt->doneMs = attempt->sentMs + 1'500;
        attempt->connection = ConnectionId{m_connection};
        attempt->topicId = topicId();
        attempt->sequence = {m_isIdempotent ? 7 : -1, 0, m_isIdempotent ? batch.first : -1, batch.count};
        attempt->crc = static_cast<std::uint32_t>(batch.first);
        attempt->contentHash = content.hash;
        attempt->maxTimestamp = batch.first;
        attempt->offset = offset;
        attempt->hasResponse = offset >= 0;
        attempt->outcome = offset >= 0 ? BatchAttempt::Outcome::Acknowledged : BatchAttempt::Outcome::Unconfirmed;
        m_connection += offset < 0 ? 1 : 0;
        m_ledger.addProduced(attempt, content);
    }

    void fetch() {
        for (; m_fetched < m_log.size(); ++m_fetched) {
            const Batch& batch = m_log[m_fetched];
            const auto crc = static_cast<std::uint32_t>(m_recompresses ? ~batch.first : batch.first);
            FetchedBatch fetched{++m_serial, batch.offset, batch.count, crc, topicId()};
            fetched.maxTimestamp = batch.first;
            if (m_ledger.needsContent(fetched)) {
                fetched.contentHash = batch.first;
            }
            m_ledger.addFetched(fetched);
        }
    }

    std::mt19937 m_random;
    bool m_isIdempotent;
    bool m_recompresses;
    bool m_hasTopicId;
    TopicRetries m_retries;
    PartitionLedger m_ledger{m_retries};
    std::vector<Batch> m_log;
    std::vector<Batch> m_acknowledged;
    std::size_t m_fetched = 0;
    std::int32_t m_nextRecord = 1;
    std::uint32_t m_connection = 1;
    std::uint64_t m_serial = 0;
};

TEST(LedgerModel, TruncationsRetriesRecompressionAndExpiryAreNeverContradicted) {
    for (unsigned seed = 0; seed < 600 && !HasFailure(); ++seed) {
        SCOPED_TRACE(seed);
        ModelPartition partition(seed);
        for (unsigned step = 0; step < 5 + seed / 10; ++step) {
            partition.step();
        }
        partition.expectNoContradiction(false);
        partition.fetchAll();
        partition.expectNoContradiction(true);
    }
}

}  // namespace
}  // namespace brokerscope
