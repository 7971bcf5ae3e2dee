#include "core/text/groups/group_labels.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(GroupLabels, ARebalanceThatWasNotLoggedHasABoundAboveZero) {
    Rebalance rebalance;
    rebalance.span = {1'000, 1'002, 0, Certainty::Observed};
    EXPECT_EQ(durationLabel(rebalance), "2 ms");
    rebalance.phases.push_back({RebalancePhaseKind::NotLogged, MemberIndex::None, rebalance.span});
    EXPECT_EQ(durationLabel(rebalance), "at least 2 ms");
    rebalance.span.certainty = Certainty::Inferred;
    EXPECT_EQ(durationLabel(rebalance), "at most 2 ms");
    rebalance.span = {1'000, 1'000, 0, Certainty::Observed};
    EXPECT_EQ(durationLabel(rebalance), "unknown");
}

TEST(GroupLabels, UnassignedTimes) {
    EXPECT_EQ(unassignedLabel(184, -1, Certainty::Observed), "184 ms");
    EXPECT_EQ(unassignedLabel(184, -1, Certainty::Inferred), "~184 ms");
    EXPECT_EQ(unassignedLabel(-1, 1'916, Certainty::Inferred), "at least 1.9 s");
    EXPECT_EQ(unassignedLabel(-1, 0, Certainty::Inferred), "");
}

TEST(GroupLabels, AnEpochThatStaysHasNoArrow) {
    Rebalance rebalance;
    rebalance.epochBefore = 1;
    EXPECT_EQ(epochChangeLabel(rebalance), "1 → ?");
    rebalance.epochAfter = 1;
    EXPECT_EQ(epochChangeLabel(rebalance), "1");
}

}  // namespace
}  // namespace brokerscope
