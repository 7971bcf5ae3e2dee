#include "core/workbench/groups/missed_records.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// A budget of 1,000 bytes, and chunks of 10 offsets in 100 bytes.
class MissedRecordsTest : public ::testing::Test {
protected:
    bool add(std::int32_t partition, std::int64_t firstOffset, std::int64_t highWatermark) {
        FetchPiece chunk;
        chunk.partition = partition;
        chunk.records = m_bytes;
        chunk.firstOffset = firstOffset;
        chunk.highWatermark = highWatermark;
        return m_missed.add(chunk, firstOffset + 10, {m_event});
    }

    ByteBuffer m_bytes = ByteBuffer(100);
    GroupEvent m_event;
    MissedRecords m_missed{1'000};
    std::vector<GroupEvent> m_events;
    MissedRecords::Clock::time_point m_now = MissedRecords::Clock::now();
};

TEST_F(MissedRecordsTest, APartitionGivesItsEventsAtItsEnd) {
    m_missed.begin(3, 5'000);
    EXPECT_TRUE(add(3, 0, 20) && add(3, 10, 20));
    EXPECT_TRUE(m_missed.end(3, m_events));
    EXPECT_EQ(m_events.size(), 2U);
    EXPECT_FALSE(m_missed.has(3));
}

TEST_F(MissedRecordsTest, WhatExceedsTheBudgetIsSkippedAfterItsFirstChunk) {
    for (const std::int32_t partition : {0, 1, 2}) {
        m_missed.begin(partition, 5'000);
    }
    EXPECT_TRUE(add(0, 0, 60));
    EXPECT_FALSE(add(1, 0, 60));
    EXPECT_TRUE(add(2, 0, 10));
    EXPECT_EQ(m_missed.skippedTo(1), 60);
    EXPECT_FALSE(m_missed.end(1, m_events));
    EXPECT_TRUE(m_events.empty());
}

TEST_F(MissedRecordsTest, CompactionInTheGapLeavesItOpen) {
    m_missed.begin(0, 5'000);
    m_event.completeSinceMs = 6'000;
    add(0, 0, 10);
    EXPECT_FALSE(m_missed.end(0, m_events));
    EXPECT_EQ(m_events.size(), 1U);
}

TEST_F(MissedRecordsTest, TheFirstPollsWaitForTheRecordsButNotForLong) {
    m_missed.begin(0, 5'000);
    m_missed.expectPolls();
    m_missed.addPolls({m_event}, m_now);
    m_missed.takePolls(m_events, m_now);
    EXPECT_TRUE(m_events.empty());
    m_missed.takePolls(m_events, m_now + MissedRecords::kMaxPollDelay);
    m_missed.addPolls({m_event}, m_now);
    m_missed.takePolls(m_events, m_now);
    EXPECT_EQ(m_events.size(), 2U);
}

}  // namespace
}  // namespace brokerscope
