#include "core/proxy/fault_rule.h"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

Result<std::vector<FaultRule>> parsedRules(std::string_view text) {
    return parseFaultRules(text, SchemaRegistry::embedded());
}

TEST(FaultRule, AFileHasARuleALine) {
    const auto rules = parsedRules(
        "\xEF\xBB\xBF# faults\r\n\r\n  api:Produce topic:\"a => b\"\t=> delay response 1.5s count=2 # slow\r\n"
        "=> error NOT_COORDINATOR probability=0.25 for=1m\n"
        "api:JoinGroup=>set request.groupId=\"my group\"");
    ASSERT_TRUE(rules) << rules.error().text();
    ASSERT_EQ(rules->size(), 3U);
    EXPECT_EQ((*rules)[0].line, 3U);
    EXPECT_EQ((*rules)[0].delayMs, 1500);
    EXPECT_TRUE((*rules)[0].isOnResponse);
    EXPECT_EQ((*rules)[0].count, 2U);
    EXPECT_EQ((*rules)[1].errorCode, 16);
    EXPECT_EQ((*rules)[1].probability, 0.25);
    EXPECT_EQ((*rules)[1].durationMs, 60'000);
    EXPECT_EQ((*rules)[2].value.text, "my group");
}

TEST(FaultRule, APresetTakesTheFilterAndOptionsOfItsLine) {
    for (const FaultPreset& preset : faultPresets()) {
        const auto rules = parsedRules(fmt::format("clientId:a => preset {} count=7", preset.name));
        ASSERT_TRUE(rules) << rules.error().text();
        EXPECT_EQ(rules->front().filters.size(), 2U);
        EXPECT_EQ(rules->front().count, 7U);
    }
}

TEST(FaultRule, AnErrorHasItsPlaceAndCause) {
    for (const auto& [text, error] : std::initializer_list<std::pair<std::string_view, std::string_view>>{
             {"api:Produce", "line 1, column 12: expected FILTER => ACTION"},
             {"\n\napi:Prodce => drop", "line 3, column 5: "},
             {"topic:é => vanish", "line 1, column 12: expected an action"},
             {"=> delay 200", "line 1, column 10: expected a duration"},
             {"=> drop and delay 1s", "line 1, column 12: nothing can follow drop"},
             {"=> delay response 1s and set request.acks=1",
              "line 1, column 25: actions on the request must come before"},
             {"=> delay 1s only=matching", "line 1, column 13: expected only=matching"},
             {"=> pieces response 0", "line 1, column 20: expected pieces response SIZE"},
             {"=> set response.brokers=[{", "line 1, column 25: "},
             {"=> error 99999", "line 1, column 10: "},
             {"=> set throttleTimeMs=1", "line 1, column 8: expected request.PATH=VALUE"},
             {"=> set response.throtleTimeMs=1", "line 1, column 8: "},
             {"=> set request.acks=70000", "line 1, column 21: acks cannot be set to 70000: its type is int16"},
             {"=> set request.acks=all", "line 1, column 21: acks cannot be set to all"},
             {"=> set response.throttleTimeMs=null", "line 1, column 32: throttleTimeMs cannot be set to null"},
             {"=> set request.topicData[0].partitionData[].index=x", "line 1, column 51: index cannot be set to x"},
             {"=> remove response.apiKeys[apiKey:]", "line 1, column 11: expected [N], [FIELD:VALUE]"},
             {"=> remove response.apiKeys[apiKey:1", "line 1, column 11: expected [N], [FIELD:VALUE]"},
             {"=> remove response.apiKeys[apiKei:1]", "line 1, column 11: no message has a field at this path"},
             {"=> remove response.apiKeys[+]", "line 1, column 11: [+] appends an element"},
             {"=> set response.apiKeys[+].apiKey=1", "line 1, column 8: expected [N], [FIELD:VALUE]"},
             {"=> cap Fetch", "line 1, column 8: expected API=VERSION"},
             {"=> drop count=0", "line 1, column 9: expected count=N"},
             {"=> drop probability=2", "line 1, column 9: expected count=N"},
             {"=> preset x", "line 1, column 11: expected a preset: leader-moved, "},
             {"error!=NONE => drop", "line 1, column 1: the filter tests the response"}}) {
        const auto rules = parsedRules(text);
        ASSERT_FALSE(rules) << text;
        EXPECT_THAT(rules.error().text(), ::testing::StartsWith(std::string(error)));
    }
}

TEST(FaultRule, TheNumberOfRulesIsLimited) {
    std::string text;
    for (std::size_t i = 0; i < kMaxFaultRules; ++i) {
        text += "=> drop\n";
    }
    EXPECT_TRUE(parsedRules(text));
    EXPECT_EQ(parsedRules(text + "=> drop").error().text(), "line 1001, column 1: more than 1000 rules");
}

}  // namespace
}  // namespace brokerscope
