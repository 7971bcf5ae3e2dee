#include "core/groups/lag/group_activity.h"

#include "core/base/saturated.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/timeline/connect_delay.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/rebalance_stall.h"

#include <tuple>

namespace brokerscope {
namespace {

using ActivityKind = ActivitySpan::Kind;

// The lanes of a file end just after the group's last event, but it stays as it is until the file ends.
std::int64_t activityEnd(const TimelineSnapshot& timeline, const LaneSpan& span) {
    return span.toMs > timeline.lastMs ? kStillGoing : span.toMs;
}

void addPresence(const TimelineSnapshot& timeline, std::vector<ActivitySpan>& spans) {
    const GroupLanes& lanes = timeline.lanes;
    for (std::size_t at = 0; at < lanes.states.size(); ++at) {
        const StateInterval& state = lanes.states[at];
        if (state.state.empty()) {
            continue;
        }
        const bool isEmpty = state.state == "Empty" || state.state == "Dead";
        const std::int64_t endMs = activityEnd(timeline, state.span);
        spans.push_back({isEmpty ? ActivityKind::NoMembers : ActivityKind::Members, state.span.fromMs, endMs});
        const std::int64_t nextMs = at + 1 < lanes.states.size() ? lanes.states[at + 1].span.fromMs : kStillGoing;
        if (endMs < nextMs) {
            spans.push_back({ActivityKind::NoMembers, endMs, nextMs});  // it was deleted
        }
    }
    // A stable group writes nothing but commits.
    const std::int64_t knownMs = spans.empty() ? timeline.lastMs : spans.front().fromMs;
    if (!lanes.marks.empty() && lanes.marks.front().kind == LaneMark::Kind::Committed &&
        lanes.marks.front().timeMs < knownMs) {
        const bool hadMembers = !lanes.members.empty() || lanes.states.empty();
        spans.push_back(
            {hadMembers ? ActivityKind::Members : ActivityKind::NoMembers, lanes.marks.front().timeMs, knownMs});
    }
    for (std::size_t at = 0; lanes.members.empty() && !lanes.states.empty() && at < lanes.marks.size(); ++at) {
        if (const LaneMark& mark = lanes.marks[at]; mark.kind == LaneMark::Kind::Committed) {
            spans.push_back({ActivityKind::Commit, mark.timeMs, mark.timeMs});
        }
    }
    for (const BlindInterval& gap : lanes.blind) {
        if (hidesMembers(timeline, gap)) {
            spans.push_back({ActivityKind::Unknown, gap.span.fromMs, activityEnd(timeline, gap.span)});
        }
    }
}

void addDisturbances(const TimelineSnapshot& timeline, std::vector<ActivitySpan>& spans) {
    for (std::size_t at = 0; at < timeline.rebalances.size(); ++at) {
        const Rebalance& rebalance = timeline.rebalances[at];
        if (const auto delay = connectDelayAfter(timeline, at)) {
            spans.push_back({ActivityKind::Stalled, delay->fromMs, delay->toMs});
        }
        spans.push_back({ActivityKind::Rebalance, rebalance.span.fromMs, rebalance.span.toMs});
        if (const auto stall = rebalanceStall(timeline, rebalance)) {
            spans.push_back({ActivityKind::Stalled, stall->fromMs, stall->toMs});
        }
    }
    for (const GroupIncident& incident : timeline.incidents) {
        if (isFailedDeparture(incident) && incident.silentSinceMs >= 0) {
            spans.push_back({ActivityKind::Silent, incident.silentSinceMs, incident.timeMs});
        }
    }
}

void addLagProblems(const GroupLag& lag, std::vector<ActivitySpan>& spans) {
    for (const LagEpisode& episode : episodesOf(lag)) {
        spans.push_back({episode.state == LagState::Growing ? ActivityKind::Growing : ActivityKind::Stalled,
                         episode.fromMs(), episode.isOngoing() ? kStillGoing : episode.toMs()});
    }
}

}  // namespace

std::vector<ActivitySpan> groupActivity(const TimelineSnapshot& timeline, const GroupLag& lag) {
    std::vector<ActivitySpan> spans;
    addPresence(timeline, spans);
    addDisturbances(timeline, spans);
    addLagProblems(lag, spans);
    for (const SilentMember& silent : stillSilentMembers(timeline, lag)) {
        if (!silent.isStuck) {
            spans.push_back({ActivityKind::Silent, silent.sinceMs, kStillGoing});
        }
    }
    std::ranges::sort(spans, {}, [](const ActivitySpan& span) { return std::tie(span.kind, span.fromMs); });
    std::vector<ActivitySpan> merged;
    for (const ActivitySpan& span : spans) {
        if (!merged.empty() && merged.back().kind == span.kind && merged.back().toMs >= span.fromMs) {
            merged.back().toMs = std::max(merged.back().toMs, span.toMs);
        } else {
            merged.push_back(span);
        }
    }
    return merged;
}

bool hidesMembers(const TimelineSnapshot& timeline, const BlindInterval& gap) {
    return gap.isTotal || (gap.source == EventSource::Describe && gap.span.toMs > timeline.lastMs);
}

std::vector<SilentMember> stillSilentMembers(const TimelineSnapshot& timeline, const GroupLag& lag) {
    if (lag.status == nullptr || lag.status->silentMembers.empty()) {
        return {};
    }
    const GroupLanes& lanes = timeline.lanes;
    std::vector<SilentMember> members = lag.status->silentMembers;
    const std::int64_t firstMs = std::ranges::min(members, {}, &SilentMember::commitMs).commitMs;
    std::map<MemberIndex, std::int64_t> latestCommitsMs;
    for (auto mark = std::ranges::upper_bound(lanes.marks, firstMs, {}, &LaneMark::timeMs); mark != lanes.marks.end();
         ++mark) {
        if (mark->kind == LaneMark::Kind::Committed) {
            latestCommitsMs[mark->member] = mark->timeMs;
        }
    }
    std::erase_if(members, [&](const SilentMember& silent) {
        const MemberIndex member = findMember(lanes, silent.memberId);
        return !isPresentAtEnd(timeline, member) || latestCommitsMs[member] > silent.commitMs;
    });
    return members;
}

}  // namespace brokerscope
