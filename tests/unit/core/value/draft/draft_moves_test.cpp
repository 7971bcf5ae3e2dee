#include "core/schema/schema_registry.h"
#include "core/value/draft/draft_moves.h"
#include "core/value/draft_json.h"
#include "core/value/json_reader.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

std::string carriedOver(const char* message, const std::string& json, int from, int to) {
    const Uuid id = Uuid::fromString("AAAAAAAAAAAAAAAAAAAABw").value();
    const TopicIdMapping topics{[id](const Uuid& other) { return other == id ? "t" : ""; }};
    auto read = draftFromJson(SchemaRegistry::embedded().spec(message).value(), json).value();
    carryOverValues(read.draft, from, to, topics);
    return draftToJson(read.draft, -1).text;
}

TEST(DraftMoves, AValueFollowsItsFieldInBothDirections) {
    const auto expectMove = [](const char* message, int firstNew, const char* before, const char* after) {
        EXPECT_EQ(carriedOver(message, before, firstNew - 1, firstNew), after);
        EXPECT_EQ(carriedOver(message, after, firstNew, firstNew - 1), before);
    };
    expectMove("FindCoordinatorRequest", 4, R"({"key":"g"})", R"({"coordinatorKeys":["g"]})");
    expectMove("OffsetFetchRequest", 8, R"({"groupId":"g","topics":null})",
               R"({"groups":[{"groupId":"g","topics":null}]})");
    expectMove("DeleteTopicsRequest", 6, R"({"topicNames":["a","b"]})", R"({"topics":[{"name":"a"},{"name":"b"}]})");
    expectMove("FetchRequest", 15, R"({"replicaId":3})", R"({"replicaState":{"replicaId":3}})");
}

TEST(DraftMoves, WhatTheOldVersionCannotHoldIsNotLost) {
    const std::string two = R"({"coordinatorKeys":["a","b"]})";
    EXPECT_EQ(carriedOver("FindCoordinatorRequest", carriedOver("FindCoordinatorRequest", two, 4, 3), 3, 4), two);
}

TEST(DraftMoves, ATopicIdBecomesItsName) {
    EXPECT_EQ(
        carriedOver("OffsetFetchRequest", R"({"groups":[{"topics":[{"topicId":"AAAAAAAAAAAAAAAAAAAABw"}]}]})", 10, 7),
        R"({"topics":[{"name":"t"}]})");
}

TEST(DraftMoves, ANameStaysAloneInAVersionThatSendsIds) {
    const std::string named = R"({"topics":[{"topic":"t"}]})";
    EXPECT_EQ(carriedOver("FetchRequest", named, 12, 13), named);
    EXPECT_EQ(carriedOver("FetchRequest", R"({"topics":[{"topic":"t","topicId":"AAAAAAAAAAAAAAAAAAAACA"}]})", 12, 13),
              named);
}

}  // namespace
}  // namespace brokerscope
