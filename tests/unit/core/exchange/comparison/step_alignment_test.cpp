#include "core/exchange/comparison/step_alignment.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;

std::vector<std::shared_ptr<const Exchange>> exchangesOfApis(const std::vector<int>& keys) {
    std::vector<std::shared_ptr<const Exchange>> exchanges;
    for (const int key : keys) {
        auto exchange = std::make_shared<Exchange>();
        exchange->apiKey = static_cast<std::int16_t>(key);
        exchanges.push_back(std::move(exchange));
    }
    return exchanges;
}

// "API key: count on the left, count on the right"
std::vector<std::string> alignedApis(const std::vector<int>& left, const std::vector<int>& right) {
    std::vector<std::string> texts;
    for (const auto& [one, other] : alignSteps(exchangesOfApis(left), exchangesOfApis(right)).rows) {
        const Exchange& first = one.first != nullptr ? *one.first : *other.first;
        texts.push_back(fmt::format("{}: {} {}", first.apiKey.value_or(-1), one.count, other.count));
    }
    return texts;
}

// ApiVersions 18, Metadata 3, InitProducerId 22, Produce 0.
TEST(StepAlignment, AStepThatOneSideLacksIsMarked) {
    EXPECT_THAT(alignedApis({18, 3, 3, 0}, {18, 3, 22, 0, 0}), ElementsAre("18: 1 1", "3: 2 1", "22: 0 1", "0: 1 2"));
    EXPECT_THAT(alignedApis({}, {18}), ElementsAre("18: 0 1"));
}

// JoinGroup 11, SyncGroup 14, Fetch 1, Heartbeat 12, LeaveGroup 13.
TEST(StepAlignment, PeriodicRequestsAreFoldedUntilAnotherIntervenes) {
    EXPECT_THAT(alignedApis({11, 14, 1, 1, 12, 1, 12, 12, 1, 13, 1}, {11, 14, 12, 1}),
                ElementsAre("11: 1 1", "14: 1 1", "1: 4 1", "12: 3 1", "13: 1 0", "1: 1 0"));
}

// AddPartitionsToTxn 24, Produce 0, EndTxn 26.
TEST(StepAlignment, CyclesAreFolded) {
    std::vector<int> transactions;
    for (int i = 0; i < 50'000; ++i) {
        transactions.insert(transactions.end(), {24, 0, 0, 26});
    }
    EXPECT_THAT(alignedApis(transactions, {0, 26}), ElementsAre("24: 50000 0", "0: 100000 1", "26: 50000 1"));
}

TEST(StepAlignment, StepsPastTheLimitAreCounted) {
    std::vector<int> keys;
    for (std::size_t i = 0; i < kMaxAlignedSteps + 5; ++i) {
        keys.push_back(static_cast<int>(100 + (i % 20)));
    }
    const StepAlignment alignment = alignSteps(exchangesOfApis(keys), exchangesOfApis({100}));
    EXPECT_EQ(alignment.rows.size(), kMaxAlignedSteps);
    EXPECT_THAT(alignment.omitted, ElementsAre(5, 0));
}

}  // namespace
}  // namespace brokerscope
