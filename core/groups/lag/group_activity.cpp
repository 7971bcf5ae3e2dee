#include "core/groups/lag/group_activity.h"

#include "core/base/saturated.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"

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

void addUnreadSpans(const UnreadPartitions& unread, std::vector<ActivitySpan>& spans) {
    const std::vector<UnreadStep>& steps = unread.steps();
    for (std::size_t at = 0; at < steps.size(); ++at) {
        if (steps[at].partitions > 0) {
            spans.push_back({steps[at].harmful > 0 ? ActivityKind::Stalled : ActivityKind::Paused, steps[at].timeMs,
                             at + 1 < steps.size() ? steps[at + 1].timeMs : kStillGoing});
        }
    }
}

void addGrowth(const GroupLag& lag, std::vector<ActivitySpan>& spans) {
    for (const LagEpisode& episode : episodesOf(lag)) {
        if (episode.state == LagState::Growing) {
            spans.push_back(
                {ActivityKind::Growing, episode.fromMs(), episode.isOngoing() ? kStillGoing : episode.toMs()});
        }
    }
}

// The lanes by topic and partition. Those of a task are its primary one.
using PartitionLanes = std::map<std::pair<std::string_view, std::int32_t>, PartitionIndex>;

PartitionLanes partitionLanes(const TimelineSnapshot& timeline) {
    PartitionLanes lanes;
    for (const std::uint32_t at : primaryLanes(timeline)) {
        const PartitionLane& lane = timeline.lanes.partitions[at];
        lanes.try_emplace({lane.topic, lane.partition}, PartitionIndex{at});
    }
    return lanes;
}

// Commits show a stall from the last one before a pause to the first one after it.
bool explainsStall(const UnreadPeriod& pause, const LagEpisode::Part& stall) {
    return pause.isHarmful && !stall.isOpen && pause.toMs != kStillGoing &&
           2 * (pause.toMs - pause.fromMs) >= stall.lengthMs();
}

// Where the timeline has the same pause, it knows better when that began and ended.
void addEpisodePeriods(const UnreadPartitions& unread, const PartitionLanes& lanes, const LagEpisode& episode,
                       std::vector<UnreadPeriod>& periods) {
    for (const LagEpisode::Part& part : episode.parts) {
        const auto lane = lanes.find({part.topic, part.partition});
        UnreadPeriod period =
            UnreadPeriod::exact(part.fromMs, part.isConfirmed ? kStillGoing : part.toMs, UnreadCause::Stuck);
        period.partition = lane != lanes.end() ? lane->second : PartitionIndex::None;
        period.earliestMs = part.isLowerBound ? UnreadPeriod::kUnknown : part.fromMs;
        const UnreadPeriod* known = unreadPeriodAt(unread, period.partition, part.fromMs + part.lengthMs() / 2);
        const bool isOwnerless = episode.state == LagState::Stopped || episode.state == LagState::Unassigned;
        if (known != nullptr && (isOwnerless || (episode.state == LagState::Stuck && explainsStall(*known, part)))) {
            period = *known;
        }
        period.isHarmful = true;
        periods.push_back(period);
    }
}

void addSilentPeriods(const TimelineSnapshot& timeline, const GroupLag& lag, std::vector<UnreadPeriod>& periods) {
    std::map<MemberIndex, std::int64_t> silencesMs;
    for (const SilentMember& silent : stillSilentMembers(timeline, lag)) {
        if (!silent.isStuck) {
            silencesMs[findMember(timeline.lanes, silent.memberId)] = silent.commitMs;
        }
    }
    for (const std::uint32_t at : silencesMs.empty() ? std::vector<std::uint32_t>() : primaryLanes(timeline)) {
        const PartitionLane& lane = timeline.lanes.partitions[at];
        if (lane.role != TaskRole::Active || lane.intervals.empty() ||
            lane.intervals.back().span.toMs <= timeline.lastMs) {
            continue;
        }
        if (const auto silence = silencesMs.find(lane.intervals.back().owner); silence != silencesMs.end()) {
            UnreadPeriod& period =
                periods.emplace_back(UnreadPeriod::exact(silence->second, kStillGoing, UnreadCause::Silence));
            period.partition = PartitionIndex{at};
            period.member = silence->first;
            period.isHarmful = true;
        }
    }
}

}  // namespace

std::vector<ActivitySpan> groupActivity(const TimelineSnapshot& timeline, const GroupLag& lag) {
    std::vector<ActivitySpan> spans;
    addPresence(timeline, spans);
    addGrowth(lag, spans);
    addUnreadSpans(*unreadWithLag(timeline, lag), spans);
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

std::vector<UnreadPeriod> periodsOfEpisode(const TimelineSnapshot& timeline, const LagEpisode& episode) {
    std::vector<UnreadPeriod> periods;
    addEpisodePeriods(*unreadPartitions(timeline), partitionLanes(timeline), episode, periods);
    return periods;
}

std::shared_ptr<const UnreadPartitions> unreadWithLag(const TimelineSnapshot& timeline, const GroupLag& lag) {
    auto unread = unreadPartitions(timeline);
    std::vector<UnreadPeriod> further;
    const PartitionLanes lanes = episodesOf(lag).empty() ? PartitionLanes() : partitionLanes(timeline);
    for (const LagEpisode& episode : episodesOf(lag)) {
        if (episode.state != LagState::Growing) {
            addEpisodePeriods(*unread, lanes, episode, further);
        }
    }
    addSilentPeriods(timeline, lag, further);
    return further.empty() ? unread : std::make_shared<const UnreadPartitions>(*unread, further);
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
