#include "core/groups/lag/topic_habits.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// A watch of one partition that may not read __consumer_offsets.
class PolledHabit : public ::testing::Test {
protected:
    // Three readings, 5 s apart.
    void stay(std::int64_t committed, std::int64_t logEnd) {
        PartitionOffsets offsets;
        offsets.topic = "t";
        offsets.partition = 0;
        offsets.committed = committed;
        offsets.lastStable = offsets.logEnd = logEnd;
        PartitionLog log{.logStart = 0, .isCaughtUp = committed == logEnd};
        if (committed < logEnd) {
            log.oldest = UnreadRecord{.offset = committed};
        }
        offsets.log = std::make_shared<const PartitionLog>(log);
        OffsetHistory& history = m_history.partitions[{"t", 0}];
        for (int reading = 0; reading < 3; ++reading) {
            history.addReading(m_nowMs += 5'000, offsets, false);
        }
        LagNeeds needs;
        const TopicHabits habits({"g", 0, {}, {offsets}}, m_history, needs);
        m_history.offByOneTopics = habits.offByOneTopics();
        ProgressSeries series = history.series(offsets, {}, -1);
        m_verdict = {};
        habits.apply(offsets, history, series, m_verdict);
        m_verdict.unreadOffset = series.unreadOffset;
    }

    void stayOneBehind(std::int64_t first, std::int64_t last) {
        for (std::int64_t offset = first; offset <= last; ++offset) {
            stay(offset, offset + 1);
        }
    }

    const PartitionVerdict& verdict() const { return m_verdict; }

private:
    std::int64_t m_nowMs = 1'800'000'000'000;
    GroupHistory m_history;
    PartitionVerdict m_verdict;
};

TEST_F(PolledHabit, IsOpenUntilThreeCommitsHaveRestedAtTheLastRecord) {
    stayOneBehind(5, 7);
    EXPECT_TRUE(verdict().mayCommitOffByOne);
    EXPECT_EQ(verdict().unreadOffset, 7);
    stay(8, 9);
    EXPECT_TRUE(verdict().commitsOffByOne);
    EXPECT_EQ(verdict().unreadOffset, -1);
}

TEST_F(PolledHabit, MovesTheUnreadRecordOfAConsumerThatThenFails) {
    stayOneBehind(5, 8);
    stay(8, 10);
    EXPECT_TRUE(verdict().commitsOffByOne);
    EXPECT_EQ(verdict().unreadOffset, 9);
}

TEST_F(PolledHabit, EndsWithACommitThatReachesTheLogEnd) {
    stayOneBehind(5, 8);
    stay(10, 10);
    stay(10, 11);
    EXPECT_FALSE(verdict().commitsOffByOne);
    EXPECT_FALSE(verdict().mayCommitOffByOne);
    EXPECT_EQ(verdict().unreadOffset, 10);
}

TEST(CommitHabit, AConsumerThatIsBusyWithEachRecordShowsNone) {
    const std::vector<OffsetPoint> commits{{900, 1, 1'900}, {1'900, 2, 2'900}, {2'900, 3, 3'900}};
    const std::vector<OffsetPoint> ends{{0, 1, 1'000}, {1'000, 2, 2'000}, {2'000, 3, 3'000}, {3'000, 4, 4'000}};
    CommitEvidence evidence;
    evidence.add(commits, ends, 1, kMinExactRestMs);
    EXPECT_EQ(commitHabit({&evidence, 1}), CommitHabit::NextOffset);
}

TEST(CommitHabit, OneCommitOfSeveralPartitionsDecidesNothing) {
    const CommitEvidence partition{.rests = {{1'000, 7, 90'000}}};
    EXPECT_EQ(commitHabit(std::vector(3, partition)), CommitHabit::Unknown);
}

}  // namespace
}  // namespace brokerscope
