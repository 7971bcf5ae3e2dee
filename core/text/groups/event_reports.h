#pragma once

#include "core/text/groups/event_sentences.h"
#include "core/text/groups/group_event_text.h"

namespace brokerscope {

// timelineReport() and timelineJson() with the events that the group's latest lag adds.
std::string timelineReportWithLag(const TimelineSnapshot& facts, const GroupLag& lag,
                                  const EventTextOptions& options = {});
std::string timelineJsonWithLag(const TimelineSnapshot& facts, const GroupLag& lag);

}  // namespace brokerscope
