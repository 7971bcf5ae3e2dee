#include "app/cli/groups/watched_groups.h"

#include <gtest/gtest.h>

#include <sstream>

namespace brokerscope {
namespace {

// A group that stays as it is says nothing else.
TEST(WatchedGroups, WhoIsInAGroupAtFirstSight) {
    std::istringstream in;
    std::ostringstream out;
    std::ostringstream err;
    const CliStreams streams{in, out, err};
    CommandContext context(streams);
    ASSERT_TRUE(context.prepare());
    WatchedGroups watched(context, {false, {EventSource::Describe}, 0});
    EXPECT_EQ(watched.sightOf("g", true), "");
    GroupEvent event;
    event.group = "g";
    event.type = GroupType::Classic;
    event.timeMs = event.earliestMs = 1000;
    event.evidence.source = EventSource::Describe;
    event.evidence.exchange = ExchangeId{1};
    GroupStatus status;
    status.state = "Stable";
    event.said = status;
    watched.take({event});
    watched.advance(5000);
    EXPECT_EQ(watched.sightOf("g", false), "") << "its members may be told yet";
    MemberStatus member;
    member.memberId = "c-1";
    event.said = member;
    event.timeMs = 6000;
    event.evidence.exchange = ExchangeId{2};
    watched.take({event});
    watched.advance(60'000);
    EXPECT_EQ(watched.sightOf("g", false), "g: classic, Stable, 1 member: c-1");
}

}  // namespace
}  // namespace brokerscope
