#include "core/groups/lag/recorded_offsets.h"

#include "tests/support/group_exchanges.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class RecordedOffsetsTest : public ::testing::Test {
protected:
    void give(const std::string& api, std::string_view request, std::string_view response, std::int64_t ms) {
        Exchange exchange = testing::exchangeOf(api, 7, request, response, ms, ms + 1);
        exchange.internal = isOwn;
        offsets.take(exchange, told);
    }
    void committed(std::int64_t ms, int offset) {
        give("OffsetFetch", R"({"groupId":"g","topics":null})",
             fmt::format(R"({{"topics":[{{"name":"t","partitions":[{{"committedOffset":{}}}]}}]}})", offset), ms);
    }
    void listed(std::int64_t ms, int offset, int timestamp = -1, int isolation = 0) {
        give("ListOffsets",
             fmt::format(R"({{"isolationLevel":{},"topics":[{{"name":"t","partitions":[{{"timestamp":{}}}]}}]}})",
                         isolation, timestamp),
             fmt::format(R"({{"topics":[{{"name":"t","partitions":[{{"offset":{}}}]}}]}})", offset), ms);
    }

    RecordedOffsets offsets{SchemaRegistry::embedded(), {}};
    std::vector<TimedOffsets> told;
    bool isOwn = true;
};

TEST_F(RecordedOffsetsTest, EachRoundHasTheEndsThatWereListedInIt) {
    committed(1'000, 10);
    listed(1'005, 3, -2);
    listed(1'010, 25);
    listed(1'020, 22, -1, 1);
    committed(6'000, 20);
    listed(60'000, 900);
    offsets.finish(told);
    ASSERT_EQ(told.size(), 2U);
    EXPECT_EQ(told[0].timeMs, 1'000);
    EXPECT_EQ(told[0].offsets.group, "g");
    EXPECT_EQ(told[0].offsets.partitions.at(0).lag(), 15);
    EXPECT_EQ(told[0].offsets.partitions.at(0).lastStable, 22);
    EXPECT_EQ(told[1].offsets.partitions.at(0).lag(), std::nullopt);
}

TEST_F(RecordedOffsetsTest, WhatAMemberAsksIsNotTheLagOfItsGroup) {
    isOwn = false;
    committed(1'000, 10);
    offsets.finish(told);
    EXPECT_TRUE(told.empty());
}

TEST_F(RecordedOffsetsTest, ErrorsAreToldAsTheWatchWasToldThem) {
    give("OffsetFetch", R"({"groupId":"g","topics":null})", R"({"errorCode":14})", 900);
    committed(1'000, 10);
    give("ListOffsets", R"({"topics":[{"name":"t","partitions":[{"timestamp":-1}]}]})",
         R"({"topics":[{"name":"t","partitions":[{"errorCode":29}]}]})", 1'010);
    offsets.finish(told);
    ASSERT_EQ(told.size(), 1U) << "a coordinator that loads is asked again";
    EXPECT_EQ(told[0].offsets.partitions.at(0).endProblem, "TOPIC_AUTHORIZATION_FAILED (29)");
}

}  // namespace

}  // namespace brokerscope
