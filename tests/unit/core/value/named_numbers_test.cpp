#include "core/schema/schema_registry.h"
#include "core/value/draft_json.h"
#include "core/value/json_reader.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

std::string bodyWithTimestamp(const std::string& text) {
    const auto read = draftFromJson(SchemaRegistry::embedded().spec("ListOffsetsRequest").value(),
                                    R"({"isolationLevel":"read_committed","topics":[{"partitions":[{"timestamp":")" +
                                        text + R"("}]}]})");
    return read ? draftToJson(read->draft, -1).text : read.error().text();
}

TEST(NamedNumbers, JsonTakesTimesAndEnumNames) {
    for (const char* time : {"2026-01-02T03:04:00Z", "2026-01-02T04:04+01:00", "2026-01-02 03:04", "1767323040000"}) {
        EXPECT_EQ(bodyWithTimestamp(time),
                  R"({"isolationLevel":1,"topics":[{"partitions":[{"timestamp":1767323040000}]}]})");
    }
    EXPECT_THAT(bodyWithTimestamp("earliest_timestamp"), ::testing::HasSubstr(R"("timestamp":-2)"));
}

TEST(NamedNumbers, NothingIsGuessed) {
    for (const char* text : {"03:04", "01/02/2026", "2026-02-30", "early", ""}) {
        EXPECT_THAT(bodyWithTimestamp(text), ::testing::AllOf(::testing::HasSubstr("partitions[0].timestamp"),
                                                              ::testing::HasSubstr("a time such as")))
            << text;
    }
}

TEST(NamedNumbers, JsonTakesErrorNamesApiNamesAndQuotedFractions) {
    const auto read = [](const char* message, const char* json) {
        const auto draft = draftFromJson(SchemaRegistry::embedded().spec(message).value(), json);
        return draft ? draftToJson(draft->draft, -1).text : draft.error().text();
    };
    EXPECT_EQ(read("ApiVersionsResponse", R"({"errorCode":"not_coordinator","apiKeys":[{"apiKey":"Fetch"}]})"),
              R"({"errorCode":16,"apiKeys":[{"apiKey":1}]})");
    EXPECT_THAT(read("ApiVersionsResponse", R"({"errorCode":"NO_SUCH"})"), ::testing::HasSubstr("an error name"));
    EXPECT_THAT(read("AlterClientQuotasRequest", R"({"entries":[{"ops":[{"value":"1048576.5"}]}]})"),
                ::testing::HasSubstr(":1048576.5}"));
    EXPECT_THAT(read("AlterClientQuotasRequest", R"({"entries":[{"ops":[{"value":"null"}]}]})"),
                ::testing::HasSubstr("is not a number"));
}

}  // namespace
}  // namespace brokerscope
