#pragma once

#include "core/groups/timeline_snapshot.h"

#include <functional>

namespace brokerscope {

using Departures = std::vector<const GroupIncident*>;  // ascending by time

// The longest run of short memberships of which each began after the previous one ended, for each identity. A rolling
// restart adds one to it however many instances there are, because their lifetimes overlap; a loop adds one per
// restart.
std::map<std::string, Departures> successiveLifetimes(const TimelineSnapshot& timeline,
                                                      const std::function<std::string(const MemberLane&)>& identityOf);

// Such a run of one clientIdentity(), with the short memberships of that client that overlap it. `run` is not empty.
Departures withOverlappingLifetimes(const TimelineSnapshot& timeline, const Departures& run);

// Whether the memberships of such a run began at regular intervals, ended without a timeout, and left the group empty.
bool isScheduledJob(const TimelineSnapshot& timeline, const Departures& run);

// What stays the same when a client restarts: its instance id, or its host and client id.
std::string clientIdentity(const MemberLane& member);

}  // namespace brokerscope
