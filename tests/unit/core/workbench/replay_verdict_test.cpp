#include "core/workbench/recording_replay.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ReplayVerdict, WhatReadOnlyModeRefusesWasNotSent) {
    ReplayOutcome outcome;
    outcome.error = failure(MessageId::ReadOnlyRefused).value();
    EXPECT_EQ(verdictOf(outcome), ReplayVerdict::NotSent);
    outcome.error = failure(MessageId::ConnectRefused).value();
    EXPECT_EQ(verdictOf(outcome), ReplayVerdict::Failed);
}

}  // namespace

}  // namespace brokerscope
