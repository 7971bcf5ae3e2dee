#include "ui/pages/traffic/models/traffic_columns.h"

#include "ui/pages/traffic/models/traffic_model.h"

#include <gtest/gtest.h>

#include <numeric>

namespace brokerscope {
namespace {

const std::vector<int> kWished{99, 55, 126, 142, 66, 90, 84, 80, 80, 70, 215, 0, 0, 0, 60, 500};

TEST(TrafficColumns, AreListedInTheOrderOfTheirIds) {
    ASSERT_EQ(std::ssize(trafficColumns()), TrafficModel::ColumnCount);
    EXPECT_EQ(trafficColumns()[TrafficModel::FrameColumn].title, u"Frame");
    EXPECT_EQ(trafficColumns()[TrafficModel::SummaryColumn].title, u"Info");
}

TEST(TrafficColumns, WhatSaysLeastGoesFirst) {
    const int sum = std::accumulate(kWished.begin(), kWished.end(), 0);
    std::vector<int> expected = kWished;
    EXPECT_EQ(fitTrafficColumns(kWished, sum), expected);
    expected[TrafficModel::ThrottleColumn] = 0;
    EXPECT_EQ(fitTrafficColumns(kWished, sum - 1), expected);
}

TEST(TrafficColumns, ANarrowWindowKeepsTheEssentials) {
    EXPECT_EQ(fitTrafficColumns(kWished, 917), (std::vector{99, 0, 0, 142, 66, 0, 0, 0, 80, 0, 0, 0, 0, 0, 60, 500}));
}

}  // namespace
}  // namespace brokerscope
