#include "core/groups/folding/last_signs.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr std::uint32_t kMinSteadySigns = 3;

std::int64_t signIntervalMs(const TimelineState& state, const MemberCell& member) {
    const bool lacksCommits =
        member.heardMs < 0 && state.group.blindSince[static_cast<std::size_t>(EventSource::Offsets)] >= 0;
    return member.signs >= kMinSteadySigns && !lacksCommits ? member.longestSilenceMs : -1;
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

}  // namespace

LastSign lastSignOfDeparted(const TimelineState& state, const MemberCell& member) {
    const LastSign sign{.timeMs = member.aliveMs, .intervalMs = signIntervalMs(state, member)};
    if (member.goneWhy == GroupReason::StaticReplaced) {
        return lastSignOfStatic(state, member, sign);
    }
    const EventSource source = member.presence.evidence.source;
    if (member.goneWhy != GroupReason::Left && member.goneWhy != GroupReason::Fenced) {
        return sign;
    }
    // A member commits as it closes. The record of a classic generation comes only when the others have joined.
    if (source == EventSource::Describe || (source == EventSource::Offsets && state.isClassic())) {
        const std::int64_t listedMs =
            source == EventSource::Describe ? member.presence.earliestMs : state.group.lookedMs;
        return {.timeMs = std::max(sign.timeMs, listedMs),
                .intervalMs = sign.intervalMs,
                .isLastRead = listedMs > 0 && sign.timeMs >= listedMs};
    }
    return {.timeMs = member.presence.timeMs, .intervalMs = sign.intervalMs, .isLastRead = true};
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
            commits.emplace_back(index, LastSign{member.activity.commitMs, signIntervalMs(state, member)});
        }
    }
    return commits;
}

}  // namespace brokerscope
