#pragma once

#include "core/groups/assignors/assignors.h"
#include "core/groups/lag/group_lag.h"
#include "core/groups/timeline/timeline_snapshot.h"

namespace brokerscope {

// A real group at one moment, as the input of an assignor.
struct ObservedAssignment {
    AssignorGroup group;  // its members are in the assignors' order
    std::int64_t timeMs = 0;
    std::string assignorName;          // empty: no source shows it
    std::optional<Assignor> assignor;  // nothing: unknown or custom
    bool isOfBroker = false;
    bool isOfConsumers = true;  // else of Streams, Connect or a share group, where none of the assignors applies
    bool isShared = false;      // a partition may have several owners
    bool areSubscriptionsAssumed = false;  // to be all assigned topics
    bool areCountsAssumed = false;         // no lag reading lists the partitions, so they end at the last assigned one
    std::uint64_t ownedTwice = 0;
    std::vector<std::vector<std::int64_t>> writtenPerHour;  // by topic and partition; empty: not known for all
};

// The latest moment up to `timeMs` at which the group was stable, if that was not just a step of a deployment;
// `timeMs` itself if there is none.
std::int64_t settledMoment(const TimelineSnapshot& timeline, std::int64_t timeMs);

// `lag` adds unassigned partitions and rates, if the group is still in the state of that moment. Errors: Other, as a
// sentence: it has no members, their partitions are not known, or it is too large.
Result<ObservedAssignment> observedAssignment(const TimelineSnapshot& timeline, std::int64_t timeMs,
                                              const GroupLag& lag = {});

}  // namespace brokerscope
