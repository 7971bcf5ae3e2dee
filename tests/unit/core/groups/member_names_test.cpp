#include "core/groups/member_names.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::ElementsAre;

struct NamedMember {
    std::string memberId;
    std::string clientId;
    std::string instanceId = {};
};

std::vector<std::string> shortNamesOf(const std::vector<NamedMember>& members) {
    GroupLanes lanes;
    for (const NamedMember& member : members) {
        lanes.members.push_back({member.memberId, member.clientId, {}, member.instanceId, MemberIndex::None, {}});
    }
    std::vector<std::string> names;
    names.reserve(members.size());
    for (const NamedMember& member : members) {
        names.push_back(shortMemberName(lanes, findMember(lanes, member.memberId)));
    }
    return names;
}

TEST(MemberNames, AreTheInstanceIdElseTheClientIdElseTheMemberId) {
    EXPECT_THAT(shortNamesOf({{"a-1", "a", "pod-0"}, {"b-1", "b"}, {"c-1", ""}, {"x", "app-StreamThread-2-consumer"}}),
                ElementsAre("pod-0", "b", "c-1", "app #2"));
}

TEST(MemberNames, GetAsMuchOfTheMemberIdAsTellsThemApart) {
    EXPECT_THAT(shortNamesOf({{"web-49a5c1", "web"}, {"web-49a5d2", "web"}, {"Qx7_bbbb", "web"}, {"web-aäää", "web"}}),
                ElementsAre("web·49a5c", "web·49a5d", "web·Qx7_", "web·aää"));
    EXPECT_THAT(shortNamesOf({{"1", "c", "web"}, {"web-7be0ff", "web"}}), ElementsAre("web", "web·7be0"));
}

}  // namespace
}  // namespace brokerscope
