#include "core/text/detail/rebalance_rows.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(RebalanceCaptions, AShortCaptionCountsTheTriggersThatItOmits) {
    TimelineSnapshot timeline;
    for (const GroupReason reason :
         {GroupReason::Joined, GroupReason::Joined, GroupReason::SessionTimeout, GroupReason::SessionTimeout}) {
        Rebalance rebalance;
        rebalance.triggers.emplace_back().reason = reason;
        timeline.rebalances.push_back(rebalance);
    }
    EXPECT_THAT(rebalanceCaptions(timeline, 0, 2),
                ::testing::ElementsAre("2 joined, 1 timed out · 0 moved", "2 joined, 1 timed out", "1 timed out +2",
                                       "3 rebalances"));
    EXPECT_THAT(rebalanceCaptions(timeline, 2, 3),
                ::testing::ElementsAre("2 timed out · 0 moved", "2 timed out", "2 rebalances"));
}

}  // namespace
}  // namespace brokerscope
