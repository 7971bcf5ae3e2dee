#include "core/groups/lag/lag_analysis.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/lag_query.h"
#include "core/groups/lag/partial_lag.h"
#include "core/investigation/detectors/finding_analysis.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Pair;
using Curve = std::function<std::int64_t(std::int64_t second)>;  // an offset over time

constexpr std::int64_t kStartMs = 1'800'000'000'000;
constexpr std::int64_t kLastSecond = 600;
constexpr std::int64_t kLateCommitSecond = 500;

constexpr std::int64_t msAt(std::int64_t second) {
    return kStartMs + second * 1000;
}

Curve perSecond(std::int64_t rate, std::int64_t untilSecond = kLastSecond) {
    return [=](std::int64_t second) { return rate * std::clamp<std::int64_t>(second, 0, untilSecond); };
}

// Ten minutes of one member that commits what it has read.
class LagOfAGroup : public ::testing::Test {
protected:
    struct Partition {
        Curve written;
        Curve read;
    };

    void play(const std::vector<Partition>& partitions) {
        makeTimeline(partitions.size());
        for (std::int64_t second = 1; second < std::min(kLastSecond, m_departureSecond); second += m_commitSeconds) {
            commit(partitions, second);
        }
        if (m_lateCommit) {
            commit(partitions, kLateCommitSecond);
            m_timeline->lanes.marks.push_back(
                {msAt(kLateCommitSecond), *m_lateCommit, MemberIndex::None, 0, -1, {}, {}});
        }
        LagQuery query(m_reading.timeMs, {.maxLookups = 30'000});
        query.probeDepartures(*m_timeline);
        query.probeRates("g");
        query.probePastLag(*m_timeline);
        for (const Partition& partition : partitions) {
            read(partition, query.options().probes->pastTimes.at("g"));
        }
        if (m_pendingSecond) {
            const PendingCommit pending{{12, 40},        7, "tx", msAt(*m_pendingSecond), msAt(kLastSecond - 1),
                                        m_reading.timeMs};
            addPendingCommit(m_reading.offsets, "t", 0, std::make_shared<const PendingCommit>(pending));
        }
        judge();
    }

    void judge() {
        m_lag.addReading(m_reading, kStartMs);
        GroupLag lag = lagOf(m_reading, SchemaRegistry::embedded());
        lag.status = m_lag.judge(m_reading, *m_timeline);
        sumUpLag(lag, m_timeline.get());
        m_lag.addEpisodes(lag);
        m_total = lag;
        m_verdicts = lag.status->partitions;
        FindingAnalysis analysis(SchemaRegistry::embedded(), {}, {});
        analysis.setTimeline(m_lag.corrected(m_timeline));
        analysis.setLag(lag);
        m_findings = analysis.findings();
    }

    std::vector<std::string> codes() const {
        std::vector<std::string> all;
        std::ranges::transform(m_findings, std::back_inserter(all), [](const Finding& one) {
            return one.code + (one.severity == Severity::Note ? " (note)" : "");
        });
        return all;
    }

    std::int64_t m_commitSeconds = 5;
    std::int64_t m_departureSecond = INT32_MAX;
    std::optional<LaneMark::Kind> m_lateCommit;
    std::int64_t m_logStart = 0;
    std::vector<std::int64_t> m_restartSeconds;  // after the departure; each lasts 3 s
    bool m_mayRead = true;
    std::optional<std::int64_t> m_pendingSecond;  // since then a transaction holds a commit in partition 0
    LagAnalysis m_lag;
    TimedOffsets m_reading{msAt(kLastSecond), {"g", 0, {}, {}}};
    GroupLag m_total;
    std::vector<PartitionVerdict> m_verdicts;
    std::vector<Finding> m_findings;

private:
    void makeTimeline(std::size_t partitions) {
        m_timeline->group = "g";
        m_timeline->type = GroupType::Classic;
        m_timeline->firstMs = kStartMs;
        m_timeline->lastMs = m_reading.timeMs;
        Assignment assigned{{"t", {}, TaskRole::Active, {}, {}}};
        for (std::size_t partition = 0; partition < partitions; ++partition) {
            assigned[0].partitions.push_back(static_cast<std::int32_t>(partition));
        }
        MemberInterval member;
        member.span = {kStartMs, msAt(m_departureSecond)};
        member.assigned = std::make_shared<const Assignment>(assigned);
        m_timeline->lanes.members.push_back({"a-1", "a", {}, {}, MemberIndex::None, {member}});
        m_timeline->lanes.states.push_back({member.span, "Stable", GroupType::Classic, 1, -1, {}, {}});
        if (m_departureSecond < kLastSecond) {
            m_timeline->lanes.states.push_back({{member.span.toMs}, "Empty", GroupType::Classic, 2, -1, {}, {}});
            m_timeline->incidents.push_back(
                {.timeMs = member.span.toMs, .member = MemberIndex{0}, .partitions = partitions});
        }
        for (const std::int64_t second : m_restartSeconds) {
            auto& states = m_timeline->lanes.states;
            states.changeBack().span.toMs = msAt(second);
            states.push_back({{msAt(second), msAt(second + 3)}, "Stable", GroupType::Classic, 3, -1, {}, {}});
            states.push_back({{msAt(second + 3)}, "Empty", GroupType::Classic, 4, -1, {}, {}});
        }
    }

    void commit(const std::vector<Partition>& partitions, std::int64_t second) {
        std::vector<OffsetsCommitted::Position> positions;
        for (std::int32_t index = 0; index < std::ssize(partitions); ++index) {
            const std::int64_t offset = partitions[static_cast<std::size_t>(index)].read(second);
            if (std::exchange(m_committed[index], offset) != offset) {
                positions.push_back({"t", index, offset});
            }
        }
        if (!positions.empty()) {
            OffsetsCommitted committed;
            committed.offsets = std::make_shared<const std::vector<OffsetsCommitted::Position>>(positions);
            const GroupEvent event{"g",          GroupType::Classic, {EventSource::Offsets, 0, {}, {0, second}},
                                   msAt(second), msAt(second),       committed};
            m_lag.addEvents({&event, 1}, std::nullopt);
        }
    }

    void read(const Partition& partition, const std::set<std::int64_t>& pastTimes) {
        PartitionOffsets offsets;
        offsets.topic = "t";
        offsets.partition = static_cast<std::int32_t>(m_reading.offsets.partitions.size());
        offsets.committed = m_committed[offsets.partition];
        offsets.lastStable = offsets.logEnd = partition.written(kLastSecond);
        PartitionLog log{.logStart = m_logStart, .problem = m_mayRead ? "" : "TOPIC_AUTHORIZATION_FAILED"};
        for (std::int64_t second = kLastSecond;
             m_mayRead && second >= 0 && partition.written(second) > offsets.committed; --second) {
            log.oldest = UnreadRecord{offsets.committed, msAt(second)};
        }
        for (const std::int64_t timeMs : pastTimes) {
            log.pastEnds[timeMs] = partition.written((timeMs - kStartMs) / 1000);
            log.newestTimestamp =
                log.pastEnds[timeMs] < offsets.logEnd && timeMs < m_reading.timeMs ? timeMs : log.newestTimestamp;
        }
        offsets.log = std::make_shared<const PartitionLog>(log);
        m_reading.offsets.partitions.push_back(offsets);
    }

    std::shared_ptr<TimelineSnapshot> m_timeline = std::make_shared<TimelineSnapshot>();
    std::map<std::int32_t, std::int64_t> m_committed;
};

TEST_F(LagOfAGroup, APendingCommitBlocksAllPartitionsOfItsConsumerAndBlamesNoRecord) {
    m_pendingSecond = 400;
    play({{perSecond(10), perSecond(10, 400)}, {perSecond(10), perSecond(10, 400)}});
    EXPECT_EQ(std::ranges::count(m_verdicts, LagState::Blocked, &PartitionVerdict::state), 2);
    ASSERT_THAT(codes(), ElementsAre("BLOCKED_BY_TRANSACTION"));
    EXPECT_EQ(m_findings[0].message,
              "An open transaction of tx (producer id 7) has held a commit of group g for 3 min "
              "20 s. Compaction of __consumer_offsets-12 has stopped, and cannot pass offset 40");
    EXPECT_TRUE(m_findings[0].blockingRecords.empty());

    m_reading.offsets.partitions[0].pendingCommit = nullptr;
    m_reading.timeMs += 5'000;
    judge();
    EXPECT_EQ(m_verdicts[0].state, LagState::Unknown) << "its consumer has had no time to commit";
    m_reading.timeMs += 60'000;
    judge();
    EXPECT_THAT(codes(), ElementsAre("CONSUMER_STUCK", "BLOCKED_BY_TRANSACTION (note)"));
}

TEST_F(LagOfAGroup, APendingCommitBlocksAGroupWithoutMembers) {
    m_departureSecond = 400;
    m_pendingSecond = 400;
    play({{perSecond(10), perSecond(10, 400)}, {perSecond(10), perSecond(10, 400)}});
    EXPECT_EQ(std::ranges::count(m_verdicts, LagState::Blocked, &PartitionVerdict::state), 2);
}

TEST_F(LagOfAGroup, ARecentPendingCommitOfAHealthyGroupIsNothing) {
    m_pendingSecond = kLastSecond - 15;
    play({{perSecond(10), perSecond(10)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Ok);
    EXPECT_THAT(codes(), ElementsAre());
}

TEST_F(LagOfAGroup, RareCommitsAreHealthy) {
    m_commitSeconds = 120;
    play({{perSecond(10), perSecond(10)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Ok);
    EXPECT_EQ(m_verdicts[0].ageMs, 118'000);
    EXPECT_THAT(codes(), ElementsAre());
}

TEST_F(LagOfAGroup, OneEarlierOutageIsNoUsualPause) {
    m_departureSecond = 100;
    m_lateCommit = LaneMark::Kind::Committed;
    play({{perSecond(10), perSecond(10)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Stopped);
}

TEST_F(LagOfAGroup, AResetDoesNotMakeAStoppedGroupHealthy) {
    m_departureSecond = 100;
    m_lateCommit = LaneMark::Kind::OffsetsSet;
    play({{perSecond(10), perSecond(10)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Stopped);
}

TEST_F(LagOfAGroup, AFailureOnTheLastRecordIsStuck) {
    const Curve written = [](std::int64_t second) { return std::min<std::int64_t>(second / 5, 81); };
    play({{written, [=](std::int64_t second) { return written(std::min<std::int64_t>(second, 402)); }}});
    m_reading.timeMs += 15'000;  // the topic is quiet, so its timestamps count only once the record was seen waiting
    judge();
    EXPECT_EQ(m_verdicts[0].state, LagState::Stuck);
    EXPECT_THAT(codes(), ElementsAre("CONSUMER_STUCK"));
}

TEST_F(LagOfAGroup, OneStuckPartitionLeadsToItsRecord) {
    play({{perSecond(10), perSecond(10)}, {perSecond(10), perSecond(10, 551)}});
    ASSERT_THAT(codes(), ElementsAre("CONSUMER_STUCK"));
    EXPECT_EQ(m_findings[0].message, "No progress in t-1 at offset 5510 for 48 s (lag 490, owner a)");
    EXPECT_THAT(m_findings[0].next, HasSubstr("fetch t:1 --from 5510 --max 1"));
}

TEST_F(LagOfAGroup, OfSeveralStuckPartitionsNoneIsSingledOut) {
    play({{perSecond(1), perSecond(1, 400)}, {perSecond(2), perSecond(2, 400)}});
    ASSERT_THAT(codes(), ElementsAre("CONSUMER_STUCK"));
    EXPECT_THAT(m_findings[0].blockingRecords,
                ElementsAre(TopicRecordPlace{"t", 0, 400}, TopicRecordPlace{"t", 1, 800}));
    EXPECT_THAT(m_findings[0].advice, HasSubstr("skip none"));
}

TEST_F(LagOfAGroup, ManyStuckPartitionsAreSummedUpByOwner) {
    std::vector<Partition> partitions(100, {perSecond(1), perSecond(1, 401)});
    partitions[98].written = perSecond(1, 401);
    play(partitions);
    ASSERT_THAT(codes(), ElementsAre("CONSUMER_STUCK"));
    EXPECT_EQ(m_findings[0].message, "No progress in 99 partitions of a for 3 min 18 s (0-97,99)");
    EXPECT_EQ(m_findings[0].blockingRecords.size(), 99U);
}

TEST_F(LagOfAGroup, WithoutAKnownIntervalSilenceIsANote) {
    play({{perSecond(1), [](std::int64_t second) { return second < 400 ? 0 : 400; }}});
    EXPECT_THAT(codes(), ElementsAre("NOT_OBSERVED (note)"));
}

TEST_F(LagOfAGroup, WithoutReadTheRestIsKnown) {
    m_mayRead = false;
    play({{perSecond(1), perSecond(1, 400)}});
    EXPECT_EQ(m_verdicts[0].ageMs, -1);
    EXPECT_THAT(codes(), ElementsAre("CONSUMER_STUCK", "NOT_OBSERVED (note)"));
}

TEST_F(LagOfAGroup, ASlowConsumerHasRatesAndAPast) {
    play({{perSecond(10), perSecond(4)}});
    ASSERT_THAT(codes(), ElementsAre("LAG_GROWING"));
    EXPECT_THAT(m_findings[0].message, HasSubstr("written at 10/s and read at 4/s"));
    const std::vector<GroupLag> past = m_lag.pastLags(m_reading);
    ASSERT_EQ(past.size(), 10U);
    EXPECT_TRUE(past[4].isInferred);
    EXPECT_EQ(past[4].lag, 10 * 300 - 4 * 296);
}

// Of 10 records a second it reads only `rate` in that period, and then catches up at 50 a second.
Curve slowBetween(std::int64_t from, std::int64_t to, std::int64_t rate) {
    return [=](std::int64_t second) {
        const std::int64_t slowly = (10 * from) + (rate * (std::min(second, to) - from));
        return std::min(10 * second,
                        second < from ? INT64_MAX : slowly + (50 * std::max<std::int64_t>(0, second - to)));
    };
}

TEST_F(LagOfAGroup, AGrowthIsDatedFromItsStart) {
    play({{perSecond(10), slowBetween(205, kLastSecond, 4)}});
    ASSERT_THAT(codes(), ElementsAre("LAG_GROWING"));
    ASSERT_EQ(episodesOf(m_total).size(), 1U);
    EXPECT_TRUE(episodesOf(m_total)[0].isOngoing());
    EXPECT_EQ(episodesOf(m_total)[0].parts.size(), 1U);
    EXPECT_LE(std::abs(episodesOf(m_total)[0].fromMs() - msAt(205)), 10'000);
    EXPECT_LE(std::abs(m_findings[0].episodes.front().fromMs - msAt(205)), 20'000);
}

TEST_F(LagOfAGroup, AGrowthThatIsOlderThanTheCommitsHasALowerBound) {
    play({{[](std::int64_t second) { return 5000 + (10 * second); }, perSecond(4)}});
    ASSERT_EQ(episodesOf(m_total).size(), 1U);
    EXPECT_THAT(episodesOf(m_total)[0].lengthText(), HasSubstr("at least"));
}

TEST_F(LagOfAGroup, AGrowthThatIsOverIsAnEpisode) {
    play({{perSecond(10), slowBetween(100, 335, 4)}, {perSecond(10), perSecond(10)}});
    ASSERT_THAT(codes(), ElementsAre("LAG_GROWING (note)"));
    judge();
    ASSERT_EQ(episodesOf(m_total).size(), 1U) << "also after a second look";
    const LagEpisode& growth = episodesOf(m_total)[0];
    EXPECT_THAT(growth.pastText(), HasSubstr("The lag of t-0 grew"));
    EXPECT_LE(std::abs(growth.fromMs() - msAt(100)), 10'000);
    EXPECT_LE(std::abs(growth.toMs() - msAt(335)), 10'000);
    EXPECT_EQ(growth.maxLag, 10 * 300 - (10 * 100 + 4 * 196));
}

TEST_F(LagOfAGroup, NeitherAStallNorABurstIsAPastGrowth) {
    const auto burst = [](std::int64_t second) { return second + (second < 200 ? 0 : 600); };
    const auto afterBurst = [](std::int64_t second) {
        return second < 200 ? second : std::min(second + 600, 200 + (4 * (second - 200)));
    };
    play({{perSecond(10), slowBetween(75, 160, 0)}, {burst, afterBurst}});
    EXPECT_EQ(std::ranges::count(episodesOf(m_total), LagState::Growing, &LagEpisode::state), 0);
}

TEST_F(LagOfAGroup, RareCommitsAreNoPastGrowth) {
    m_commitSeconds = 170;
    play({{perSecond(10), perSecond(10)}});
    EXPECT_TRUE(episodesOf(m_total).empty());
}

TEST_F(LagOfAGroup, ABacklogThatShrinksHasAnEnd) {
    play({{[](std::int64_t second) { return 5000 + second; }, perSecond(5)}});
    EXPECT_THAT(codes(), ElementsAre());
    EXPECT_EQ(m_verdicts[0].catchUpMs, (5600 - 5 * 596) * 1000 / 4);
}

TEST_F(LagOfAGroup, AHotPartitionExplainsItsLag) {
    play({{perSecond(1), perSecond(1)}, {perSecond(18), perSecond(9)}, {perSecond(1), perSecond(1)}});
    ASSERT_THAT(codes(), ElementsAre("HOT_PARTITION", "LAG_GROWING"));
    EXPECT_THAT(m_findings[0].message, HasSubstr("t-1 gets 90 %"));
    EXPECT_EQ(m_findings[1].effectOf, "HOT_PARTITION");
}

TEST_F(LagOfAGroup, WaitingRecordsShowThatAMemberWasDead) {
    m_departureSecond = 445;
    play({{perSecond(1), perSecond(1, 400)}});
    EXPECT_THAT(codes(), ElementsAre("GROUP_STOPPED", "SESSION_TIMEOUT"));
}

TEST_F(LagOfAGroup, AMemberThatHungAndWasClosedDidNotTimeOut) {
    m_departureSecond = 590;
    play({{perSecond(1), perSecond(1, 400)}});
    EXPECT_THAT(codes(), ElementsAre("CONSUMER_STUCK", "MEMBER_DEPARTED (note)"));
}

TEST_F(LagOfAGroup, ACloseOnAQuietTopicIsHealthy) {
    m_departureSecond = 445;
    play({{perSecond(1, 400), perSecond(1, 400)}});
    EXPECT_THAT(codes(), ElementsAre());
}

TEST_F(LagOfAGroup, ACrashLoopNamesItsRecord) {
    m_departureSecond = 402;
    m_restartSeconds = {450, 500, 550};
    play({{perSecond(1), perSecond(1, 400)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Stuck);
    EXPECT_THAT(m_verdicts[0].reason, HasSubstr("at offset 400 for 3 min 19 s, through 3 restarts"));
}

TEST_F(LagOfAGroup, AGroupThatHasJustStartedAgainIsNotStuck) {
    m_departureSecond = 402;
    m_restartSeconds = {599};
    play({{perSecond(1), perSecond(1, 400)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Unknown);
}

TEST_F(LagOfAGroup, AStoppedGroupIsNotToBeDeleted) {
    m_departureSecond = 402;
    play({{perSecond(1), perSecond(1, 400)}});
    ASSERT_EQ(m_findings.at(0).code, "GROUP_STOPPED");
    EXPECT_THAT(m_findings[0].advice, ::testing::Not(HasSubstr("delete the group")));
}

std::int64_t pausedOnce(std::int64_t second) {
    return second > 201 && second < 351 ? 201 : second;
}

TEST_F(LagOfAGroup, AStallThatIsOverIsANote) {
    play({{perSecond(1), pausedOnce}});
    ASSERT_THAT(codes(), ElementsAre("CONSUMER_STUCK (note)"));
    EXPECT_THAT(m_findings[0].message, HasSubstr("t-0 stayed committed at offset 201 for 2 min 30 s"));
}

TEST_F(LagOfAGroup, APauseOfTheProducerIsNoStall) {
    play({{pausedOnce, pausedOnce}});
    EXPECT_THAT(codes(), ElementsAre());
}

TEST_F(LagOfAGroup, AJumpAcrossTheLogStartLostRecords) {
    m_logStart = 300;
    play({{perSecond(1), pausedOnce}});
    ASSERT_THAT(codes(), ElementsAre("RECORDS_EXPIRED"));
    EXPECT_THAT(m_findings[0].message, HasSubstr("99 offsets"));
}

TEST_F(LagOfAGroup, RetentionBehindARunningConsumerLosesNothing) {
    m_logStart = 300;
    play({{perSecond(1), perSecond(1)}});
    EXPECT_THAT(codes(), ElementsAre());
}

TEST_F(LagOfAGroup, ARetryTopicMayWaitAsLongAsItDidBefore) {
    play({{perSecond(1), [](std::int64_t second) { return std::min(second, second / 150 * 150 + 30); }},
          {perSecond(1), perSecond(1)}});
    EXPECT_FALSE(isLagProblem(m_verdicts[0].state));
}

TEST_F(LagOfAGroup, TheWaitForTheFirstCommitMayBeRepeated) {
    play({{perSecond(1), [](std::int64_t second) { return second < 120 ? 0 : std::min<std::int64_t>(second, 480); }}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Unknown);
}

TEST_F(LagOfAGroup, ACommitBeyondTheLogEndIsAWarning) {
    play({{perSecond(1), [](std::int64_t) { return 500'000; }}});
    EXPECT_THAT(codes(), ElementsAre("OFFSET_OUT_OF_RANGE", "NOT_OBSERVED (note)"));
    EXPECT_TRUE(m_total.isPartial());
}

TEST(TotalLag, IsALowerBoundIfItLeavesOutAPartition) {
    const auto total = [](const std::vector<std::pair<std::int64_t, std::int64_t>>& committedAndEnd) {
        GroupOffsets group;
        for (const auto& [committed, end] : committedAndEnd) {
            PartitionOffsets& one = group.partitions.emplace_back();
            one.topic = "t";
            one.partition = static_cast<std::int32_t>(group.partitions.size()) - 1;
            one.committed = committed;
            one.logEnd = end;
            one.endProblem = end < 0 ? "LEADER_NOT_AVAILABLE" : "";
        }
        const GroupLag lag = lagOf({0, group}, SchemaRegistry::embedded());
        return std::pair(lag.lag, lag.problem);
    };
    EXPECT_THAT(total({{5, 25}, {-1, 0}}), Pair(20, ""));
    EXPECT_THAT(total({{0, INT64_MAX}, {0, 1}}), Pair(INT64_MAX, ""));
    EXPECT_THAT(total({{5, 25}, {5, -1}}), Pair(20, "The lag leaves out t-1: LEADER_NOT_AVAILABLE"));
    EXPECT_THAT(total({{5, 25}, {50, 45}, {-1, 9}}), Pair(20, "The lag leaves out t-1: committed beyond the log end; "
                                                              "t-2: no committed offset, up to 9 unread"));
    EXPECT_EQ(total({{-1, 9}}).first, -1);
}

TEST_F(LagOfAGroup, AnAssignedPartitionThatWasNotReadIsNotOk) {
    play({{perSecond(1, 400), perSecond(1, 400)}, {perSecond(1, 400), perSecond(1, 400)}});
    EXPECT_EQ(m_total.status->worst, LagState::Ok);
    m_reading.offsets.partitions.pop_back();
    judge();
    EXPECT_TRUE(m_total.isPartial());
    EXPECT_EQ(m_total.status->worst, LagState::Unknown);
    ASSERT_THAT(codes(), ElementsAre("NOT_OBSERVED (note)"));
    EXPECT_EQ(m_findings[0].message, "The lag leaves out t-1: offsets not read");
}

TEST_F(LagOfAGroup, APartitionWithoutRecordsNeedsNoCommit) {
    m_logStart = 400;
    play({{perSecond(1, 400), perSecond(1, 400)}, {perSecond(1, 400), [](std::int64_t) { return -1; }}});
    EXPECT_FALSE(m_total.isPartial());
    EXPECT_EQ(m_total.status->worst, LagState::Ok);
}

TEST_F(LagOfAGroup, ADeletedPendingCommitBlocksOnlyCompaction) {
    m_reading.offsets.deletedCommit = std::make_shared<const PendingCommit>(
        PendingCommit{{12, 40}, 7, "tx", msAt(400), msAt(kLastSecond - 1), m_reading.timeMs});
    play({{perSecond(10), perSecond(10)}});
    EXPECT_EQ(m_total.status->worst, LagState::Ok);
    ASSERT_THAT(codes(), ElementsAre("BLOCKED_BY_TRANSACTION (note)"));
    EXPECT_THAT(m_findings[0].message, HasSubstr("keeps compaction of __consumer_offsets-12 from passing offset 40"));
}

TEST_F(LagOfAGroup, ASleepThatOurClockDidNotCountGivesNoRate) {
    m_reading.clockAheadMs = 0;
    play({{perSecond(10), perSecond(10)}});
    PartitionOffsets& offsets = m_reading.offsets.partitions[0];
    offsets.log = nullptr;
    m_reading.clockAheadMs = -7'200'000;
    for (const std::int64_t seconds : {7'200, 5, 5, 5}) {
        m_reading.timeMs += 5'000;
        offsets.committed += 10 * seconds;
        offsets.lastStable = offsets.logEnd += 10 * seconds;
        judge();
        EXPECT_FALSE(isLagProblem(m_total.status->worst));
        EXPECT_LE(m_verdicts[0].writtenPerHour, 36'000);
    }
}

TEST_F(LagOfAGroup, AWrongClockIsANote) {
    m_reading.clockAheadMs = -180'000;
    play({{perSecond(1, 400), perSecond(1, 400)}});
    ASSERT_THAT(codes(), ElementsAre("CLOCK_OFFSET (note)"));
    EXPECT_EQ(m_findings[0].message, "The local clock is 3 min behind the cluster's");
}

TEST_F(LagOfAGroup, AJobBetweenTwoRunsHasNotStopped) {
    m_commitSeconds = 120;
    m_departureSecond = 482;
    play({{perSecond(1), perSecond(1)}});
    EXPECT_EQ(m_verdicts[0].state, LagState::Ok);
}

}  // namespace
}  // namespace brokerscope
