#include "core/groups/timeline/member_pauses.h"

#include "core/groups/events/undated_time.h"
#include "core/groups/timeline/commit_rhythm.h"
#include "core/groups/timeline/departures.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A member commits within this time before it revokes, and after it is assigned partitions.
constexpr std::int64_t kCommitAroundRebalanceMs = 10'000;

// It began at `earliestMs` or later, perhaps not at all.
UnreadPeriod possiblePause(std::int64_t earliestMs, std::int64_t toMs, UnreadCause cause) {
    UnreadPeriod pause = UnreadPeriod::exact(toMs, toMs, cause);
    pause.earliestMs = std::min(earliestMs, toMs);
    return pause;
}

// It probably began at `fromMs`, and at most `doubtMs` later.
UnreadPeriod likelyPause(std::int64_t fromMs, std::int64_t doubtMs, std::int64_t toMs, UnreadCause cause) {
    UnreadPeriod pause = UnreadPeriod::exact(fromMs, toMs, cause);
    pause.sureFromMs = fromMs + std::min(doubtMs, toMs - fromMs);
    return pause;
}

bool isWithinRhythm(const LastSign& sign, std::int64_t timeMs) {
    return sign.intervalMs >= 0 && timeMs - sign.timeMs <= sign.intervalMs + kRebalanceNoticeMs;
}

UnreadPeriod pauseBefore(const GroupIncident& departure) {
    const LastSign& sign = departure.lastSign;
    const std::int64_t goneMs = departure.timeMs;
    if (isFailure(departure.reason) && departure.silentSinceMs >= 0) {
        const bool hasLaterSign = departure.reason == GroupReason::SessionTimeout;
        const std::int64_t fromMs = std::max(departure.silentSinceMs, hasLaterSign ? sign.timeMs : 0);
        return UnreadPeriod::exact(std::min(fromMs, goneMs), goneMs, UnreadCause::Silence);
    }
    if (isFailure(departure.reason)) {
        return possiblePause(sign.timeMs, goneMs, UnreadCause::Silence);
    }
    const bool isStatic = departure.reason == GroupReason::StaticReplaced;
    const UnreadCause cause = isStatic ? UnreadCause::Absence : UnreadCause::Handover;
    if (sign.timeMs < 0) {
        return possiblePause(departure.reason == GroupReason::Left ? goneMs : UnreadPeriod::kUnknown, goneMs, cause);
    }
    if (sign.isLastRead) {
        return UnreadPeriod::exact(sign.timeMs, goneMs, cause);
    }
    if (isStatic || isWithinRhythm(sign, goneMs)) {
        return likelyPause(sign.timeMs, goneMs - sign.timeMs, goneMs, cause);
    }
    return possiblePause(sign.timeMs, goneMs, cause);
}

// Records show only the end of a rebalance. A pause of the commits before it may also be a quiet topic or a stalled
// coordinator. It is the rebalance if that waited for a dead member, or if members came or left and the commits then
// resumed at once.
bool explainsCommitPause(const TimelineSnapshot& timeline, const Rebalance& rebalance) {
    if (std::ranges::any_of(rebalance.triggers, isFailure, &RebalanceTrigger::reason)) {
        return true;
    }
    const bool isDeliberate = std::ranges::all_of(rebalance.triggers, [](const RebalanceTrigger& trigger) {
        return trigger.reason == GroupReason::Joined || trigger.reason == GroupReason::Left ||
               trigger.reason == GroupReason::SubscriptionChanged;
    });
    if (!isDeliberate || rebalance.span.toMs == kStillGoing) {
        return false;
    }
    const std::int64_t endMs = rebalance.span.toMs;
    const LaneSpan lastMoments{.fromMs = endMs - kCommitAroundRebalanceMs, .toMs = endMs};
    const auto gap = longestCommitGap(timeline, lastMoments, kMinHarmfulPauseMs);
    return gap && gap->isUnusual && gap->hasResumed && gap->toMs <= endMs + kCommitAroundRebalanceMs;
}

// The pauses of the members in one eager rebalance. A member commits as it revokes, unless it has read nothing new.
class EagerRebalance {
public:
    EagerRebalance(const TimelineSnapshot& timeline, std::size_t position)
        : m_timeline(timeline), m_rebalance(timeline.rebalances[position]), m_endMs(m_rebalance.span.toMs) {
        if (position > 0) {
            m_previousEndMs = timeline.rebalances[position - 1].span.toMs;
        }
        for (const RebalancePhase& phase : m_rebalance.phases) {
            m_isStartSeen = m_isStartSeen && phase.kind != RebalancePhaseKind::NotLogged;
        }
        const auto& states = timeline.lanes.states;
        if (const std::size_t at = firstEndingAfter(states, m_endMs);
            at < states.size() && states[at].evidence.source == EventSource::Describe) {
            m_endDoubtMs = states[at].span.doubtMs;
        }
    }

    UnreadPeriod pauseOf(const LastSign& commit) {
        UnreadPeriod pause = m_isStartSeen ? pauseAfterStart(commit) : pauseBeforeEnd(commit);
        pause.sureToMs = std::max(pause.fromMs, m_endMs - m_endDoubtMs);
        if (m_rebalance.mode.empty()) {
            return possiblePause(pause.earliestMs, m_endMs, UnreadCause::Eager);
        }
        return pause;
    }

private:
    UnreadPeriod pauseAfterStart(const LastSign& commit) const {
        const std::int64_t earliestMs = std::max(m_rebalance.span.fromMs - m_rebalance.span.doubtMs, m_previousEndMs);
        if (commit.timeMs >= earliestMs && commit.timeMs > m_previousEndMs) {
            return UnreadPeriod::exact(commit.timeMs, m_endMs, UnreadCause::Eager);
        }
        UnreadPeriod pause = likelyPause(m_rebalance.span.fromMs, kRebalanceNoticeMs, m_endMs, UnreadCause::Eager);
        pause.earliestMs = std::min(earliestMs, pause.fromMs);
        return pause;
    }

    UnreadPeriod pauseBeforeEnd(const LastSign& commit) {
        const bool isBetweenPolls = m_rebalance.span.certainty == Certainty::Inferred;
        if (isBetweenPolls) {
            const std::int64_t fromMs = std::max(commit.timeMs, m_rebalance.span.fromMs);
            return likelyPause(fromMs, m_endMs - fromMs, m_endMs, UnreadCause::Eager);
        }
        // The span begins when the last member had joined.
        UnreadPeriod pause = UnreadPeriod::exact(m_rebalance.span.fromMs, m_endMs, UnreadCause::Eager);
        const std::int64_t fromMs = std::min(std::max(commit.timeMs, m_previousEndMs), pause.fromMs);
        pause.earliestMs = commit.timeMs < 0 ? UnreadPeriod::kUnknown : fromMs;
        if (commit.intervalMs >= 0 && (isWithinRhythm(commit, m_endMs) || explainsLongPause())) {
            pause.fromMs = fromMs;
            pause.sureFromMs = std::min(pause.sureFromMs, fromMs + commit.intervalMs);
        }
        return pause;
    }

    bool explainsLongPause() {
        if (!m_explainsLongPause) {
            m_explainsLongPause = explainsCommitPause(m_timeline, m_rebalance);
        }
        return *m_explainsLongPause;
    }

    const TimelineSnapshot& m_timeline;
    const Rebalance& m_rebalance;
    std::int64_t m_endMs;
    std::int64_t m_previousEndMs = 0;
    std::int64_t m_endDoubtMs = 0;
    bool m_isStartSeen = true;
    std::optional<bool> m_explainsLongPause;
};

void addEagerPauses(const TimelineSnapshot& timeline, MemberPauses& pauses) {
    std::size_t periods = 0;
    for (std::size_t position = timeline.rebalances.size(); position-- > 0;) {
        const Rebalance& rebalance = timeline.rebalances[position];
        if ((rebalance.lastCommits.empty() && rebalance.mode != "eager") || isUndated(rebalance.span.fromMs)) {
            continue;
        }
        periods += timeline.lanes.partitions.size();
        if (periods > MemberPauses::kMaxPeriods && position + 1 < timeline.rebalances.size()) {
            pauses.knownFromMs = rebalance.span.toMs + 1;
            return;
        }
        EagerRebalance eager(timeline, position);
        for (const auto& [member, commit] : rebalance.lastCommits) {
            pauses.ofMembers[static_cast<std::size_t>(member)].push_back(eager.pauseOf(commit));
        }
        // A member that a poll misses during the rebalance had revoked its partitions by then, or was dead.
        for (const GroupIncident& incident : incidentsIn(timeline, rebalance.span)) {
            if (incident.kind == GroupIncident::Kind::Departure && !incident.evidence.empty() &&
                incident.evidence.back().source == EventSource::Describe &&
                incident.timeMs > rebalance.span.fromMs + kRebalanceNoticeMs) {
                const UnreadPeriod pause = eager.pauseOf({.timeMs = incident.lastSign.timeMs});
                pauses.ofMembers[static_cast<std::size_t>(incident.member)].push_back(pause);
            }
        }
    }
}

UnreadPeriod absenceOf(const MemberInterval& away) {
    UnreadPeriod absence = UnreadPeriod::exact(away.span.fromMs, away.span.toMs, UnreadCause::Absence);
    if (away.evidence.source == EventSource::Describe) {
        absence.earliestMs -= away.span.doubtMs;
    }
    return absence;
}

}  // namespace

MemberPauses memberPauses(const TimelineSnapshot& timeline) {
    const auto& members = timeline.lanes.members;
    MemberPauses pauses;
    pauses.ofMembers.resize(members.size());
    addEagerPauses(timeline, pauses);
    for (const GroupIncident& incident : timeline.incidents) {
        if (incident.kind != GroupIncident::Kind::Departure || isUndated(incident.timeMs)) {
            continue;
        }
        const auto member = static_cast<std::size_t>(incident.member);
        const auto& intervals = members[member].intervals;
        const std::size_t last = firstEndingAfter(intervals, incident.timeMs - 1);
        const bool hasSaidGoodbye = last < intervals.size() && intervals[last].isAway;
        if (!hasSaidGoodbye || isFailure(incident.reason)) {
            pauses.ofMembers[member].push_back(pauseBefore(incident));
        }
    }
    for (std::size_t member = 0; member < members.size(); ++member) {
        std::vector<UnreadPeriod>& own = pauses.ofMembers[member];
        for (const MemberInterval& interval : members[member].intervals) {
            if (interval.isAway) {
                own.push_back(absenceOf(interval));
            }
        }
        for (UnreadPeriod& pause : own) {
            pause.member = static_cast<MemberIndex>(member);
        }
        own = joinedPeriods(std::move(own));
    }
    return pauses;
}

}  // namespace brokerscope
