#include "app/cli/groups/groups_output.h"

#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

TEST(GroupsOutput, AnErrorHasACodeWhereABrokerGaveOne) {
    GroupSurveyResult survey;
    survey.groups.resize(2);
    survey.groups[0].isThere = survey.groups[1].isThere = true;
    survey.groups[0].problem = "GROUP_AUTHORIZATION_FAILED";
    survey.groups[0].errorCode = 30;
    survey.groups[1].problem = "timed out";
    survey.groups[1].outcome = SurveyOutcome::Unanswered;
    const auto list = nlohmann::json::parse(groupListJson(survey));
    ASSERT_EQ(list.size(), 2u);
    EXPECT_EQ(list[0]["error"]["code"], 30);
    EXPECT_TRUE(list[1]["error"]["code"].is_null());
}

// What is refused is not known: it is not empty.
TEST(GroupsOutput, MembersThatWereNotToldAreNotNone) {
    SurveyedGroup refused;
    refused.group = "g";
    refused.isThere = true;
    refused.errorCode = 30;
    refused.problem = "GROUP_AUTHORIZATION_FAILED (30)";
    const DescribedForPrint described{refused, -1, nullptr};
    const auto object = nlohmann::json::parse(groupJson(described));
    EXPECT_TRUE(object["members"].is_null());
    EXPECT_TRUE(object["offsets"].is_null());
    const std::string text = groupText(described);
    EXPECT_NE(text.find("members unknown: GROUP_AUTHORIZATION_FAILED (30)"), std::string::npos) << text;
    refused.problem.clear();
    EXPECT_EQ(nlohmann::json::parse(groupJson(described))["members"].size(), 0u);
    EXPECT_NE(groupText(described).find("no members"), std::string::npos);
}

// The columns of Kafka's own tool: classic members have no target.
TEST(GroupsOutput, TargetsOfMembers) {
    SurveyedGroup group;
    group.group = "g";
    group.isThere = true;
    group.type = GroupType::Consumer;
    group.status.epoch = 5;
    group.status.assignmentEpoch = 4;
    MemberStatus member;
    member.memberId = "m";
    member.epoch = 4;
    member.assigned = std::make_shared<const Assignment>(Assignment{{"orders", {}, TaskRole::Active, {0}, {}}});
    member.target = member.assigned;
    group.members = {member};
    EXPECT_NE(groupText({group, -1, nullptr}).find("TARGET-EPOCH"), std::string::npos);
    std::string text = groupText({group, -1, nullptr});
    EXPECT_NE(text.find("orders 0"), text.rfind("orders 0")) << text;
    EXPECT_EQ(nlohmann::json::parse(groupJson({group, -1, nullptr}))["assignmentEpoch"], 4);
    group.type = GroupType::Classic;
    group.members[0].target = nullptr;
    text = groupText({group, -1, nullptr});
    EXPECT_EQ(text.find("orders 0"), text.rfind("orders 0")) << text;
}

}  // namespace
}  // namespace brokerscope
