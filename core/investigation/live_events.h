#pragma once

#include "core/groups/events/group_event.h"

#include <map>
#include <span>

namespace brokerscope {

// A timeline takes events only in order. This stores what polls and traffic have shown of each group, so that its
// timeline can be built again when its history arrives. Bounded (docs/reference/limits.md). Not thread safe.
class LiveEvents {
public:
    void add(std::span<const GroupEvent> events);
    // The history and the stored events of its groups, in order. A group that has had too many events is left out.
    std::vector<GroupEvent> mergedWith(std::vector<GroupEvent> history) const;

private:
    struct Group {
        std::vector<GroupEvent> events;
        bool hasOverflowed = false;
    };

    std::map<std::string, Group> m_groups;
    std::size_t m_count = 0;
};

}  // namespace brokerscope
