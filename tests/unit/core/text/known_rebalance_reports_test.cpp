#include "core/text/group_event_json.h"
#include "core/text/group_report.h"
#include "core/text/group_report_json.h"
#include "tests/unit/core/groups/known_rebalances.h"

#include <gtest/gtest.h>

namespace brokerscope::stories {
namespace {

// The reports of E10 and E11, whole, so that a change in any part of the story shows.

std::string reportOf(const std::vector<GroupEvent>& events) {
    const GroupTimeline timeline = timelineOf(events);
    return timelineReport(*timeline.snapshot());
}

TEST(KnownRebalanceReports, E10OnTheWire) {
    EXPECT_EQ(reportOf(classicOnTheWire()), R"(Group g (classic), 03:01:40.000 to 03:02:10.000

Members: 2
  A h-consumer-A : 03:01:40.000 to 03:02:10.000
  B h-consumer-B : 03:01:49.500 to 03:02:00.000

Rebalances: 4
Rebalance 1: 03:01:40.000 to 03:01:43.020, generation ? -> 1, eager, 3 020 ms
  trigger: 03:01:40.000 joined: h-consumer-A joined [exchange 1]
  orders-0: none -> h-consumer-A, unassigned for ?
  orders-1: none -> h-consumer-A, unassigned for ?
  orders-2: none -> h-consumer-A, unassigned for ?
  orders-3: none -> h-consumer-A, unassigned for ?
  orders-4: none -> h-consumer-A, unassigned for ?
  orders-5: none -> h-consumer-A, unassigned for ?
  phase joinWait of h-consumer-A: 3 000 ms
  phase sync of h-consumer-A: 20 ms
Rebalance 2: 03:01:49.500 to 03:01:52.062, generation 1 -> 2, eager, 2 562 ms
  trigger: 03:01:49.500 joined: h-consumer-B joined [exchange 7]
  orders-3: h-consumer-A -> h-consumer-B, unassigned for 32 ms (inferred)
  orders-4: h-consumer-A -> h-consumer-B, unassigned for 32 ms (inferred)
  orders-5: h-consumer-A -> h-consumer-B, unassigned for 32 ms (inferred)
  3 returned to the same owner, unassigned for at most 31 ms
  phase notice of h-consumer-A: 2 520 ms
  phase joinWait of h-consumer-B: 2 536 ms
  phase rejoin of h-consumer-A: 10 ms
  phase joinWait of h-consumer-A: 5 ms
  phase sync of h-consumer-A: 26 ms
  phase sync of h-consumer-B: 26 ms
  slowest member: h-consumer-A
Rebalance 3: 03:02:00.000 to 03:02:02.600, generation 2 -> 3, eager, 2 600 ms
  trigger: 03:02:00.000 left: h-consumer-B left the group [exchange 15]
  orders-3: h-consumer-B -> h-consumer-A, unassigned for 2 600 ms
  orders-4: h-consumer-B -> h-consumer-A, unassigned for 2 600 ms
  orders-5: h-consumer-B -> h-consumer-A, unassigned for 2 600 ms
  3 returned to the same owner, unassigned for at most 7 ms
  phase notice of h-consumer-A: 2 590 ms
  phase rejoin of h-consumer-A: 3 ms
  phase joinWait of h-consumer-A: 3 ms
  phase sync of h-consumer-A: 4 ms
  slowest member: h-consumer-A
Rebalance 4: 03:02:10.000 to 03:02:10.000, generation 3 -> 3, eager, 0 ms
  trigger: 03:02:10.000 left: h-consumer-A left the group [exchange 20]
  orders-0: h-consumer-A -> none, unassigned for ?
  orders-1: h-consumer-A -> none, unassigned for ?
  orders-2: h-consumer-A -> none, unassigned for ?
  orders-3: h-consumer-A -> none, unassigned for ?
  orders-4: h-consumer-A -> none, unassigned for ?
  orders-5: h-consumer-A -> none, unassigned for ?

Partitions temporarily unassigned: 6 of 6
        2 632 ms  orders-3
        2 632 ms  orders-4
        2 632 ms  orders-5
           38 ms  orders-0
           38 ms  orders-1
           38 ms  orders-2

Violations: 0

Observation gaps: 0

Events: 30, 0 duplicate, 0 late, 0 stale
)");
}

TEST(KnownRebalanceReports, E10InRecords) {
    EXPECT_EQ(reportOf(classicInRecords()), R"(Group g (classic), 03:01:40.000 to 03:02:10.001

Members: 2
  A h-consumer-A : 03:01:43.010 to 03:02:10.001
  B h-consumer-B : 03:01:52.050 to 03:02:02.598

Rebalances: 4
Rebalance 1: 03:01:43.000 to 03:01:43.010, generation 0 -> 1, eager, 10 ms
  trigger: 03:01:43.010 joined: h-consumer-A joined [__consumer_offsets-18 @ 2]
  orders-0: none -> h-consumer-A, unassigned for ?
  orders-1: none -> h-consumer-A, unassigned for ?
  orders-2: none -> h-consumer-A, unassigned for ?
  orders-3: none -> h-consumer-A, unassigned for ?
  orders-4: none -> h-consumer-A, unassigned for ?
  orders-5: none -> h-consumer-A, unassigned for ?
Rebalance 2: 03:01:52.034 to 03:01:52.050, generation 1 -> 2, eager, 16 ms
  trigger: 03:01:52.050 joined: h-consumer-B joined [__consumer_offsets-18 @ 3]
  orders-3: h-consumer-A -> h-consumer-B, unassigned for at least 16 ms (inferred)
  orders-4: h-consumer-A -> h-consumer-B, unassigned for at least 16 ms (inferred)
  orders-5: h-consumer-A -> h-consumer-B, unassigned for at least 16 ms (inferred)
Rebalance 3: 03:02:02.595 to 03:02:02.598, generation 2 -> 3, eager, 3 ms
  trigger: 03:02:02.598 unknown: h-consumer-B left or timed out [__consumer_offsets-18 @ 4]
  orders-3: h-consumer-B -> h-consumer-A, unassigned for at least 3 ms (inferred)
  orders-4: h-consumer-B -> h-consumer-A, unassigned for at least 3 ms (inferred)
  orders-5: h-consumer-B -> h-consumer-A, unassigned for at least 3 ms (inferred)
Rebalance 4: 03:02:10.001 to 03:02:10.001, generation 3 -> 4, eager, 0 ms
  trigger: 03:02:10.001 unknown: h-consumer-A left or timed out [__consumer_offsets-18 @ 5]
  orders-0: h-consumer-A -> none, unassigned for ?
  orders-1: h-consumer-A -> none, unassigned for ?
  orders-2: h-consumer-A -> none, unassigned for ?
  orders-3: h-consumer-A -> none, unassigned for ?
  orders-4: h-consumer-A -> none, unassigned for ?
  orders-5: h-consumer-A -> none, unassigned for ?

Partitions temporarily unassigned: 0 of 6
  moves with unknown unassigned time: 6

Violations: 0

Observation gaps: 0

Events: 13, 0 duplicate, 0 late, 0 stale
)");
}

TEST(KnownRebalanceReports, E11) {
    EXPECT_EQ(reportOf(consumerInRecords()), R"(Group g (consumer), 03:01:40.000 to 03:02:30.000

Members: 2
  A h-consumer-A : 03:01:40.000 to 03:02:30.000
  B h-consumer-B : 03:02:00.000 to 03:02:20.000

Rebalances: 4
Rebalance 1: 03:01:40.000 to 03:01:40.000, epoch ? -> 2, 0 ms
  trigger: 03:01:40.000 joined: h-consumer-A joined [__consumer_offsets-18 @ 1]
  orders-0: none -> h-consumer-A, unassigned for ?
  orders-1: none -> h-consumer-A, unassigned for ?
  orders-2: none -> h-consumer-A, unassigned for ?
  orders-3: none -> h-consumer-A, unassigned for ?
  orders-4: none -> h-consumer-A, unassigned for ?
  orders-5: none -> h-consumer-A, unassigned for ?
  phase targetWait: 0 ms
  phase take of h-consumer-A: 0 ms
  slowest member: h-consumer-A
Rebalance 2: 03:02:00.000 to 03:02:06.684, epoch 2 -> 3, 6 684 ms
  trigger: 03:02:00.000 joined: h-consumer-B joined [__consumer_offsets-18 @ 2]
  orders-3: h-consumer-A -> h-consumer-B, unassigned for 184 ms
  orders-4: h-consumer-A -> h-consumer-B, unassigned for 184 ms
  orders-5: h-consumer-A -> h-consumer-B, unassigned for 184 ms
  phase targetWait: 1 500 ms
  phase toldToRevoke of h-consumer-A: 0 ms
  phase revoke of h-consumer-A: 5 000 ms
  phase take of h-consumer-B: 184 ms
  slowest member: h-consumer-A
Rebalance 3: 03:02:20.000 to 03:02:20.300, epoch 3 -> 4, 300 ms
  trigger: 03:02:20.000 unknown: h-consumer-B left or timed out [__consumer_offsets-18 @ 7]
  orders-3: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  orders-4: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  orders-5: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  phase targetWait: 300 ms
  phase take of h-consumer-A: 0 ms
  slowest member: h-consumer-A
Rebalance 4: 03:02:30.000 to 03:02:30.000, epoch 4 -> 5, 0 ms
  trigger: 03:02:30.000 unknown: h-consumer-A left or timed out [__consumer_offsets-18 @ 9]
  orders-0: h-consumer-A -> none, unassigned for ?
  orders-1: h-consumer-A -> none, unassigned for ?
  orders-2: h-consumer-A -> none, unassigned for ?
  orders-3: h-consumer-A -> none, unassigned for ?
  orders-4: h-consumer-A -> none, unassigned for ?
  orders-5: h-consumer-A -> none, unassigned for ?
  phase targetWait: 0 ms

Partitions temporarily unassigned: 3 of 6
          484 ms  orders-3
          484 ms  orders-4
          484 ms  orders-5

Violations: 0

Observation gaps: 0

Events: 19, 0 duplicate, 0 late, 0 stale
)");
}

// A acknowledges before B waits: B is given its part at once.
TEST(KnownRebalanceReports, E11InTheOtherOrder) {
    EXPECT_EQ(reportOf(consumerInRecords(5'100, true)), R"(Group g (consumer), 03:01:40.000 to 03:02:30.000

Members: 2
  A h-consumer-A : 03:01:40.000 to 03:02:30.000
  B h-consumer-B : 03:02:00.000 to 03:02:20.000

Rebalances: 4
Rebalance 1: 03:01:40.000 to 03:01:40.000, epoch ? -> 2, 0 ms
  trigger: 03:01:40.000 joined: h-consumer-A joined [__consumer_offsets-18 @ 1]
  orders-0: none -> h-consumer-A, unassigned for ?
  orders-1: none -> h-consumer-A, unassigned for ?
  orders-2: none -> h-consumer-A, unassigned for ?
  orders-3: none -> h-consumer-A, unassigned for ?
  orders-4: none -> h-consumer-A, unassigned for ?
  orders-5: none -> h-consumer-A, unassigned for ?
  phase targetWait: 0 ms
  phase take of h-consumer-A: 0 ms
  slowest member: h-consumer-A
Rebalance 2: 03:02:00.000 to 03:02:11.600, epoch 2 -> 3, 11 600 ms
  trigger: 03:02:00.000 joined: h-consumer-B joined [__consumer_offsets-18 @ 2]
  orders-3: h-consumer-A -> h-consumer-B, unassigned for 5 100 ms
  orders-4: h-consumer-A -> h-consumer-B, unassigned for 5 100 ms
  orders-5: h-consumer-A -> h-consumer-B, unassigned for 5 100 ms
  phase targetWait: 1 500 ms
  phase toldToRevoke of h-consumer-A: 0 ms
  phase revoke of h-consumer-A: 5 000 ms
  phase take of h-consumer-B: 5 100 ms
  slowest member: h-consumer-B
Rebalance 3: 03:02:20.000 to 03:02:20.300, epoch 3 -> 4, 300 ms
  trigger: 03:02:20.000 unknown: h-consumer-B left or timed out [__consumer_offsets-18 @ 6]
  orders-3: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  orders-4: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  orders-5: h-consumer-B -> h-consumer-A, unassigned for 300 ms
  phase targetWait: 300 ms
  phase take of h-consumer-A: 0 ms
  slowest member: h-consumer-A
Rebalance 4: 03:02:30.000 to 03:02:30.000, epoch 4 -> 5, 0 ms
  trigger: 03:02:30.000 unknown: h-consumer-A left or timed out [__consumer_offsets-18 @ 8]
  orders-0: h-consumer-A -> none, unassigned for ?
  orders-1: h-consumer-A -> none, unassigned for ?
  orders-2: h-consumer-A -> none, unassigned for ?
  orders-3: h-consumer-A -> none, unassigned for ?
  orders-4: h-consumer-A -> none, unassigned for ?
  orders-5: h-consumer-A -> none, unassigned for ?
  phase targetWait: 0 ms

Partitions temporarily unassigned: 3 of 6
        5 400 ms  orders-3
        5 400 ms  orders-4
        5 400 ms  orders-5

Violations: 0

Observation gaps: 0

Events: 18, 0 duplicate, 0 late, 0 stale
)");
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
