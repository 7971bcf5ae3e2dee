#pragma once

#include "core/groups/lag/lag_status.h"
#include "core/groups/lag/recorded_offsets.h"
#include "core/groups/timeline/commit_rhythm.h"

namespace brokerscope {

// The timeouts of a group's members, as its events state them. A value.
class MemberTimeouts {
public:
    static bool isStatedBy(const GroupEvent& event);
    void take(const GroupEvent& event);  // one that states some
    void dropDeparted(const TimelineSnapshot& timeline);
    void addTo(SilentMember& member, GroupType type) const;

private:
    struct Timeouts {
        std::int32_t sessionMs = -1;
        std::int32_t pollIntervalMs = -1;
    };

    std::map<std::string, Timeouts> m_members;
    GroupSessions m_sessions;
};

// A member with partitions that commits regularly, and has missed several commits.
struct OverdueMember {
    MemberIndex member = MemberIndex::None;
    const LaneMark* lastCommit = nullptr;  // in the timeline
    CommitRhythm rhythm;
};

// Those whose last commit is at most `maxAgeMs` old. `nowMs` is by the timeline's clock.
std::vector<OverdueMember> overdueMembers(const TimelineSnapshot& timeline, std::int64_t nowMs, std::int64_t maxAgeMs);

// The overdue members for which records wait. `aheadMs` is our clock minus the timeline's.
std::vector<SilentMember> silentMembers(const TimelineSnapshot& timeline, const TimedOffsets& reading,
                                        const LagStatus& verdicts, std::int64_t aheadMs,
                                        const MemberTimeouts& timeouts);

}  // namespace brokerscope
