#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/widgets/behaviour/name_elider.h"

#include <tuple>

namespace brokerscope {

// Caches an elider for the names of a group's members and partitions. GUI thread.
class GroupNames {
public:
    // Valid until the next call. `timeline` may be null.
    const NameElider& of(const SharedTimeline& timeline);

private:
    NameElider m_elider;
    std::tuple<std::string, std::size_t, std::size_t> m_source;  // the group, and its numbers of lanes
};

}  // namespace brokerscope
