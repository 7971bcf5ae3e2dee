#include "tests/unit/app/cli/cli_run.h"
#include "tests/unit/core/workbench/topics/written_topic.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::ElementsAre;

class OffsetsInfo : public ::testing::Test {
protected:
    void write(const WrittenBatch& batch) {
        m_logs.write("__consumer_offsets-18", sealed(batch, m_offset));
        m_offset += std::ssize(batch.records);
    }
    void writeRecords(std::vector<WrittenRecord> records) {
        WrittenBatch batch;
        batch.records = std::move(records);
        write(batch);
    }
    CliRun run(std::vector<std::string> options) const {
        options.insert(options.begin(), {"offsets", "--file", m_logs.path()});
        return runBscope(options);
    }
    std::vector<std::string> lines(const std::string& filter = "") const {
        std::vector<std::string> all;
        for (const auto& record : objectsOf(run({"--format", "json", "--filter", filter}))) {
            all.push_back(record.at("info"));
        }
        return all;
    }
    static WrittenRecord commit(std::int64_t offset) { return commitRecord("g", "t", 0, offset); }
    static WrittenRecord generation(int number, const std::vector<std::string>& members) {
        FieldBytes value;
        value.int16(0)
            .classicString("consumer")
            .int32(number)
            .classicString("range")
            .classicString(members.front())
            .int32(std::ssize(members));
        for (const std::string& member : members) {
            value.classicString(member).classicString("").classicString("/h").int32(1000).classicBytes("").classicBytes(
                "");
        }
        return {groupKey(2, "g"), value.take()};
    }

    WrittenLogs m_logs{"offsets-info"};
    std::int64_t m_offset = 0;
};

TEST_F(OffsetsInfo, CommitsShowThePreviousOffsetOnlyWhereItIsKnown) {
    writeRecords({commit(10),
                  commitRecord("other", "t", 0, 3),
                  commit(20),
                  commit(20),
                  commit(5),
                  {offsetKey("g", "t", 0), std::nullopt},
                  commit(7)});
    ++m_offset;
    writeRecords({commit(9)});
    EXPECT_THAT(lines(),
                ElementsAre("t-0: 10", "t-0: 3", "t-0: 10 → 20", "t-0: 20, unchanged", "t-0: 20 → 5, back by 15, reset",
                            "Offset of t-0 deleted; it was 5", "t-0: 7", "t-0: 9"));
    EXPECT_THAT(lines("offset:2"), ElementsAre("t-0: 10 → 20"));
}

TEST_F(OffsetsInfo, AStateThatCompactionMayHaveThinnedIsDoubtful) {
    writeRecords({generation(1, {"a"})});
    m_offset += 5;
    writeRecords({commit(10), commit(20), commit(30)});
    const auto stateAt = [this](const std::string& moment) {
        return objectsOf(run({"--state", "--at", moment, "--format", "json"})).at(0);
    };
    EXPECT_EQ(stateAt("18:0").at("doubtful"), 0);
    EXPECT_EQ(stateAt("18:3").at("doubtful"), 1);
    EXPECT_EQ(stateAt("18:3").at("doubtfulFacts").at("offsets"), "18:1-5");
    EXPECT_EQ(stateAt("18:7").at("doubtful"), 0);
    EXPECT_THAT(run({"--state", "--at", "18:3", "--format", "text"}).out,
                ::testing::HasSubstr("offsets is uncertain: compaction may have removed records of that time"));
}

TEST_F(OffsetsInfo, OnlyACommittedTransactionThatIsNotOvertakenApplies) {
    for (const bool isCommit : {true, false}) {
        write(transactionalBatch(7, {commit(isCommit ? 10 : 20)}));
        write(markerBatch(7, isCommit));
    }
    write(transactionalBatch(7, {commit(30)}));
    writeRecords({commit(40)});
    write(markerBatch(7, true));
    writeRecords({commit(50)});
    EXPECT_THAT(lines(), ElementsAre("t-0: 10, in transaction of producer 7",
                                     "Producer 7 committed its transaction: 1 offset applies",
                                     "t-0: 10 → 20, in transaction of producer 7",
                                     "Producer 7 aborted its transaction: 1 offset is discarded",
                                     "t-0: 10 → 30, in transaction of producer 7", "t-0: 10 → 40",
                                     "Producer 7 committed its transaction", "t-0: 40 → 50"));
}

TEST_F(OffsetsInfo, GenerationsNameWhoJoinedAndWhoIsGone) {
    writeRecords({generation(1, {"a", "b"}), generation(2, {"a", "c"})});
    EXPECT_THAT(lines(), ElementsAre("Generation 1: 2 members, range, leader a",
                                     "Generation 2: c joined; b is gone; 2 members, range, leader a"));
}

TEST_F(OffsetsInfo, PreviousOffsetsCarryAcrossTheChunksOfThreads) {
    constexpr int kCommits = 1500;
    const std::string group(400, 'g');
    for (int offset = 0; offset < kCommits; ++offset) {
        writeRecords({commitRecord(group, "t", 0, offset)});
    }
    const auto all = lines();
    ASSERT_EQ(std::ssize(all), kCommits);
    for (std::size_t at = 1; at < all.size(); ++at) {
        ASSERT_EQ(all[at], fmt::format("t-0: {} → {}", at - 1, at));
    }
}

TEST_F(OffsetsInfo, OnelineEscapesNamesAndReportsMalformedRecords) {
    writeRecords(
        {commit(1), {offsetKey("g", "t", 0), ByteBuffer{0, 3, 0}}, commit(2), commitRecord("a\nb", "c\nd", 0, 1)});
    const CliRun printed = run({"--oneline"});
    EXPECT_THAT(printed.out,
                ::testing::StartsWith("18:0  1970-01-01T00:00:01.000Z  g  t-0: 1\n"
                                      "18:1  1970-01-01T00:00:01.000Z  g  t-0: the committed offset cannot be decoded\n"
                                      "18:2  1970-01-01T00:00:01.000Z  g  t-0: 2\n"));
    EXPECT_EQ(std::ranges::count(printed.out, '\n'), 4);
    EXPECT_EQ(printed.status, 1);
    EXPECT_EQ(run({"--oneline", "--state"}).status, 2);
}

}  // namespace
}  // namespace brokerscope
