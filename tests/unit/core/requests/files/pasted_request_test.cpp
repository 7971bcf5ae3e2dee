#include "core/requests/files/pasted_request.h"

#include "core/base/hex.h"
#include "core/value/draft_json.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

Result<PastedRequest> pastedIntoHeartbeat(std::string_view text) {
    return readPastedRequest(SchemaRegistry::embedded(), text, {12, 4}, {});
}

TEST(PastedRequest, ALineOfTheRequestLogSaysWhatItLacks) {
    const auto pasted = pastedIntoHeartbeat(
        R"([2026-11-30 10:41:07,204] DEBUG Completed request:{"isForwarded":false,"requestHeader":{"requestApiKey":0,)"
        R"("requestApiVersion":7,"correlationId":3,"clientId":"web","requestApiKeyName":"PRODUCE"},"request":{"acks":-1,)"
        R"("topicData":[{"name":"t","partitionData":[{"index":2,"recordsSizeInBytes":70}]}]}} (kafka.request.logger))");
    ASSERT_TRUE(pasted) << pasted.error().text();
    EXPECT_EQ(pasted->request.apiKey, 0);
    EXPECT_EQ(pasted->request.version, 7);
    EXPECT_EQ(draftToJson(*pasted->request.header, -1).text, R"({"clientId":"web"})");
    EXPECT_EQ(draftToJson(*pasted->request.body, -1).text,
              R"({"acks":-1,"topicData":[{"name":"t","partitionData":[{"index":2}]}]})");
    EXPECT_THAT(pasted->remarks, ElementsAre(HasSubstr("only the size of the records")));
}

TEST(PastedRequest, NamesAreTakenInAnySpellingAndOthersAreNamed) {
    const auto pasted = pastedIntoHeartbeat(R"({"Version":1,"group_id":"g","MemberID":"m","Generation":3})");
    ASSERT_TRUE(pasted) << pasted.error().text();
    EXPECT_EQ(draftToJson(*pasted->request.body, -1).text, R"({"groupId":"g","memberId":"m"})");
    EXPECT_THAT(pasted->remarks, ElementsAre(HasSubstr("Generation: unknown field"), HasSubstr("HeartbeatRequest v1")));
}

TEST(PastedRequest, MayNameItsApiBesideItsFieldsAndHaveAnIdAsNumbers) {
    const auto pasted = pastedIntoHeartbeat(
        R"({"apiKey":3,"apiVersion":12,"Topics":[{"TopicID":[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,255]}]})");
    ASSERT_TRUE(pasted) << pasted.error().text();
    EXPECT_EQ(pasted->request.apiKey, 3);
    EXPECT_EQ(pasted->request.version, 12);
    EXPECT_EQ(draftToJson(*pasted->request.body, -1).text, R"({"topics":[{"topicId":"AAAAAAAAAAAAAAAAAAAA_w"}]})");
    EXPECT_TRUE(pasted->remarks.empty());
    EXPECT_THAT(pastedIntoHeartbeat("MetadataRequestData(topics=[MetadataRequestTopic(name='t')])").error().text(),
                HasSubstr("Java's toString() output"));
}

TEST(PastedRequest, JsonThatIsNoRequestIsRefused) {
    EXPECT_THAT(pastedIntoHeartbeat(R"({"topics":[]})").error().text(), HasSubstr("select its API first"));
    EXPECT_THAT(pastedIntoHeartbeat("log:\n {\"groupId\":}").error().text(), HasSubstr("line 2, column 13"));
    EXPECT_EQ(pastedIntoHeartbeat(R"({"api":{"key":3,"version":99},"request":{}})").error().id,
              MessageId::UnknownVersion);
}

TEST(PastedRequest, OnlyAWholeRequestGetsASizePrefix) {
    const auto bare = pastedIntoHeartbeat("0012 0000 00000007 ffff");
    EXPECT_EQ(toHex(*bare->request.raw), "0000000a0012000000000007ffff");
    EXPECT_THAT(bare->remarks, ElementsAre(HasSubstr("missing size prefix")));
    EXPECT_TRUE(pastedIntoHeartbeat(R"({"op":"decode","hex":"0000000a0012000000000007ffff"})")->remarks.empty());
    EXPECT_EQ(toHex(*pastedIntoHeartbeat("0000000a 0012")->request.raw), "0000000a0012");
}

}  // namespace

}  // namespace brokerscope
