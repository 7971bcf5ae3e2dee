#include "core/groups/folding/conclusions.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TimelineEvent stateChangeAt(std::int64_t timeMs, std::string to) {
    TimelineEvent event;
    event.timeMs = timeMs;
    event.fact = StateChanged{"Stable", std::move(to)};
    return event;
}

// A rebalance that a look finds is dated back, to before what is settled.
TEST(Conclusions, WhatBeganLongBeforeItsMomentCanBeTakenBackWithThatMoment) {
    FoldJournal journal;
    Conclusions conclusions(journal);
    const FoldJournal::Mark before = journal.mark();
    conclusions.tell(stateChangeAt(1'000, "Reconciling"), 60'000);
    ASSERT_EQ(conclusions.take().size(), 1U);
    conclusions.settle(50'000);

    journal.rollBack(before);
    conclusions.tell(stateChangeAt(1'000, "Reconciling"), 60'000);
    conclusions.tell(stateChangeAt(61'000, "Empty"), 61'000);

    const std::vector<TimelineEvent> told = conclusions.take();
    ASSERT_EQ(told.size(), 1U);
    EXPECT_EQ(told.front().timeMs, 61'000);
}

}  // namespace
}  // namespace brokerscope
