#include "ui/pages/groups/timeline/member_rows.h"

namespace brokerscope {

LaneSpan lifeOf(const MemberLane& member) {
    if (member.intervals.empty()) {
        return {0, 0};
    }
    return {member.intervals.front().span.fromMs, member.intervals.back().span.toMs};
}

// The lanes of a file end just behind its last event.
bool hasLeft(const MemberLane& member, const TimelineSnapshot& timeline) {
    return lifeOf(member).toMs <= timeline.lastMs;
}

}  // namespace brokerscope
