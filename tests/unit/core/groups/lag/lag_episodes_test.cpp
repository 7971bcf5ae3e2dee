#include "core/groups/lag/group_activity.h"
#include "core/groups/lag/lag_analysis.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/lag_trend.h"
#include "core/investigation/detectors/finding_analysis.h"
#include "tests/unit/core/groups/group_story.h"

#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

// A watch of one group, second by second. Each of two partitions gets a record a second, and is read every 5 s.
class WatchedLag : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kFirstMs = 1'800'000'000'000;

    void SetUp() override {
        m_commitSeconds = between(1, 5);
        restart();
        run(between(60, 120));
    }

    int between(int min, int max) { return min + static_cast<int>(m_random() % static_cast<unsigned>(max - min + 1)); }
    std::int64_t nowMs() const { return kFirstMs + (m_second * 1'000); }

    void stop(GroupReason reason = GroupReason::Unknown) {
        ++m_epoch;
        m_story.at(nowMs() + 100).gone(std::exchange(m_member, {}), reason).group("Empty", m_epoch, m_epoch);
    }

    void restart() {
        if (!m_member.empty()) {
            stop();
        }
        m_member = "m" + std::to_string(++m_epoch);
        m_story.at(nowMs() + 200).group("Stable", m_epoch, m_epoch).member(stories::has(m_member, m_epoch, {0, 1}));
    }

    void run(int seconds) {
        for (const std::int64_t end = m_second + seconds; m_second < end;) {
            ++m_second;
            m_slowSeconds = m_isSlow ? m_slowSeconds + 1 : 0;
            if (!m_member.empty() && m_second % m_commitSeconds == 0) {
                commit();
            }
            const std::span events = std::span(m_story.events()).subspan(m_folded);
            m_folded += events.size();
            m_timeline.append(events);
            m_analysis.addEvents(events, std::nullopt);
            if (m_second % 5 == 0 && m_isReading) {
                read();
            }
        }
    }

    void loseReadings() {
        m_isReading = false;
        m_lag = {.group = "g", .timeMs = nowMs(), .partitions = {}, .problem = "cut"};
        m_analysis.addEpisodes(m_lag);
    }

    std::vector<std::string> findings() const {
        FindingAnalysis analysis(SchemaRegistry::embedded(), {}, {});
        analysis.setLag(m_lag);
        std::vector<std::string> all;
        for (const Finding& one : analysis.findings()) {
            all.push_back((one.severity == Severity::Note ? "note " : "warning ") + one.code);
        }
        return all;
    }

    std::vector<ActivitySpan> redSpans() const {
        std::vector<ActivitySpan> spans = groupActivity(*m_timeline.snapshot(), m_lag);
        std::erase_if(spans, [](const ActivitySpan& span) { return span.kind != ActivitySpan::Kind::Stalled; });
        return spans;
    }

    std::array<bool, 2> m_advances{true, true};
    bool m_isSlow = false;  // it reads a third of what is written
    bool m_isReading = true;
    GroupLag m_lag;
    std::vector<LagState> m_worst;  // of each reading

private:
    void commit() {
        std::vector<OffsetsCommitted::Position> positions;
        for (const std::size_t partition : {0U, 1U}) {
            if (m_advances.at(partition)) {
                m_committed.at(partition) = m_second - (2 * m_slowSeconds / 3);
                positions.push_back({"orders", static_cast<std::int32_t>(partition), m_committed.at(partition)});
            }
        }
        if (!positions.empty()) {
            m_story.at(nowMs()).say(OffsetsCommitted{
                .memberId = {}, .partitions = {}, .offsets = std::make_shared<const decltype(positions)>(positions)});
        }
    }

    void read() {
        TimedOffsets reading{nowMs(), {"g", 0, {}, {}}};
        for (const std::size_t partition : {0U, 1U}) {
            PartitionOffsets& offsets = reading.offsets.partitions.emplace_back();
            offsets.topic = "orders";
            offsets.partition = static_cast<std::int32_t>(partition);
            offsets.committed = m_committed.at(partition);
            offsets.logEnd = m_second;
            offsets.lastStable = m_second;
        }
        m_analysis.addReading(reading, kFirstMs);
        m_lag = lagOf(reading, SchemaRegistry::embedded());
        m_lag.status = m_analysis.judge(reading, *m_timeline.snapshot());
        m_analysis.addEpisodes(m_lag);
        m_worst.push_back(m_lag.status->worst);
    }

    std::mt19937 m_random{GetParam()};
    stories::GroupStory m_story{GroupType::Consumer};
    std::size_t m_folded = 0;
    GroupTimeline m_timeline{"g"};
    LagAnalysis m_analysis;
    std::int64_t m_second = 0;
    std::int64_t m_slowSeconds = 0;
    int m_commitSeconds = 1;
    std::array<std::int64_t, 2> m_committed{};
    std::int32_t m_epoch = 0;
    std::string m_member;
};

TEST_P(WatchedLag, ACrashLoopIsStuckAndStaysSoThroughItsOwners) {
    m_advances[1] = false;
    for (int owner = 0; owner < 12; ++owner) {
        run(between(10, 28));
        restart();
    }
    const auto first = std::ranges::find(m_worst, LagState::Stuck);
    ASSERT_GE(m_worst.end() - first, 10);
    EXPECT_EQ(std::count(first, m_worst.end(), LagState::Stuck), m_worst.end() - first);
    EXPECT_THAT(findings(), ElementsAre("warning CONSUMER_STUCK"));

    m_advances[1] = true;
    run(600);
    EXPECT_THAT(findings(), ElementsAre("note CONSUMER_STUCK"));
    ASSERT_EQ(episodesOf(m_lag).size(), 1U);
    EXPECT_THAT(episodesOf(m_lag)[0].pastText(), HasSubstr("orders-1 was stuck at offset"));
}

TEST_P(WatchedLag, RestartsAndAKilledMemberAreNoStall) {
    for (int owner = 0; owner < 6; ++owner) {
        restart();
        run(between(10, 28));
    }
    m_advances = {false, false};
    run(45);
    restart();
    run(between(1, 20));
    m_advances = {true, true};
    run(60);
    EXPECT_TRUE(episodesOf(m_lag).empty());
}

TEST_P(WatchedLag, AnOutageKeepsItsLengthAndLagAndIsNoSchedule) {
    const int seconds = between(100, 400);
    stop();
    run(seconds);
    restart();
    run(600);
    ASSERT_EQ(episodesOf(m_lag).size(), 1U);
    const LagEpisode& outage = episodesOf(m_lag)[0];
    EXPECT_EQ(outage.state, LagState::Stopped);
    EXPECT_LE(std::abs(outage.toMs() - outage.fromMs() - (seconds * std::int64_t{1'000})), 12'000);
    EXPECT_LE(std::abs(outage.maxLag - (2 * std::int64_t{seconds})), 20);
    EXPECT_THAT(findings(), ElementsAre("note GROUP_STOPPED"));
    EXPECT_EQ(redSpans().size(), 1U);

    stop();
    run(80);
    EXPECT_EQ(m_worst.back(), LagState::Stopped);

    restart();
    run(60);
    stop();
    run(80);
    EXPECT_EQ(m_worst.back(), LagState::Ok) << "it has paused twice";
}

TEST_P(WatchedLag, AGapNeitherErasesNorExtendsAStallUntilTheNextReading) {
    m_advances[0] = false;
    run(between(100, 300));
    const std::int64_t seenMs = m_lag.timeMs;
    loseReadings();
    run(between(60, 300));
    ASSERT_EQ(redSpans().size(), 1U);
    EXPECT_EQ(redSpans()[0].toMs, seenMs);

    const std::int64_t endMs = nowMs();
    m_advances[0] = true;
    run(between(60, 300));
    m_isReading = true;
    run(10);
    ASSERT_EQ(redSpans().size(), 1U);
    EXPECT_LE(std::abs(redSpans()[0].toMs - endMs), 5'000) << "the records show when it ended";
}

TEST_P(WatchedLag, AGrowthHasItsStartAndContinuesAcrossAGap) {
    const std::int64_t startMs = nowMs();
    m_isSlow = true;
    run(between(100, 300));
    ASSERT_EQ(m_worst.back(), LagState::Growing);
    loseReadings();
    run(between(60, 900));
    EXPECT_THAT(findings(), ElementsAre("note NOT_OBSERVED"));
    m_isReading = true;
    run(60);
    ASSERT_EQ(episodesOf(m_lag).size(), 1U);
    EXPECT_TRUE(episodesOf(m_lag)[0].isOngoing());
    EXPECT_LE(std::abs(episodesOf(m_lag)[0].fromMs() - startMs), 15'000);
    EXPECT_THAT(findings(), ElementsAre("warning LAG_GROWING"));
}

TEST_P(WatchedLag, EarlierPausesDoNotExcuseAMemberThatDied) {
    for (int pause = 0; pause < 3; ++pause) {
        stop(GroupReason::Left);
        run(between(200, 220));
        EXPECT_EQ(m_worst.back(), pause < 2 ? LagState::Stopped : LagState::Ok);
        restart();
        run(between(200, 240));
    }
    stop(GroupReason::SessionTimeout);
    run(80);
    EXPECT_EQ(m_worst.back(), LagState::Stopped);
}

INSTANTIATE_TEST_SUITE_P(Seeds, WatchedLag, ::testing::Range(1U, 13U));

TEST(LagEpisodes, ANewPartitionThatSoonGetsAnOwnerLeavesNone) {
    const auto episodesAfter = [](int readings) {
        GroupLag lag{.group = "g", .partitions = {}, .problem = {}};
        lag.partitions = std::make_shared<const std::vector<PartitionLag>>(1, PartitionLag{"t", 0, 1, 9, 9, 8, {}});
        for (int reading = 0; reading <= readings; ++reading) {
            lag.timeMs = std::int64_t{reading} * 5'000;
            lag.status = std::make_shared<const LagStatus>(
                LagStatus{.partitions = {{.state = reading < readings ? LagState::Unassigned : LagState::Ok}}});
            lag.episodes = withReading(lag.episodes, lag);
        }
        return episodesOf(lag).size();
    };
    EXPECT_EQ(episodesAfter(1), 0U);
    EXPECT_EQ(episodesAfter(3), 0U);
    EXPECT_EQ(episodesAfter(4), 1U);
}

TEST(LagEpisodes, BeyondTheLimitTheOldestAreCounted) {
    GroupLag lag{.group = "g", .partitions = {}, .problem = {}};
    for (std::int64_t step = 0; step < 2 * (std::int64_t{LagEpisodes::kMaxEpisodes} + 5); ++step) {
        lag.timeMs = step * 100'000;
        lag.partitions =
            std::make_shared<const std::vector<PartitionLag>>(1, PartitionLag{"t", 0, step, 900, 900, 9, {}});
        lag.status = std::make_shared<const LagStatus>(
            LagStatus{.partitions = {{.state = step % 2 == 0 ? LagState::Stuck : LagState::Ok}}});
        lag.episodes = withReading(lag.episodes, lag);
    }
    EXPECT_EQ(lag.episodes->list.size(), LagEpisodes::kMaxEpisodes);
    EXPECT_EQ(lag.episodes->omitted, 5U);
}

TEST(LagTrend, TheRatesOfATopicThatHasFallenQuietAreZero) {
    ProgressSeries series{.measuredSinceMs = 0};
    for (std::int64_t second = 0; second <= 600; second += 5) {
        series.ends.addSample(second * 1'000, 2 * std::min<std::int64_t>(second, 490));
        series.commits.addSample(second * 1'000, 2 * std::min<std::int64_t>(second, 490));
    }
    const LagTrend trend = measureTrend(std::array<const ProgressSeries*, 1>{&series}, 0, 600'000);
    EXPECT_EQ(trend.written, 0);
    EXPECT_EQ(trend.read, 0);
}

TEST(LagEpisode, ALongStallIsNotAttributedToPartitionsThatStalledBriefly) {
    LagEpisode episode{.parts = {{.topic = "t", .partition = 7, .unreadOffset = 83, .fromMs = 0, .toMs = 360'000},
                                 {.topic = "t", .partition = 11, .unreadOffset = 216, .fromMs = 0, .toMs = 32'000}}};
    EXPECT_EQ(episode.pastText(), "t-7 was stuck at offset 83 for 6 min, the longest stall of 2 partitions");
    episode.parts.back().toMs = 350'000;
    EXPECT_EQ(episode.pastText(), "2 partitions were stuck for 6 min");
}

}  // namespace
}  // namespace brokerscope
