#include "ui/pages/groups/timeline/member_tints.h"

#include "ui/pages/groups/timeline/member_rows.h"
#include "ui/style/member_colours.h"

#include <map>
#include <set>
#include <utility>

namespace brokerscope {

std::vector<int> memberTints(const TimelineSnapshot& timeline) {
    const auto& members = timeline.lanes.members;
    // One that was killed stays in the group for a session, while its successor has joined.
    std::map<MemberIndex, std::int64_t> silentSinceMs;
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind == GroupIncident::Kind::Departure && incident.silentSinceMs >= 0) {
            silentSinceMs[incident.member] = incident.silentSinceMs;
        }
    }
    std::map<std::string_view, std::int64_t> usedUntilMs;
    std::set<std::string_view> sharedIds{""};
    for (std::uint32_t at = 0; at < members.size(); ++at) {
        const LaneSpan life = lifeOf(members[at]);
        std::int64_t& untilMs = usedUntilMs[members[at].clientId];
        // The latest member may be such a successor, whose predecessor has not timed out yet.
        const bool mayBeSuccessor = untilMs == kStillGoing && at + 1 == members.size();
        if (untilMs > life.fromMs && !members[at].intervals.empty() && !mayBeSuccessor) {
            sharedIds.insert(members[at].clientId);
        }
        const auto silence = silentSinceMs.find(MemberIndex{at});
        untilMs = std::max(untilMs, silence != silentSinceMs.end() ? silence->second : life.toMs);
    }
    std::vector<int> tints;
    std::map<std::string_view, std::size_t> latestOfClient;
    int next = 0;
    for (std::size_t at = 0; at < members.size(); ++at) {
        const MemberLane& member = members[at];
        const auto [latest, isFirst] = latestOfClient.try_emplace(member.clientId, at);
        const std::size_t earlier = std::exchange(latest->second, at);
        if (static_cast<std::size_t>(member.replaces) < at) {
            tints.push_back(tints[static_cast<std::size_t>(member.replaces)]);
        } else if (!isFirst && !sharedIds.contains(member.clientId) && hasLeft(members[earlier], timeline) &&
                   members[earlier].instanceId == member.instanceId) {
            tints.push_back(tints[earlier]);
        } else {
            tints.push_back(next++);
        }
    }
    return tints;
}

int tintOf(std::span<const int> tints, MemberIndex member) {
    return static_cast<std::size_t>(member) < tints.size() ? tints[static_cast<std::size_t>(member)] : 0;
}

const std::vector<int>& MemberTintCache::of(const SharedTimeline& timeline) {
    if (timeline != m_timeline) {
        m_timeline = timeline;
        m_tints = timeline != nullptr ? memberTints(*timeline) : std::vector<int>();
    }
    return m_tints;
}

QColor MemberTintCache::colourOf(const SharedTimeline& timeline, MemberIndex member) {
    return memberColour(tintOf(of(timeline), member));
}

}  // namespace brokerscope
