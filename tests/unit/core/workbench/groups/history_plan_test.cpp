#include "core/workbench/groups/history_plan.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using ::testing::Pair;

constexpr std::uint64_t kPlannedRecordBytes = 100;
constexpr std::uint64_t kPlannedBudget = 4'000'000;

std::map<std::int32_t, HistoryPartition> threePartitions(std::int64_t records) {
    return {{0, {0, records}}, {1, {0, records}}, {2, {0, records}}};
}

TEST(HistoryPlan, WhatFitsIsReadWholeWithTheSelectedGroupFirst) {
    auto partitions = threePartitions(10'000);
    const HistoryWishes wishes{.selected = {1}, .budgetBytes = kPlannedBudget};
    EXPECT_THAT(planHistory(partitions, wishes, kPlannedRecordBytes), ElementsAre(Pair(1, 0)));
    partitions[1].readFrom = 0;
    EXPECT_THAT(planHistory(partitions, wishes, kPlannedRecordBytes), ElementsAre(Pair(0, 0), Pair(2, 0)));
}

TEST(HistoryPlan, BeyondTheBudgetOnlyTheSelectedGroupAndSuspectsGetTheirLatestRecords) {
    auto partitions = threePartitions(100'000);
    HistoryWishes wishes{.selected = {1}, .suspects = {2}};
    EXPECT_THAT(planHistory(partitions, wishes, kPlannedRecordBytes), ElementsAre(Pair(1, 70'000)));
    partitions[1].readFrom = 70'000;
    EXPECT_THAT(planHistory(partitions, wishes, kPlannedRecordBytes), IsEmpty());
    wishes.budgetBytes = 1'000'000;
    EXPECT_THAT(planHistory(partitions, wishes, kPlannedRecordBytes), ElementsAre(Pair(2, 90'000)));
}

TEST(HistoryPlan, WhatTheUserAsksForIsReadWhateverItsSize) {
    auto partitions = threePartitions(1'000'000);
    partitions[0].readFrom = 0;
    partitions[1].readFrom = 970'000;
    EXPECT_THAT(planHistory(partitions, {.isRequested = true}, kPlannedRecordBytes), ElementsAre(Pair(1, 0)));
}

}  // namespace
}  // namespace brokerscope
