#include "core/proxy/change_rule.h"

#include "core/base/strings/base64.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/frame_fault.h"
#include "core/proxy/path_edit.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/record_json.h"
#include "core/schema/definitions/api_keys.h"

#include <fmt/format.h>
#include <fmt/ranges.h>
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

    // The body after the rule's actions, or why they do not fit it.
    std::string applied(const std::string& text, const std::string& body) const {
        const auto rules = parseFaultRules(text, m_registry);
        if (!rules) {
            return text + ": " + rules.error().text();
        }
        std::vector<FaultRule> all = rules->front().furtherActions;
        all.insert(all.begin(), rules->front());
        auto tree = decoded(*frame(draft(body))->bytes);
        for (const FaultRule& action : all) {
            const auto edited = applyPathEdit(*tree, pathEditOf(action));
            if (!edited) {
                return "skipped: " + edited.error().text();
            }
            tree = decoded(**edited);
        }
        return editableBodyToJson(frameDraftFromTree(*tree).value().body, -1).text;
    }

    // As applied() writes it.
    std::string normal(const std::string& body) const {
        return editableBodyToJson(frameDraftFromTree(*decoded(*frame(draft(body))->bytes)).value().body, -1).text;
    }

    // A partition of a Fetch response, with one record.
    static std::string fetched(int partition, std::uint8_t offset, std::string_view value) {
        const JsonValue list = parseJson(fmt::format(R"([{{"value":"{}","timestamp":5}}])", value), {}).value();
        ByteBuffer batch = editableRecordsFromJson(list, {}).value();
        batch.at(sizeof(std::int64_t) - 1) = offset;  // the base offset comes first, and no checksum covers it
        return fmt::format(R"({{"partitionIndex":{},"records":"{}"}})", partition, toBase64(batch));
    }

    static std::string fetchOf(const std::vector<std::string>& partitions) {
        return fmt::format(R"({{"responses":[{{"topic":"lab","partitions":[{}]}}]}})", fmt::join(partitions, ","));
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
    const char* const body =
        R"({{"responses":[{{"name":"a","partitionResponses":[{{"index":0}},{{"index":1{}}}]}}]{}}})";
    EXPECT_EQ(actions(fmt::format(fmt::runtime(body), "", ""),
                      fmt::format(fmt::runtime(body), R"(,"errorCode":6,"errorMessage":"a => \"b\" and #c\n")",
                                  R"(,"throttleTimeMs":5)")),
              R"(=> set response.responses[name:"a"].partitionResponses[index:1].errorCode=NOT_LEADER_OR_FOLLOWER and )"
              R"(set response.responses[name:"a"].partitionResponses[index:1].errorMessage="a => \"b\" and #c\n" and )"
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
    EXPECT_EQ(applied(text, body(byId, 0)), normal(body(byId, 0, 6)));
    EXPECT_THAT(applied(text, body(R"("topicId":"AGqr7cyrRnOjpE0IkRa2gg")", 0)), StartsWith("skipped"));
    select(api_key::kProduce, 7);
    EXPECT_EQ(rule(body(byName, 0), body(byName, 0, 6)), text);
    EXPECT_EQ(applied(text, body(byName, 0)), normal(body(byName, 0, 6)));
    EXPECT_EQ(applied(text, body(byName, 1)), "skipped: this ProduceResponse v7 has no partitionResponses[index:0]");
    EXPECT_THAT(applied(text, body(R"("name":"payments")", 0)), StartsWith("skipped"));
    EXPECT_EQ(applied(forAny, body(byName, 1)), normal(body(byName, 1, 6)));
}

TEST_F(ChangeRule, FindsRemovedAndRenamedElementsAtAnyPosition) {
    const std::string text = rule(apiKeys({0, 1, 2, 3}), apiKeys({1, 2, 9}));
    EXPECT_EQ(applied(text, apiKeys({3, 5, 0})), normal(apiKeys({9, 5})));
    EXPECT_THAT(applied(text, apiKeys({1, 2, 3, 4})), HasSubstr("has no apiKeys[apiKey:0]"));
}

TEST_F(ChangeRule, FindsPartitionsInAnyOrder) {
    select(api_key::kFetch, 12);
    const std::string text =
        rule(fetchOf({fetched(1, 3, "a"), fetched(0, 7, "b")}), fetchOf({fetched(1, 3, "A"), fetched(0, 7, "B")}));
    EXPECT_EQ(applied(text, fetchOf({fetched(2, 3, "c"), fetched(0, 7, "b"), fetched(1, 3, "a")})),
              normal(fetchOf({fetched(2, 3, "c"), fetched(0, 7, "B"), fetched(1, 3, "A")})));
}

TEST_F(ChangeRule, SetsRecordsOnlyAtTheirOwnOffset) {
    select(api_key::kFetch, 12);
    const std::string idle = fetchOf({R"({"partitionIndex":0})"});
    const std::string edited = fetchOf({fetched(0, 3, "A")});
    const std::string text = rule(fetchOf({fetched(0, 3, "a")}), edited);
    EXPECT_EQ(applied(text, fetchOf({fetched(0, 2, "earlier")})),
              "skipped: this FetchResponse v12 has no partitions[partitionIndex:0,records.baseOffset:3]");
    EXPECT_THAT(applied(text, idle), StartsWith("skipped"));
    EXPECT_THAT(applied(rule(fetchOf({fetched(0, 3, "a")}), idle), fetchOf({fetched(0, 2, "earlier")})),
                StartsWith("skipped"));

    const std::string adding = rule(idle, edited);
    EXPECT_EQ(applied(adding, idle), normal(edited));
    EXPECT_EQ(applied(adding, fetchOf({fetched(0, 3, "a")})), normal(edited));
    EXPECT_THAT(applied(adding, fetchOf({fetched(0, 2, "earlier")})), StartsWith("skipped"));
    EXPECT_THAT(rule(idle, fetchOf({R"({"partitionIndex":0})", fetched(1, 3, "a")})),
                HasSubstr("partitions[1] is added or moved with its records"));
}

TEST_F(ChangeRule, NoElementTakesThePlaceOfAnother) {
    select(api_key::kFetch, 12);
    const std::string text = rule(fetchOf({R"({"partitionIndex":0})", R"({"partitionIndex":1})"}),
                                  fetchOf({R"({"partitionIndex":1,"highWatermark":4})"}));
    EXPECT_EQ(applied(text, fetchOf({fetched(0, 3, "a"), R"({"partitionIndex":1})"})),
              normal(fetchOf({R"({"partitionIndex":1,"highWatermark":4})"})));
}

TEST_F(ChangeRule, KeepsThePositionOfAnAmbiguousElement) {
    EXPECT_EQ(actions(apiKeys({4, 4}), R"({"apiKeys":[{"apiKey":4},{"apiKey":4,"maxVersion":2}]})"),
              "=> set response.apiKeys[1,apiKey:4].maxVersion=2 count=1");
}

TEST_F(ChangeRule, AKeyMayHaveAnyCharacter) {
    select(api_key::kListGroups, 4);
    const auto body = [](std::string_view state) {
        return fmt::format(R"({{"groups":[{{"groupId":"a"}},{{"groupId":"]=[ ,|:\"\\ => #\n","groupState":"{}"}}]}})",
                           state);
    };
    EXPECT_EQ(applied(rule(body("Empty"), body("Dead")), body("Stable")), normal(body("Dead")));
}

// Into every array of up to three elements with three keys.
TEST_F(ChangeRule, MovesAndDuplicatesElements) {
    std::vector<std::vector<int>> arrays{{}};
    for (std::size_t i = 0; arrays[i].size() < 3; ++i) {
        for (const int key : {0, 1, 2}) {
            std::vector<int> longer = arrays[i];
            longer.push_back(key);
            arrays.push_back(std::move(longer));
        }
    }
    for (const std::vector<int>& before : {std::vector{0, 1}, {0, 1, 2}, {1, 0, 1}}) {
        for (const std::vector<int>& after : arrays) {
            if (before != after) {
                EXPECT_EQ(applied(rule(apiKeys(before), apiKeys(after)), apiKeys(before)), normal(apiKeys(after)));
            }
        }
    }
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
              "=> remove response.apiKeys[apiKey:3] and remove response.apiKeys[apiKey:1] count=1");
    EXPECT_EQ(actions(apiKeys({0, 1, 2, 3}), apiKeys({1, 2, 9})),
              "=> remove response.apiKeys[apiKey:0] and set response.apiKeys[apiKey:3].apiKey=9 count=1");
    EXPECT_EQ(actions(apiKeys({0}), apiKeys({0, 7})), R"(=> set response.apiKeys[+]={"apiKey":7} count=1)");
    EXPECT_EQ(actions(apiKeys({0, 1}), apiKeys({})), "=> remove response.apiKeys[] count=1");
}

TEST_F(ChangeRule, WritesRecordsAsAList) {
    select(api_key::kFetch, 12);
    const char* const body =
        R"({{"responses":[{{"partitions":[{{"records":[{{"value":"{}","timestamp":1700000000000}}]}}]}}]}})";
    EXPECT_THAT(
        rule(fmt::format(fmt::runtime(body), "a"), fmt::format(fmt::runtime(body), "poison pill")),
        StartsWith(
            R"(api:Fetch => set response.responses[0].partitions[0,records.baseOffset:0].records=[{"timestamp":1700000000000,"value":"poison pill"}])"));
}

TEST_F(ChangeRule, PutsOneMalformationLast) {
    EXPECT_EQ(
        actions(apiKeys({0}), R"({"apiKeys":[{"apiKey":1}],"throttleTimeMs":2,"_overrides":{"apiKeys":{"count":5}}})"),
        "=> set response.apiKeys[apiKey:0].apiKey=1 and set response.throttleTimeMs=2 and "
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
