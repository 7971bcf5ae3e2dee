#include "core/exchange/summary/exchange_statistics.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

Exchange answeredAfterMs(std::int64_t ms) {
    Exchange exchange;
    exchange.request = std::make_shared<const ByteBuffer>(10);
    exchange.response = std::make_shared<const ByteBuffer>(30);
    exchange.times.sentNs = 0;
    exchange.times.lastByteNs = ms * 1'000'000;
    return exchange;
}

TEST(ExchangeStatistics, PercentilesAreMeasuredValuesWheneverTheyAreAskedFor) {
    ExchangeStatistics statistics;
    for (int ms = 100; ms >= 1; --ms) {
        statistics.add(answeredAfterMs(ms));
        EXPECT_EQ(statistics.latencyMs(0), ms);
    }
    EXPECT_EQ(statistics.latencyMs(50), 50);
    EXPECT_EQ(statistics.latencyMs(99), 99);
    EXPECT_EQ(statistics.responseBytes(), 3000U);
    const auto bins = statistics.histogram();
    ASSERT_EQ(bins.size(), 21U);
    EXPECT_DOUBLE_EQ(bins[10].fromMs, 10);
    EXPECT_EQ(bins[10].count, 3U) << "10, 11 and 12 ms";
    EXPECT_EQ(bins[1].count, 0U);
}

TEST(ExchangeStatistics, WhatFailedIsAnErrorAndHasNoLatency) {
    Exchange failed = answeredAfterMs(5);
    failed.failure.emplace();
    ExchangeStatistics statistics;
    statistics.add(failed);
    EXPECT_EQ(statistics.errors(), 1U);
    EXPECT_FALSE(statistics.latencyMs(50));
    EXPECT_TRUE(statistics.histogram().empty());
}

}  // namespace

}  // namespace brokerscope
