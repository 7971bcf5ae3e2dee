#pragma once

#include "core/groups/timeline/member_pauses.h"

namespace brokerscope {

// Finds the periods in which one partition was not read: the gaps between its owners, and their own pauses. Borrows its
// arguments.
class PartitionPauses {
public:
    PartitionPauses(const TimelineSnapshot& timeline, const MemberPauses& members);

    // Ascending, without overlaps.
    std::vector<UnreadPeriod> of(PartitionIndex partition) const;

private:
    using Intervals = std::vector<OwnershipInterval>;

    void addOwnerPauses(const Intervals& intervals, std::size_t at, std::vector<UnreadPeriod>& periods) const;
    std::optional<UnreadPeriod> unownedPeriod(const Intervals& intervals, std::size_t at, MemberIndex owner) const;
    std::optional<UnreadPeriod> directHandover(const OwnershipInterval& taken) const;
    bool mayHaveUnseenOwner(const OwnershipInterval& unowned, MemberIndex before, MemberIndex after) const;
    bool wasEmptyIn(const LaneSpan& span) const;
    void judge(UnreadPeriod& period) const;

    const TimelineSnapshot& m_timeline;
    const MemberPauses& m_members;
    bool m_seesAllMembers;
};

}  // namespace brokerscope
