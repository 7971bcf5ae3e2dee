#pragma once

#include "core/findings/detail/episode.h"
#include "core/groups/timeline_snapshot.h"

namespace brokerscope {

// A CLUSTER_DISRUPTED part for each period in which unrelated groups or clients began to fail alike at the same time,
// without a known cause.
std::vector<EpisodePart> simultaneousFailures(std::vector<EpisodePart>& parts,
                                              const std::map<std::string, SharedTimeline>& timelines);

}  // namespace brokerscope
