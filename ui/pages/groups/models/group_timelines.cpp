#include "ui/pages/groups/models/group_timelines.h"

#include "core/groups/timeline/member_names.h"
#include "ui/parts/group_words.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

void GroupTimelines::take(const TimelineNews& news) {
    std::vector<std::string> groups;
    for (const SharedTimeline& timeline : news.changed) {
        m_timelines[timeline->group] = timeline;
        groups.push_back(timeline->group);
    }
    if (!groups.empty()) {
        Q_EMIT changed(groups);
    }
    if (!news.concluded.empty()) {
        Q_EMIT concluded(news.concluded);
    }
}

SharedTimeline GroupTimelines::timeline(const std::string& group) const {
    const auto found = m_timelines.find(group);
    return found == m_timelines.end() ? nullptr : found->second;
}

std::string GroupTimelines::mostActive(const std::vector<GroupListing>& groups) const {
    const auto found = std::ranges::max_element(groups, {}, [this](const GroupListing& listing) {
        const SharedTimeline known = timeline(listing.group);
        const bool hasRebalanced = known != nullptr && !known->rebalances.empty();
        return std::tuple(listing.row.members > 0, hasRebalanced ? known->rebalances.back().span.fromMs : 0,
                          listing.row.members);
    });
    return found == groups.end() ? std::string() : found->group;
}

std::pair<std::string, const GroupIncident*> GroupTimelines::loggedTimeout() const {
    const auto rank = [](const GroupIncident& one) {
        const auto isOwn = [](const EventEvidence& place) {
            return place.line && place.source == EventSource::ClientLog;
        };
        return std::tuple(std::ranges::any_of(one.evidence, isOwn), one.reason == GroupReason::PollTimeout, one.timeMs);
    };
    std::pair<std::string, const GroupIncident*> found;
    for (const auto& [group, timeline] : m_timelines) {
        for (const GroupIncident& one : timeline->incidents) {
            const bool isTimeout = one.reason == GroupReason::PollTimeout || one.reason == GroupReason::SessionTimeout;
            if (one.isLogged && isTimeout && (found.second == nullptr || rank(one) > rank(*found.second))) {
                found = {group, &one};
            }
        }
    }
    return found;
}

QString GroupTimelines::rebalanceNews(const TimelineEvent& event, std::int64_t nowMs) const {
    constexpr std::int64_t kNewsMs = 60'000;  // older events come from the history
    const auto* began = std::get_if<RebalanceBegan>(&event.fact);
    const SharedTimeline found = began != nullptr ? timeline(event.group) : nullptr;
    if (found == nullptr || event.isCorrection || nowMs - event.timeMs >= kNewsMs) {
        return {};
    }
    const QString trigger =
        triggerText(found->lanes, {began->why, findMember(found->lanes, began->memberId), 0, {}, {}, {}});
    const QString format =
        event.certainty == Certainty::Inferred ? tr("%1 is rebalancing: %2 (inferred)") : tr("%1 is rebalancing: %2");
    return format.arg(QString::fromStdString(event.group), trigger);
}

}  // namespace brokerscope
