#include "core/groups/timeline/unread_partitions.h"

#include "tests/unit/core/groups/group_story.h"
#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;

// An eager rebalance of which records show only the last 20 ms.
class EagerPause : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kEndMs = 200'000;

    UnreadCost costAfter(std::int64_t pauseMs, GroupReason reason = GroupReason::Joined) {
        m_group.commit(0, kEndMs - pauseMs);
        Rebalance rebalance;
        rebalance.span = {.fromMs = CommittingGroup::kStartMs + kEndMs - 20,
                          .toMs = CommittingGroup::kStartMs + kEndMs};
        rebalance.mode = "eager";
        rebalance.triggers.emplace_back().reason = reason;
        rebalance.phases.emplace_back().kind = RebalancePhaseKind::NotLogged;
        std::map<MemberIndex, LastSign> commits;
        const SharedTimeline before = m_group.until(kEndMs);
        for (const LaneMark& mark : before->lanes.marks) {
            commits[mark.member] = {.timeMs = mark.timeMs, .intervalMs = m_group.intervalMs() * 6 / 5};
        }
        rebalance.lastCommits.assign(commits.begin(), commits.end());
        m_group.draft().rebalances.push_back(rebalance);
        for (std::size_t member = 0; member < m_group.size(); ++member) {
            PartitionLane lane;
            lane.intervals.push_back({.span = {.fromMs = CommittingGroup::kStartMs},
                                      .ownership = Ownership::Owned,
                                      .owner = static_cast<MemberIndex>(member),
                                      .evidence = {}});
            m_group.draft().lanes.partitions.push_back(lane);
        }
        m_group.commit(m_resumedMs, 2 * kEndMs);
        return rebalanceCost(*m_group.until(2 * kEndMs), 0);
    }

    CommittingGroup m_group{GetParam()};
    std::int64_t m_resumedMs = kEndMs;
};

TEST_P(EagerPause, ItLastsFromTheLastCommits) {
    const std::int64_t pauseMs = m_group.between(20'000, 90'000);
    const UnreadCost cost = costAfter(pauseMs);
    EXPECT_GE(cost.longestMs.value, pauseMs);
    EXPECT_LE(cost.longestMs.value, pauseMs + (2 * m_group.intervalMs()));
    EXPECT_EQ(cost.partitions.value, m_group.size());
    EXPECT_TRUE(cost.isHarmful);
}

TEST_P(EagerPause, AQuickOneIsHarmlessAndOnlyBounded) {
    const UnreadCost cost = costAfter(m_group.between(0, 3'000));
    EXPECT_FALSE(cost.isHarmful);
    EXPECT_EQ(cost.partitionMs.bound, Figure::Bound::AtMost);
}

TEST_P(EagerPause, ATopicThatStaysQuietGivesABoundAndNoWarning) {
    m_resumedMs = kEndMs + m_group.between(15'000, 100'000);
    const UnreadCost cost = costAfter(m_group.between(20'000, 90'000));
    EXPECT_FALSE(cost.isHarmful);
    EXPECT_EQ(cost.longestMs.bound, Figure::Bound::AtMost);
}

TEST_P(EagerPause, WaitingForADeadMemberStopsAllPartitions) {
    const UnreadCost cost = costAfter(40'000, GroupReason::SessionTimeout);
    EXPECT_EQ(cost.partitions.value, m_group.size());
    EXPECT_GE(cost.partitionMs.value, 40'000 * static_cast<std::int64_t>(m_group.size()));
}

INSTANTIATE_TEST_SUITE_P(Seeds, EagerPause, ::testing::Range(1U, 21U));

TEST(UnreadSum, AFigureIsABoundUnlessItIsWithinAFifth) {
    const auto longestOf = [](std::int64_t earliestMs, std::int64_t sureFromMs) {
        UnreadPeriod period = UnreadPeriod::exact(10'000, 20'000, UnreadCause::Handover);
        period.earliestMs = earliestMs;
        period.sureFromMs = sureFromMs;
        UnreadSum sum;
        sum.add(period, 0, 30'000);
        return sum.cost().longestMs;
    };
    EXPECT_EQ(longestOf(9'000, 11'000), (Figure{10'000, Figure::Bound::About}));
    EXPECT_EQ(longestOf(5'000, 10'000).bound, Figure::Bound::AtMost);
    EXPECT_GE(longestOf(5'000, 10'000).value, 15'000);
    EXPECT_EQ(longestOf(UnreadPeriod::kUnknown, 12'000), (Figure{8'000, Figure::Bound::AtLeast}));
    EXPECT_FALSE(longestOf(UnreadPeriod::kUnknown, 20'000).isKnown());
}

// Polls are 30 s apart while the window shows another page. The second one finds that B has left.
TEST(LeaveBetweenPolls, ItsPauseBeginsAtTheLastCommit) {
    using stories::has;
    constexpr std::int64_t kFirstPollMs = CommittingGroup::kStartMs;
    stories::GroupStory polls(GroupType::Classic, EventSource::Describe);
    polls.at(kFirstPollMs).since(kFirstPollMs).group("Stable", -1).member(has("A", -1, {0})).member(has("B", -1, {1}));
    polls.roster({"A", "B"});
    polls.at(kFirstPollMs + 30'000).group("PreparingRebalance", -1).roster({"A"});
    polls.at(kFirstPollMs + 30'500).group("Stable", -1).member(has("A", -1, {0, 1})).roster({"A"});
    stories::GroupStory records(GroupType::Classic);
    for (std::int64_t timeMs = 1'500; timeMs <= 29'500; timeMs += 2'000) {
        records.at(kFirstPollMs + timeMs).say(OffsetsCommitted{{}, stories::orders({0, 1}), false, 0});
    }
    std::vector<GroupEvent> events = polls.events();
    events.insert(events.end(), records.events().begin(), records.events().end());
    std::ranges::stable_sort(events, {}, &GroupEvent::timeMs);
    GroupTimeline timeline = stories::timelineOf(events);
    timeline.finish();
    const auto unread = unreadPartitions(*timeline.snapshot());
    UnreadSum sum;
    for (const UnreadPeriod& period : unread->ofPartition(PartitionIndex{1})) {
        sum.add(period, 0, kFirstPollMs + 30'500);
    }
    EXPECT_NEAR(static_cast<double>(sum.cost().longestMs.value), 1'000, 100);
}

}  // namespace
}  // namespace brokerscope
