#pragma once

#include "core/groups/timeline/timeline_event.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/events/investigation_event.h"
#include "core/text/groups/group_event_text.h"

#include <string>
#include <vector>

namespace brokerscope {

// One rebalance in the rows that the window shows: triggers, start, duration, epochs, the slowest member, evidence,
// phases and moves. Each line ends with \n. It names at most options.mostPartitions of the moved partitions.
std::string rebalanceText(const TimelineSnapshot& facts, const Rebalance& rebalance,
                          const EventTextOptions& options = {});

// The whole timeline: its events, blind periods, members with when they came and went, every rebalance, the partitions
// that were not read for longest, violations with their rules, and what was left out by limits. Plain text; tables keep
// their columns.
std::string timelineReport(const TimelineSnapshot& facts, const ConcludedEvents& events = {},
                           const EventTextOptions& options = {});

// A rebalance with names in the place of positions, as events have it.
RebalanceFinished finishedOf(const TimelineSnapshot& facts, const Rebalance& rebalance);
// Sets PartitionMove::unreadMs, which the fold cannot know yet.
void addUnreadTimes(const TimelineSnapshot& timeline, RebalanceFinished& finished);
// "__consumer_offsets-18 @ 4211", "exchange 77"; "" where something was concluded.
std::string evidenceText(const EventEvidence& evidence);
// The member's id; "" for None.
std::string memberName(const GroupLanes& lanes, MemberIndex member);
NamedPartition partitionName(const GroupLanes& lanes, PartitionIndex partition);

}  // namespace brokerscope
