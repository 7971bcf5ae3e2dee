#include "core/net/polling/polled_group.h"

#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/error_codes.h"

#include <algorithm>
#include <chrono>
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

bool PolledGroup::hasSessions() const {
    return coordinator && listed && listed->type != GroupType::Unknown && listed->type != GroupType::Classic;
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

void takeUnlisted(PolledGroups& groups, const Endpoint& coordinator, const std::set<std::string>& listed,
                  const GroupPollOptions& options, std::int64_t nowNs) {
    const auto isMissing = [&](const std::string& name, const PolledGroup& group) {
        return group.coordinator == coordinator && group.listed && !listed.contains(name);
    };
    if (!options.isDescribing) {
        // Nobody asks about it any more.
        std::erase_if(groups, [&](const auto& entry) {
            return isMissing(entry.first, entry.second) && !options.groups.contains(entry.first);
        });
        return;
    }
    for (auto& [name, group] : groups) {
        if (isMissing(name, group)) {
            // Deleted, or moved: the response to one more request shows which.
            group.listed.reset();
            group.dueNs = std::min(group.dueNs, nowNs);
        }
    }
}

std::vector<std::string> takeDueSessions(PolledGroups& groups, const Endpoint& coordinator, std::int64_t nowNs,
                                         std::int64_t intervalNs, std::size_t max) {
    std::vector<std::string> due;
    for (auto& [name, group] : groups) {
        if (group.hasSessions() && group.coordinator == coordinator && group.configDueNs <= nowNs && due.size() < max) {
            group.configDueNs = nowNs + intervalNs;
            due.push_back(name);
        }
    }
    return due;
}

bool takeSessionErrors(PolledGroups& groups, const NodeRef& response, std::int64_t nowNs) {
    constexpr std::chrono::nanoseconds kDenialPause = std::chrono::milliseconds(DenialBackoff::kMaxMs);
    bool hasSettings = true;
    for (const NodeRef& result : elementsField(response, "results")) {
        const std::int64_t code = integerField(result, "errorCode", 0);
        const auto group = groups.find(textField(result, "resourceName").value_or(""));
        if (group != groups.end() && code == error_code::kGroupAuthorizationFailed) {
            group->second.configDueNs = nowNs + kDenialPause.count();
        }
        hasSettings = hasSettings && code != error_code::kInvalidRequest;
    }
    return hasSettings;
}

bool areDescribed(const PolledGroups& groups, const std::set<std::string>& names) {
    return std::ranges::all_of(names, [&groups](const std::string& name) {
        const auto group = groups.find(name);
        return group != groups.end() && group->second.coordinator && !group->second.isBlind;
    });
}

}  // namespace brokerscope
