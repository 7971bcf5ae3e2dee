#pragma once

#include "core/base/error.h"
#include "core/exchange/exchange.h"
#include "core/groups/events/group_event.h"
#include "core/groups/lag/recorded_offsets.h"

#include <chrono>
#include <set>

namespace brokerscope {

struct InvestigationSnapshot;

// How much of the earlier records of __consumer_offsets has been read.
struct PastRecordsStatus {
    bool isDeferred = false;  // it follows the present, partition by partition
    bool isLoading = false;
    bool isRequested = false;  // all of it is read, whatever its size
    bool isComplete = false;
    std::uint64_t readBytes = 0;
    std::uint64_t missingBytes = 0;  // an estimate
    std::int32_t partitions = 0;
    std::map<std::int32_t, std::int64_t> commitsSinceMs = {};  // by partition, as in ClusterStatus
    std::set<std::int32_t> wholePartitions = {};               // of which all is read
    bool isThrottled = false;  // a throttled response has ended all reading of records, until it is requested

    bool lacksPastOf(const std::string& group) const;
    bool operator==(const PastRecordsStatus&) const = default;
};

struct ClusterStatus {
    std::uint64_t records = 0;               // of __consumer_offsets, so far
    bool isListed = false;                   // a broker has reported which groups it has
    bool isCatchingUp = false;               // the events are of the past
    bool isWatching = false;                 // the events are of the present
    bool isCurrent = false;                  // and have been for long enough to describe the groups
    std::string failure = {};                // why nothing can be asked; empty: it can
    std::string missingPast = {};            // why not all of the history was read; empty: it was
    std::vector<std::string> activity = {};  // "Lag: every 5 s"
    std::vector<std::string> notices = {};   // what is not seen, and why
    std::int64_t commitsSinceMs = -1;        // the events have every commit since then; -1: they may lack any
    bool hasAllLag = false;                  // every group's offsets were read on request
    PastRecordsStatus history = {};
    std::uint64_t bytesPerSecond = 0;    // of all that the watch exchanges, of late
    std::string shareStateProblem = {};  // "is not read": why __share_group_state is not read; empty: it is
    std::string bootstrap = {};          // HOST:PORT, for the commands that advice suggests; empty: not known
    std::int64_t pausedMs = -1;          // when the watch was paused, by the events' clock; -1: it is not
    std::string listProblem = {};        // why groups may be missing at present; empty: no reason is known
    bool isObserved = false;             // something was learnt about groups, if only that there are none

    bool isUnobservable() const { return !isObserved && !listProblem.empty(); }
    bool operator==(const ClusterStatus&) const = default;
};

struct ClusterNews {
    std::vector<GroupEvent> events;  // those of the proxy's clients too
    std::vector<TimedOffsets> offsets;
    ClusterStatus status;
    std::vector<TimedOffsets> gaps = {};   // groups whose lag is no longer polled, with the reason as their problem
    std::vector<GroupEvent> history = {};  // all records of some groups up to now, in place of those that came before
    std::vector<std::shared_ptr<const Exchange>> ownReads = {};  // of settings and of __share_group_state
};

// A live cluster, as an investigation sees it: core/workbench has the sockets.
class ClusterSource {
public:
    virtual ~ClusterSource() = default;

    // Waits for news for at most `timeout`. `latest` tells it which groups need attention. In the investigation's
    // thread.
    virtual ClusterNews next(const InvestigationSnapshot& latest, std::chrono::milliseconds timeout) = 0;
};

}  // namespace brokerscope
