#include "core/investigation/live_events.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxLiveEvents = 200'000;

bool isUnchanged(const GroupEvent& event) {
    return std::holds_alternative<Unchanged>(event.said);
}

}  // namespace

void LiveEvents::add(std::span<const GroupEvent> events) {
    for (const GroupEvent& event : events) {
        if (event.evidence.source == EventSource::Offsets) {
            continue;
        }
        Group& group = m_groups[event.group];
        if (isUnchanged(event) && !group.events.empty() && isUnchanged(group.events.back())) {
            group.events.back() = event;
        } else if (!group.hasOverflowed) {
            group.events.push_back(event);
            ++m_count;
        }
        if (m_count > kMaxLiveEvents) {
            Group& largest = std::ranges::max_element(m_groups, {}, [](const auto& one) {
                                 return one.second.events.size();
                             })->second;
            m_count -= largest.events.size();
            largest = {{}, true};
        }
    }
}

std::vector<GroupEvent> LiveEvents::mergedWith(std::vector<GroupEvent> history) const {
    std::erase_if(history, [this](const GroupEvent& event) {
        const auto group = m_groups.find(event.group);
        return group != m_groups.end() && group->second.hasOverflowed;
    });
    std::map<std::string, std::int64_t> firstMs;
    for (const GroupEvent& event : history) {
        firstMs.try_emplace(event.group, event.timeMs);
    }
    for (const auto& [name, timeMs] : firstMs) {
        const auto group = m_groups.find(name);
        if (group == m_groups.end()) {
            continue;
        }
        const auto live = history.insert(history.end(), group->second.events.begin(), group->second.events.end());
        // Today's session timeouts are assumed for the past, where a leave would otherwise look like a timeout.
        const auto sessions = std::find_if(live, history.end(), [](const GroupEvent& event) {
            return std::holds_alternative<GroupSessions>(event.said);
        });
        if (sessions != history.end()) {
            sessions->timeMs = std::min(sessions->timeMs, timeMs);
            sessions->earliestMs = sessions->timeMs;
        }
    }
    std::ranges::stable_sort(history, isBefore);
    return history;
}

}  // namespace brokerscope
