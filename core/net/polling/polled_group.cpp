#include "core/net/polling/polled_group.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

void PolledGroup::setCoordinator(const Endpoint& broker, std::int64_t nowNs) {
    if (std::exchange(coordinator, broker) != broker) {
        movedNs = nowNs;
        isAsking = false;
    }
}

std::int64_t PolledGroup::intervalMs(const GroupPollOptions& options, std::size_t groupCount, bool isVisible) const {
    const std::int64_t backgroundMs = options.backgroundMs(groupCount);
    const bool isInBackground = !isVisible && backgroundMs > options.calmMs;
    if (isToldBusy || (isDescribedBusy && !isInBackground)) {
        return options.busyMs;
    }
    return isInBackground && !isDescribedBusy ? backgroundMs : options.calmMs;
}

void describeBy(PolledGroups& groups, const std::set<std::string>& names, std::int64_t dueNs) {
    for (const std::string& name : names) {
        if (const auto found = groups.find(name); found != groups.end()) {
            found->second.dueNs = std::min(found->second.dueNs, dueNs);
        }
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
