#include "core/investigation/detectors/partition_progress.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kProgressStartMs = 1'800'000'000'000;
constexpr std::int64_t kProgressIntervalMs = 5'000;
constexpr std::int64_t kProgressSteps = 12;

// In each step 100 records are written, and the consumer's position and its commit advance by the given counts.
std::vector<Finding> findingsOfProgress(std::int64_t fetched, std::int64_t committed) {
    PartitionProgress progress({{}, "billing", "orders"}, 0);
    progress.fetched({kProgressStartMs - kProgressIntervalMs, 1}, {.offset = 0, .next = 10, .highWatermark = 10});
    for (std::int64_t step = 0; step <= kProgressSteps; ++step) {
        const SeenAt at{kProgressStartMs + step * kProgressIntervalMs, static_cast<std::uint64_t>(step) + 2};
        const std::int64_t offset = (step + 1) * fetched;
        progress.fetched(at, {.offset = offset, .next = offset + 10, .highWatermark = (step + 1) * 100});
        progress.committed(at, step * committed, PartitionProgress::Commit::Accepted);
    }
    FindingTallies tallies;
    progress.report({}, tallies);
    if (!progress.isExplained({})) {
        const ProgressSeries series = progress.offsets().series();
        const std::int64_t nowMs = progress.offsets().lastSeenMs();
        const auto verdicts = judgeProgress({&series, 1}, std::vector<ActivePeriod>(1), nowMs);
        progress.offsets().report(verdicts.front(), {progress.subject(), 0, nowMs}, tallies);
    }
    return tallies.findings();
}

void expectWholePeriod(const std::vector<Finding>& findings, const std::string& code, const std::string& detail) {
    ASSERT_EQ(findings.size(), 1U);
    EXPECT_EQ(findings[0].code, code);
    EXPECT_THAT(findings[0].message, ::testing::HasSubstr(detail));
    EXPECT_EQ(findings[0].firstMs, kProgressStartMs);
    EXPECT_EQ(findings[0].timeMs, kProgressStartMs + kProgressSteps * kProgressIntervalMs);
}

TEST(PartitionProgress, ARepeatedFetchIsDatedByItsLastObservation) {
    expectWholePeriod(findingsOfProgress(0, 0), "CONSUMER_STUCK", "fetched 13 times");
}

TEST(PartitionProgress, AnUnchangedCommitIsDatedByItsLastObservation) {
    expectWholePeriod(findingsOfProgress(10, 0), "CONSUMER_STUCK", "while its lag grew");
}

TEST(PartitionProgress, AGrowingLagIsDatedByItsLastObservation) {
    expectWholePeriod(findingsOfProgress(10, 10), "LAG_GROWING", "1200 records were written and 120 consumed");
}

}  // namespace
}  // namespace brokerscope
