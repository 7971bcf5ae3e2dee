#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/pages/groups/timeline/member_tints.h"

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

void addLife(SharedList<MemberLane>& members, const char* clientId, std::int64_t fromMs,
             std::int64_t toMs = kStillGoing) {
    MemberLane lane;
    lane.clientId = clientId;
    lane.intervals.emplace_back().span = {fromMs, toMs};
    members.push_back(lane);
}

TEST(MemberTints, AClientThatReturnsUnderItsOwnIdKeepsItsColour) {
    TimelineSnapshot timeline;
    timeline.lastMs = 100;
    SharedList<MemberLane>& members = timeline.lanes.members;
    addLife(members, "a", 0, 10);
    addLife(members, "shared", 0, 12);
    addLife(members, "shared", 1, 30);
    addLife(members, "b", 11, 60);
    addLife(members, "a", 20);
    addLife(members, "shared", 40, 70);
    addLife(members, "b", 55);  // its predecessor was dead by then
    addLife(members, "shared", 71);
    members.changeBack().replaces = MemberIndex{5};
    timeline.incidents.push_back({.timeMs = 60, .member = MemberIndex{3}, .silentSinceMs = 50});
    const std::vector<int> tints = memberTints(timeline);
    EXPECT_THAT(tints, ::testing::ElementsAre(0, 1, 2, 3, 0, 4, 3, 4));
}

}  // namespace
}  // namespace brokerscope
