#include "core/lag/detail/lag_verdicts.h"

#include "core/base/detail/rounded_duration.h"
#include "core/groups/member_names.h"
#include "core/lag/detail/partition_owners.h"

#include <cmath>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinStuckRecordMs = 30'000;
// A killed member keeps its partitions for a session, 45 s by default, and its successor has to commit.
constexpr std::int64_t kMinSilentOwnerMs = 60'000;
constexpr std::int64_t kMinOpenTransactionMs = 30'000;
constexpr std::int64_t kMinRunMs = 5'000;        // a group that committed for less may be a one-off job
constexpr std::int64_t kMaxMarkDelayMs = 2'000;  // between a commit's record and its mark in the timeline
constexpr double kMissedCommits = 2.5;
constexpr double kMaxRise = 5;         // of one commit interval over the previous
constexpr double kMaxReadShare = 0.9;  // of what is written, while the lag counts as growing
constexpr double kHourMs = 3'600'000;

std::int64_t scaled(double value, double factor) {
    constexpr double kMaxResult = 1e16;
    return std::llround(std::clamp(value * factor, -kMaxResult, kMaxResult));
}

// Offsets per ms.
struct OffsetRates {
    double written = 0;
    double read = 0;
};

struct JudgedPartition {
    const PartitionOffsets& offsets;
    const OffsetHistory& history;
    MemberIndex owner = MemberIndex::None;
    std::int64_t intervalMs = 0;                     // between its commits
    std::int64_t waitedMs = 0;                       // its oldest unread record has, at least
    std::map<std::int64_t, OffsetRates> rates = {};  // by window
    PartitionVerdict status = {};

    std::int64_t overdueMs(std::int64_t minMs) const {
        return std::max(minMs, scaled(static_cast<double>(intervalMs), kMissedCommits));
    }
    bool isBehind() const { return waitedMs >= overdueMs(kMinBehindMs); }
    bool isStalled(std::int64_t minMs) const {
        const std::int64_t nextIntervalMs = scaled(static_cast<double>(history.risingIntervalMs()), kMaxRise);
        return status.stalledMs >= std::max(overdueMs(minMs), nextIntervalMs);
    }
    void conclude(LagState state, std::string reason = {}) {
        status.state = state;
        status.reason = std::move(reason);
    }
};

// A slow consumer works off one partition after another, so its partitions are judged together.
struct OwnerProgress {
    std::int64_t advancedMs = -1;
    bool isBusy = false;                             // it advances in a partition that is behind
    std::map<std::int64_t, OffsetRates> rates = {};  // of the partitions that are behind, by window

    bool isFallingBehind() const {
        const auto grows = [](const auto& window) {
            return window.second.read < kMaxReadShare * window.second.written;
        };
        return !rates.empty() && std::ranges::all_of(rates, grows);
    }
};

class LagJudge {
public:
    LagJudge(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline)
        : m_nowMs(reading.timeMs)
        , m_offsets(reading.offsets)
        , m_history(history)
        , m_timeline(timeline)
        , m_group(partitionOwners(timeline, m_nowMs)) {}

    LagStatus run() {
        for (const auto& [key, history] : m_history.partitions) {
            m_groupIntervalMs = std::max(m_groupIntervalMs, history.usualIntervalMs());
        }
        m_didResetEndPause = !m_group.hasMembers && didResetEndPause();
        m_hasCommits = std::ranges::any_of(m_offsets.partitions, [](const auto& one) { return one.position() >= 0; });
        std::vector<JudgedPartition> partitions;
        partitions.reserve(m_offsets.partitions.size());
        for (const PartitionOffsets& offsets : m_offsets.partitions) {
            partitions.push_back(measure(offsets));
            addToOwner(partitions.back());
        }
        LagStatus status{.worst = LagState::Unsubscribed, .failedBrokers = m_offsets.offlineBrokers};
        for (JudgedPartition& one : partitions) {
            judge(one);
            status.worst = std::max(status.worst, one.status.state);
            if (one.status.state != LagState::Unsubscribed) {
                status.ageMs = std::max(status.ageMs, one.status.ageMs);
            }
            if (one.offsets.isEndUnanswered && one.offsets.leader >= 0) {
                status.failedBrokers.insert(one.offsets.leader);
            }
            status.partitions.push_back(std::move(one.status));
        }
        return status;
    }

private:
    JudgedPartition measure(const PartitionOffsets& offsets) const {
        JudgedPartition one{offsets, m_history.of(offsets.topic, offsets.partition)};
        PartitionVerdict& status = one.status;
        if (const auto owner = m_group.owners.find({offsets.topic, offsets.partition}); owner != m_group.owners.end()) {
            one.owner = owner->second;
            status.owner = shortMemberName(m_timeline.lanes, one.owner);
            status.ownerId = m_timeline.lanes.members[static_cast<std::size_t>(one.owner)].memberId;
        }
        one.intervalMs = one.history.usualIntervalMs();
        if (one.intervalMs < 0) {
            one.intervalMs = m_groupIntervalMs >= 0 ? m_groupIntervalMs : assumedIntervalMs();
        }
        status.lastCommit = one.history.lastCommit();
        if (offsets.logEnd >= 0) {
            measureWait(one);
            measureRates(one);
        }
        return one;
    }

    // With so few commits, the time until the first one counts as an interval too.
    std::int64_t assumedIntervalMs() const {
        const std::int64_t untilFirstMs = m_timeline.firstMs > 0 ? m_history.firstCommitMs - m_timeline.firstMs : 0;
        return std::max({kAssumedCommitIntervalMs, m_history.longestPauseMs, untilFirstMs});
    }

    void measureWait(JudgedPartition& one) const {
        const PartitionLog& log = one.history.log();
        PartitionVerdict& status = one.status;
        const auto position = std::max<std::int64_t>({one.offsets.position(), log.logStart, 0});
        status.logStart = log.logStart;
        status.hasUnread = position < one.offsets.logEnd && !log.isCaughtUp && one.offsets.shareLag != 0;
        if (!status.hasUnread) {
            return;
        }
        status.unreadOffset = position;
        status.ageProblem = log.problem;
        // One offset may be a marker.
        std::int64_t waitingSinceMs = one.history.timeOfEndAbove(position + 1);
        if (log.oldest) {
            status.unreadOffset = log.oldest->offset;
            status.oddity = log.oldest->oddity;
            if (log.oldest->timestamp >= 0) {
                waitingSinceMs = std::min(log.oldest->timestamp, m_nowMs);
                status.ageMs = m_nowMs - waitingSinceMs;
            }
        }
        if (waitingSinceMs >= 0) {
            const std::int64_t activeSinceMs = m_group.hasMembers ? m_group.activeSinceMs : 0;
            one.waitedMs = m_nowMs - waitingSinceMs;
            status.stalledMs = m_nowMs - std::max({waitingSinceMs, one.history.advancedMs(), activeSinceMs});
        }
    }

    // Reading is measured from commit to commit: in between, the lag of a healthy consumer grows too.
    void measureRates(JudgedPartition& one) const {
        const auto rate = [](const OffsetHistory::Point& from, std::int64_t offset, std::int64_t timeMs) {
            return std::max(0.0, static_cast<double>(offset - from.offset) / static_cast<double>(timeMs - from.timeMs));
        };
        const std::int64_t readUntilMs = std::max(one.history.committedAt(m_nowMs).timeMs, m_nowMs - one.intervalMs);
        PartitionVerdict& status = one.status;
        for (const std::int64_t windowMs : kRateWindowsMs) {
            const std::int64_t fromMs = m_nowMs - windowMs;
            const OffsetHistory::Point end =
                one.offsets.logEnd == 0 ? OffsetHistory::Point{fromMs, 0} : one.history.endAt(fromMs);
            if (end.offset < 0) {
                continue;
            }
            const double written = rate(end, one.offsets.logEnd, m_nowMs);
            if (status.writtenPerHour < 0) {
                status.writtenPerHour = scaled(written, kHourMs);
            }
            OffsetHistory::Point commit = one.history.committedAt(fromMs);
            if (commit.timeMs < fromMs - one.intervalMs - OffsetHistory::kResolutionMs) {
                commit.timeMs = fromMs - one.intervalMs;  // the partition was idle
            }
            const bool wasActive = !m_group.hasMembers || fromMs >= m_group.activeSinceMs;
            if (commit.offset >= 0 && one.offsets.position() >= 0 && wasActive && windowMs >= one.overdueMs(0)) {
                one.rates[windowMs] = {written, rate(commit, one.offsets.position(), readUntilMs)};
            }
        }
        if (!one.rates.empty()) {
            const auto [written, read] = one.rates.begin()->second;
            status.writtenPerHour = scaled(written, kHourMs);
            status.readPerHour = scaled(read, kHourMs);
            if (one.isBehind() && read > written) {
                status.catchUpMs =
                    scaled(static_cast<double>(one.offsets.logEnd - status.unreadOffset), 1 / (read - written));
            }
        }
    }

    void addToOwner(const JudgedPartition& one) {
        OwnerProgress& owner = m_owners[one.owner];
        owner.advancedMs = std::max(owner.advancedMs, one.history.advancedMs());
        if (!one.isBehind()) {
            return;
        }
        owner.isBusy = owner.isBusy || m_nowMs - one.history.advancedMs() < one.overdueMs(kMinBehindMs);
        for (const auto& [windowMs, rates] : one.rates) {
            owner.rates[windowMs].written += rates.written;
            owner.rates[windowMs].read += rates.read;
        }
    }

    // Kafka Streams deletes from its repartition topics what it has just committed.
    bool hasExpired(const JudgedPartition& one) const {
        const std::int64_t committed = std::max(one.offsets.committed, one.history.committedAt(INT64_MAX).offset);
        const bool isPurged = m_group.hasMembers && one.offsets.topic.ends_with("-repartition");
        return one.offsets.committed >= 0 && committed < one.status.logStart && !isPurged;
    }

    void judge(JudgedPartition& one) const {
        const PartitionOffsets& offsets = one.offsets;
        const PartitionLog& log = one.history.log();
        if (m_group.isSettled && !m_group.topics.contains(offsets.topic)) {
            one.conclude(LagState::Unsubscribed, "no member subscribes to the topic");
        } else if (offsets.logEnd < 0 || offsets.errorCode != 0) {
            one.conclude(LagState::Unknown, "its offsets could not be read");
        } else if (hasExpired(one)) {
            one.conclude(LagState::Expired,
                         fmt::format("offsets {} to {} were deleted unread", offsets.committed, log.logStart - 1));
        } else if (m_group.isSettled && one.owner == MemberIndex::None) {
            one.conclude(LagState::Unassigned, "no member owns it");
        } else if (offsets.position() > offsets.logEnd) {
            one.conclude(LagState::Unknown, "the committed offset is beyond the log end");
        } else if (!one.status.hasUnread) {
            one.conclude(LagState::Ok, offsets.lag() > 0 ? "only markers or aborted records are unread" : "");
        } else if (offsets.position() < 0 && !startedAtLogStart(one)) {
            one.conclude(LagState::Unknown, "nothing is committed");
            one.status.ageMs = -1;
        } else if (log.isBlocked || offsets.position() == offsets.lastStable) {
            judgeTransaction(one);
        } else {
            judgeUnread(one);
        }
    }

    // Whatever auto.offset.reset is, a consumer gets the records that are written after it has joined. An unusual first
    // record explains a missing commit too.
    bool startedAtLogStart(const JudgedPartition& one) const {
        const bool isLater = m_group.activeSinceMs > 0 && m_nowMs - one.waitedMs > m_group.activeSinceMs + kMinRunMs;
        return (m_hasCommits && isLater) || (!one.status.oddity.empty() && m_group.activeSinceMs > 0);
    }

    static void judgeTransaction(JudgedPartition& one) {
        if (one.waitedMs < kMinOpenTransactionMs) {
            one.conclude(LagState::Ok);
            return;
        }
        const std::optional<UnreadRecord>& first = one.history.log().oldest;
        one.conclude(LagState::Blocked, fmt::format("a transaction{} has been open at offset {} for {}",
                                                    first ? fmt::format(" of producer id {}", first->producerId) : "",
                                                    one.offsets.lastStable, roundedDuration(one.waitedMs)));
    }

    void judgeUnread(JudgedPartition& one) const {
        if (one.waitedMs < kMinBehindMs) {
            const OffsetHistory::Point earlierEnd = one.history.endAt(m_nowMs - kMinBehindMs);
            const bool isRecent =
                one.status.ageMs >= 0 || (earlierEnd.offset >= 0 && earlierEnd.offset <= one.status.unreadOffset);
            one.conclude(isRecent ? LagState::Ok : LagState::Unknown,
                         isRecent ? "" : "the unread offsets were not fetched");
        } else if (!m_group.isKnown) {
            one.conclude(LagState::Unknown, "the group's members are not known");
        } else if (!m_group.hasMembers && !isCommittingWithoutMembers(one)) {
            judgeWithoutMembers(one);
        } else if (!judgeStall(one)) {
            judgeTrend(one);
        }
    }

    // An assign-only job.
    bool isCommittingWithoutMembers(const JudgedPartition& one) const {
        return m_timeline.lanes.members.empty() && m_groupIntervalMs >= 0 &&
               m_nowMs - m_history.lastCommitMs < one.overdueMs(kMinBehindMs);
    }

    // A reset is a commit too, but no sign that the consumers come back after a pause.
    bool didResetEndPause() const {
        return std::ranges::any_of(m_timeline.lanes.marks, [this](const LaneMark& mark) {
            const bool isReset = mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet;
            return isReset && mark.timeMs >= m_history.resumedMs - kMaxMarkDelayMs &&
                   mark.timeMs <= m_history.resumedMs + kMaxMarkDelayMs;
        });
    }

    void judgeWithoutMembers(JudgedPartition& one) const {
        const std::int64_t silentMs = m_nowMs - m_history.lastCommitMs;
        const std::string since = fmt::format("no members, and the last commit was {} ago", roundedDuration(silentMs));
        const bool isUsualPause = silentMs < 2 * m_history.longestPauseMs && !m_didResetEndPause;
        if (m_history.lastCommitMs < 0) {
            one.conclude(LagState::Inactive, "no members, and no commit was seen");
        } else if (!one.status.oddity.empty() && one.status.stalledMs - silentMs >= one.overdueMs(kMinStuckRecordMs)) {
            concludeStuck(one);
        } else if (isUsualPause) {
            one.conclude(LagState::Ok, since + "; it has paused before");
        } else {
            const bool hasRun = m_history.lastCommitMs - m_history.firstCommitMs >= kMinRunMs;
            const bool hasStopped = hasRun && std::min(silentMs, one.waitedMs) >= kMinSilentOwnerMs;
            one.conclude(hasStopped ? LagState::Stopped : LagState::Inactive, since);
        }
    }

    static void concludeStuck(JudgedPartition& one) {
        const PartitionVerdict& status = one.status;
        one.conclude(LagState::Stuck, fmt::format("no progress at offset {} for {}{}", status.unreadOffset,
                                                  roundedDuration(status.stalledMs),
                                                  status.oddity.empty() ? "" : "; that record " + status.oddity));
    }

    // A share group's start offset is stored only now and then.
    bool judgeStall(JudgedPartition& one) const {
        const OwnerProgress& owner = m_owners.at(one.owner);
        if (owner.isBusy || m_timeline.type == GroupType::Share) {
            return false;
        }
        const bool advancesElsewhere = owner.advancedMs - (m_nowMs - one.status.stalledMs) >= kMinBehindMs;
        const bool suspectsRecord = advancesElsewhere || !one.status.oddity.empty();
        if (!one.isStalled(suspectsRecord ? kMinStuckRecordMs : kMinSilentOwnerMs)) {
            return false;
        }
        concludeStuck(one);
        return true;
    }

    void judgeTrend(JudgedPartition& one) const {
        const OwnerProgress& owner = m_owners.at(one.owner);
        const bool isWorking = owner.isBusy || one.history.risingIntervalMs() >= kMinRunMs;
        if (!one.isBehind() && m_groupIntervalMs >= 0) {
            one.conclude(LagState::Ok);
        } else if (owner.rates.empty()) {
            one.conclude(LagState::Unknown, "too few commits were seen to compare reading with writing");
        } else if (!isWorking) {
            one.conclude(LagState::Unknown, "no progress for " + roundedDuration(one.status.stalledMs));
        } else if (m_history.longestPauseMs >= one.overdueMs(kMinBehindMs) &&
                   m_nowMs - m_history.resumedMs < kMinBehindMs && one.history.risingIntervalMs() < 0) {
            one.conclude(LagState::Unknown, "the group has only just resumed after a pause");
        } else if (owner.isFallingBehind()) {
            one.conclude(LagState::Growing, "records are written faster than its owner reads them");
            one.status.catchUpMs = -1;
        } else {
            one.conclude(LagState::Ok, "behind, but the lag is not growing");
        }
    }

    std::int64_t m_nowMs;
    const GroupOffsets& m_offsets;
    const GroupHistory& m_history;
    const TimelineSnapshot& m_timeline;
    PartitionOwners m_group;
    std::int64_t m_groupIntervalMs = -1;
    bool m_didResetEndPause = false;
    bool m_hasCommits = false;
    std::map<MemberIndex, OwnerProgress> m_owners;
};

}  // namespace

LagStatus judgeLag(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline) {
    return LagJudge(reading, history, timeline).run();
}

}  // namespace brokerscope
