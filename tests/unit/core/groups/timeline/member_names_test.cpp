#include "core/groups/timeline/member_names.h"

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

// So many that the later searches use the index.
constexpr std::size_t kManyMembers = 4 * MemberLookup::kScansBeforeIndex;

std::vector<NamedMember> manyMembers() {
    std::vector<NamedMember> members;
    for (std::size_t number = 0; number < kManyMembers; ++number) {
        members.push_back({"id-" + std::to_string(number), "client-" + std::to_string(number)});
    }
    return members;
}

TEST(MemberNames, AreTheSameInALargeGroup) {
    std::vector<NamedMember> members = manyMembers();
    members.insert(members.end(), {{"web-49a5d2", "web"},
                                   {"Qx7_bbbb", "web"},
                                   {"web-49a5c1", "web"},
                                   {"web-aäää", "web"},
                                   {"web-49a5c", "web"},
                                   {"1", "c", "db"},
                                   {"db-7be0ff", "db"},
                                   {"alone-1", "alone"}});
    const std::vector<std::string> names = shortNamesOf(members);
    EXPECT_THAT(std::vector(names.begin() + kManyMembers, names.end()),
                ElementsAre("web·49a5d", "web·Qx7_", "web·49a5c1", "web·aää", "web·49a5c", "db", "db·7be0", "alone"));
}

TEST(MemberNames, FollowChangesOfALargeGroup) {
    GroupLanes lanes;
    for (const NamedMember& member : manyMembers()) {
        lanes.members.push_back({member.memberId, member.clientId, {}, {}, MemberIndex::None, {}});
    }
    const auto expectName = [](const GroupLanes& of, std::string_view memberId, std::string_view name) {
        for (std::size_t search = 0; search < kManyMembers; ++search) {
            ASSERT_EQ(shortMemberName(of, findMember(of, memberId)), name);
        }
    };
    expectName(lanes, "id-0", "client-0");
    const GroupLanes before = lanes;
    lanes.members.change(1).clientId = "client-0";
    expectName(lanes, "id-0", "client-0·id-0");
    expectName(before, "id-0", "client-0");
    lanes.members.push_back({"id-0", "again", {}, {}, MemberIndex::None, {}});
    expectName(lanes, "id-0", "again");
    lanes = before;
    expectName(lanes, "id-0", "client-0");
    expectName(lanes, "absent", "");
}

}  // namespace
}  // namespace brokerscope
