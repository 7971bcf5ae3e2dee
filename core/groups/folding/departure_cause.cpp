#include "core/groups/folding/departure_cause.h"

#include "core/base/bytes.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/folding/trigger_finder.h"
#include "core/groups/timeline/member_pauses.h"

#include <algorithm>
#include <array>
#include <bit>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::uint32_t kMinSigns = 3;
constexpr std::uint32_t kJoinSigns = 6;
constexpr std::int64_t kDefaultHeartbeatMs = 5'000;  // group.consumer.heartbeat.interval.ms
constexpr std::int64_t kMuchLonger = 3;
// Two thirds of the default group.min.session.timeout.ms. A client stops committing a moment before it leaves.
constexpr std::int64_t kMinSessionSilenceMs = 4'000;
constexpr std::int64_t kDefaultMaxSessionMs = 60'000;  // group.consumer.max.session.timeout.ms
constexpr std::int64_t kDefaultAutoCommitMs = 5'000;
constexpr std::int64_t kJitterMs = 1'000;

// Share consumers and Connect workers have none.
std::int64_t pollIntervalOf(const TimelineState& state, const MemberCell& member) {
    const std::int32_t own = member.now.rebalanceTimeoutMs;
    return state.isConnect() ? -1 : own > 0 ? own : state.group.now.rebalanceTimeoutMs;
}

// The last member of the consumer protocol leaves in the moment in which its group becomes classic again.
SessionLength sessionOf(const TimelineState& state, const MemberCell& member) {
    if (member.now.sessionTimeoutMs > 0) {
        return {.timeoutMs = member.now.sessionTimeoutMs};
    }
    const bool endsMigration = state.isClassic() && state.group.isMigrating;
    return state.group.sessions.of(endsMigration ? GroupType::Consumer : state.group.type);
}

bool hasCommitPause(const TimelineState& state, const MemberCell& member, std::int64_t timeMs) {
    // A background thread may commit up to one interval after the last poll.
    const std::int64_t minMs =
        pollIntervalOf(state, member) * 8 / 10 - std::min(member.activity.commitGapMs, kDefaultAutoCommitMs);
    return timeMs - std::max(member.activity.commitMs, member.arrivedMs) >= minMs;
}

// Independent of the order of the partitions, and never 0.
std::uint64_t hashOfPositions(const std::vector<OffsetsCommitted::Position>& positions) {
    std::uint64_t sum = 1;
    for (const OffsetsCommitted::Position& position : positions) {
        const std::array<std::uint64_t, 3> fields{std::hash<std::string>()(position.topic),
                                                  static_cast<std::uint64_t>(position.partition),
                                                  static_cast<std::uint64_t>(position.offset)};
        const auto bytes = std::bit_cast<std::array<std::uint8_t, sizeof(fields)>>(fields);
        sum += static_cast<std::uint32_t>(std::hash<std::string_view>()(asText(bytes)));
    }
    return sum;
}

// The time between a member's last sign of life and its departure.
class MemberSilence {
public:
    MemberSilence(const TimelineState& state, const MemberCell& member, std::int64_t fromMs, std::int64_t toMs)
        : m_state(state)
        , m_member(member)
        , m_session(sessionOf(state, member))
        , m_pollMs(pollIntervalOf(state, member))
        , m_gapMs(member.longestSilenceMs)
        , m_minMs(fromMs - member.aliveMs)
        , m_maxMs(toMs - member.aliveMs) {}

    TriggerFinder::Guess ofHeartbeats() {
        m_minMs = m_maxMs;
        const std::int64_t intervalMs =
            (m_member.lastSignMs - m_member.firstSignMs) / std::max<std::int64_t>(std::int64_t{m_member.signs} - 1, 1);
        // A new member acknowledges its assignment at once, which says nothing about its heartbeat interval.
        const std::int64_t minMs = m_member.signs <= kJoinSigns && m_gapMs < kJitterMs
                                       ? kDefaultHeartbeatMs * 3 / 2
                                       : std::max(kMuchLonger * intervalMs, m_gapMs * 3 / 2);
        const bool isExpired = m_maxMs >= (m_session.timeoutMs > 0 ? minSessionMs() : minMs);
        return isExpired && m_member.signs >= kMinSigns ? timeout(GroupReason::SessionTimeout, sessionText())
                                                        : TriggerFinder::Guess();
    }

    TriggerFinder::Guess ofCommits() {
        const bool isSteady = m_member.signs >= kMinSigns;
        const bool mayBePoll =
            m_pollMs > 0 &&
            m_maxMs >= (isSteady ? m_pollMs * 19 / 20 - std::min(m_gapMs, kDefaultAutoCommitMs) : m_pollMs * 9 / 10);
        if (m_session.timeoutMs > 0 && m_maxMs < minSessionMs() && !mayBePoll) {
            return {GroupReason::Left, fmt::format("last seen {} ms earlier, {}", m_maxMs, sessionText())};
        }
        const bool isGenerationOnly = m_minMs < 0;
        if (!isSteady || haveOthersPaused(isGenerationOnly) || m_state.mayLackRecordsSince(m_member.aliveMs) ||
            m_state.isBlindWithin(m_member.aliveMs, m_member.aliveMs + m_maxMs)) {
            return {};
        }
        m_minMs = isGenerationOnly ? m_maxMs - std::min(kRebalanceNoticeMs, m_maxMs / 3) : m_minMs;
        // It may have left just before its next commit.
        if (m_minMs <= m_gapMs * 3 / 2) {
            return {};
        }
        const std::string poll = fmt::format("rebalance timeout {} ms", m_pollMs);
        const bool isPoll = mayBePoll && fitsPollTimeout();
        if (fitsSessionTimeout() || fitsSessionAfterMove() || (isPoll && fitsSessionAfterLull())) {
            if (mayBeQuietTopic()) {
                return {};
            }
            return isPoll
                       ? timeout(GroupReason::EitherTimeout,
                                 fmt::format("which fits both its session timeout and its rebalance timeout of {} ms",
                                             m_pollMs))
                       : timeout(GroupReason::SessionTimeout, sessionText());
        }
        return isPoll ? timeout(GroupReason::PollTimeout, poll) : TriggerFinder::Guess();
    }

private:
    // A session runs from the last heartbeat, which is up to one interval before the last sign.
    std::int64_t minSessionMs() const {
        const std::int64_t sessionMs = m_session.timeoutMs;
        return std::min(sessionMs * 8 / 10, sessionMs - 2 * std::max<std::int64_t>(m_session.heartbeatMs, 0));
    }

    bool fitsSessionTimeout() const {
        if (m_session.timeoutMs <= 0) {
            return m_minMs >= std::max(kMuchLonger * m_gapMs, kMinSessionSilenceMs) &&
                   m_minMs <= kDefaultMaxSessionMs + 2 * m_gapMs;
        }
        return m_gapMs < m_session.timeoutMs && m_maxMs >= minSessionMs() &&
               m_minMs + m_session.timeoutMs / 4 >= minSessionMs() &&
               m_minMs <= m_session.timeoutMs + 2 * m_gapMs + kJitterMs;
    }

    bool fitsSessionAfterMove() const {
        const CoordinatorChange& change = m_state.group.pending.coordinatorChange;
        if (change.byMs <= m_member.aliveMs) {
            return false;
        }
        const std::int64_t minMs = m_member.aliveMs + m_minMs - change.byMs;
        const std::int64_t maxMs = m_member.aliveMs + m_maxMs - std::max(change.fromMs, m_member.aliveMs);
        if (m_session.timeoutMs <= 0) {
            return maxMs >= std::max(kMuchLonger * m_gapMs, kMinSessionSilenceMs) && minMs <= kDefaultMaxSessionMs;
        }
        return maxMs >= m_session.timeoutMs - kJitterMs && minMs <= m_session.timeoutMs + kJitterMs;
    }

    // It commits only what it has read, and no other member shows that there was anything to read.
    bool mayBeQuietTopic() const {
        const bool isLast = m_state.isClassic() ? m_state.group.now.state == "Empty" : m_state.present.size() == 1;
        const bool mayAllBeIdle = std::ranges::none_of(m_state.present, [this](MemberIndex index) {
            return m_state.members[static_cast<std::size_t>(index)].activity.repeatsCommits;
        });
        return (isLast || mayAllBeIdle) && m_member.activity.offsetSum != 0 && !m_member.activity.repeatsCommits &&
               m_state.group.pending.lastCommitMs - m_member.aliveMs < m_maxMs / 2;
    }

    // On a bursty topic it may have lived on without anything to commit, for as long as the others paused.
    bool fitsSessionAfterLull() const {
        if (m_session.timeoutMs <= 0 || m_member.activity.repeatsCommits) {
            return false;
        }
        return std::ranges::any_of(m_state.present, [this](MemberIndex index) {
            const MemberCell& other = m_state.members[static_cast<std::size_t>(index)];
            return other.longestSilenceEndMs > m_member.aliveMs && other.longestSilenceMs > 2 * m_gapMs &&
                   m_minMs > m_session.timeoutMs && m_minMs <= m_session.timeoutMs + other.longestSilenceMs;
        });
    }

    bool fitsPollTimeout() const {
        const std::int64_t sessionMs = m_session.timeoutMs > 0 ? m_session.timeoutMs : kDefaultMaxSessionMs;
        return m_minMs <= m_pollMs + (m_member.now.instanceId ? sessionMs : 0) + 2 * m_gapMs + kJitterMs;
    }

    // Of the members that were active when this one fell silent. Those that a new generation lacks are no witnesses.
    bool haveOthersPaused(bool isOneEnough) const {
        // Members of one process die together, and an eager group stops committing while it waits for a dead member.
        if (!isOneEnough && m_session.timeoutMs > 0 && fitsSessionTimeout()) {
            return false;
        }
        const std::int64_t sinceMs = m_member.aliveMs;
        bool hasAnyPaused = false;
        for (const MemberIndex index : m_state.present) {
            const MemberCell& other = m_state.members[static_cast<std::size_t>(index)];
            const bool isDropped = isOneEnough && other.now.epoch < m_state.group.now.epoch;
            if (&other == &m_member || isDropped || other.signs < kMinSigns || other.lastSignMs < sinceMs - m_maxMs) {
                continue;
            }
            const std::int64_t pauseMs = std::max(other.longestSilenceEndMs > sinceMs ? other.longestSilenceMs : 0,
                                                  sinceMs + m_maxMs - other.lastSignMs);
            const bool hasPaused = pauseMs > m_maxMs * 3 / 4;
            if (hasPaused && isOneEnough) {
                return true;
            }
            if (!hasPaused && !isOneEnough) {
                return false;
            }
            hasAnyPaused = hasAnyPaused || hasPaused;
        }
        return hasAnyPaused;
    }

    std::string sessionText() const {
        return m_session.timeoutMs > 0 ? fmt::format("session timeout {} ms", m_session.timeoutMs)
                                       : fmt::format("longest earlier gap {} ms", m_gapMs);
    }

    TriggerFinder::Guess timeout(GroupReason reason, const std::string& limit) const {
        const std::string length =
            m_minMs == m_maxMs ? std::to_string(m_maxMs) : fmt::format("{} to {}", m_minMs, m_maxMs);
        return {reason, fmt::format("no activity for {} ms, {}", length, limit)};
    }

    const TimelineState& m_state;
    const MemberCell& m_member;
    SessionLength m_session;
    std::int64_t m_pollMs;
    std::int64_t m_gapMs;
    std::int64_t m_minMs;
    std::int64_t m_maxMs;
};

}  // namespace

TriggerFinder::Guess inferDeparture(const TimelineState& state, const MemberCell& member, std::int64_t fromMs,
                                    std::int64_t toMs) {
    const std::int64_t pollMs = pollIntervalOf(state, member);
    if (const std::int64_t pendingMs = toMs - member.pendingSinceMs;
        pollMs > 0 && member.pendingSinceMs >= 0 && pendingMs >= pollMs * 9 / 10) {
        return {GroupReason::PollTimeout,
                fmt::format("revocation pending for {} ms, rebalance timeout {} ms", pendingMs, pollMs)};
    }
    if (member.aliveMs < 0 || isUndated(member.aliveMs)) {
        return {};
    }
    MemberSilence silence(state, member, fromMs, toMs);
    return member.heardMs >= 0 ? silence.ofHeartbeats() : silence.ofCommits();
}

void noteExpiredSession(TimelineState& state, const MemberCell& member, std::int64_t timeMs) {
    if (member.goneWhy == GroupReason::SessionTimeout && state.isClassic() && !state.isCooperative()) {
        state.group.pending.expiredFromMs = timeMs - std::max(member.now.sessionTimeoutMs, 0);
        state.group.pending.expiredToMs = timeMs;
    }
}

void noteSilence(const TimelineState& state, MemberCell& member, std::int64_t timeMs) {
    constexpr std::int64_t kMinMemoryMs = 120'000;
    constexpr std::int64_t kMemoryFactor = 5;
    MemberActivity& activity = member.activity;
    const PendingCauses& pending = state.group.pending;
    const std::int64_t waitedMs = std::max<std::int64_t>(
        std::min(timeMs, pending.expiredToMs) - std::max(member.lastSignMs, pending.expiredFromMs), 0);
    if (const std::int64_t silenceMs = timeMs - member.lastSignMs - waitedMs; silenceMs >= activity.laterSilenceMs) {
        activity.laterSilenceMs = silenceMs;
        activity.laterSilenceEndMs = timeMs;
    }
    const bool isOld =
        timeMs - member.longestSilenceEndMs > std::max(kMinMemoryMs, kMemoryFactor * member.longestSilenceMs);
    if (isOld || activity.laterSilenceMs > member.longestSilenceMs) {
        member.longestSilenceMs = std::exchange(activity.laterSilenceMs, 0);
        member.longestSilenceEndMs = activity.laterSilenceEndMs;
    }
}

void noteCoordinatorChange(TimelineState& state, const GroupEvent& event) {
    if (event.leaderEpoch < 0) {
        return;
    }
    PendingCauses& pending = state.group.pending;
    if (pending.leaderEpoch >= 0 && event.leaderEpoch > pending.leaderEpoch) {
        pending.coordinatorChange = {.fromMs = pending.recordMs, .byMs = event.timeMs};
        // Polls and logs mark the move themselves, with its broker.
        const auto& firstSaid = state.group.firstSaid;
        if (firstSaid[static_cast<std::size_t>(EventSource::Describe)] < 0 &&
            firstSaid[static_cast<std::size_t>(EventSource::BrokerLog)] < 0) {
            state.mark({.kind = LaneMark::Kind::CoordinatorMoved, .words = {}, .evidence = event.evidence});
        }
    }
    pending.leaderEpoch = event.leaderEpoch;
    pending.recordMs = event.timeMs;
}

bool mayHaveStalled(const TimelineState& state, const MemberCell& member, std::int64_t timeMs) {
    const std::int64_t pollMs = pollIntervalOf(state, member);
    return pollMs > 0 && timeMs - member.arrivedMs >= pollMs * 9 / 10 &&
           (hasCommitPause(state, member, timeMs) || timeMs - member.activity.stallEndMs <= kJitterMs);
}

std::vector<MemberIndex> committersOf(TimelineState& state, const Assignment& partitions) {
    const SharedTopology& topology = state.group.now.topology;
    const auto assigned = [&](const AssignedTopic& topic) {
        AssignedTopic task;
        if (state.group.type == GroupType::Streams && topology && topology->contains(topic.name)) {
            task.name = topology->find(topic.name)->second;
        }
        return task.name.empty() ? topic : task;
    };
    std::vector<MemberIndex> members;
    for (const AssignedTopic& topic : partitions) {
        const PartitionDirectory::Topic number = state.directory.topic(assigned(topic));
        for (const std::int32_t partition : topic.partitions) {
            const PartitionIndex index = state.directory.known(number, partition);
            if (index == PartitionIndex::None || static_cast<std::size_t>(index) >= state.partitions.size()) {
                continue;
            }
            const PartitionCell& cell = state.partition(index);
            if (cell.isTopicGone) {
                state.touch(index).isTopicGone = false;  // the new topic of that name has it too
            }
            if (cell.owners.size() == 1 && std::ranges::count(members, cell.owners.front().member) == 0) {
                members.push_back(cell.owners.front().member);
            }
        }
    }
    return members;
}

void noteCommit(const TimelineState& state, MemberCell& member, const OffsetsCommitted& commit, std::int64_t timeMs) {
    MemberActivity& activity = member.activity;
    if (commit.offsets) {
        const std::uint64_t sum = hashOfPositions(*commit.offsets);
        const bool isRepeated = std::exchange(activity.offsetSum, sum) == sum;
        activity.repeatsCommits = activity.repeatsCommits || isRepeated;
        // Some classic clients repeat their commit from a background task while the application hangs.
        if (isRepeated && state.isClassic() && member.heardMs >= 0) {
            return;
        }
    }
    activity.stallEndMs = hasCommitPause(state, member, timeMs) ? timeMs : activity.stallEndMs;
    activity.commitGapMs = timeMs - std::max(activity.commitMs, member.arrivedMs);
    activity.commitMs = timeMs;
}

bool creditCommit(TimelineState& state, TriggerFinder& triggers, const GroupEvent& event,
                  const OffsetsCommitted& commit, MemberIndex member) {
    // Heartbeats are usually 3 or 5 s apart.
    constexpr std::int64_t kStillHeardMs = 6'000;
    triggers.sign(member, event.timeMs);
    state.group.pending.lastCommitMs = event.timeMs;
    state.member(member).activity.last = event.evidence;
    const std::int64_t heardMs = state.member(member).heardMs;
    if (event.evidence.source == EventSource::Offsets && !commit.isTransactional && heardMs >= 0 &&
        event.timeMs - heardMs <= kStillHeardMs) {
        return false;
    }
    noteCommit(state, state.member(member), commit, event.timeMs);
    return true;
}

}  // namespace brokerscope
