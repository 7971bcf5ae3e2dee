#include "core/workbench/groups/history_plan.h"

#include "core/workbench/groups/byte_budget.h"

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
    HistoryWishes wishes{.selected = {1}, .preferred = {2}};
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

HistoryWishes unmeteredWishes() {
    return {.selected = {1}, .preferred = {2}, .isMetered = false, .budgetBytes = ByteBudget::kUnmeteredPastBytes};
}

// The partitions in the order in which they are read, each with the number of its records.
std::vector<std::pair<std::int32_t, std::int64_t>> readInTurn(std::int64_t records, HistoryWishes wishes) {
    auto partitions = threePartitions(records);
    std::vector<std::pair<std::int32_t, std::int64_t>> read;
    for (std::size_t pass = 0; pass <= partitions.size(); ++pass) {
        for (const auto& [index, offset] : planHistory(partitions, wishes, kPlannedRecordBytes)) {
            partitions[index].readFrom = offset;
            read.emplace_back(index, records - offset);
            wishes.budgetBytes -= static_cast<std::uint64_t>(records - offset) * kPlannedRecordBytes;
        }
    }
    return read;
}

TEST(HistoryPlan, AnUnmeteredPastIsReadWholeUpToItsLimit) {
    constexpr std::int64_t kFitting = ByteBudget::kUnmeteredPastBytes / kPlannedRecordBytes / 3;
    EXPECT_THAT(readInTurn(kFitting, unmeteredWishes()),
                ElementsAre(Pair(1, kFitting), Pair(2, kFitting), Pair(0, kFitting)));
    EXPECT_THAT(readInTurn(kFitting + 1, unmeteredWishes()), ElementsAre(Pair(1, 160'000), Pair(2, 160'000)));
}

TEST(HistoryPlan, BeyondTheRateTheBusiestOfTheOtherPartitionsAreNoLongerFollowed) {
    HistoryWishes wishes = unmeteredWishes();
    const auto tooBusyAt = [&wishes](std::uint64_t ofPreferred) {
        return tooBusyPartitions({{0, 30'000}, {1, 20'000}, {2, ofPreferred}, {3, 10'000}}, 1, wishes);
    };
    EXPECT_THAT(tooBusyAt(40'000), IsEmpty());
    EXPECT_THAT(tooBusyAt(40'001), ElementsAre(0));
    EXPECT_THAT(tooBusyAt(80'000), ElementsAre(0, 3));
    EXPECT_THAT(tooBusyAt(80'001), ElementsAre(2));
    wishes = {.selected = {1}, .preferred = {2}};
    EXPECT_THAT(tooBusyAt(0), ElementsAre(0, 2, 3)) << "metered";
    wishes.isRequested = true;
    EXPECT_THAT(tooBusyAt(80'001), IsEmpty());
}

}  // namespace
}  // namespace brokerscope
