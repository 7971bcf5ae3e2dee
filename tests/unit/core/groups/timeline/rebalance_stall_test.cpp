#include "core/groups/timeline/rebalance_stall.h"

#include "tests/unit/core/groups/sources/committing_group.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using stories::CommittingGroup;

// An eager rebalance of which records show only the last 20 ms.
class EagerRebalance : public ::testing::TestWithParam<unsigned> {
protected:
    static constexpr std::int64_t kEndMs = 200'000;

    std::optional<RebalanceStall> stallAfter(std::int64_t pauseMs, GroupReason reason = GroupReason::Joined) {
        m_group.commit(0, kEndMs - pauseMs);
        m_group.commit(m_resumedMs, 2 * kEndMs);
        Rebalance rebalance;
        rebalance.span = {.fromMs = CommittingGroup::kStartMs + kEndMs - 20,
                          .toMs = CommittingGroup::kStartMs + kEndMs};
        rebalance.mode = "eager";
        rebalance.triggers.emplace_back().reason = reason;
        rebalance.phases.emplace_back().kind = RebalancePhaseKind::NotLogged;
        m_group.draft().rebalances.push_back(rebalance);
        return rebalanceStall(*m_group.until(2 * kEndMs), rebalance);
    }

    CommittingGroup m_group{GetParam()};
    std::int64_t m_resumedMs = kEndMs;
};

TEST_P(EagerRebalance, ThePauseOfAllCommitsBoundsItsDuration) {
    const std::int64_t pauseMs = m_group.between(20'000, 90'000);
    const RebalanceStall stall = stallAfter(pauseMs).value_or(RebalanceStall());
    EXPECT_GE(stall.lengthMs(), pauseMs);
    EXPECT_LE(stall.lengthMs(), pauseMs + (2 * m_group.intervalMs()));
    EXPECT_EQ(stall.partitions, m_group.size());
    EXPECT_TRUE(stall.isInferred);
}

TEST_P(EagerRebalance, AQuickOneIsNoStall) {
    EXPECT_FALSE(stallAfter(m_group.between(0, 6'000)));
}

TEST_P(EagerRebalance, ATopicThatStaysQuietIsNoStall) {
    m_resumedMs = kEndMs + m_group.between(15'000, 100'000);
    EXPECT_FALSE(stallAfter(m_group.between(20'000, 90'000)));
}

TEST_P(EagerRebalance, WaitingForADeadMemberIsThatMembersProblem) {
    m_group.timeOut(0, kEndMs - 45'000, kEndMs - 20);
    EXPECT_FALSE(stallAfter(40'000));
}

INSTANTIATE_TEST_SUITE_P(Seeds, EagerRebalance, ::testing::Range(1U, 21U));

}  // namespace
}  // namespace brokerscope
