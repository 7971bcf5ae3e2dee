#include "core/text/groups/group_event_json.h"
#include "core/text/groups/group_report.h"
#include "core/text/groups/group_report_json.h"
#include "tests/support/concluded_events.h"
#include "tests/unit/core/groups/sources/known_rebalances.h"

#include <gmock/gmock.h>

namespace brokerscope::stories {
namespace {

// The reports of E10 and E11, whole, so that a change in any part of the story shows.

std::string reportOf(const std::vector<GroupEvent>& events) {
    const GroupTimeline timeline = timelineOf(events);
    return timelineReport(*timeline.snapshot(), groupEvents(*timeline.snapshot()));
}

TEST(KnownRebalanceReports, E10OnTheWire) {
    EXPECT_EQ(reportOf(classicOnTheWire()), R"(Group g (classic), 03:01:40.000 to 03:02:10.000

Events, newest first: 2
  03:02:00.000 Stop: 2 members left
               Both members left. The group became empty. 6 partitions paused, for at least 2.6 s.
               Total pause ≥ 7.8 s.
  03:01:40.000 Start: 2 members joined
               2 members joined. That took 2 rebalances. All 6 partitions paused, for up to 32 ms.
               Total pause 189 ms.

Members: 2
  A h-consumer-A : 03:01:40.000 to 03:02:10.000
  B h-consumer-B : 03:01:49.500 to 03:02:00.000

Rebalances: 4
Rebalance 1
  Trigger            h-consumer-A joined
  Started            03:01:40.000
  Duration           3.0 s
  Generation         1
  Protocol           Eager (all partitions revoked)
  Evidence           exchange 1
  Phases             join phase 3.0 s
                     SyncGroup 20 ms
  Moves              6 moved
                     unassigned → h-consumer-A: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5
Rebalance 2
  Trigger            h-consumer-B joined
  Started            03:01:49.500
  Duration           2.5 s
  Not consumed       All 6 partitions paused, for up to 32 ms [total pause 189 ms]
  Generation         1 → 2
  Protocol           Eager (all partitions revoked)
  Slowest member     h-consumer-A, awaiting notice (next heartbeat) for 2.5 s
  Evidence           exchange 7
  Phases             awaiting notice (next heartbeat) 2.5 s
                     rejoin 10 ms
                     join phase 2.5 s
                     SyncGroup 26 ms
  Moves              3 moved
                     h-consumer-A → h-consumer-B: orders-3, orders-4, orders-5, unassigned for ~32 ms
                     3 returned to the same member, unassigned for up to 31 ms
Rebalance 3
  Trigger            h-consumer-B left
  Started            03:02:00.000
  Duration           2.6 s
  Not consumed       All 6 partitions paused, for up to 2.6 s [total pause 7.8 s]
  Generation         2 → 3
  Protocol           Eager (all partitions revoked)
  Slowest member     h-consumer-A, awaiting notice (next heartbeat) for 2.5 s
  Evidence           exchange 15
  Phases             awaiting notice (next heartbeat) 2.5 s
                     rejoin 3 ms
                     join phase 3 ms
                     SyncGroup 4 ms
  Moves              3 moved
                     h-consumer-B → h-consumer-A: orders-3, orders-4, orders-5, unassigned for 2.6 s
                     3 returned to the same member, unassigned for up to 7 ms
Rebalance 4
  Trigger            h-consumer-A left
  Started            03:02:10.000
  Duration           0 ms
  Generation         3
  Protocol           Eager (all partitions revoked)
  Evidence           exchange 20
  Moves              6 moved
                     h-consumer-A → unassigned: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5

Partitions not consumed at times: 6 of 6
           2.6 s  orders-3
           2.6 s  orders-4
           2.6 s  orders-5
           38 ms  orders-0
           38 ms  orders-1
           38 ms  orders-2
)");
}

TEST(KnownRebalanceReports, E10InRecords) {
    EXPECT_EQ(reportOf(classicInRecords()), R"(Group g (classic), 03:01:40.000 to 03:02:10.001

Events, newest first: 2
  03:02:02.595 Stop: 2 members left or timed out
               Both members left or timed out. The group became empty. 3 partitions paused, for at least 3 ms.
               Total pause ≥ 9 ms.
  03:01:43.000 Start: 2 members joined
               2 members joined. That took 2 rebalances. 6 partitions paused, for at least 16 ms.
               Total pause ≥ 96 ms.

Members: 2
  A h-consumer-A : 03:01:43.010 to 03:02:10.001
  B h-consumer-B : 03:01:52.050 to 03:02:02.598

Rebalances: 4
Rebalance 1
  Trigger            h-consumer-A joined
  Started            03:01:43.000
  Duration           at least 10 ms
  Generation         0 → 1
  Protocol           Eager (all partitions revoked)
  Evidence           __consumer_offsets-18 @ 2
  Moves              6 moved
                     unassigned → h-consumer-A: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5
Rebalance 2
  Trigger            h-consumer-B joined
  Started            03:01:52.034
  Duration           at least 16 ms
  Not consumed       6 partitions paused, for at least 16 ms [total pause ≥ 96 ms]
  Generation         1 → 2
  Protocol           Eager (all partitions revoked)
  Evidence           __consumer_offsets-18 @ 3
  Moves              3 moved
                     h-consumer-A → h-consumer-B: orders-3, orders-4, orders-5, unassigned for at least 16 ms
Rebalance 3
  Trigger            h-consumer-B left or timed out
  Started            03:02:02.595
  Duration           at least 3 ms
  Not consumed       3 partitions paused, for at least 3 ms [total pause ≥ 9 ms]
  Generation         2 → 3
  Protocol           Eager (all partitions revoked)
  Evidence           __consumer_offsets-18 @ 4
  Moves              3 moved
                     h-consumer-B → h-consumer-A: orders-3, orders-4, orders-5, unassigned for at least 3 ms
Rebalance 4
  Trigger            h-consumer-A left or timed out
  Started            03:02:10.001
  Duration           unknown
  Generation         3 → 4
  Protocol           Eager (all partitions revoked)
  Evidence           __consumer_offsets-18 @ 5
  Moves              6 moved
                     h-consumer-A → unassigned: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5

Partitions not consumed at times: ≥ 6 of 6
         ≥ 19 ms  orders-0
         ≥ 19 ms  orders-1
         ≥ 19 ms  orders-2
         ≥ 16 ms  orders-3
         ≥ 16 ms  orders-4
         ≥ 16 ms  orders-5
)");
}

TEST(KnownRebalanceReports, E11) {
    EXPECT_EQ(reportOf(consumerInRecords()), R"(Group g (consumer), 03:01:40.000 to 03:02:30.000

Events, newest first: 2
  03:02:20.000 Stop: 2 members left or timed out
               Both members left or timed out. The group became empty. 3 partitions paused, for at least 300 ms.
               Total pause ≥ 900 ms.
  03:01:40.000 Start: 2 members joined
               2 members joined. That took 2 rebalances. 3 partitions paused, for up to 5.1 s.
               Total pause 16 s.

Members: 2
  A h-consumer-A : 03:01:40.000 to 03:02:30.000
  B h-consumer-B : 03:02:00.000 to 03:02:20.000

Rebalances: 4
Rebalance 1
  Trigger            h-consumer-A joined
  Started            03:01:40.000
  Duration           0 ms
  Epoch              2
  Slowest member     h-consumer-A, awaiting assignment for 0 ms
  Evidence           __consumer_offsets-18 @ 1
  Phases             target assignment 0 ms
                     awaiting assignment 0 ms
  Moves              6 moved
                     unassigned → h-consumer-A: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5
Rebalance 2
  Trigger            h-consumer-B joined
  Started            03:02:00.000
  Duration           6.6 s
  Not consumed       3 partitions paused, for up to 5.1 s [total pause 16 s]
  Epoch              2 → 3
  Slowest member     h-consumer-A, revocation for 5.0 s
  Evidence           __consumer_offsets-18 @ 2
  Phases             target assignment 1.5 s
                     awaiting revocation 0 ms
                     revocation 5.0 s
                     awaiting assignment 184 ms
  Moves              3 moved
                     h-consumer-A → h-consumer-B: orders-3, orders-4, orders-5, unassigned for 184 ms
Rebalance 3
  Trigger            h-consumer-B left or timed out
  Started            03:02:20.000
  Duration           300 ms
  Not consumed       3 partitions paused, for at most 14 s [total pause ≤ 41 s]
  Epoch              3 → 4
  Slowest member     h-consumer-A, awaiting assignment for 0 ms
  Evidence           __consumer_offsets-18 @ 7
  Phases             target assignment 300 ms
                     awaiting assignment 0 ms
  Moves              3 moved
                     h-consumer-B → h-consumer-A: orders-3, orders-4, orders-5, unassigned for 300 ms
Rebalance 4
  Trigger            h-consumer-A left or timed out
  Started            03:02:30.000
  Duration           0 ms
  Epoch              4 → 5
  Evidence           __consumer_offsets-18 @ 9
  Phases             target assignment 0 ms
  Moves              6 moved
                     h-consumer-A → unassigned: orders-0, orders-1, orders-2, orders-3, orders-4, orders-5

Partitions not consumed at times: ≤ 6 of 6
          ≤ 29 s  orders-3
          ≤ 29 s  orders-4
          ≤ 29 s  orders-5
         ≤ 9.7 s  orders-0
         ≤ 9.7 s  orders-1
         ≤ 9.7 s  orders-2
)");
}

// A acknowledges before B waits: B is given its part at once.
TEST(KnownRebalanceReports, E11InTheOtherOrder) {
    const std::string report = reportOf(consumerInRecords(5'100, true));
    EXPECT_THAT(report, ::testing::HasSubstr(R"(
Rebalance 2
  Trigger            h-consumer-B joined
  Started            03:02:00.000
  Duration           12 s
  Not consumed       3 partitions paused, for up to 10 s [total pause 30 s]
  Epoch              2 → 3
  Slowest member     h-consumer-B, awaiting assignment for 5.1 s
  Evidence           __consumer_offsets-18 @ 2
  Phases             target assignment 1.5 s
                     awaiting revocation 0 ms
                     revocation 5.0 s
                     awaiting assignment 5.1 s
  Moves              3 moved
                     h-consumer-A → h-consumer-B: orders-3, orders-4, orders-5, unassigned for 5.1 s
)"));
    EXPECT_THAT(report, ::testing::HasSubstr("not consumed at times: ≤ 6 of 6\n          ≤ 29 s  orders-3\n"));
    EXPECT_THAT(report, ::testing::Not(::testing::HasSubstr("Violations")));
}

TEST(HibernatingTimeline, ReportsAndConcludesTheSame) {
    int hibernations = 0;
    for (std::vector<GroupEvent> events : {classicOnTheWire(), classicInRecords(), classicDescribed(),
                                           consumerInRecords(), consumerOnTheWire(), consumerDescribed()}) {
        std::ranges::sort(events, isBefore);
        GroupTimeline awake(events.front().group);
        GroupTimeline resting(events.front().group);
        const auto conclusions = [](GroupTimeline& timeline) {
            std::string json;
            for (const TimelineEvent& event : timeline.takeEvents()) {
                appendEventJson(json, event);
            }
            return json;
        };
        for (const GroupEvent& event : events) {
            awake.append({&event, 1});
            resting.append({&event, 1});
            resting.hibernate();
            hibernations += resting.isHibernating() ? 1 : 0;
            awake.advance(event.timeMs + 1);
            resting.advance(event.timeMs + 1);
            EXPECT_EQ(conclusions(resting), conclusions(awake));
            EXPECT_EQ(resting.revision(), awake.revision());
            EXPECT_EQ(timelineJson(*resting.snapshot()), timelineJson(*awake.snapshot()));
            resting.hibernate();
        }
        EXPECT_FALSE(resting.isHibernating()) << "it has rebalanced";
    }
    EXPECT_GT(hibernations, 6);
}

}  // namespace
}  // namespace brokerscope::stories
