#pragma once

#include "core/groups/causes/member_progress.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/findings/finding.h"
#include "ui/pages/groups/models/lag_model.h"
#include "ui/pages/groups/timeline/lane_status.h"
#include "ui/parts/group_health.h"

#include <QCoreApplication>

#include <unordered_map>

namespace brokerscope {

// A group's timeline joined with its latest lag. It does not change. GUI thread.
class GroupNow : public LaneStatuses {
    Q_DECLARE_TR_FUNCTIONS(GroupNow)

public:
    // `timeline` is not null. `lag` may be a gap.
    GroupNow(const SharedTimeline& timeline, GroupLag lag, bool isLive, bool isPaused = false);

    // Has lanes also for the partitions that only have offsets. The positions below are those of its lanes.
    const SharedTimeline& timeline() const { return m_timeline; }
    const GroupLag& lag() const { return m_lag; }
    std::optional<LagRow> lagOf(std::uint32_t partition) const;  // of a task, its worst input
    std::optional<std::uint32_t> laneOf(const std::string& topic, std::int32_t partition) const;
    // Of records that block partitions, that of the worst problem, else the first. There is at least one.
    const TopicRecordPlace& worstOf(const std::vector<TopicRecordPlace>& records) const;
    // The members that have the task of that lane at a time, in any role. Only the latest time has progress.
    struct TaskCopy {
        TaskRole role = TaskRole::Active;
        MemberIndex member = MemberIndex::None;
        RestoreProgress progress;
    };
    std::vector<TaskCopy> copiesOf(std::uint32_t lane, std::int64_t timeMs) const;
    const LaneMark* lastCommit(MemberIndex member) const;   // null: none among the latest marks
    const SilentMember* silence(MemberIndex member) const;  // null: it is not silent
    const SilentMember* firstSilent() const;                // null: none is, other than with a stuck partition
    QString trend() const;                                  // "growing by 60/s"; empty: no problem, or not known

    QString title() const override { return presentTitle(m_isLive, m_isPaused); }
    std::span<const LaneProblem> problemsOf(LaneRow row) const override;
    LaneStatus ofRow(LaneRow row, std::int64_t nowMs) const override;
    LaneStatus ofMembers(std::span<const std::uint32_t> members, std::int64_t nowMs) const override;
    LaneStatus ofPartitions(std::span<const std::uint32_t> lanes) const override;
    std::int64_t silentSinceMs(MemberIndex member) const override;
    QString silenceText(MemberIndex member, std::int64_t nowMs) const override;
    const std::vector<std::uint32_t>& problems() const override { return m_problems; }

private:
    void joinLag();
    void placeEpisodes();
    void addLag(std::uint32_t lane, LagRow row);
    QString lagText(std::span<const std::uint32_t> lanes) const;
    QStringList taskActivity(std::uint32_t lane) const;
    bool isUnobserved() const;
    LaneStatus ofGroup(std::int64_t nowMs) const;
    LaneStatus ofMember(MemberIndex member, std::int64_t nowMs) const;
    LaneStatus withProgress(MemberIndex member, const QStringList& assignments) const;
    LaneStatus ofPartition(std::uint32_t partition) const;
    LaneStatus lagHeading(std::int64_t nowMs) const;

    SharedTimeline m_timeline;
    GroupLag m_lag;
    bool m_isLive;
    bool m_isPaused;
    std::unordered_map<std::uint32_t, LagRow> m_lagByLane;
    std::unordered_multimap<std::uint32_t, LagRow> m_otherInputs;  // of tasks
    std::map<TaskId, std::vector<std::uint32_t>> m_tasks;
    std::unordered_map<MemberIndex, const LaneMark*> m_lastCommits;
    std::vector<std::uint32_t> m_problems;
    std::vector<LaneProblem> m_episodes;
    std::unordered_map<std::uint32_t, std::vector<LaneProblem>> m_episodesByLane;
    std::map<MemberIndex, SilentMember> m_silent;
    std::map<std::string, MemberProgress> m_progress;  // by member id
    std::set<MemberIndex> m_slow;
};

}  // namespace brokerscope
