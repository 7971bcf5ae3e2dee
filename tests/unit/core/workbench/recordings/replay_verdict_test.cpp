#include "core/workbench/recordings/recording_replay.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ReplayVerdict, WhatReadOnlyModeRefusesWasNotSent) {
    ReplayOutcome outcome;
    outcome.error = failure(MessageId::ReadOnlyRefused).error();
    EXPECT_EQ(verdictOf(outcome), ReplayVerdict::NotSent);
    outcome.error = failure(MessageId::ConnectRefused).error();
    EXPECT_EQ(verdictOf(outcome), ReplayVerdict::Failed);
}

TEST(ReplayVerdict, WhatACoordinatorRefusedHadNoEffectUnlessItIsOfSeveralGroups) {
    const auto isRefused = [](const char* path, std::int16_t code) {
        ErrorSummary errors;
        errors.findings.push_back({path, code});
        return isRefusedByCoordinator(errors);
    };
    constexpr std::int16_t kNotCoordinator = 16;
    EXPECT_TRUE(isRefused("errorCode", kNotCoordinator));
    EXPECT_TRUE(isRefused("topics[0].partitions[0].errorCode", kNotCoordinator));
    EXPECT_TRUE(isRefused("groups[0].topics[0].partitions[0].errorCode", 88)) << "UNSTABLE_OFFSET_COMMIT";
    EXPECT_FALSE(isRefused("results[1].errorCode", kNotCoordinator));
    EXPECT_FALSE(isRefused("topics[0].partitions[0].errorCode", 3));
}

}  // namespace

}  // namespace brokerscope
