#include "core/requests/files/json_completion.h"

#include "core/schema/schema_registry.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;

JsonCompletion completedMetadata(int version, std::string_view before) {
    return completeJson(**SchemaRegistry::embedded().request(3, version), before);
}

TEST(JsonCompletion, OffersWhatTheVersionHasAndTheObjectLacks) {
    EXPECT_THAT(completedMetadata(1, "{").offers, ElementsAre("\"topics\": "));
    EXPECT_THAT(completedMetadata(4, R"({"topics":[{"name":"a\"{"}], )").offers,
                ElementsAre("\"allowAutoTopicCreation\": "));
    const JsonCompletion within = completedMetadata(12, R"({"topics":[{"name":"a"},{"N)");
    EXPECT_THAT(within.offers, ElementsAre("\"name\": "));
    EXPECT_EQ(within.begin, 25U);
}

TEST(JsonCompletion, OffersWordsForValuesAndNothingWithinTexts) {
    EXPECT_THAT(completedMetadata(4, R"({"allowAutoTopicCreation": f)").offers, ElementsAre("false"));
    EXPECT_THAT(completedMetadata(0, R"({"topics": n)").offers, IsEmpty());
    EXPECT_THAT(completedMetadata(12, R"({"topics":[{"name":"n)").offers, IsEmpty());
    EXPECT_THAT(completedMetadata(12, R"(}]{"other":{")").offers, IsEmpty());
}

}  // namespace

}  // namespace brokerscope
