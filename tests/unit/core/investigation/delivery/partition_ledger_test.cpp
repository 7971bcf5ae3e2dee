#include "core/investigation/delivery/partition_ledger.h"
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using LedgerFate = BatchVerdict::Fate;
using LedgerOutcome = BatchAttempt::Outcome;

// A partition's true log, and a ledger that sees some of the traffic. A record is its number.
class SimulatedPartition {
public:
    using Records = std::vector<std::uint64_t>;

    SharedBatch send(const Records& records, LedgerOutcome outcome, bool isWritten, std::int32_t sequence = -1) {
        BatchContent content;
        auto batch = std::make_shared<BatchAttempt>();
        for (const std::uint64_t record : records) {
            content.records.push_back({hasEqualValues ? 1 : record, static_cast<std::int64_t>(record)});
            content.hash = content.hash * 1'000'003 + content.records.back().hash;
            batch->crc = static_cast<std::uint32_t>(std::uint64_t{batch->crc} * 1'000'003 + record);
        }
        batch->number = batch->serial = ++m_serial;
        batch->sentMs = batch->doneMs = static_cast<std::int64_t>(m_serial);
        batch->sequence = {sequence < 0 ? -1 : 7, 0, sequence, static_cast<std::int32_t>(records.size())};
        batch->contentHash = content.hash;
        batch->outcome = outcome;
        batch->hasResponse = true;
        if (isWritten) {
            m_batches.push_back({m_serial, std::ssize(log), batch->sequence.count, batch->crc, {}, content.hash});
            log.insert(log.end(), records.begin(), records.end());
        }
        batch->offset = outcome == LedgerOutcome::Acknowledged ? m_batches.back().offset : -1;
        if (isFetchedFirst) {
            fetch();
        }
        if (!isInGap) {
            ledger.addProduced(batch, content);
        }
        return batch;
    }

    void fetch() {
        for (; m_fetched < m_batches.size(); ++m_fetched) {
            ledger.addFetched(m_batches[m_fetched]);
        }
    }

    // Failed records are sent again at any later time, in other batches.
    void playWithFaults(unsigned seed, bool hasGaps) {
        std::mt19937 random(seed);
        Records failed;
        for (std::uint64_t next = 1; next < 300 || !failed.empty();) {
            Records records = random() % 2 == 0 ? std::exchange(failed, {}) : Records();
            std::ranges::sort(records);
            for (auto count = 1 + random() % 5; count > 0; --count) {
                records.push_back(next++);
            }
            const auto fault = random() % 20;
            isInGap = hasGaps && random() % 8 == 0;
            send(records,
                 fault > 2    ? LedgerOutcome::Acknowledged
                 : fault == 2 ? LedgerOutcome::Refused
                              : LedgerOutcome::Unconfirmed,
                 fault == 0 || fault > 2);
            failed.insert(failed.end(), records.begin(), fault > 2 ? records.begin() : records.end());
        }
    }

    std::uint64_t found(LedgerFate fate) const {
        std::uint64_t sum = 0;
        for (const BatchVerdict& verdict : ledger.verdicts()) {
            sum += verdict.fate == fate ? verdict.records : 0;
        }
        return sum;
    }

    std::uint64_t inLog(LedgerFate fate) const {
        std::set<std::uint64_t> seen;
        std::map<LedgerFate, std::set<std::uint64_t>> records;
        for (const std::uint64_t record : log) {
            if (!seen.insert(record).second) {
                records[LedgerFate::Duplicated].insert(record);
            } else if (record != *seen.rbegin()) {
                records[LedgerFate::Reordered].insert(record);
            }
        }
        return records[fate].size();
    }

    TopicRetries retries;
    PartitionLedger ledger{retries};
    Records log;
    bool hasEqualValues = false;
    bool isFetchedFirst = false;
    bool isInGap = false;

private:
    std::vector<FetchedBatch> m_batches;
    std::size_t m_fetched = 0;
    std::uint64_t m_serial = 0;
};

TEST(PartitionLedger, CountsTheCopiesThatAllRecordsOfABatchHave) {
    for (const auto& [first, copies] : {std::pair{SimulatedPartition::Records{1, 2}, 3U}, {{1}, 0U}}) {
        SimulatedPartition partition;
        partition.send(first, LedgerOutcome::Unconfirmed, true);
        partition.send({1, 2}, LedgerOutcome::Unconfirmed, true);
        partition.send({1, 2}, LedgerOutcome::Acknowledged, true);
        partition.fetch();
        EXPECT_THAT(partition.ledger.verdicts(),
                    ::testing::Contains(::testing::AllOf(::testing::Field(&BatchVerdict::fate, LedgerFate::Duplicated),
                                                         ::testing::Field(&BatchVerdict::copies, copies))));
    }
}

TEST(PartitionLedger, NeverClaimsMoreThanTheLogHolds) {
    for (unsigned seed = 0; seed < 200; ++seed) {
        SCOPED_TRACE(seed);
        SimulatedPartition partition;
        partition.hasEqualValues = seed % 3 == 0;
        partition.isFetchedFirst = seed % 5 == 0;
        partition.playWithFaults(seed, seed % 2 == 0);
        EXPECT_LE(partition.found(LedgerFate::Duplicated), partition.inLog(LedgerFate::Duplicated));
        EXPECT_EQ(partition.found(LedgerFate::Discarded) + partition.found(LedgerFate::Overwritten) +
                      partition.found(LedgerFate::MayBeOverwritten),
                  0U);
        if (seed % 2 != 0) {
            EXPECT_GE(partition.found(LedgerFate::Duplicated) + partition.found(LedgerFate::MayBeDuplicated),
                      partition.inLog(LedgerFate::Duplicated));
            partition.fetch();
            EXPECT_EQ(partition.found(LedgerFate::Duplicated), partition.inLog(LedgerFate::Duplicated));
            EXPECT_LE(partition.found(LedgerFate::Reordered), partition.inLog(LedgerFate::Reordered));
        }
    }
}

TEST(PartitionLedger, EqualRecordsOfTheApplicationAreNoDuplicate) {
    SimulatedPartition partition;
    partition.hasEqualValues = true;
    partition.send({1}, LedgerOutcome::Acknowledged, true);
    partition.send({1}, LedgerOutcome::Acknowledged, true);
    partition.send({2}, LedgerOutcome::Unconfirmed, true);
    partition.send({3}, LedgerOutcome::Acknowledged, true);
    partition.fetch();
    EXPECT_THAT(partition.ledger.verdicts(), ::testing::IsEmpty());
}

TEST(PartitionLedger, AReusedSequenceIsALossOnlyOnceTheLogShowsIt) {
    for (const bool isFirstWritten : {false, true}) {
        SimulatedPartition partition;
        partition.send({1}, LedgerOutcome::Unconfirmed, isFirstWritten, 0);
        partition.send({2}, LedgerOutcome::Acknowledged, !isFirstWritten, 0);
        partition.send({1}, LedgerOutcome::Acknowledged, true, 1);
        EXPECT_EQ(partition.found(LedgerFate::MayBeDiscarded), 1U);
        EXPECT_EQ(partition.found(LedgerFate::Discarded), 0U);
        partition.fetch();
        EXPECT_EQ(partition.found(LedgerFate::MayBeDiscarded), 0U);
        EXPECT_EQ(partition.found(LedgerFate::Discarded), isFirstWritten ? 1U : 0U);
        EXPECT_EQ(partition.found(LedgerFate::Duplicated), isFirstWritten ? 1U : 0U);
    }
}

TEST(PartitionLedger, TrimmingFreesEverythingAndInventsNothing) {
    SimulatedPartition partition;
    partition.isFetchedFirst = true;
    partition.playWithFaults(1, false);
    std::map<LedgerFate, std::uint64_t> settled;
    while (partition.ledger.size() > 0) {
        for (const BatchVerdict& verdict : partition.ledger.trim()) {
            settled[verdict.fate] += verdict.records;
        }
    }
    EXPECT_GT(settled[LedgerFate::Duplicated], 0U);
    EXPECT_EQ(settled[LedgerFate::Duplicated], partition.inLog(LedgerFate::Duplicated));
}

}  // namespace
}  // namespace brokerscope
