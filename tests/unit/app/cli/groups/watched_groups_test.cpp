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
    WatchedGroups watched(context, {});
    GroupPollOptions poll;
    poll.groups = {"g"};
    TimelineSet timelines;
    const auto statusAfter = [&](const GroupEvent& one, std::int64_t nowMs) {
        timelines.append({&one, 1});
        timelines.advance(nowMs);
        InvestigationSnapshot snapshot;
        snapshot.news = timelines.takeNews();
        watched.print(snapshot);
        err.str("");
        watched.printLiveStatus(poll, false, [] { return std::vector<std::string>(); });
        return err.str();
    };
    watched.printLiveStatus(poll, true, [] { return std::vector<std::string>(); });
    EXPECT_EQ(err.str(), "bscope: group g does not exist yet\n");
    GroupEvent event;
    event.group = "g";
    event.type = GroupType::Classic;
    event.timeMs = event.earliestMs = 1000;
    event.evidence.source = EventSource::Describe;
    event.evidence.exchange = ExchangeId{1};
    GroupStatus status;
    status.state = "Stable";
    event.said = status;
    EXPECT_EQ(statusAfter(event, 5000), "") << "its members may be told yet";
    MemberStatus member;
    member.memberId = "c-1";
    event.said = member;
    event.timeMs = 6000;
    event.evidence.exchange = ExchangeId{2};
    EXPECT_EQ(statusAfter(event, 60'000), "bscope: g: classic, Stable, 1 member: c-1\n");
}

}  // namespace
}  // namespace brokerscope
