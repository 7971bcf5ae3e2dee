#include "core/groups/timeline_set.h"

#include <algorithm>
#include <iterator>
#include <utility>

namespace brokerscope {
namespace {

// The events are large and may be millions, so each is moved once.
std::vector<TimelineEvent> mergedByTime(std::vector<std::vector<TimelineEvent>> ofGroups) {
    std::vector<TimelineEvent*> order;
    for (std::vector<TimelineEvent>& ofGroup : ofGroups) {
        for (TimelineEvent& event : ofGroup) {
            order.push_back(&event);
        }
    }
    std::ranges::stable_sort(order, {}, &TimelineEvent::timeMs);
    std::vector<TimelineEvent> events;
    events.reserve(order.size());
    for (TimelineEvent* event : order) {
        events.push_back(std::move(*event));
    }
    return events;
}

}  // namespace

void TimelineSet::append(std::span<const GroupEvent> events) {
    std::map<std::string_view, std::vector<const GroupEvent*>> batches;
    for (const GroupEvent& event : events) {
        batches[event.group].push_back(&event);
    }
    std::vector<GroupEvent> batch;
    for (const auto& [name, ofGroup] : batches) {
        const std::string& group = ofGroup.front()->group;
        batch.clear();
        std::ranges::transform(ofGroup, std::back_inserter(batch), [](const GroupEvent* event) { return *event; });
        GroupTimeline* timeline = timelineOf(group);
        if (timeline == nullptr) {
            m_leftOut += batch.size();
            continue;
        }
        const std::uint64_t before = timeline->revision();
        timeline->append(batch);
        if (timeline->revision() != before) {
            m_changed.insert(group);
            m_untaken.insert(group);
        }
        rest(*timeline);
    }
}

void TimelineSet::rebuild(std::span<const GroupEvent> events) {
    std::set<std::string> groups;
    for (const GroupEvent& event : events) {
        groups.insert(event.group);
    }
    for (const std::string& group : groups) {
        if (GroupTimeline* timeline = timelineOf(group)) {
            *timeline = GroupTimeline(group, m_limits);
        }
    }
    append(events);
    for (const std::string& group : groups) {
        if (GroupTimeline* timeline = timelineOf(group)) {
            timeline->takeEvents();
        }
    }
}

void TimelineSet::rest(GroupTimeline& timeline) const {
    if (m_timelines.size() > kMaxAwake) {
        timeline.hibernate();
    }
}

GroupTimeline* TimelineSet::timelineOf(const std::string& group) {
    const auto known = m_timelines.find(group);
    if (known != m_timelines.end()) {
        return &known->second;
    }
    return m_timelines.size() < m_mostGroups ? &m_timelines.try_emplace(group, group, m_limits).first->second : nullptr;
}

void TimelineSet::advance(std::int64_t nowMs) {
    for (auto& [group, timeline] : m_timelines) {
        timeline.advance(nowMs);
    }
}

void TimelineSet::finish() {
    for (auto& [group, timeline] : m_timelines) {
        timeline.finish();
        m_changed.insert(group);
        rest(timeline);
    }
}

std::vector<TimelineEvent> TimelineSet::takeEvents() {
    std::vector<std::vector<TimelineEvent>> concluded;
    for (const std::string& group : std::exchange(m_untaken, {})) {
        concluded.push_back(m_timelines.find(group)->second.takeEvents());
    }
    return mergedByTime(std::move(concluded));
}

TimelineNews TimelineSet::takeNews() {
    TimelineNews news;
    std::vector<std::vector<TimelineEvent>> concluded;
    m_untaken.clear();
    for (const std::string& group : std::exchange(m_changed, {})) {
        GroupTimeline& timeline = m_timelines.find(group)->second;
        news.changed.push_back(timeline.snapshot());
        concluded.push_back(timeline.takeEvents());
        rest(timeline);
    }
    news.concluded = mergedByTime(std::move(concluded));
    return news;
}

}  // namespace brokerscope
