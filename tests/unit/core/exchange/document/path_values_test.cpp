#include "core/exchange/document/path_values.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/value/filter/filter_literal.h"

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// Metadata v1 response: broker 1; topics "a" (error 0, partitions 0 and 1 with errors 0 and 5) and "b" (error 3).
constexpr std::string_view kTwoTopics = "00000001 00000001 0001 68 00002384 ffff 00000001"
                                        "00000002"
                                        "0000 0001 61 00 00000002"
                                        "0000 00000000 00000001 00000001 00000001 00000001 00000001"
                                        "0005 00000001 ffffffff 00000000 00000000"
                                        "0003 0001 62 01 00000000";

// JoinGroup v0 request: group "g", protocol type "consumer", assignor "range" with a v0 subscription to "orders".
constexpr std::string_view kJoinOrders = "0001 67 00002710 0000 0008 636f6e73756d6572 00000001 0005 72616e6765"
                                         "00000012 0000 00000001 0006 6f7264657273 ffffffff";

std::string valuesAtPath(std::string_view path, std::string_view hex = kTwoTopics,
                         const char* name = "MetadataResponse", int version = 1) {
    const auto& registry = SchemaRegistry::embedded();
    const auto tree =
        decodeMessage(registry.layout(name, version).value(), std::make_shared<const ByteBuffer>(fromHex(hex).value()));
    const NestedOpener opener(registry);
    std::string all;
    visitPathValues(NodeRef::root(tree), FilterPath::parse(path)->steps, {&opener, {}},
                    [&all](const FilterValue& value) {
                        if (value.isInside) {
                            return false;
                        }
                        if (std::holds_alternative<FilterValue::Unreadable>(value.value)) {
                            all += " unreadable";
                        } else {
                            all += value.isLeaf() ? ' ' + writtenValue(value) : " there";
                        }
                        all += value.label.empty() ? "" : '/' + std::string(value.label);
                        return false;
                    });
    return all.substr(all.empty() ? 0 : 1);
}

TEST(PathValues, AnyElementOneElementAndNone) {
    EXPECT_EQ(valuesAtPath("topics[].name"), "a b");
    EXPECT_EQ(valuesAtPath("topics[1].name"), "b");
    EXPECT_EQ(valuesAtPath("topics[2].name"), "");
    EXPECT_EQ(valuesAtPath("topics[].partitions[].errorCode"), "0/NONE 5/LEADER_NOT_AVAILABLE");
    EXPECT_EQ(valuesAtPath("topics[].partitions[1].errorCode"), "5/LEADER_NOT_AVAILABLE");
    EXPECT_EQ(valuesAtPath("topics[].isInternal"), "false true");
    EXPECT_EQ(valuesAtPath("topics[].partitions[].isrNodes[]"), "1");
    EXPECT_EQ(valuesAtPath("brokers[0].rack"), "null");
    EXPECT_EQ(valuesAtPath("topics"), "there there there");
    EXPECT_EQ(valuesAtPath("topics.name"), "a b");
    EXPECT_EQ(valuesAtPath("brokers[].host[0]"), "");
}

TEST(PathValues, WhatFollowsAFailureIsUnreadable) {
    const std::string_view cut = kTwoTopics.substr(0, kTwoTopics.rfind(" 62"));
    EXPECT_EQ(valuesAtPath("brokers.host", cut), "h");
    EXPECT_EQ(valuesAtPath("topics[0].name", cut), "a");
    EXPECT_EQ(valuesAtPath("topics[1].name", cut), "unreadable");
    EXPECT_EQ(valuesAtPath("topics[1].isInternal", cut), "unreadable");
    EXPECT_EQ(valuesAtPath("topics[5].name", cut), "unreadable");
    EXPECT_EQ(valuesAtPath("clusterId", cut), "") << "v1 has no such field";
}

TEST(PathValues, PathsLeadIntoNestedStructures) {
    EXPECT_EQ(valuesAtPath("protocols.metadata.topics[]", kJoinOrders, "JoinGroupRequest", 0), "orders");
    EXPECT_EQ(valuesAtPath("protocols.metadata._type", kJoinOrders, "JoinGroupRequest", 0),
              "ConsumerProtocolSubscription");
    std::string ofOtherType(kJoinOrders);
    ofOtherType.replace(ofOtherType.find("636f"), 4, "7878");
    EXPECT_EQ(valuesAtPath("protocols.metadata.topics", ofOtherType, "JoinGroupRequest", 0), "unreadable");
}

}  // namespace
}  // namespace brokerscope
