#include "core/text/records/record_info.h"
#include "tests/unit/core/workbench/state/answer_lines.h"
#include "tests/unit/core/workbench/state/offsets_log.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::StartsWith;

constexpr std::int64_t kOneDayMs = 86'400'000;

std::vector<std::string> infoLinesOf(const OffsetsLog& log) {
    const TopicRecordReader reader(SchemaRegistry::embedded());
    RecordInfoWriter writer({reader, *reader.topic(kOffsetsTopic), {}, {}});
    RecordReader records;
    std::vector<std::string> lines;
    log.read([&](const BatchEntry& entry) {
        for (records.open(entry); records.next();) {
            lines.push_back(writer.describe(log.partition(), records.header(), records.record()).text);
        }
    });
    return lines;
}

WrittenRecord commitAt(std::int64_t commitMs) {
    return {commit(0, 1).key, FieldBytes().int16(3).int64(1).int32(-1).classicString("").int64(commitMs).take()};
}

// Version 3: protocol type, generation, no protocol, no leader, the time of its state, no members.
WrittenRecord emptyClassicAt(std::int64_t stateMs) {
    return {
        classic(1, {}).key,
        FieldBytes().int16(3).classicString("consumer").int32(2).int16(-1).int16(-1).int64(stateMs).int32(0).take()};
}

TEST(AnswerFold, TheOverviewHasEveryGroup) {
    OffsetsLog log;
    log.writeRecords({classic(1, {{"a", {}, ""}, {"b", {}, ""}}, "active"), classic(2, {}, "empty")});
    log.writeRecords(OffsetsLog::commits(3, 10, "active"));
    log.writeRecords({commit(0, 1, "job"), commit(0, 1, "expired")});
    log.wait(5000);
    log.writeRecords({commitGone(0, "expired")});
    const OffsetsOverview overview = foldOffsets({&log}).overview;
    std::vector<std::tuple<std::string, GroupPresence, std::size_t, std::uint64_t, std::size_t>> groups;
    for (const GroupOverview& group : overview.groups) {
        groups.emplace_back(group.id, group.presence, group.members, group.records, group.offsets);
    }
    EXPECT_THAT(groups, ElementsAre(std::tuple("active", GroupPresence::HasMembers, 2U, 4U, 3U),
                                    std::tuple("empty", GroupPresence::Empty, 0U, 1U, 0U),
                                    std::tuple("expired", GroupPresence::Removed, 0U, 2U, 0U),
                                    std::tuple("job", GroupPresence::CommitsOnly, 0U, 1U, 1U)));
    EXPECT_EQ(overview.groups.at(0).lastCommitMs, OffsetsLog::kStartMs);
    EXPECT_EQ(overview.groups.at(2).removedMs, log.nowMs());
    EXPECT_EQ(overview.groups.at(2).emptyForMs, -1);
    EXPECT_EQ(overview.partitions.at(0).records, 8U);
    EXPECT_EQ(overview.partitions.at(0).busiestGroup, "active");
    EXPECT_EQ(overview.latestMs, log.nowMs());
}

TEST(AnswerFold, AnOpenTransactionBlocksTheBytesFromItsFirstBatchOn) {
    OffsetsLog log;
    log.write(inTransaction(7, {commit(0, 1)}));
    log.write(markerBatch(7, true));
    log.wait(1000);
    log.write(inTransaction(7, {commit(0, 2)}));
    log.wait(1000);
    log.write(inTransaction(7, {commit(1, 2)}));
    log.writeRecords(OffsetsLog::commits(20, 5, "other"));
    std::uint64_t bytes = 0;
    log.read([&bytes](const BatchEntry& entry) { bytes += entry.bytes.size(); }, 2);
    const OffsetsOverview young = foldOffsets({&log}).overview;
    EXPECT_EQ(young.transactions.at(0)->openMs, 1000);
    EXPECT_FALSE(young.transactions.at(0)->isOverdue);
    EXPECT_FALSE(young.groups.at(0).isBlocked);
    EXPECT_EQ(young.partitions.at(0).blockedBytes, 0U);
    AnswerOptions later;
    later.nowMs = log.nowMs() + 69'000;
    const auto [answers, overview] = foldOffsets({&log}, later);
    ASSERT_EQ(overview.transactions.size(), 1U);
    const OffsetsTransaction& open = *overview.transactions.front();
    EXPECT_EQ(open.first, (RecordPlace{4, 2}));
    EXPECT_EQ(open.startMs, OffsetsLog::kStartMs + 1000);
    EXPECT_THAT(open.groups, ElementsAre("g"));
    EXPECT_EQ(open.blockedBytes, bytes);
    EXPECT_EQ(overview.partitions.at(0).blockedBytes, bytes);
    EXPECT_TRUE(overview.groups.at(0).isBlocked);
    EXPECT_FALSE(overview.groups.at(1).isBlocked);
    EXPECT_EQ(answerLines(answers, TopicQuestion::PendingOffsets).at(0), fmt::format("g t 0 7 2 4:2 {} @4:2", bytes));
}

TEST(AnswerFold, ARateIsOverThePartOfItsPartitionAfterTheLastGap) {
    OffsetsLog busy(1);
    OffsetsLog quiet(2);
    busy.writeRecords({commit(0, 1, "gone")});
    for (int second = 0; second <= 1010; ++second) {
        busy.writeRecords(OffsetsLog::commits(10, second, "busy"));
        quiet.writeRecords({commit(0, second, "quiet")});
        if (second == 1000) {
            busy.compact();
        }
        busy.wait(1000);
        quiet.wait(1000);
    }
    const auto [answers, overview] = foldOffsets({&busy, &quiet});
    const std::int64_t sinceMs = OffsetsLog::kStartMs + 1'000'000;
    EXPECT_THAT(answerLines(answers, TopicQuestion::BusiestGroups),
                ElementsAre(fmt::format("busy 110 11 10 {0} {1} {0} 10000 110", sinceMs, sinceMs + 10'000),
                            StartsWith("quiet 1011 1 "), StartsWith("gone 1 0 ")));
    EXPECT_EQ(overview.groups.at(0).recordsPerSecond, 11);
    EXPECT_EQ(overview.partitions.at(0).rateSinceMs, sinceMs);
    EXPECT_EQ(foldOffsets({&busy}).overview.groups.at(0).recordsPerSecond, 11) << "whatever else is read";
}

TEST(AnswerFold, WhatCompactionLeftOfAStoppedGroupIsNoRate) {
    OffsetsLog stopped(1);
    OffsetsLog running(2);
    stopped.writeRecords(OffsetsLog::commits(500, 1));
    stopped.writeRecords(OffsetsLog::commits(500, 2));
    stopped.compact();
    running.wait(7 * kOneDayMs);
    running.writeRecords({commit(0, 1, "running")});
    EXPECT_EQ(foldOffsets({&stopped, &running}).overview.groups.at(0).recordsPerSecond, 0);
}

TEST(AnswerFold, TheRateOfAnIdleGroupFallsUntilNow) {
    OffsetsLog log;
    log.writeRecords(OffsetsLog::commits(600, 1));
    log.wait(1000);
    log.writeRecords(OffsetsLog::commits(600, 2));
    EXPECT_EQ(foldOffsets({&log}).overview.groups.at(0).recordsPerSecond, 1200);
    const auto [answers, overview] = foldOffsets({&log}, {.nowMs = OffsetsLog::kStartMs + 120'000});
    EXPECT_EQ(overview.groups.at(0).recordsPerSecond, 10);
    EXPECT_EQ(answerRows<BusyGroup>(answers).at(0).roundedPerSecond(), 10);
}

TEST(AnswerFold, ABackwardCommitIsToldFromThoseOfAReset) {
    OffsetsLog log;
    log.writeRecords({classic(1, {{"a", {}, ""}}), commit(0, 40), commit(1, 40)});
    log.writeRecords({commit(0, 30)});
    log.wait(60'000);
    log.writeRecords({classic(2, {})});
    log.writeRecords(OffsetsLog::commits(2, 5));
    const GroupOverview group = foldOffsets({&log}).overview.groups.at(0);
    EXPECT_EQ(group.otherBackwardCommits, 1U);
    EXPECT_EQ(group.lastBackwardCommit.value().after.offset, 3);
    EXPECT_EQ(group.lastCommitRecord, 6);
}

TEST(AnswerFold, OnlyAGapInAWholeLogIsACompaction) {
    using State = PartitionCompaction::State;
    OffsetsLog log;
    const auto compaction = [&log](bool isOfCluster) {
        return answerRows<PartitionCompaction>(foldOffsets({&log}, {.isOfCluster = isOfCluster}).answers).at(0);
    };
    log.writeRecords(OffsetsLog::commits(2, 1));
    log.wait(1000);
    log.writeRecords(OffsetsLog::commits(2, 2));
    EXPECT_EQ(compaction(true).state, State::Uncompacted);
    log.compact();
    log.writeRecords({commit(0, 3)});
    EXPECT_EQ(compaction(true).state, State::Compacted);
    EXPECT_EQ(compaction(true).first, (RecordPlace{4, 2}));
    EXPECT_EQ(compaction(true).sinceMs, log.nowMs());
    EXPECT_EQ(compaction(true).records, 3U);
    EXPECT_EQ(compaction(false).state, State::Unknown) << "a capture has gaps too";
}

TEST(AnswerFold, TheRetentionTellsExpiryFromDeletion) {
    constexpr std::int64_t kCheckMs = 600'000;
    AnswerOptions options;
    options.retention = [] { return OffsetsRetention{7 * kOneDayMs, kCheckMs}; };
    for (const auto& [unusedMs, cause] : {std::pair(7 * kOneDayMs - 1, RemovalCause::Deleted),
                                          {7 * kOneDayMs, RemovalCause::Expired},
                                          {7 * kOneDayMs + kCheckMs, RemovalCause::Expired},
                                          {8 * kOneDayMs, RemovalCause::Unknown}}) {
        OffsetsLog log;
        log.writeRecords({commitAt(log.nowMs())});
        log.wait(unusedMs);
        log.writeRecords({commitGone(0)});
        const auto causeWith = [&log](const AnswerOptions& given) {
            return answerRows<OffsetRemoval>(foldOffsets({&log}, given).answers).at(0).cause;
        };
        EXPECT_EQ(causeWith(options), cause) << unusedMs;
        EXPECT_EQ(causeWith({}), RemovalCause::Unknown) << "the setting is not known";
        log.compact();
        EXPECT_EQ(causeWith(options), RemovalCause::Unknown) << "the commit is gone";
    }
}

TEST(AnswerFold, TheOffsetsOfAGroupWithMembersAreNotCalledExpired) {
    OffsetsLog log;
    log.writeRecords({classic(1, {{"a", {}, ""}}), commitAt(log.nowMs())});
    log.wait(7 * kOneDayMs);
    log.writeRecords({commitGone(0)});
    const AnswerOptions options{.retention = [] { return OffsetsRetention{7 * kOneDayMs, 1000}; }};
    EXPECT_EQ(answerRows<OffsetRemoval>(foldOffsets({&log}, options).answers).at(0).cause, RemovalCause::Unknown);
}

TEST(AnswerFold, TheRetentionOfAClassicGroupCountsFromWhenItBecameEmpty) {
    OffsetsLog log;
    log.writeRecords({commitAt(log.nowMs())});
    log.wait(6 * kOneDayMs);
    log.writeRecords({emptyClassicAt(log.nowMs())});
    log.wait(kOneDayMs);
    log.writeRecords({commitGone(0), gone(2)});
    const AnswerOptions options{.retention = [] { return OffsetsRetention{7 * kOneDayMs, 1000}; }};
    const OffsetRemoval removal = answerRows<OffsetRemoval>(foldOffsets({&log}, options).answers).at(0);
    EXPECT_EQ(removalReason(removal), "deleted (inferred): unused for 1 d, and offsets.retention.minutes is now 10080");
}

TEST(AnswerFold, OneResetDoesNotHideAnother) {
    OffsetsLog log;
    for (const auto& [group, partitions] : {std::pair("small", 2), std::pair("large", 500)}) {
        log.writeRecords(OffsetsLog::commits(partitions, 100, group));
        log.wait(1000);
        log.writeRecords(OffsetsLog::commits(partitions, 90, group));
    }
    const TopicAnswers answers = foldOffsets({&log}, {.mostRows = 20}).answers;
    EXPECT_THAT(answerLines(answers, TopicQuestion::Resets),
                ElementsAre(StartsWith("large 500 5000 0 0 4:504 "), StartsWith("small 2 20 0 0 4:2 ")));
    const auto backward = answerLines(answers, TopicQuestion::BackwardCommits);
    ASSERT_EQ(backward.size(), 20U);
    EXPECT_THAT(backward[17], StartsWith("large "));
    EXPECT_THAT(backward[18], StartsWith("small t 1 "));
    EXPECT_THAT(backward[19], StartsWith("small t 0 "));
}

TEST(AnswerFold, ATombstoneSaysHowLongTheGroupWasEmpty) {
    for (const bool isClassic : {true, false}) {
        OffsetsLog log;
        if (isClassic) {
            log.writeRecords({classic(1, {{"a", {}, ""}})});
        } else {
            log.writeRecords({member(5, "a"), epoch(3, 2)});
        }
        log.writeRecords({commit(0, 5)});
        log.wait(kOneDayMs);
        log.writeRecords(isClassic ? std::vector{classic(2, {})} : std::vector{gone(5, "a"), epoch(3, 3)});
        log.wait(7 * kOneDayMs);
        log.writeRecords({commitGone(0), gone(isClassic ? 2 : 3)});
        EXPECT_EQ(foldOffsets({&log}).overview.groups.at(0).emptyForMs, 7 * kOneDayMs);
        EXPECT_EQ(infoLinesOf(log).back(), "Group deleted, expired or converted after being empty for 7 d");
        log.compact();
        EXPECT_EQ(foldOffsets({&log}).overview.groups.at(0).presence, GroupPresence::Removed);
        EXPECT_EQ(foldOffsets({&log}).overview.groups.at(0).emptyForMs, -1);
        EXPECT_THAT(infoLinesOf(log).back(), EndsWith("converted"));
    }
}

TEST(AnswerFold, AGroupThatIsConvertedWithMembersWasNotEmpty) {
    OffsetsLog log;
    log.writeRecords({member(5, "a"), epoch(3, 2)});
    log.wait(kOneDayMs);
    log.writeRecords({gone(5, "a"), gone(3), classic(3, {{"b", {}, ""}})});
    EXPECT_THAT(infoLinesOf(log).at(3), EndsWith("converted"));
    EXPECT_EQ(foldOffsets({&log}).overview.groups.at(0).presence, GroupPresence::HasMembers);
}

}  // namespace
}  // namespace brokerscope
