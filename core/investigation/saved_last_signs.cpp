#include "core/investigation/saved_last_signs.h"

#include "core/groups/timeline/group_moment.h"

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

// The last commit of each member, as time advances.
class CommitCursor {
public:
    explicit CommitCursor(const GroupLanes& lanes) : m_next(lanes.marks.begin()), m_end(lanes.marks.end()) {}

    LastSign at(MemberIndex member, std::int64_t timeMs) {
        for (; m_next != m_end && m_next->timeMs <= timeMs; ++m_next) {
            if (m_next->kind == LaneMark::Kind::Committed) {
                LastSign& sign = m_signs[m_next->member];
                sign.intervalMs = sign.timeMs < 0 ? -1 : std::max(sign.intervalMs, m_next->timeMs - sign.timeMs);
                sign.timeMs = m_next->timeMs;
            }
        }
        return m_signs[member];
    }

private:
    decltype(GroupLanes::marks)::Iterator m_next;
    decltype(GroupLanes::marks)::Iterator m_end;
    std::map<MemberIndex, LastSign> m_signs;
};

void migrateRebalance(const TimelineSnapshot& timeline, Rebalance& rebalance, CommitCursor& commits) {
    for (RebalanceTrigger& trigger : rebalance.triggers) {
        if (trigger.reason == GroupReason::Unknown && trigger.lastAliveMs >= 0) {
            trigger.reason = GroupReason::EitherTimeout;
        }
    }
    const bool hasSeenJoins = std::ranges::any_of(rebalance.phases, [](const RebalancePhase& phase) {
        return phase.kind == RebalancePhaseKind::JoinWait && phase.member != MemberIndex::None;
    });
    if (rebalance.type != GroupType::Classic || rebalance.mode == "cooperative" || hasSeenJoins ||
        timeline.protocolType == "connect") {
        return;
    }
    const std::int64_t endMs = std::min(rebalance.span.toMs, timeline.lastMs);
    for (const MemberAt& present : membersAt(timeline, endMs)) {
        rebalance.lastCommits.emplace_back(present.member, commits.at(present.member, endMs));
    }
}

StoredLastSigns lastSignsOf(const TimelineSnapshot& timeline) {
    StoredLastSigns stored;
    for (const Rebalance& rebalance : timeline.rebalances) {
        auto& commits = stored.first.emplace_back();
        for (const auto& [member, commit] : rebalance.lastCommits) {
            commits.emplace_back(static_cast<std::uint32_t>(member), commit);
        }
    }
    std::ranges::transform(timeline.incidents, std::back_inserter(stored.second), &GroupIncident::lastSign);
    return stored;
}

bool setLastSigns(TimelineSnapshot& timeline, const StoredLastSigns& stored) {
    const auto& [ofRebalances, ofIncidents] = stored;
    if (ofRebalances.size() != timeline.rebalances.size() || ofIncidents.size() != timeline.incidents.size()) {
        return false;
    }
    for (std::size_t at = 0; at < ofRebalances.size(); ++at) {
        for (const auto& [member, commit] : ofRebalances[at]) {
            if (member >= timeline.lanes.members.size()) {
                return false;
            }
            timeline.rebalances.change(at).lastCommits.emplace_back(MemberIndex{member}, commit);
        }
    }
    for (std::size_t at = 0; at < ofIncidents.size(); ++at) {
        timeline.incidents.change(at).lastSign = ofIncidents[at];
    }
    return true;
}

void migrateDepartures(TimelineSnapshot& timeline) {
    CommitCursor ofRebalances(timeline.lanes);
    for (std::size_t at = 0; at < timeline.rebalances.size(); ++at) {
        migrateRebalance(timeline, timeline.rebalances.change(at), ofRebalances);
    }
    CommitCursor ofIncidents(timeline.lanes);
    for (std::size_t at = 0; at < timeline.incidents.size(); ++at) {
        GroupIncident& incident = timeline.incidents.change(at);
        if (incident.kind != GroupIncident::Kind::Departure) {
            continue;
        }
        incident.lastSign = ofIncidents.at(incident.member, incident.timeMs);
        if (incident.reason == GroupReason::Unknown && incident.silentSinceMs >= 0) {
            incident.reason = GroupReason::EitherTimeout;
        }
    }
}

}  // namespace

std::vector<StoredLastSigns> storedLastSigns(const std::vector<SharedTimeline>& timelines) {
    std::vector<StoredLastSigns> stored;
    std::ranges::transform(timelines, std::back_inserter(stored),
                           [](const SharedTimeline& timeline) { return lastSignsOf(*timeline); });
    return stored;
}

bool addLastSigns(std::vector<SharedTimeline>& timelines, const std::vector<StoredLastSigns>& stored) {
    for (std::size_t at = 0; at < timelines.size(); ++at) {
        auto timeline = std::make_shared<TimelineSnapshot>(*timelines[at]);
        if (stored.empty()) {
            migrateDepartures(*timeline);
        } else if (at >= stored.size() || !setLastSigns(*timeline, stored[at])) {
            return false;
        }
        timelines[at] = std::move(timeline);
    }
    return true;
}

}  // namespace brokerscope
