#include "core/groups/lag/lag_verdicts.h"

#include "core/base/strings/rounded_duration.h"
#include "core/groups/lag/judged_partition.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/lag_trend.h"
#include "core/groups/lag/partition_owners.h"
#include "core/groups/lag/topic_habits.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_lifetimes.h"
#include "core/groups/timeline/member_names.h"
#include "core/storage/consumer_offsets/group_type.h"

#include <cmath>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int64_t kMinRunMs = 5'000;        // a group that committed for less may be a one-off job
constexpr std::int64_t kMaxMarkDelayMs = 2'000;  // between a commit's record and its mark in the timeline
constexpr std::int64_t kMinStillMs = 6'000;      // a little more than the default commit interval
constexpr std::string_view kConsoleGroupPrefix = "console-consumer-";  // such a group is used only once
constexpr double kMinCatchUpShare = 1.1;         // of the write rate; less may be an error of the measurement
constexpr std::int64_t kMinSeenPendingMs = 500;  // two readings
constexpr double kHourMs = 3'600'000;

// -1 for a negative value.
std::int64_t scaled(double value, double factor) {
    constexpr double kMaxResult = 1e16;
    return value < 0 ? -1 : std::llround(std::min(value * factor, kMaxResult));
}

// The commits at which partitions are stuck, as far as earlier readings show.
std::map<TopicAndPartition, std::int64_t> stuckOffsets(const LagEpisodes* episodes) {
    std::map<TopicAndPartition, std::int64_t> offsets;
    for (std::size_t at = 0; episodes != nullptr && at < episodes->list.size(); ++at) {
        for (const LagEpisode::Part& part : episodes->list[at].parts) {
            if (part.isOpen && episodes->list[at].state == LagState::Stuck) {
                offsets[{part.topic, part.partition}] = part.committed;
            }
        }
    }
    return offsets;
}

// The first time at which both the commit and the log end are known.
std::int64_t firstLagMs(const ProgressSeries& series) {
    const std::int64_t committedMs = series.commits.first().timeMs;
    const auto end = std::ranges::lower_bound(series.ends.points(), committedMs, {}, &OffsetPoint::timeMs);
    return end != series.ends.points().end() ? end->timeMs : committedMs;
}

class LagJudge {
public:
    LagJudge(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline,
             ClockOffset clock)
        : m_nowMs(reading.timeMs)
        , m_offsets(reading.offsets)
        , m_history(history)
        , m_timeline(timeline)
        , m_clock(clock)
        , m_group(partitionOwners(timeline, m_nowMs)) {}

    LagStatus run() {
        surveyCommits();
        m_stuckOffsets = stuckOffsets(m_history.episodes.get());
        m_habits = TopicHabits(m_offsets, m_history, m_status.needs);
        m_status.offByOneTopics = m_habits.offByOneTopics();
        std::map<MemberIndex, std::vector<std::size_t>> byOwner;
        for (std::size_t at = 0; at < m_offsets.partitions.size(); ++at) {
            const PartitionOffsets& offsets = m_offsets.partitions[at];
            const auto owner = m_group.owners.find({offsets.topic, offsets.partition});
            byOwner[owner != m_group.owners.end() ? owner->second : MemberIndex::None].push_back(at);
        }
        m_status.partitions.resize(m_offsets.partitions.size());
        for (const auto& [owner, positions] : byOwner) {
            judgeOwner(owner, positions);
        }
        sumUp();
        return std::move(m_status);
    }

private:
    void surveyCommits() {
        for (const auto& [key, history] : m_history.partitions) {
            m_groupIntervalMs = std::max(m_groupIntervalMs, history.intervals().usualMs());
            m_lastCommitMs = std::max(m_lastCommitMs, history.lastCommitMs(m_clock));
            std::int64_t& ofTopic = m_topicCommitsMs[key.first];
            ofTopic = std::max(ofTopic, history.lastCommitMs(m_clock));
            m_hasMoved = m_hasMoved || history.polled().hasChanged() || history.ends().hasChanged();
        }
        m_hasCommits = std::ranges::any_of(m_offsets.partitions, [](const auto& one) { return one.position() >= 0; });
        const std::int64_t overdueMs = ProgressSeries{.intervalMs = m_groupIntervalMs}.overdueMs(kMinBehindMs);
        m_isAssignOnly =
            m_timeline.lanes.members.empty() && m_groupIntervalMs >= 0 && m_nowMs - m_lastCommitMs < overdueMs;
        const RecordedCommits& commits = m_history.commits;
        const bool mayBeRunning = m_groupIntervalMs < 0 && commits.lastMs - commits.firstMs >= kMinRunMs &&
                                  m_nowMs - m_lastCommitMs < 2 * usualPauseMs();
        m_status.commitsOnly = m_isAssignOnly || (m_timeline.lanes.members.empty() && mayBeRunning);
        // The timeline moves earlier records only if they lie in our future, and only as far as it must.
        const std::int64_t pastShiftMs = m_clock.aheadMs - std::min<std::int64_t>(0, m_history.commits.shiftMs);
        m_activity = m_isAssignOnly ? std::vector<ActivePeriod>(1)
                                    : activePeriods(m_timeline, pastShiftMs, m_history.firstReadingMs);
        m_ownerChanges = ownerChanges(m_timeline, pastShiftMs, m_history.firstReadingMs);
    }

    RestoreProgress restoreOf(const PartitionOffsets& offsets, MemberIndex owner) const {
        const auto task = GroupTasks(m_timeline).ofPartition(offsets.topic, offsets.partition);
        return task && owner != MemberIndex::None
                   ? progressOf(m_timeline.lanes.members[static_cast<std::size_t>(owner)], *task)
                   : RestoreProgress();
    }

    // A report may be a minute old, so a commit outranks it. Without one, a new owner of a task gets the benefit of the
    // doubt: a thread that hangs exceeds max.poll.interval.ms.
    bool isRestoring(const PartitionOffsets& offsets, const ProgressSeries& series, MemberIndex owner) const {
        if (owner == MemberIndex::None || !GroupTasks(m_timeline).ofPartition(offsets.topic, offsets.partition)) {
            return false;
        }
        const std::int64_t commitMs = m_history.of(offsets.topic, offsets.partition).lastCommitMs(m_clock);
        const bool hasCommitted = commitMs > series.ownedSinceMs();
        if (restoreOf(offsets, owner).isBehind()) {
            return !hasCommitted || m_nowMs - commitMs >= series.overdueMs(kMinStuckRecordMs);
        }
        const std::int64_t firstCommitMs = std::max(kMinStuckRecordMs, series.intervalMs) + kMinStillMs;
        const auto firstOwner = std::ranges::lower_bound(series.owners, commitMs, {}, &OwnerChange::timeMs);
        return firstOwner != series.owners.end() && m_nowMs - firstOwner->timeMs >= firstCommitMs;
    }

    void judgeOwner(MemberIndex owner, const std::vector<std::size_t>& positions) {
        std::vector<ProgressSeries> series;
        for (const std::size_t at : positions) {
            const PartitionOffsets& offsets = m_offsets.partitions[at];
            const OffsetHistory& history = m_history.of(offsets.topic, offsets.partition);
            ProgressSeries& one = series.emplace_back(history.series(offsets, m_clock, m_history.commits.sinceMs));
            if (one.intervalMs < 0) {
                one.intervalMs = m_groupIntervalMs;
            }
            if (const auto changes = m_ownerChanges.find({offsets.topic, offsets.partition});
                changes != m_ownerChanges.end()) {
                one.owners = std::move(changes->second);
            }
            m_habits.apply(offsets, history, one, m_status.partitions[at]);
            one.isRestoring = isRestoring(offsets, one, owner);
            one.hasOwner = owner != MemberIndex::None || m_isAssignOnly;
            const auto stuck = m_stuckOffsets.find({offsets.topic, offsets.partition});
            one.wasStuck = stuck != m_stuckOffsets.end() && stuck->second == offsets.position();
        }
        const std::vector<ProgressVerdict> verdicts = judgeProgress(series, m_activity, m_nowMs);
        const std::shared_ptr<const PendingCommit> pendingOfOwner = oldestPendingCommit(positions);
        for (std::size_t at = 0; at < positions.size(); ++at) {
            const PartitionOffsets& offsets = m_offsets.partitions[positions[at]];
            const JudgedPartition one{offsets,
                                      m_history.of(offsets.topic, offsets.partition),
                                      series[at],
                                      verdicts[at],
                                      m_status.partitions[positions[at]],
                                      restoreOf(offsets, owner)};
            if (owner != MemberIndex::None) {
                one.status.owner = shortMemberName(m_timeline.lanes, owner);
                one.status.ownerId = m_timeline.lanes.members[static_cast<std::size_t>(owner)].memberId;
            }
            addFigures(one);
            const bool neededReadings = m_status.needs.readings;
            judge(one, owner);
            judgePendingCommit(one, pendingOfOwner);
            if (one.status.pendingCommit != nullptr) {
                m_status.needs.readings = neededReadings;
            }
            judgePause(one);
            addNeeds(one);
            one.addInspections(m_history.oddRecords.get(), m_status.needs.inspections);
        }
    }

    void sumUp() {
        m_status.worst = LagState::Unsubscribed;
        m_status.shrunkIsr = m_offsets.partitions.empty() ? nullptr : m_offsets.partitions.front().commitIsr;
        m_status.clockAheadMs = m_clock.isKnown ? m_clock.aheadMs : 0;
        bool lacksAge = false;
        for (const PartitionVerdict& one : m_status.partitions) {
            m_status.worst = std::max(m_status.worst, one.state);
            if (one.state != LagState::Unsubscribed) {
                m_status.ageMs = std::max(m_status.ageMs, one.ageMs);
                lacksAge = lacksAge || (one.mayBeOld && one.ageMs < 0);
            }
        }
        if (lacksAge) {
            m_status.ageMs = -1;
        }
        if (m_offsets.deletedCommit != nullptr &&
            datePendingCommit(*m_offsets.deletedCommit) >= kMaxUsualTransactionMs) {
            m_status.deletedCommit = m_offsets.deletedCommit;
        }
        m_status.needs.readings = m_status.needs.readings || m_hasUndatedCommit;
        m_status.needs.clock = !m_clock.isKnown && (m_status.worst > LagState::Ok || m_hasUndatedCommit);
    }

    void addFigures(const JudgedPartition& one) const {
        const PartitionLog& log = one.history.log();
        const ProgressVerdict& measured = one.measured;
        PartitionVerdict& status = one.status;
        status.lastCommit = one.history.lastCommit();
        status.logStart = log.logStart;
        status.writtenPerHour = one.offsets.logEnd == 0 ? 0 : scaled(measured.writtenPerMs, kHourMs);
        status.readPerHour = scaled(measured.readPerMs, kHourMs);
        status.unreadOffset = one.series.unreadOffset;
        status.hasUnread = status.unreadOffset >= 0;
        if (!status.hasUnread) {
            return;
        }
        status.stalledMs = measured.stalledMs;
        const bool isWaitExact =
            measured.maxWaitedMs >= 0 && measured.maxWaitedMs - measured.waitedMs <= kTimestampToleranceMs;
        status.isStallOlder = measured.waitedMs > measured.stalledMs
                                  ? !one.series.commits.hasChanged()
                                  : !isWaitExact && m_nowMs - one.series.commits.last().timeMs > measured.stalledMs;
        status.mayBeOld = measured.progress != Progress::Current && one.offsets.position() >= 0;
        status.isRecordUnreadable = !log.problem.empty();
        status.ageProblem = log.problem.empty() ? log.omission : log.problem;
        status.marker = log.marker;
        if (log.oldest && (!status.commitsOffByOne || log.oldest->offset >= status.unreadOffset)) {
            status.oddity = log.oldest->oddity;
            const std::int64_t clusterNowMs = m_nowMs - (m_clock.isKnown ? m_clock.aheadMs : 0);
            if (log.oldest->timestamp > clusterNowMs + kTimestampToleranceMs) {
                status.ageProblem = "the record's timestamp is in the future";
            } else if (log.oldest->timestamp >= 0) {
                status.ageMs = std::max<std::int64_t>(0, clusterNowMs - log.oldest->timestamp);
            }
        }
        if (measured.progress == Progress::KeepingUp && measured.readPerMs > kMinCatchUpShare * measured.writtenPerMs) {
            status.catchUpMs = scaled(static_cast<double>(one.offsets.logEnd - status.unreadOffset),
                                      1 / (measured.readPerMs - measured.writtenPerMs));
        }
    }

    // Kafka Streams deletes from its repartition topics what it has just committed.
    static bool isPurged(const JudgedPartition& one) { return one.offsets.topic.ends_with("-repartition"); }

    bool hasExpired(const JudgedPartition& one) const {
        const std::int64_t committed = std::max(one.offsets.committed, one.history.recorded().last().offset);
        const std::int64_t processed = one.status.commitsOffByOne ? 1 : 0;
        return one.offsets.committed >= 0 && committed < one.status.logStart - processed &&
               !(m_group.hasMembers && isPurged(one));
    }

    // Without members there is no subscription to show that.
    bool hasMovedOn(const std::string& topic) const {
        const auto own = m_topicCommitsMs.find(topic);
        const std::int64_t ownMs = own != m_topicCommitsMs.end() ? own->second : 0;
        const bool isUnused = ownMs > 0 ? m_lastCommitMs - ownMs >= kMinBehindMs : m_groupIntervalMs >= 0;
        return m_group.isKnown && !m_group.hasMembers && isUnused && !m_group.formerTopics.contains(topic);
    }

    void judge(const JudgedPartition& one, MemberIndex owner) {
        const PartitionOffsets& offsets = one.offsets;
        if (m_group.isSettled && !m_group.topics.contains(offsets.topic)) {
            one.conclude(LagState::Unsubscribed, "no member subscribes to the topic");
        } else if (offsets.logEnd < 0 || offsets.errorCode != 0) {
            one.conclude(LagState::Unknown, "its offsets could not be read");
        } else if (one.status.mayBeOld && hasMovedOn(offsets.topic)) {
            one.conclude(LagState::Unsubscribed, "the group now commits only in other topics");
        } else if (hasExpired(one)) {
            one.conclude(LagState::Expired, fmt::format("offsets {} to {} were deleted before they were committed",
                                                        offsets.committed, one.status.logStart - 1));
        } else if (m_group.isSettled && owner == MemberIndex::None) {
            one.concludeUnowned(m_group, m_timeline.lanes);
        } else if (one.isIgnoredBy(owner, m_group)) {
            one.conclude(LagState::Unassigned,
                         fmt::format("its owner {} does not subscribe to the topic", one.status.owner));
            one.status.lacksSubscriber = true;
        } else if (offsets.position() > offsets.logEnd) {
            one.conclude(LagState::Unknown, "the committed offset is beyond the log end");
        } else if (!one.status.hasUnread) {
            one.conclude(LagState::Ok, one.caughtUpText());
        } else if (offsets.position() < 0 && !startedAtLogStart(one)) {
            one.conclude(LagState::Unknown, "nothing is committed");
            one.status.ageMs = -1;
            one.status.stalledMs = -1;
        } else {
            judgeUnread(one);
            one.explainStall(owner, m_group, m_nowMs);
        }
    }

    std::shared_ptr<const PendingCommit> oldestPendingCommit(const std::vector<std::size_t>& positions) const {
        std::shared_ptr<const PendingCommit> oldest;
        for (const std::size_t at : positions) {
            const std::shared_ptr<const PendingCommit>& commit = m_offsets.partitions[at].pendingCommit;
            if (commit != nullptr && (oldest == nullptr || commit->record < oldest->record)) {
                oldest = commit;
            }
        }
        return oldest;
    }

    // With a wrong clock every transaction seems old, so its timestamp counts only once it was seen to last.
    std::int64_t datePendingCommit(const PendingCommit& commit) {
        const std::int64_t seenMs = commit.seenUntilMs - commit.seenFromMs;
        const std::int64_t stampedMs = commit.seenUntilMs - m_clock.aheadMs - commit.writtenMs;
        if (seenMs >= (m_clock.isKnown ? kMinSeenPendingMs : kMinMeasuredMs)) {
            return std::max(seenMs, stampedMs);
        }
        m_hasUndatedCommit = m_hasUndatedCommit || !m_clock.isKnown || stampedMs >= kMinOpenTransactionMs;
        return seenMs;
    }

    // A consumer fetches the offsets of all its partitions together, so it waits for a pending commit in any of them.
    void judgePendingCommit(const JudgedPartition& one, const std::shared_ptr<const PendingCommit>& ofOwner) {
        PartitionVerdict& status = one.status;
        const bool isHeld = one.offsets.pendingCommit != nullptr;
        const std::shared_ptr<const PendingCommit>& commit = isHeld ? one.offsets.pendingCommit : ofOwner;
        const bool isStill =
            status.state == LagState::Stuck || status.state == LagState::Stopped ||
            (status.state == LagState::Unknown && (isHeld || one.measured.progress == Progress::Silent));
        const std::optional<UnreadRecord>& next = one.history.log().oldest;
        if (commit == nullptr ||
            !(isHeld || isStill ||
              (status.state == LagState::Blocked && next && next->producerId == commit->producerId))) {
            return;
        }
        status.pendingMs = datePendingCommit(*commit);
        const std::int64_t overdueMs = ProgressSeries{.intervalMs = m_groupIntervalMs}.overdueMs(kMinOpenTransactionMs);
        const bool isOverdue =
            status.pendingMs >= kMaxUsualTransactionMs || (m_groupIntervalMs >= 0 && status.pendingMs >= overdueMs);
        const std::string reason = fmt::format("an open transaction of {} holds the group's commit in {}-{}",
                                               producerText(commit->transactionalId, commit->producerId), kOffsetsTopic,
                                               commit->record.partition);
        if (isOverdue || commit->isAtEndOfFiles) {
            status.pendingCommit = commit;
        }
        if (commit->isAtEndOfFiles) {
            one.conclude(LagState::Unknown, reason + " where its files end");
        } else if (isOverdue && status.state != LagState::Expired) {
            one.conclude(LagState::Blocked, fmt::format("{}, and has stopped that partition's compaction for {}",
                                                        reason, roundedDuration(status.pendingMs)));
        } else if (isStill) {
            one.conclude(LagState::Unknown, reason);
        }
    }

    void addNeeds(const JudgedPartition& one) {
        const PartitionOffsets& offsets = one.offsets;
        const bool isStill = one.status.state == LagState::Unknown && one.status.mayBeOld &&
                             m_nowMs - one.series.commits.last().timeMs >= kMinStillMs;
        if ((isStill || isLagProblem(one.status.state)) && one.status.hasUnread && !one.history.log().oldest) {
            m_status.needs.records.emplace(offsets.topic, offsets.partition);
        }
        // Without the record, a look-up shows whether it has waited since the last commit.
        const std::int64_t afterCommitMs =
            (one.series.commits.last().timeMs / kTimestampToleranceMs + 2) * kTimestampToleranceMs;
        if (m_status.needs.records.contains({offsets.topic, offsets.partition}) && one.history.tracksArrival() &&
            one.series.commits.hasChanged() && afterCommitMs < one.series.measuredSinceMs) {
            m_status.needs.pastEnds.insert(afterCommitMs);
        }
        const bool lacksInterval = one.status.pendingMs >= kMinOpenTransactionMs && one.status.pendingCommit == nullptr;
        const bool isUnexplained =
            (isStill && one.status.stalledMs >= 0) || one.status.state == LagState::Inactive || lacksInterval;
        m_status.needs.history = m_status.needs.history || (isUnexplained && m_history.commits.sinceMs < 0);
    }

    // Whatever auto.offset.reset is, a consumer gets the records that are written after it has joined. An unusual first
    // record explains a missing commit too.
    bool startedAtLogStart(const JudgedPartition& one) const {
        const std::int64_t startedMs = m_activity.empty() ? 0 : m_activity.back().fromMs;
        const std::int64_t maxWaitedMs = one.measured.maxWaitedMs;
        const bool isLater =
            maxWaitedMs >= 0 && m_nowMs - maxWaitedMs > std::max(startedMs, m_timeline.firstMs) + kMinRunMs;
        return (m_hasCommits && isLater) || (one.series.isSuspect && startedMs > 0);
    }

    void judgeUnread(const JudgedPartition& one) {
        const Progress progress = one.measured.progress;
        // A share group's start offset is stored only now and then.
        bool isStuck = progress == Progress::Stuck && m_timeline.type != GroupType::Share;
        // Commits of long ago may seem recent while the clocks are not compared.
        const bool isDated = m_clock.isKnown || one.history.polled().hasChanged();
        const bool keepsFailing = isStuck && one.measured.failedStarts > 1;
        // A task that has moved is late with its first commit before it may count as restoring.
        const bool hasMoved = one.series.ownedSinceMs() > one.history.lastCommitMs(m_clock) && !taskName(one).empty();
        isStuck = isStuck && (keepsFailing || one.series.wasStuck || !hasMoved);
        if (one.series.isRestoring && (one.restore.isBehind() || (progress != Progress::Current && !keepsFailing))) {
            concludeRestoring(one);
        } else if (progress == Progress::Current) {
            one.conclude(LagState::Ok);
        } else if (progress == Progress::Blocked) {
            one.conclude(LagState::Blocked, one.transactionText());
        } else if (one.series.isInOpenTransaction) {
            leaveOpen(one, one.transactionText());
        } else if (!m_group.isKnown) {
            one.conclude(LagState::Unknown, "the group's members are not known");
        } else if (isStuck && wasHeldRecently(one)) {
            leaveOpen(one, "it has not committed since an open transaction held the group's commit");
            one.status.stalledMs = std::min(one.status.stalledMs, m_nowMs - m_history.heldUntilMs);
        } else if (one.status.mayCommitOffByOne && !keepsFailing &&
                   (isStuck || (progress == Progress::Silent && m_group.hasMembers))) {
            leaveOpen(one, "only the last record is uncommitted. Its consumer either fails on it, or commits a "
                           "record's offset without adding 1");
        } else if (isStuck) {
            one.conclude(LagState::Stuck, one.stallText());
        } else if (!m_group.hasMembers && !m_isAssignOnly) {
            judgeWithoutMembers(one);
        } else if (progress == Progress::Growing) {
            one.conclude(LagState::Growing, "records are written faster than its owner reads them");
            one.status.growingMs = one.measured.growingMs;
            one.status.isStallOlder = m_nowMs - one.status.growingMs < firstLagMs(one.series) + kMinMeasuredMs;
        } else if (progress == Progress::KeepingUp && isDated) {
            one.conclude(LagState::Ok,
                         one.status.catchUpMs >= 0 ? "behind, and catching up" : "behind, but the lag is not growing");
        } else if (progress == Progress::Undated) {
            leaveOpen(one, "how long the records have waited is not known yet");
        } else if (isNewlyOwned(one)) {
            leaveOpen(one, takeoverText(one));
            one.status.stalledMs = std::min(one.status.stalledMs, m_nowMs - one.series.ownedSinceMs());
        } else if (progress == Progress::Silent || progress == Progress::Stuck) {
            leaveOpen(one, one.stallText() + (one.series.intervalMs < 0 ? "; its commit interval is not known" : ""));
        } else {
            leaveOpen(one, "it advances, but was not observed for long enough to compare reading with writing");
        }
    }

    // Its consumer gets as long as a new owner.
    bool wasHeldRecently(const JudgedPartition& one) const {
        return m_nowMs - m_history.heldUntilMs < one.series.overdueMs(kMinSilentOwnerMs);
    }

    bool isNewlyOwned(const JudgedPartition& one) const {
        const std::int64_t sinceMs = one.series.ownedSinceMs();
        return !one.status.owner.empty() && sinceMs <= m_nowMs && sinceMs > m_nowMs - one.measured.stalledMs &&
               m_nowMs - sinceMs < one.series.overdueMs(kMinSilentOwnerMs);
    }

    std::string taskName(const JudgedPartition& one) const {
        const auto task = GroupTasks(m_timeline).ofPartition(one.offsets.topic, one.offsets.partition);
        return task ? task->toString() : std::string();
    }

    // Where only the tasks of other subtopologies have had standbys, this one may have no state.
    bool mayBeStateless(const JudgedPartition& one) const {
        const auto task = GroupTasks(m_timeline).ofPartition(one.offsets.topic, one.offsets.partition);
        bool hasOthers = false;
        for (const PartitionLane& lane : m_timeline.lanes.partitions) {
            if (lane.role != TaskRole::Active && task && lane.topic == task->subtopology) {
                return false;
            }
            hasOthers = hasOthers || lane.role != TaskRole::Active;
        }
        return hasOthers;
    }

    std::string takeoverText(const JudgedPartition& one) const {
        return fmt::format("{} took it over {} ago, and has not committed yet", one.status.owner,
                           roundedDuration(m_nowMs - one.series.ownedSinceMs()));
    }

    void concludeRestoring(const JudgedPartition& one) const {
        one.status.isRestoreReported = one.restore.isBehind();
        if (one.status.isRestoreReported) {
            one.conclude(LagState::Restoring,
                         fmt::format("{} is restoring: {}", taskName(one), progressText(one.restore)));
        } else if (mayBeStateless(one)) {
            one.conclude(LagState::Unknown, takeoverText(one));
        } else {
            one.conclude(LagState::Restoring,
                         fmt::format("{} is probably restoring: {}", taskName(one), takeoverText(one)));
        }
        one.status.stalledMs = std::min(one.status.stalledMs, m_nowMs - one.series.ownedSinceMs());
    }

    bool mayLearnMore() const {
        return m_hasMoved || m_groupIntervalMs >= 0 || m_nowMs - m_history.firstReadingMs < kMinStillMs;
    }

    void leaveOpen(const JudgedPartition& one, std::string reason) {
        one.conclude(LagState::Unknown, std::move(reason));
        m_status.needs.readings = mayLearnMore();
    }

    // A reset is a commit too, but no sign that the consumers come back after a pause.
    bool didResetEnd(const CommitPause& pause) const {
        const std::int64_t resumedMs = pause.toMs + m_history.commits.shiftMs;
        return std::ranges::any_of(m_timeline.lanes.marks, [resumedMs](const LaneMark& mark) {
            const bool isReset = mark.kind == LaneMark::Kind::OffsetReset || mark.kind == LaneMark::Kind::OffsetsSet;
            return isReset && mark.timeMs >= resumedMs - kMaxMarkDelayMs && mark.timeMs <= resumedMs + kMaxMarkDelayMs;
        });
    }

    // The longest that the group has made twice. A job that only commits, and has done so twice, has just one.
    std::int64_t usualPauseMs() const {
        const std::vector<CommitPause>& pauses = m_history.commits.pauses;
        std::size_t needed = pauses.size() == 1 && m_timeline.lanes.members.empty() ? 1 : 2;
        for (const CommitPause& pause : pauses) {
            if (!didResetEnd(pause) && --needed == 0) {
                return pause.lengthMs();
            }
        }
        return 0;
    }

    void judgeWithoutMembers(const JudgedPartition& one) {
        const RecordedCommits& commits = m_history.commits;
        // Only polls can show whether a job that assigns its own partitions is running.
        if (commits.sinceMs < 0 && m_timeline.protocolType.empty() && mayLearnMore()) {
            m_status.needs.readings = true;
        }
        if (m_lastCommitMs < 0) {
            one.conclude(LagState::Inactive, "no members, and no commit was seen");
            return;
        }
        const std::int64_t silentMs = std::max<std::int64_t>(0, m_nowMs - m_lastCommitMs);
        const std::string since = fmt::format("no members, and the last commit was {}{} ago",
                                              m_clock.isKnown ? "" : "at least ", roundedDuration(silentMs));
        if (silentMs < 2 * usualPauseMs() && !hasLastMemberDied(m_timeline)) {
            one.conclude(m_clock.isKnown ? LagState::Ok : LagState::Inactive, since + "; it has paused before");
            return;
        }
        // Without the records, the usual pauses of a job are not known.
        const bool hasRun = commits.lastMs - commits.firstMs >= kMinRunMs || commits.isCompacted || commits.followsGap;
        const bool mayHaveStopped =
            hasRun && silentMs >= kMinSilentOwnerMs && !m_offsets.group.starts_with(kConsoleGroupPrefix);
        const bool hasWaited = one.measured.waitedMs >= kMinSilentOwnerMs;
        one.conclude(mayHaveStopped && hasWaited ? LagState::Stopped : LagState::Inactive, since);
        if (!m_activity.empty() && m_activity.back().toMs <= m_nowMs &&
            m_nowMs - m_activity.back().toMs <= std::max(one.status.stalledMs, one.measured.maxWaitedMs)) {
            one.status.stalledMs = m_nowMs - m_activity.back().toMs;
            one.status.isStallOlder = false;
        }
        m_status.needs.readings =
            m_status.needs.readings || (mayHaveStopped && one.measured.maxWaitedMs < 0 && !hasWaited);
    }

    // What is over: a jump across deleted records, or a stall.
    void judgePause(const JudgedPartition& one) {
        const std::optional<CommitPause>& pause = one.measured.pause;
        if (!pause || one.status.state == LagState::Unsubscribed || m_timeline.type == GroupType::Share) {
            return;
        }
        const OffsetSeries& starts = one.history.starts();
        const OffsetPoint start = starts.first().timeMs > pause->toMs ? starts.first() : starts.at(pause->toMs);
        if (start.offset - pause->offset > 1 && start.offset <= pause->nextOffset && !isPurged(one)) {
            one.status.deletedInPause = start.offset - pause->offset;
            one.status.pause = pause;
        } else if (pause->fromMs <= m_history.heldUntilMs && m_history.heldUntilMs <= pause->toMs) {
            return;
        } else if (one.measured.wasStalled) {
            one.status.pause = pause;
            one.status.movedTask = one.measured.wasStallOfNewOwner ? taskName(one) : std::string();
        } else if (one.measured.wasStopped) {
            one.status.pause = pause;
            one.status.wasStopped = true;
        } else if (one.history.tracksArrival() && pause->fromMs < one.series.measuredSinceMs) {
            // Rounded, so that partitions share a look-up.
            const std::int64_t middleMs = pause->fromMs + pause->lengthMs() / 2;
            m_status.needs.pastEnds.insert(middleMs - middleMs % OffsetSeries::kResolutionMs);
        }
    }

    std::int64_t m_nowMs;
    const GroupOffsets& m_offsets;
    const GroupHistory& m_history;
    const TimelineSnapshot& m_timeline;
    ClockOffset m_clock;
    PartitionOwners m_group;
    TopicHabits m_habits;
    std::vector<ActivePeriod> m_activity;
    std::map<TopicAndPartition, std::vector<OwnerChange>> m_ownerChanges;
    std::map<TopicAndPartition, std::int64_t> m_stuckOffsets;
    std::int64_t m_groupIntervalMs = -1;
    std::int64_t m_lastCommitMs = -1;
    std::map<std::string, std::int64_t> m_topicCommitsMs;  // the last one; 0: none was seen
    bool m_hasCommits = false;
    bool m_hasMoved = false;          // any offset, between our readings
    bool m_isAssignOnly = false;      // it commits without members
    bool m_hasUndatedCommit = false;  // a pending one that may be old
    LagStatus m_status;
};

}  // namespace

LagStatus judgeLag(const TimedOffsets& reading, const GroupHistory& history, const TimelineSnapshot& timeline,
                   ClockOffset clock) {
    return LagJudge(reading, history, timeline, clock).run();
}

}  // namespace brokerscope
