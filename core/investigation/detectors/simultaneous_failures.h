#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/episode.h"

namespace brokerscope {

// ". They share the host 10.0.0.7"; empty: they share neither a host nor a client id.
std::string sharedOriginText(std::span<const MemberLane* const> members);

// A CLUSTER_DISRUPTED part for each period in which groups or clients began to fail alike at the same time,
// without a known cause.
std::vector<EpisodePart> simultaneousFailures(std::vector<EpisodePart>& parts,
                                              const std::map<std::string, SharedTimeline>& timelines);

}  // namespace brokerscope
