#pragma once

#include "core/groups/timeline/member_lifetimes.h"
#include "core/groups/timeline/unread_cost.h"

#include <memory>
#include <string_view>
#include <vector>

namespace brokerscope {

enum class EventKind : std::uint8_t { Start, Deployment, Scaling, Restart, CrashLoop, Outage, Reset, Rebalance, Other };
std::string_view eventKindName(EventKind kind);  // "crashLoop"

// Related rebalances, and restarts of static members, which need none. Times are ms since 1970.
struct RebalanceRun {
    struct Departure {
        MemberIndex member = MemberIndex::None;
        GroupReason reason = GroupReason::Unknown;
        Certainty certainty = Certainty::Observed;
    };

    EventKind kind = EventKind::Rebalance;  // never Reset or Other
    std::int64_t fromMs = 0;                // the last sign of life of a member that died, if that is earlier
    std::int64_t toMs = 0;                  // kStillGoing: its last rebalance is in progress
    std::size_t firstRebalance = 0;         // a position in the timeline's list
    std::size_t rebalances = 0;
    std::vector<MemberIndex> joined = {};
    std::vector<Departure> departures = {};
    bool isLoop = false;      // members kept leaving and coming back
    bool isOneByOne = false;  // no two members were ahead of their counterparts
    bool wasEmpty = false;    // at some time after its start
    bool endsEmpty = false;
    bool interruptsOthers = false;  // most of its departures made other members rebalance
    bool haveReturned = false;      // its members failed, and joined again under the same names
    std::string earlierStem = {};   // of a rollback: what the names of its members began with before

    std::size_t failures() const;
    bool isOfStaticMembers() const;  // it has departures, and all are restarts of static members
};

struct RebalanceRuns {
    std::vector<RebalanceRun> list;  // ascending; each rebalance is in one

    // The position of the run that a departure or a rebalance at that time belongs to; size() if there is none yet.
    std::size_t positionAt(std::int64_t timeMs) const;
};

// Computed once, like unreadPartitions(). Never null. Any thread.
std::shared_ptr<const RebalanceRuns> rebalanceRuns(const TimelineSnapshot& timeline);

// Those of the run at that position.
Departures runDepartures(const TimelineSnapshot& timeline, std::size_t position);

}  // namespace brokerscope
