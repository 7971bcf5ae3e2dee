#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <functional>

namespace brokerscope {

inline constexpr std::size_t kMinLoopLifetimes = 5;
inline constexpr std::int64_t kMinJobPeriodMs = 55'000;      // cron starts a job at most once a minute
inline constexpr std::int64_t kMaxRestartDelayMs = 330'000;  // Kubernetes backs off for up to five minutes
inline constexpr std::int64_t kDefaultSessionMs = 45'000;

using Departures = std::vector<const GroupIncident*>;  // ascending by time

// The runs of short memberships of which each began after the previous one ended, for each identity. A rolling
// restart adds one to a run however many instances there are, because their lifetimes overlap; a loop adds one per
// restart.
std::multimap<std::string, Departures>
successiveLifetimes(const TimelineSnapshot& timeline, const std::function<std::string(const MemberLane&)>& identityOf);

// Such a run of one clientIdentity(), with the short memberships of that client that overlap it. `run` is not empty.
Departures withOverlappingLifetimes(const TimelineSnapshot& timeline, const Departures& run);

// About when its process ended. One that crashed is restarted before its session expires.
std::int64_t processEnd(const GroupIncident& departure);

// Whether the latest departure was the timeout of a member that had run for longer than a job does.
bool hasLastMemberDied(const TimelineSnapshot& timeline);

// What stays the same when a client restarts: its instance id, or its host and client id.
std::string clientIdentity(const MemberLane& member);

// Equal for members that may be in one process.
std::string applicationOf(const MemberLane& member);

}  // namespace brokerscope
