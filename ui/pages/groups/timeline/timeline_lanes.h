#pragma once

#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/pages/groups/drawing/lane_tracks.h"
#include "ui/pages/groups/timeline/group_names.h"
#include "ui/pages/groups/timeline/lane_layout.h"
#include "ui/pages/groups/timeline/member_tints.h"

#include <QString>

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <vector>

namespace brokerscope {

// A moment that is drawn as a mark on one row: a mark of the lanes, or a violated rule.
struct LaneSign {
    std::int64_t timeMs = 0;
    std::uint32_t position = 0;  // in GroupLanes::marks or TimelineSnapshot::violations
    bool isViolation = false;
};

// From a member's last sign of life to its timeout, or to the return of a static member.
struct MemberSilence {
    std::int64_t fromMs = 0;
    std::int64_t toMs = 0;
    bool isAbsence = false;  // of a static member
};

struct MemberHistory {
    std::vector<LaneSpan> stays;  // in the group, ascending
    std::vector<MemberSilence> silences;
    std::vector<std::int64_t> failuresMs;  // when it was removed
};

// What of a timeline must be laid out before it can be looked up by pixel: made when a row is first asked for and kept
// until its lane changes, so that moving the view costs no pass over the intervals.
class TimelineLanes {
public:
    using Rows = std::vector<std::uint32_t>;
    using OwnedSpans = std::unordered_map<std::uint32_t, std::vector<LaneSpan>>;

    // Null: nothing.
    void setTimeline(SharedTimeline timeline);
    const SharedTimeline& timeline() const { return m_timeline; }
    // The same group as it is now: forgets what was made of lanes that are others. False: nothing changed since.
    bool update(SharedTimeline timeline);

    // Of a heading: none.
    const LaneTracks& tracks(LaneRow row);
    // Marks of a row, ascending by time; errors apart, as those are all shown.
    std::span<const LaneSign> errors(LaneRow row);
    std::span<const LaneSign> signs(LaneRow row);

    // Members in the order of their appearance: those that were in the group at some time of [fromMs, toMs].
    Rows memberOrder(std::int64_t fromMs = 0, std::int64_t toMs = kStillGoing) const;
    const NameElider& elider() { return m_elider.of(m_timeline); }
    const QString& memberName(MemberIndex member);  // shortMemberName()
    QString memberSuffix(MemberIndex member);       // "·49a5"; the whole name where it has none
    QColor colourOf(MemberIndex member) { return m_tints.colourOf(m_timeline, member); }
    void setNamePrefix(const std::string& prefix);  // which memberName() then leaves out
    const MemberHistory& history(MemberIndex member);
    // When the member owned each partition, by position. Valid until the next call.
    const OwnedSpans& ownedBy(MemberIndex member);
    // By topic and partition; kept while it stays right. A task has one row, and comes first.
    const Rows& partitionOrder();
    // The lanes that share the row of `lane`, that of the row first: a task's inputs, standbys and warm-ups. Empty: it
    // is no task.
    std::span<const std::uint32_t> taskLanes(std::uint32_t lane) const;
    LaneRow shownRow(LaneRow row) const;  // the row in which that lane is drawn

private:
    struct Signs {
        std::vector<LaneSign> errors;
        std::vector<LaneSign> others;
    };
    static std::uint64_t keyOf(LaneRow row);
    static LaneRow rowOf(std::uint64_t key);
    bool isSameLane(LaneRow row, const TimelineSnapshot& other) const;
    void makeSigns();
    void addCommitSigns(LaneRow partition);
    void addSign(LaneRow row, LaneSign sign, bool isError);

    static constexpr std::size_t kMostKept = 2000;

    SharedTimeline m_timeline;
    bool m_hasSigns = false;
    Rows m_partitionOrder;
    std::map<TaskId, Rows> m_tasks;
    MemberTintCache m_tints;
    std::set<std::uint32_t> m_rowsWithCommits;  // partitions, of a group without members
    GroupNames m_elider;
    std::unordered_map<std::uint64_t, LaneTracks> m_tracks;
    std::unordered_map<std::uint64_t, Signs> m_signs;
    std::unordered_map<MemberIndex, QString> m_names;
    std::string m_namePrefix;
    std::vector<MemberHistory> m_histories;
    std::optional<std::pair<MemberIndex, OwnedSpans>> m_owned;
};

// The rebalance that was going on at the moment; of several the last one that began. Nothing is found within
// `toleranceMs` around it either: -1. A position in the list.
int rebalanceAt(const RebalanceList& rebalances, std::int64_t ms, std::int64_t toleranceMs = 0);
// The last one that began at the moment or before; -1: none did.
int rebalanceBefore(const RebalanceList& rebalances, std::int64_t ms);
// The position of the rebalance with a number; -1: it is not kept (any more).
int rebalanceWithNumber(const RebalanceList& rebalances, std::uint32_t number);

// Why a member's presence ended at that moment, as it is shown; Unknown if it did not.
GroupReason departureReason(const IncidentList& incidents, MemberIndex member, std::int64_t endMs);

}  // namespace brokerscope
