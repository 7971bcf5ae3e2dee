#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <QColor>
#include <span>

namespace brokerscope {

// The number of each member's colour. A client keeps its number when it restarts under an instance id, or under a
// client id that no other member uses at the same time.
std::vector<int> memberTints(const TimelineSnapshot& timeline);
int tintOf(std::span<const int> tints, MemberIndex member);  // 0 for none

// Those of the timeline that was last asked about, which may be null.
class MemberTintCache {
public:
    const std::vector<int>& of(const SharedTimeline& timeline);
    QColor colourOf(const SharedTimeline& timeline, MemberIndex member);

private:
    SharedTimeline m_timeline;
    std::vector<int> m_tints;
};

}  // namespace brokerscope
