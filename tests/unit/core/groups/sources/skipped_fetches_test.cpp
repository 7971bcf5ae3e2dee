#include "core/base/strings/base64.h"
#include "core/groups/sources/group_sources.h"
#include "core/groups/timeline/unread_cost.h"
#include "core/groups/timeline/unread_partitions.h"
#include "tests/support/group_exchanges.h"
#include "tests/unit/core/groups/group_story.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::GroupStory;
using stories::has;

constexpr std::int64_t kFirstFetchMs = 1'800'000'000'000;

// A file with some of the Fetch exchanges of a watch. Each has one commit, and the first has offset 10.
class SkippedFetches : public ::testing::Test {
protected:
    SkippedFetches() { fetch(R"({"partition":0,"fetchOffset":10})", 10, 0); }

    void fetch(std::string_view requestedPartitions, std::int64_t offset, std::int64_t afterMs) {
        testing::WrittenBatch batch;
        batch.records = {testing::commit(0, offset)};
        batch.timestamp = kFirstFetchMs + afterMs;
        const std::string request =
            fmt::format(R"({{"topics":[{{"topic":"__consumer_offsets","partitions":[{}]}}]}})", requestedPartitions);
        const std::string response = fmt::format(
            R"({{"responses":[{{"topic":"__consumer_offsets","partitions":[{{"partitionIndex":0,"records":"{}"}}]}}]}})",
            toBase64(batch.at(offset)));
        m_sources.exchange(testing::exchangeOf("Fetch", 12, request, response, batch.timestamp, batch.timestamp + 5),
                           m_events);
    }

    std::vector<std::string> gaps() const {
        const GroupTimeline timeline = stories::timelineOf(m_events);
        std::vector<std::string> texts;
        for (const BlindInterval& gap : timeline.lanes().blind) {
            texts.push_back(
                fmt::format("{} to {}: {}", gap.span.fromMs - kFirstFetchMs, gap.span.toMs - kFirstFetchMs, gap.why));
        }
        return texts;
    }

    GroupSources m_sources{SchemaRegistry::embedded()};
    std::vector<GroupEvent> m_events;
};

TEST_F(SkippedFetches, AreAGapAndNotCompaction) {
    fetch(R"({"partition":0,"fetchOffset":11})", 11, 1'000);
    fetch(R"({"partition":0,"fetchOffset":70})", 70, 60'000);
    EXPECT_THAT(gaps(), ::testing::ElementsAre("1000 to 60000: records 12 to 69 are missing from the file"));
    EXPECT_EQ(m_events.back().completeSinceMs, -1);
}

TEST_F(SkippedFetches, AreAGapIfTheOffsetIsOnlyInTheSession) {
    fetch("", 70, 60'000);
    EXPECT_THAT(gaps(), ::testing::ElementsAre("0 to 60000: records 11 to 69 are missing from the file"));
}

TEST_F(SkippedFetches, CompactionIsNotMistakenForThem) {
    fetch(R"({"partition":0,"fetchOffset":11})", 70, 60'000);
    EXPECT_THAT(gaps(), ::testing::IsEmpty());
    EXPECT_EQ(m_events.back().completeSinceMs, kFirstFetchMs + 60'000);
}

// A and B commit every second. Their records stop after 5 s, and a poll finds that B is gone 10 s later.
GroupTimeline departureAfterLastRecord(bool areRecordsMissing) {
    MemberStatus departing = has("B", -1, {1});
    departing.sessionTimeoutMs = 10'000;
    GroupStory polls(GroupType::Classic, EventSource::Describe);
    polls.at(kFirstFetchMs).since(kFirstFetchMs).group("Stable", -1).member(has("A", -1, {0})).member(departing);
    polls.roster({"A", "B"});
    polls.at(kFirstFetchMs + 14'500).say(Unchanged());
    polls.at(kFirstFetchMs + 15'000).group("PreparingRebalance", -1).roster({"A"});
    polls.at(kFirstFetchMs + 15'500).group("Stable", -1).member(has("A", -1, {0, 1})).roster({"A"});
    GroupStory records(GroupType::Classic);
    for (std::int64_t afterMs = 1'000; afterMs <= 5'000; afterMs += 1'000) {
        records.at(kFirstFetchMs + afterMs).say(OffsetsCommitted{{}, stories::orders({0, 1}), false, 0});
    }
    if (areRecordsMissing) {
        records.say(SourceBlind{.why = "missing", .isOver = false});
    }
    std::vector<GroupEvent> events = polls.events();
    events.insert(events.end(), records.events().begin(), records.events().end());
    std::ranges::stable_sort(events, {}, &GroupEvent::timeMs);
    GroupTimeline timeline = stories::timelineOf(events);
    timeline.finish();
    return timeline;
}

TEST(MissingCommitRecords, AreNoEvidenceOfATimeout) {
    const auto reason = [](bool areRecordsMissing) {
        const GroupTimeline timeline = departureAfterLastRecord(areRecordsMissing);
        return timeline.rebalances().back().triggers.at(0).reason;
    };
    EXPECT_EQ(reason(false), GroupReason::SessionTimeout);
    EXPECT_EQ(reason(true), GroupReason::Unknown);
}

TEST(MissingCommitRecords, GiveNoLowerBoundOfAPause) {
    const auto unread = unreadPartitions(*departureAfterLastRecord(true).snapshot());
    ASSERT_FALSE(unread->ofPartition(PartitionIndex{1}).empty());
    for (const UnreadPeriod& period : unread->ofPartition(PartitionIndex{1})) {
        EXPECT_GE(period.sureFromMs, kFirstFetchMs + 14'500);
        EXPECT_FALSE(period.isHarmful);
    }
}

}  // namespace
}  // namespace brokerscope
