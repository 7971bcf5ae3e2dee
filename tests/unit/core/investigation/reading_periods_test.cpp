#include "core/investigation/reading_periods.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ReadingPeriods, EndAtTheLastReadingBeforeAFailureOrALongSilence) {
    constexpr std::int64_t kFirstMs = 1'800'000'000'000;
    ReadingPeriods readings;
    const std::vector<std::pair<int, std::string>> seconds{
        {0, ""}, {5, "one group fails"}, {5, ""}, {10, ""}, {15, "cut"}, {20, "cut"}, {25, ""}, {55, ""}, {300, ""}};
    for (const auto& [second, problem] : seconds) {
        readings.add({kFirstMs + (second * std::int64_t{1'000}), {"g", 0, problem, {}}});
    }
    std::vector<std::pair<std::int64_t, std::int64_t>> periods;
    for (const LaneSpan& period : readings.periods()) {
        periods.emplace_back(period.fromMs - kFirstMs, period.toMs - kFirstMs);
    }
    using ::testing::Pair;
    EXPECT_THAT(periods, ::testing::ElementsAre(Pair(0, 10'000), Pair(25'000, 55'000), Pair(300'000, 312'500)));
}

}  // namespace
}  // namespace brokerscope
