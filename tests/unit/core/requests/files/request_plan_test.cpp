#include "core/requests/files/request_plan.h"

#include "core/value/json_edits/text_place.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

PlanContext planContext() {
    PlanContext context;
    context.registry = &SchemaRegistry::embedded();
    context.checkTarget = [](std::string_view target) -> std::optional<Error> {
        return target == "nowhere" ? std::optional(Error{MessageId::Other, {"no such target"}, {}, {}}) : std::nullopt;
    };
    return context;
}

RequestPlan planned(const std::string& text, const VariableScope& scope = {}) {
    const auto file = RequestFile::parse(text);
    EXPECT_TRUE(file) << text;
    return file ? planRequest(*file, scope, planContext()) : RequestPlan();
}

// "4:9 sentence" for each remark.
std::vector<std::string> remarksOf(const std::string& text, const VariableScope& scope = {}) {
    std::vector<std::string> lines;
    for (const Diagnostic& remark : planned(text, scope).remarks) {
        lines.push_back(remarkOn("f", text, remark).line());
    }
    return lines;
}

TEST(RequestPlan, SaysWhatIsToBeSent) {
    const RequestPlan plan =
        planned("name: Join\napi: JoinGroup\nversion: 9\ntarget: any\nclient-id: me\nheader.correlationId: 77\n"
                "expect: response.errorCode == NONE\nexpect: latency < 1s\nset: member = response.memberId\n"
                "set: all=response.members[].memberId\n"
                "retry: while response.errorCode in COORDINATOR_LOAD_IN_PROGRESS, NOT_COORDINATOR for 30s every 250ms\n"
                "on-failure: continue\n\n{\"groupId\": \"g\" /* ours */}\n");
    EXPECT_FALSE(plan.hasErrors()) << plan.remarks.front().text();
    EXPECT_EQ(plan.name, "Join");
    EXPECT_EQ(plan.apiKey, 11);
    EXPECT_EQ(plan.apiName, "JoinGroup");
    EXPECT_EQ(plan.version, 9);
    EXPECT_EQ(plan.target, "any");
    EXPECT_EQ(plan.header, R"({"clientId":"me","correlationId":77})");
    EXPECT_EQ(plan.body, "{\"groupId\": \"g\"           }\n");
    EXPECT_EQ(plan.expectations.size(), 2u);
    ASSERT_EQ(plan.variables.size(), 2u);
    EXPECT_EQ(plan.variables[1].name, "all");
    EXPECT_EQ(plan.variables[1].path.toString(), "response.members[].memberId");
    ASSERT_TRUE(plan.retry);
    EXPECT_EQ(plan.retry->forMs, 30'000);
    EXPECT_EQ(plan.retry->everyMs, 250);
    EXPECT_FALSE(plan.stopsOnFailure);
}

TEST(RequestPlan, LittleIsEnough) {
    const RequestPlan plan = planned("api: 3\nversion: highest\n\n// nothing\n");
    EXPECT_FALSE(plan.hasErrors());
    EXPECT_FALSE(plan.version);
    EXPECT_FALSE(plan.body) << "the minimal request";
    EXPECT_EQ(plan.target, "auto");
    EXPECT_TRUE(plan.stopsOnFailure);
    EXPECT_EQ(planned("api: MetadataRequest").apiKey, 3);
    EXPECT_EQ(planned("api: Metadata\nretry: while response.throttleTimeMs > 5 for 2s").retry->everyMs, 500);
}

TEST(RequestPlan, RawBytesSayEverything) {
    const RequestPlan plan = planned("raw: 0000000f 0003 0063 00000001 0003 753033 00 00\nexpect: latency < 1s\n");
    EXPECT_FALSE(plan.hasErrors()) << plan.remarks.front().text();
    EXPECT_EQ(plan.raw->size(), 19u);
    EXPECT_EQ(plan.apiKey, 3);
    EXPECT_EQ(plan.version, 0x63);
    EXPECT_THAT(remarksOf("raw: 00\napi: 3\nheader.clientId: x\n\n{}"),
                ::testing::ElementsAre("f:2:1: \"raw\" cannot be combined with \"api\"",
                                       "f:3:1: \"raw\" cannot be combined with \"header.clientid\"",
                                       "f:5:1: \"raw\" cannot be combined with a body"));
    EXPECT_THAT(remarksOf("raw: 0g"), ::testing::ElementsAre(::testing::StartsWith("f:1:6: ")));
}

TEST(RequestPlan, UnknownKeysAreNotes) {
    EXPECT_THAT(remarksOf("api: 3\nexpct: soon\nowner: me"),
                ::testing::ElementsAre("f:2:1: note: unknown key \"expct\" has no effect; nearest: expect",
                                       "f:3:1: note: unknown key \"owner\" has no effect"));
    EXPECT_FALSE(planned("api: 3\nowner: me").hasErrors());
}

TEST(RequestPlan, AMisspelledKeyThatDecidesWhatIsSentIsAnError) {
    EXPECT_TRUE(planned("api: 3\ntraget: 127.0.0.1:19092").hasErrors());
    EXPECT_TRUE(planned("api: 3\nverison: 4").hasErrors());
    EXPECT_FALSE(planned("api: 3\ntargets-reviewed-by: me\nwhy: a test\nwhat: a test").hasErrors());
}

TEST(RequestPlan, AConditionUnderAnUnknownKeyIsAnErrorButTheFileOpens) {
    for (const std::string condition :
         {"response.errorCode == 99", "latency<1s", "some response.topics[].name ~ a", "response.brokers count 3",
          "response.brokerz[0] exists", "failure absent", "failure in TIMED_OUT, X", "errorCode != {{code}}",
          "records count >= 1", "while response.errorCode in 1, 2 for 1s", "response.errorCode = 0"}) {
        const std::string text = "api: 3\nassert: " + condition;
        EXPECT_THAT(remarksOf(text), ::testing::ElementsAre(::testing::StartsWith("f:2:1: the condition")))
            << condition;
        EXPECT_FALSE(planRequest(*RequestFile::parse(text), {}, planContext(), RequestUse::Editing).hasErrors());
    }
    for (const std::string prose :
         {"requests in flight", "failure in the broker", "latency in ms", "see response.errorCode", "a=1"}) {
        EXPECT_FALSE(planned("api: 3\ndescription: " + prose).hasErrors()) << prose;
    }
}

TEST(RequestPlan, NullIsAnErrorWhereTheWireHasNone) {
    VariableScope scope;
    scope.set(VariableLayer::Environment, "none", {"null"});
    scope.set(VariableLayer::Answer, "later", {});
    const auto file = [](const std::string& partition) {
        return "api: DeleteRecords\n\n{\"topics\":[{\"partitions\":[\n" + partition + ",]},],}";
    };
    EXPECT_THAT(remarksOf(file(R"({"offset":"{{none}}"})"), scope),
                ::testing::ElementsAre("f:4:11: topics[0].partitions[0].offset: expected a number, found null"));
    for (const std::string& text : {file("null"), file(R"({"offset":"{{later}}","partitionIndex":null})"),
                                    std::string("api: CreateTopics\n\n{\"validateOnly\":null}"),
                                    std::string("api: ElectLeaders\n\n{\"topicPartitions\":[{\"partitions\":[null]}]}"),
                                    std::string("api: 3\nHeader.correlationId: null")}) {
        EXPECT_THAT(remarksOf(text, scope), ::testing::ElementsAre(::testing::EndsWith("found null"))) << text;
        EXPECT_FALSE(planRequest(*RequestFile::parse(text), scope, planContext(), RequestUse::Editing).hasErrors())
            << text;
    }
    for (const std::string& text :
         {file(R"({"Offset":"{{later}}"})"), file(R"({"offset":null,"_overrides":{"offset":{"hex":"ff"}}})"),
          std::string("api: DeleteRecords\n\n{\"topics\":[{\"name\":null,\"partitions\":null}]}")}) {
        EXPECT_THAT(remarksOf(text, scope), ::testing::IsEmpty()) << text;
    }
}

TEST(RequestPlan, ErrorsHaveLineAndColumn) {
    EXPECT_THAT(remarksOf("name: x\n"), ::testing::ElementsAre(::testing::StartsWith("f:1:1: no request specified")));
    EXPECT_THAT(remarksOf("api: Metdata"), ::testing::ElementsAre(::testing::HasSubstr("f:1:6: unknown message")));
    EXPECT_THAT(remarksOf("api: Metadata\nversion:  99"), ::testing::ElementsAre(::testing::StartsWith("f:2:11: ")));
    EXPECT_THAT(remarksOf("api: Metadata\nversion: new"), ::testing::ElementsAre(::testing::StartsWith("f:2:10: ")));
    EXPECT_THAT(remarksOf("api: Metadata\napi: Fetch"), ::testing::ElementsAre("f:2:1: duplicate key \"api\""));
    EXPECT_THAT(remarksOf("api: Metadata\ntarget: nowhere"), ::testing::ElementsAre("f:2:9: no such target"));
    EXPECT_THAT(
        remarksOf("api: Metadata\nexpect: response.controlerId == 1"),
        ::testing::ElementsAre("f:2:9: unknown field \"response.controlerId\"; nearest: response.controllerId"));
    EXPECT_THAT(remarksOf("api: Metadata\nset: x = response.brokers[0].nodId"),
                ::testing::ElementsAre(::testing::HasSubstr("f:2:10: unknown field")));
    EXPECT_THAT(remarksOf("api: Metadata\nset: response.brokers"),
                ::testing::ElementsAre(::testing::StartsWith("f:2:6: expected NAME")));
    EXPECT_THAT(remarksOf("api: Metadata\nretry: while response.controllerId == 1 for ever"),
                ::testing::ElementsAre(::testing::StartsWith("f:2:8: retry: \"ever\" is not a duration")));
    EXPECT_THAT(remarksOf("api: Metadata\nretry: 3 times"),
                ::testing::ElementsAre(::testing::StartsWith("f:2:8: expected while")));
    EXPECT_THAT(remarksOf("api: Metadata\nretry: while response.x == 1 for 1s"),
                ::testing::ElementsAre("f:2:14: unknown field \"response.x\""));
    EXPECT_THAT(remarksOf("api: Metadata\non-failure: retry"),
                ::testing::ElementsAre(::testing::StartsWith("f:2:13: ")));
    EXPECT_THAT(remarksOf("api: Metadata\nheader.corelationId: 1"),
                ::testing::ElementsAre(::testing::HasSubstr("nearest: correlationId")));
    EXPECT_THAT(remarksOf("api: Metadata\nheader.correlationId: 1, \"clientId\": null"),
                ::testing::ElementsAre(::testing::HasSubstr("is not a JSON value")));
    EXPECT_THAT(remarksOf("api: Metadata\nname: {{nobody}}"),
                ::testing::ElementsAre("f:2:7: unknown variable \"nobody\""));
}

TEST(RequestPlan, ErrorsOfTheBodyToo) {
    EXPECT_THAT(remarksOf("api: Metadata\n\n{\n  \"topics\": [\n    {\"nam\": \"x\"}]\n}"),
                ::testing::ElementsAre("f:5:6: unknown field \"nam\"; nearest: name"));
    EXPECT_THAT(remarksOf("api: Metadata\n\n{\n  \"topics\": [{\"name\": 7}]}"),
                ::testing::ElementsAre("f:4:23: topics[0].name: expected a string, found a number"));
    EXPECT_THAT(remarksOf("api: Metadata\n\n{\n  \"topics\": ]}"),
                ::testing::ElementsAre(::testing::StartsWith("f:4:13: invalid JSON: ")));
    EXPECT_THAT(remarksOf("api: Metadata\n\n{ /* open }"),
                ::testing::ElementsAre("f:3:3: invalid JSON: unterminated comment"));
    EXPECT_THAT(remarksOf("api: Metadata\n\n{\"topics\": \"{{topcs}}\"}"),
                ::testing::ElementsAre("f:3:12: unknown variable \"topcs\""));
    EXPECT_THAT(remarksOf("api: Metadata\n\n[1]"), ::testing::ElementsAre(::testing::StartsWith("f:3:1: ")));
    // All of them at once.
    EXPECT_EQ(remarksOf("api: Metadata\nversion: x\nexpect: y\n\n{1}").size(), 3u);
}

TEST(RequestPlan, WhatAnAnswerWillSetIsNotJudgedYet) {
    VariableScope scope;
    scope.set(VariableLayer::Answer, "member", {});
    const std::string text =
        "api: Heartbeat\ntarget: {{member}}\n\n{\"groupId\": \"g\", \"generationId\": \"{{member}}\"}";
    EXPECT_THAT(remarksOf(text, scope), ::testing::ElementsAre());
    EXPECT_EQ(planned(text, scope).pending, "member");
    EXPECT_THAT(remarksOf("api: Metadata\n\n{\"topics\": [\"{{member}}\"]}", scope), ::testing::ElementsAre());
    // What does not depend on it is.
    EXPECT_EQ(remarksOf("api: Heartbeat\n\n{\"grupId\": \"{{member}}\"}", scope).size(), 1u);

    scope.set(VariableLayer::Answer, "member", VariableValue::ofText("not a number"));
    EXPECT_THAT(remarksOf("api: Heartbeat\n\n{\"generationId\": \"{{member}}\"}", scope),
                ::testing::ElementsAre(::testing::StartsWith("f:3:18: generationId: expected an integer")));
    scope.set(VariableLayer::Answer, "member", VariableValue::ofNumber(7));
    const RequestPlan plan = planned("api: Heartbeat\n\n{\"generationId\": \"{{member}}\"}", scope);
    EXPECT_EQ(plan.body, "{\"generationId\": 7}");
    EXPECT_EQ(plan.pending, "");
}

}  // namespace
}  // namespace brokerscope
