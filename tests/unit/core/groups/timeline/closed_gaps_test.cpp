#include "core/groups/timeline/group_moment.h"
#include "tests/unit/core/groups/group_story.h"

#include <algorithm>
#include <gmock/gmock.h>
#include <random>

namespace brokerscope {
namespace {

// Ten minutes in which members of a consumer group commit every second, and come, leave or die at random.
class InterruptedWatch : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kBeginMs = 1'800'000'000'000;
    static constexpr std::int64_t kEndMs = kBeginMs + 600'000;
    static constexpr std::int32_t kSessionMs = 10'000;

    struct Gap {
        std::int64_t fromMs = 0;
        std::int64_t noticedMs = 0;  // when the watch reports it
        std::int64_t toMs = 0;
        std::int64_t caughtUpMs = 0;
        bool isReportedByFetch = true;
    };

    std::int64_t between(std::int64_t min, std::int64_t max) {
        return min + static_cast<std::int64_t>(m_random() % static_cast<std::uint64_t>(max - min + 1));
    }

    void SetUp() override {
        m_records.at(kBeginMs).say(GroupSessions{.consumer = {kSessionMs, 1'000}, .share = {}, .streams = {}});
        join(kBeginMs + 1, 0);
        std::int64_t nextChangeMs = kBeginMs + 20'000;
        std::int64_t removalMs = -1;
        for (std::int64_t nowMs = kBeginMs + 1'000; nowMs < kEndMs; nowMs += 1'000) {
            commit(nowMs, 0);
            if (!m_guest.empty() && removalMs < 0) {
                commit(nowMs + 1, 1);
            }
            if (nowMs == removalMs) {
                removeGuest(nowMs + 500);
                removalMs = -1;
            }
            if (nowMs < nextChangeMs) {
                continue;
            }
            nextChangeMs = nowMs + between(15'000, 40'000);
            if (m_guest.empty()) {
                join(nowMs + 500, 1);
            } else if (between(0, 1) == 0) {
                removeGuest(nowMs + 500);
            } else {
                removalMs = nowMs + kSessionMs;
            }
        }
    }

    // Events arrive one by one, and the records of a gap some polls after it.
    GroupTimeline watch(const std::vector<Gap>& gaps, bool isRecovered) {
        std::multimap<std::int64_t, GroupEvent> arrivals;
        const auto gapAt = [&gaps](std::int64_t timeMs) {
            return std::ranges::find_if(
                gaps, [=](const Gap& gap) { return timeMs >= gap.fromMs && timeMs < gap.caughtUpMs; });
        };
        for (const GroupEvent& record : m_records.events()) {
            if (const auto gap = gapAt(record.timeMs); gap == gaps.end()) {
                arrivals.emplace(record.timeMs, record);
            } else if (isRecovered) {
                arrivals.emplace(gap->caughtUpMs - 1, record);
            }
        }
        stories::GroupStory polls(GroupType::Consumer, EventSource::Describe);
        stories::GroupStory fetches(GroupType::Consumer, EventSource::Offsets, 1);
        for (std::int64_t nowMs = kBeginMs + 700; nowMs < kEndMs; nowMs += 2'000) {
            if (const auto gap = gapAt(nowMs); gap == gaps.end() || nowMs >= gap->toMs) {
                polls.at(nowMs).say(Unchanged());
            } else if (nowMs >= gap->noticedMs && nowMs < gap->noticedMs + 2'000) {
                polls.at(nowMs).since(gap->fromMs).say(SourceBlind{"cut", false});
                if (gap->isReportedByFetch) {
                    fetches.at(nowMs).since(gap->fromMs).say(SourceBlind{"cut", false, true});
                    fetches.at(gap->caughtUpMs).say(SourceBlind{"", true, isRecovered});
                }
            }
        }
        for (const stories::GroupStory* source : {&polls, &fetches}) {
            std::ranges::for_each(source->events(), [&](const GroupEvent& one) { arrivals.emplace(one.timeMs, one); });
        }
        GroupTimeline timeline("g");
        for (const auto& [timeMs, event] : arrivals) {
            timeline.append({&event, 1});
        }
        return timeline;
    }

    std::vector<Gap> randomGaps() {
        std::vector<Gap> gaps;
        for (std::int64_t fromMs = kBeginMs + between(5'000, 60'000); fromMs < kEndMs - 200'000;) {
            Gap gap{
                .fromMs = fromMs, .noticedMs = fromMs + between(0, 12'000), .toMs = fromMs + between(15'000, 150'000)};
            gap.isReportedByFetch = gap.toMs - gap.fromMs > 30'000;
            gap.caughtUpMs = gap.toMs + between(1, 30'000);
            gaps.push_back(gap);
            fromMs = gap.caughtUpMs + between(1, 90'000);
        }
        return gaps;
    }

    static std::vector<std::string> storyOf(const GroupTimeline& timeline) {
        std::vector<std::string> lines{stories::laneText(timeline, 0, kBeginMs),
                                       stories::laneText(timeline, 1, kBeginMs)};
        for (const Rebalance& rebalance : timeline.rebalances()) {
            for (const RebalanceTrigger& trigger : rebalance.triggers) {
                lines.push_back(std::to_string(trigger.timeMs - kBeginMs) + ' ' + trigger.words);
            }
        }
        return lines;
    }

    stories::GroupStory m_records{GroupType::Consumer};

private:
    void join(std::int64_t timeMs, std::int32_t partition) {
        ++m_epoch;
        m_records.at(timeMs).group("Stable", m_epoch, m_epoch).member(stories::has("host", m_epoch, {0}));
        if (partition > 0) {
            m_guest = "guest-" + std::to_string(m_epoch);
            m_records.member(stories::has(m_guest, m_epoch, {partition}));
        }
    }

    void removeGuest(std::int64_t timeMs) {
        ++m_epoch;
        m_records.at(timeMs).gone(std::exchange(m_guest, {})).group("Stable", m_epoch, m_epoch);
        m_records.member(stories::has("host", m_epoch, {0}));
    }

    void commit(std::int64_t timeMs, std::int32_t partition) {
        m_records.at(timeMs).say(OffsetsCommitted{.memberId = {}, .partitions = stories::orders({partition})});
    }

    std::mt19937_64 m_random{GetParam()};
    std::int32_t m_epoch = 0;
    std::string m_guest;
};

TEST_P(InterruptedWatch, EndsAsOneThatIsStartedAfterwards) {
    const GroupTimeline afterwards = stories::timelineOf(m_records.events());
    ASSERT_THAT(storyOf(afterwards), ::testing::Contains(::testing::HasSubstr("timed out")));
    const std::vector<Gap> gaps = randomGaps();
    const GroupTimeline watched = watch(gaps, true);
    EXPECT_EQ(storyOf(watched), storyOf(afterwards));
    EXPECT_EQ(watched.status().tooLate, 0U);
    EXPECT_EQ(watched.lanes().blind.size(), gaps.size()) << "what only polls show stays unknown";
    for (const BlindInterval& gap : watched.lanes().blind) {
        EXPECT_EQ(gap.source, EventSource::Describe);
        EXPECT_FALSE(gap.isTotal);
    }
}

TEST_P(InterruptedWatch, KeepsTheGapWhoseRecordsWereSkipped) {
    const Gap gap{kBeginMs + 50'000, kBeginMs + 50'000, kBeginMs + 150'000, kBeginMs + 155'000};
    EXPECT_TRUE(isBlindAt(*watch({gap}, false).snapshot(), kBeginMs + 100'000));
}

INSTANTIATE_TEST_SUITE_P(Seeds, InterruptedWatch, ::testing::Range(1U, 21U));

}  // namespace
}  // namespace brokerscope
