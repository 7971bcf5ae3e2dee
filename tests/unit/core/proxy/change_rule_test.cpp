#include "core/proxy/change_rule.h"

#include "core/capture/exchange_fields.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/frame_fault.h"
#include "core/proxy/fault_rule.h"
#include "core/records/writing/record_json.h"
#include "core/schema/definitions/api_keys.h"

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

// The rule for a response whose body was changed from one JSON to another, or why there is none.
class ChangeRule : public ::testing::Test {
protected:
    ValueDraft draft(const std::string& json) const {
        return std::move(bodyFromJson(m_registry.response(m_apiKey, m_version).value()->spec, json).value().draft);
    }

    std::shared_ptr<const ValueTree> frame(const ValueDraft& body, std::int64_t correlationId = 0) const {
        const auto layout =
            m_registry.responseHeader(m_registry.responseHeaderVersion(m_apiKey, m_version).value()).value();
        ValueDraft header = ValueDraft::fromDefaults(layout->spec);
        header.root.fields[0] = correlationId;
        return encodeFrame(layout, header, m_registry.response(m_apiKey, m_version).value(), body);
    }

    std::shared_ptr<const ValueTree> decoded(ByteBuffer bytes) const {
        return decodeResponseFrame(m_registry, m_apiKey, m_version,
                                   std::make_shared<const ByteBuffer>(std::move(bytes)));
    }

    static std::string textOf(const Result<std::string>& rule) {
        return rule ? *rule : "refused: " + rule.error().text();
    }

    std::string rule(const std::string& before, const std::string& after) const {
        const ValueDraft edited = draft(after);
        return textOf(
            ruleForChanges(m_registry, decoded(*frame(draft(before))->bytes), frame(edited), &edited, &m_cluster));
    }

    std::string actions(const std::string& before, const std::string& after) const {
        const std::string text = rule(before, after);
        return text.substr(text.find(" => ") + 1);
    }

    bool matches(const std::string& text, const std::string& body) const {
        CapturedExchange seen;
        seen.exchange.apiKey = static_cast<std::int16_t>(m_apiKey);
        seen.exchange.apiVersion = static_cast<std::int16_t>(m_version);
        seen.exchange.response = frame(draft(body))->bytes;
        const auto rules = parseFaultRules(text, m_registry);
        return rules.value().front().filters.front().matches(ExchangeFields(m_registry, seen, {}, {}));
    }

    void select(int apiKey, int version) {
        m_apiKey = apiKey;
        m_version = version;
    }

    static std::string apiKeys(const std::vector<int>& keys) {
        std::string list;
        for (const int key : keys) {
            list += fmt::format(R"({}{{"apiKey":{}}})", list.empty() ? "" : ",", key);
        }
        return fmt::format(R"({{"apiKeys":[{}]}})", list);
    }

    const SchemaRegistry& m_registry = SchemaRegistry::embedded();
    ClusterSnapshot m_cluster;
    int m_apiKey = api_key::kApiVersions;
    int m_version = 3;
};

TEST_F(ChangeRule, SetsEachChangedValueForTheNextResponse) {
    select(api_key::kProduce, 9);
    const char* const body = R"({{"responses":[{{"name":"a","partitionResponses":[{{"index":0}},{{{}}}]}}]{}}})";
    EXPECT_EQ(actions(fmt::format(fmt::runtime(body), "", ""),
                      fmt::format(fmt::runtime(body), R"("errorCode":6,"errorMessage":"a => \"b\" and #c\n")",
                                  R"(,"throttleTimeMs":5)")),
              "=> set response.responses[0].partitionResponses[1].errorCode=NOT_LEADER_OR_FOLLOWER and "
              R"(set response.responses[0].partitionResponses[1].errorMessage="a => \"b\" and #c\n" and )"
              "set response.throttleTimeMs=5 count=1");
    EXPECT_EQ(rule("{}", R"({"throttleTimeMs":0})"), "");
}

TEST_F(ChangeRule, MatchesOnlyTheEditedPartitionByTheTopicsNameOrId) {
    TopicInfo& orders = m_cluster.topics.emplace_back();
    orders.name = "orders";
    orders.id = Uuid::fromString("gGqr7cyrRnOjpE0IkRa2gg").value_or(Uuid());
    const auto body = [](std::string_view topic, int partition, int errorCode = 0) {
        return fmt::format(R"({{"responses":[{{{},"partitionResponses":[{{"index":{},"errorCode":{}}}]}}]}})", topic,
                           partition, errorCode);
    };
    const std::string byName = R"("name":"orders")";
    const std::string byId = R"("topicId":"gGqr7cyrRnOjpE0IkRa2gg")";
    select(api_key::kProduce, 13);
    const std::string text = rule(body(byId, 0), body(byId, 0, 6));
    const std::string forAny = rule(body(R"("name":"")", 0), body(R"("name":"")", 0, 6));
    EXPECT_TRUE(matches(text, body(byId, 0))) << text;
    EXPECT_FALSE(matches(text, body(R"("topicId":"AGqr7cyrRnOjpE0IkRa2gg")", 0)));
    select(api_key::kProduce, 7);
    EXPECT_EQ(rule(body(byName, 0), body(byName, 0, 6)), text);
    EXPECT_TRUE(matches(text, body(byName, 0)));
    EXPECT_FALSE(matches(text, body(byName, 1)));
    EXPECT_FALSE(matches(text, body(R"("name":"payments")", 0)));
    EXPECT_TRUE(matches(forAny, body(byName, 1))) << forAny;
}

TEST_F(ChangeRule, AsksForARemovedElementAtItsOldPosition) {
    const std::string text = rule(apiKeys({0, 1, 2, 3}), apiKeys({1, 2, 9}));
    EXPECT_THAT(text, StartsWith("api:ApiVersions response.apiKeys[0].apiKey:0 response.apiKeys[3].apiKey:3 =>"));
    EXPECT_TRUE(matches(text, apiKeys({0, 1, 2, 3})));
    EXPECT_FALSE(matches(text, apiKeys({1, 2, 3, 4})));
}

TEST_F(ChangeRule, KeepsNullApartFromItsName) {
    select(api_key::kMetadata, 9);
    EXPECT_EQ(rule(R"({"clusterId":"c"})", R"({"clusterId":null})"),
              "api:Metadata => set response.clusterId=null count=1");
    EXPECT_EQ(rule(R"({"clusterId":"c"})", R"({"clusterId":"null"})"),
              R"(api:Metadata => set response.clusterId="null" count=1)");
    EXPECT_EQ(rule(R"({"clusterId":"c"})", R"({"clusterId":""})"),
              R"(api:Metadata => set response.clusterId="" count=1)");
    EXPECT_EQ(rule(R"({"controllerId":3})", "{}"), "api:Metadata => set response.controllerId=-1 count=1");
}

TEST_F(ChangeRule, RemovesAndAppendsElements) {
    EXPECT_EQ(actions(apiKeys({0, 1, 2, 3}), apiKeys({0, 2})),
              "=> remove response.apiKeys[3] and remove response.apiKeys[1] count=1");
    EXPECT_EQ(actions(apiKeys({0, 1, 2, 3}), apiKeys({1, 2, 9})),
              "=> remove response.apiKeys[0] and set response.apiKeys[2].apiKey=9 count=1");
    EXPECT_EQ(actions(apiKeys({0}), apiKeys({0, 7})), R"(=> set response.apiKeys[1]={"apiKey":7} count=1)");
    EXPECT_EQ(actions(apiKeys({0, 1}), apiKeys({})), "=> remove response.apiKeys[] count=1");
}

TEST_F(ChangeRule, WritesRecordsAsAList) {
    select(api_key::kFetch, 12);
    const char* const body =
        R"({{"responses":[{{"partitions":[{{"records":[{{"value":"{}","timestamp":1700000000000}}]}}]}}]}})";
    EXPECT_THAT(
        rule(fmt::format(fmt::runtime(body), "a"), fmt::format(fmt::runtime(body), "poison pill")),
        StartsWith(
            R"(api:Fetch => set response.responses[0].partitions[0].records=[{"timestamp":1700000000000,"value":"poison pill"}])"));
}

TEST_F(ChangeRule, PutsOneMalformationLast) {
    EXPECT_EQ(
        actions(apiKeys({0}), R"({"apiKeys":[{"apiKey":1}],"throttleTimeMs":2,"_overrides":{"apiKeys":{"count":5}}})"),
        "=> set response.apiKeys[0].apiKey=1 and set response.throttleTimeMs=2 and "
        R"(set response._overrides={"apiKeys":{"count":5}} count=1)");
    EXPECT_EQ(rule("{}", R"({"_unknownTags":[{"tag":9,"hex":"01"}]})"),
              R"(api:ApiVersions => set response._unknownTags=[{"tag":9,"hex":"01"}] count=1)");
    EXPECT_THAT(rule(apiKeys({0}), R"({"apiKeys":[{"_overrides":{"apiKey":{"hex":""}}}],"_trailing":"00"})"),
                HasSubstr("malformed in several places"));
}

TEST_F(ChangeRule, TakesEditedBytes) {
    const auto original = decoded(*frame(draft(apiKeys({0, 1})))->bytes);
    const auto ruleOf = [&](FrameFault fault) {
        return textOf(ruleForChanges(m_registry, original,
                                     decoded(withFault(m_registry, original, fault).value_or(ByteBuffer()))));
    };
    EXPECT_EQ(ruleOf(FrameFault::TrailingBytes), R"(api:ApiVersions => set response._trailing="deadbeef" count=1)");
    EXPECT_THAT(ruleOf(FrameFault::CutFrame), HasSubstr("size prefix"));
    EXPECT_THAT(ruleOf(FrameFault::Twice), HasSubstr("size prefix"));
    EXPECT_THAT(textOf(ruleForChanges(m_registry, original, decoded({0, 0}))), HasSubstr("size prefix"));
    EXPECT_EQ(withFault(m_registry, original, FrameFault::UnknownVersion), std::nullopt);
}

TEST_F(ChangeRule, IsRefusedWithTheReason) {
    EXPECT_THAT(textOf(ruleForChanges(m_registry, frame(draft("{}")), frame(draft("{}"), 1))),
                HasSubstr("the header was changed"));
    EXPECT_THAT(rule(R"({"finalizedFeaturesEpoch":4})", "{}"), HasSubstr("finalizedFeaturesEpoch is a tagged field"));
    EXPECT_THAT(rule(R"({"_unknownTags":[{"tag":9,"hex":"01"}]})", "{}"), HasSubstr("not change or remove them"));
    EXPECT_THAT(rule(R"({"_overrides":{"apiKeys":{"count":5}}})", "{}"), HasSubstr("the original is malformed"));
    EXPECT_THAT(rule(apiKeys(std::vector(101, 1)), apiKeys(std::vector(101, 2))), HasSubstr("more than 100 actions"));
    EXPECT_THAT(rule("{}", apiKeys(std::vector(5000, 2))), HasSubstr("the limit is 30000"));
}

TEST_F(ChangeRule, NeverHasASecret) {
    select(m_registry.apiByName("SaslAuthenticate")->key, 2);
    EXPECT_THAT(rule("{}", R"({"authBytes":"c2VjcmV0"})"), StartsWith("refused: authBytes may hold a secret"));
    EXPECT_EQ(rule(R"({"authBytes":"c2VjcmV0"})", R"({"authBytes":"c2VjcmV0","errorCode":58})"),
              "api:SaslAuthenticate => set response.errorCode=SASL_AUTHENTICATION_FAILED count=1");
}

}  // namespace
}  // namespace brokerscope
