#pragma once

#include "core/groups/lag/lag_episodes.h"
#include "core/text/groups/event_sentence.h"

#include <span>

namespace brokerscope {

// Makes each event of a loop begin with the partition that its members died on, if there is one. Returns the periods of
// those events, which include the stalls. `lag` is the latest reading, a gap, or empty.
std::vector<LaneSpan> addFatalPartitions(const TimelineSnapshot& timeline, const GroupLag& lag,
                                         std::span<EventSentence> ofTimeline);

// Makes the event of an episode name the member or the host that its partitions share, if they do.
void addSharedOwner(const TimelineSnapshot& timeline, const GroupLag& lag, const LagEpisode& episode,
                    EventSentence& event);

}  // namespace brokerscope
