#include "core/cluster/polled_group.h"

#include <utility>

namespace brokerscope {

void PolledGroup::setCoordinator(const Endpoint& broker, std::int64_t nowNs) {
    if (std::exchange(coordinator, broker) != broker) {
        movedNs = nowNs;
        isAsking = false;
    }
}

// One look at every group, whatever the number of brokers.
DueGroups dueGroups(const PolledGroups& groups, std::int64_t nowNs, std::size_t max) {
    DueGroups due;
    for (const auto& [name, group] : groups) {
        if (group.coordinator && !group.isAsking && group.dueNs <= nowNs) {
            auto& names =
                due[*group.coordinator][describeApiOf(group.listed ? group.listed->type : GroupType::Unknown)];
            if (names.size() < max) {
                names.push_back(name);
            }
        }
    }
    return due;
}

std::vector<std::string> orphanGroups(PolledGroups& groups, const Endpoint& coordinator) {
    std::vector<std::string> names;
    for (auto& [name, group] : groups) {
        if (group.coordinator == coordinator) {
            group.coordinator.reset();
            group.configDueNs = 0;
            group.isAsking = false;
            names.push_back(name);
        }
    }
    return names;
}

}  // namespace brokerscope
