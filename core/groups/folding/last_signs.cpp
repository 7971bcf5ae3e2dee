#include "core/groups/folding/last_signs.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint32_t kMinSteadySigns = 3;

// The last commit that was seen may not be its last.
bool mayHaveLaterCommits(const TimelineState& state, const MemberCell& member) {
    return member.heardMs < 0 && state.mayLackRecordsSince(std::max(member.activity.commitMs, member.arrivedMs));
}

std::int64_t signIntervalMs(const TimelineState& state, const MemberCell& member) {
    return member.signs >= kMinSteadySigns && !mayHaveLaterCommits(state, member) ? member.longestSilenceMs : -1;
}

// Its silence shows that it was away only if it would have committed otherwise.
LastSign lastSignOfStatic(const TimelineState& state, const MemberCell& member, LastSign sign) {
    if (sign.timeMs < 0) {
        return sign;
    }
    const std::int64_t silenceMs = member.presence.timeMs - sign.timeMs;
    const bool haveOthersRead = 2 * (state.group.pending.lastCommitMs - sign.timeMs) >= silenceMs;
    sign.isLastRead =
        member.heardMs >= 0 || (sign.intervalMs >= 0 && (member.activity.repeatsCommits || haveOthersRead));
    if (const std::int64_t sessionMs = member.now.sessionTimeoutMs;
        sessionMs > 0 && silenceMs > sessionMs + std::max<std::int64_t>(sign.intervalMs, 0)) {
        return {.timeMs = member.presence.timeMs - sessionMs};
    }
    return sign;
}

// When the member was still in the group for certain; -1: unknown.
std::int64_t lastListedMs(const TimelineState& state, const MemberCell& member) {
    const Said& gone = member.presence;
    if (gone.evidence.source == EventSource::Describe) {
        return gone.earliestMs;
    }
    // The record of a classic generation comes only when the others have joined.
    return gone.evidence.source == EventSource::Offsets && state.isClassic() ? state.group.lookedMs : gone.timeMs;
}

// Its last heartbeat was one session before its removal, which may be later than its last commit.
std::int64_t lastHeartbeatMs(const TimelineState& state, const MemberCell& member) {
    const std::int64_t sessionMs = member.now.sessionTimeoutMs > 0
                                       ? member.now.sessionTimeoutMs
                                       : state.group.sessions.of(state.group.type).timeoutMs;
    const bool wasSessionRenewed = state.group.pending.coordinatorChange.byMs > member.aliveMs;
    if (sessionMs <= 0 || wasSessionRenewed || member.heardMs >= 0 || member.presence.evidence.line) {
        return -1;
    }
    return lastListedMs(state, member) - sessionMs;
}

}  // namespace

LastSign lastSignOfDeparted(const TimelineState& state, const MemberCell& member) {
    const LastSign sign{.timeMs = member.aliveMs, .intervalMs = signIntervalMs(state, member)};
    if (member.goneWhy == GroupReason::StaticReplaced) {
        return lastSignOfStatic(state, member, sign);
    }
    if (member.goneWhy == GroupReason::SessionTimeout && sign.timeMs >= 0) {
        return {std::max(sign.timeMs, lastHeartbeatMs(state, member)), sign.intervalMs, true};
    }
    if (member.goneWhy != GroupReason::Left && member.goneWhy != GroupReason::Fenced) {
        return sign;
    }
    // A member commits as it closes.
    const std::int64_t listedMs = lastListedMs(state, member);
    const bool hasClosingCommit = listedMs > 0 && sign.timeMs >= listedMs && !mayHaveLaterCommits(state, member);
    return {.timeMs = std::max(sign.timeMs, listedMs),
            .intervalMs = sign.intervalMs,
            .isLastRead = listedMs == member.presence.timeMs || hasClosingCommit};
}

std::vector<std::pair<MemberIndex, LastSign>> lastCommitsOfMembers(const TimelineState& state) {
    if (!state.isClassic() || state.isCooperative() || state.isConnect()) {
        return {};
    }
    std::set<MemberIndex> seenJoining;
    for (const RebalancePhase& phase : state.rebalances.back().phases) {
        if (phase.kind == RebalancePhaseKind::JoinWait) {
            seenJoining.insert(phase.member);
        }
    }
    std::vector<std::pair<MemberIndex, LastSign>> commits;
    for (const MemberIndex index : state.present) {
        const MemberCell& member = state.members[static_cast<std::size_t>(index)];
        if (member.heardMs < 0 && !seenJoining.contains(index)) {
            const LastSign commit{member.activity.commitMs, signIntervalMs(state, member)};
            commits.emplace_back(index, mayHaveLaterCommits(state, member) ? LastSign() : commit);
        }
    }
    return commits;
}

}  // namespace brokerscope
