#include "core/investigation/group_assessment.h"
#include "core/investigation/investigation.h"
#include "core/records/batch_crc.h"
#include "tests/support/temporary_path.h"
#include "tests/unit/core/storage/consumer_offsets/group_log.h"

#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope::testing {
namespace {

using ::testing::IsEmpty;

class TransactionsInSegments : public ::testing::Test {
protected:
    static constexpr std::int64_t kProducer = 7;

    void TearDown() override { std::filesystem::remove_all(m_folder); }

    static std::int64_t timeOfSecond(std::int64_t second) { return 1'800'000'000'000 + second * 1000; }

    void commit(const std::string& group, std::int64_t second, bool isTransactional, int partition = 0) {
        const ByteBuffer value =
            FieldBytes().int16(3).int64(second).int32(-1).classicString("").int64(timeOfSecond(second)).take();
        const std::vector<WrittenRecord> records{{offsetKey(group, "views", 0), value},
                                                 {offsetKey(group, "views", 1), value}};
        append(isTransactional ? inTransaction(kProducer, records)
                               : WrittenBatch{.records = records, .lastOffsetDelta = {}},
               second, partition);
    }

    void append(WrittenBatch batch, std::int64_t second, int partition = 0) {
        batch.timestamp = timeOfSecond(second);
        ByteBuffer bytes = batch.at(m_ends[partition]);
        m_ends[partition] += std::ssize(batch.records);
        BatchEntry entry;
        BatchIterator(bytes).next(entry);
        const ByteBuffer crc = FieldBytes().int32(checkCrc(entry).value_or(CrcCheck()).computed).take();
        std::ranges::copy(crc, bytes.begin() + BatchHeader::kCrcAt);
        const std::filesystem::path folder = m_folder / ("__consumer_offsets-" + std::to_string(partition));
        std::filesystem::create_directories(folder);
        std::ofstream(folder / "00000000000000000000.log", std::ios::binary | std::ios::app) << asText(bytes);
    }

    std::vector<Finding> blocked() {
        Investigation investigation(SchemaRegistry::embedded(), {.files = classifyFiles({m_folder.string()}, {})},
                                    {.goal = InvestigationGoal::Views});
        investigation.run({});
        const SharedSnapshot snapshot = investigation.finish();
        for (const GroupHealth& health : assessGroups(*snapshot, std::nullopt)) {
            m_verdicts[health.listing.group] = health.verdict;
        }
        std::vector<Finding> findings = *snapshot->findings;
        std::erase_if(findings, [](const Finding& one) { return one.code != "BLOCKED_BY_TRANSACTION"; });
        return findings;
    }

    std::filesystem::path m_folder = temporaryPath("segment-transactions");
    std::map<int, std::int64_t> m_ends;  // by partition
    std::map<std::string, LagState> m_verdicts;
};

TEST_F(TransactionsInSegments, OneThatLastsBlocksAGroupThatHasNothingElse) {
    commit("busy", 0, false);
    commit("scoring", 1, true);
    commit("busy", 121, false);
    const std::vector<Finding> findings = blocked();
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings[0].severity, Severity::Warning);
    EXPECT_EQ(findings[0].count, 1U);
    EXPECT_EQ(findings[0].message, "An open transaction of producer id 7 has held a commit of group scoring for 2 min. "
                                   "Compaction of __consumer_offsets-0 has stopped, and cannot pass offset 2");
    EXPECT_EQ(m_verdicts.at("scoring"), LagState::Blocked);
    EXPECT_NE(m_verdicts.at("busy"), LagState::Blocked);

    append(markerBatch(kProducer, false), 122);
    EXPECT_THAT(blocked(), IsEmpty());
}

TEST_F(TransactionsInSegments, AShortOneAtTheEndIsNothing) {
    commit("scoring", 0, true);
    append(markerBatch(kProducer, true), 0);
    commit("scoring", 300, true);
    commit("busy", 302, false);
    EXPECT_THAT(blocked(), IsEmpty());
}

TEST_F(TransactionsInSegments, MissingOffsetsMayHaveHadItsMarker) {
    commit("scoring", 0, true);
    m_ends[0] += 10;
    commit("busy", 300, false);
    EXPECT_THAT(blocked(), IsEmpty());
}

TEST_F(TransactionsInSegments, LaterRecordsOfAnotherPartitionGiveOnlyANote) {
    commit("scoring", 0, true);
    commit("busy", 300, false, 1);
    const std::vector<Finding> findings = blocked();
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings[0].severity, Severity::Note);
    EXPECT_EQ(m_verdicts.at("scoring"), LagState::Unknown);
}

}  // namespace
}  // namespace brokerscope::testing
