#pragma once

#include "core/groups/events/group_event.h"

#include <map>
#include <set>
#include <span>

namespace brokerscope {

// What records, exchanges and describe responses show of a group, so that logs do not report it again.
struct ObservedGroup {
    struct Departure {
        std::int64_t timeMs = 0;
        bool isExact = false;  // false: it was missing from a later list
    };
    struct Member {
        std::string clientId;
        std::string instanceId;
        std::int64_t firstMs = 0;
        std::vector<Departure> departures;
    };

    GroupType type = GroupType::Unknown;
    std::map<std::int32_t, std::int64_t> epochs;  // when each began; of a classic group, when it became stable
    std::map<std::string, Member> members;
    std::set<std::string> present;
    std::int64_t watchedFromMs = INT64_MAX;  // by exchanges or describe responses
    std::int64_t watchedToMs = 0;
};

using ObservedGroups = std::map<std::string, ObservedGroup>;

// The events are in order of time.
ObservedGroups observedGroups(std::span<const GroupEvent> events);

}  // namespace brokerscope
