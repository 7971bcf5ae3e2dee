#include "core/groups/lag/silent_members.h"

#include "core/base/saturated.h"
#include "core/groups/timeline/departures.h"
#include "core/groups/timeline/group_moment.h"
#include "core/groups/timeline/group_tasks.h"
#include "core/groups/timeline/member_names.h"

#include <set>

namespace brokerscope {
namespace {

constexpr std::int64_t kMissedCommits = 3;
constexpr std::int64_t kMinOverdueMs = 8'000;  // less may be a pause of the garbage collector, or a new coordinator
constexpr std::int64_t kMaxIrregularity = 3;   // of the long intervals over the usual one
constexpr std::int64_t kMinUsualIntervalMs = 1'000;  // below that, intervals vary widely without meaning anything
constexpr std::size_t kMaxRememberedMembers = 200'000;

// A member takes part in each rise of its epoch, so it was alive then.
std::int64_t lastEpochChangeMs(const MemberLane& lane) {
    const auto other = std::find_if(lane.intervals.rbegin(), lane.intervals.rend(), [&lane](const MemberInterval& one) {
        return one.epoch != lane.intervals.back().epoch;
    });
    return other == lane.intervals.rend() ? 0 : other->span.toMs;
}

// The members of an eager group stop committing as soon as they have joined the rebalance.
bool awaitsOthers(const TimelineSnapshot& timeline, const OverdueMember& overdue) {
    if (timeline.rebalances.empty()) {
        return false;
    }
    const Rebalance& last = timeline.rebalances.back();
    return last.span.toMs == kStillGoing && last.mode == "eager" &&
           overdue.lastCommit->timeMs >= last.span.fromMs - last.span.doubtMs - overdue.rhythm.longMs;
}

bool isOverdue(const TimelineSnapshot& timeline, const OverdueMember& overdue, std::int64_t nowMs) {
    const MemberLane& lane = timeline.lanes.members[static_cast<std::size_t>(overdue.member)];
    const std::int64_t usualMs = std::max(overdue.rhythm.usualMs, kMinUsualIntervalMs);
    const std::int64_t dueMs = std::max({kMinOverdueMs, kMissedCommits * usualMs, 2 * overdue.rhythm.longMs});
    return overdue.rhythm.longMs <= kMaxIrregularity * usualMs &&
           nowMs - std::max(overdue.lastCommit->timeMs, lastEpochChangeMs(lane)) >= dueMs &&
           !awaitsOthers(timeline, overdue) && !mayLackCommits(timeline, {.fromMs = nowMs - dueMs, .toMs = nowMs});
}

// A new coordinator starts all sessions again.
std::int64_t sessionStartMs(const GroupLanes& lanes, std::int64_t commitMs) {
    std::int64_t startMs = commitMs;
    for (auto mark = std::ranges::upper_bound(lanes.marks, commitMs, {}, &LaneMark::timeMs); mark != lanes.marks.end();
         ++mark) {
        if (mark->kind == LaneMark::Kind::CoordinatorMoved) {
            startMs = mark->timeMs;
        }
    }
    return startMs;
}

// False: no record has waited for so long that the member would usually have committed it.
bool addUnread(SilentMember& member, const GroupOffsets& reading, const LagStatus& verdicts,
               const CommitRhythm& rhythm) {
    bool haveWaited = false;
    for (std::size_t at = 0; at < verdicts.partitions.size(); ++at) {
        const PartitionVerdict& verdict = verdicts.partitions[at];
        if (verdict.ownerId != member.memberId || verdict.lacksSubscriber) {
            continue;
        }
        ++member.partitions;
        member.isStuck = member.isStuck || verdict.state == LagState::Stuck;
        const PartitionOffsets& offsets = reading.partitions[at];
        const bool isReadable =
            verdict.state != LagState::Blocked && (offsets.lastStable < 0 || offsets.lastStable > verdict.unreadOffset);
        if (verdict.hasUnread && isReadable && !verdict.mayCommitOffByOne) {
            member.unread = saturatedSum(member.unread, offsets.logEnd - verdict.unreadOffset);
            haveWaited = haveWaited || verdict.stalledMs >= std::max(kMinOverdueMs / 2, 2 * rhythm.longMs);
        }
    }
    return haveWaited;
}

}  // namespace

bool MemberTimeouts::isStatedBy(const GroupEvent& event) {
    const auto* member = std::get_if<MemberStatus>(&event.said);
    return member != nullptr ? member->rebalanceTimeoutMs > 0 : std::holds_alternative<GroupSessions>(event.said);
}

void MemberTimeouts::take(const GroupEvent& event) {
    const auto* member = std::get_if<MemberStatus>(&event.said);
    if (member == nullptr) {
        m_sessions = std::get<GroupSessions>(event.said);
    } else if (m_members.size() < kMaxRememberedMembers) {
        m_members[member->memberId] = {.sessionMs = member->sessionTimeoutMs,
                                       .pollIntervalMs = member->rebalanceTimeoutMs};
    }
}

void MemberTimeouts::dropDeparted(const TimelineSnapshot& timeline) {
    std::erase_if(m_members, [&timeline](const auto& entry) {
        const MemberIndex member = findMember(timeline.lanes, entry.first);
        return member != MemberIndex::None && !isPresentAtEnd(timeline, member);
    });
}

void MemberTimeouts::addTo(SilentMember& member, GroupType type) const {
    const auto found = m_members.find(member.memberId);
    const Timeouts own = found != m_members.end() ? found->second : Timeouts();
    member.sessionMs = own.sessionMs > 0 ? own.sessionMs : m_sessions.of(type).timeoutMs;
    member.pollIntervalMs = own.pollIntervalMs;
}

std::vector<OverdueMember> overdueMembers(const TimelineSnapshot& timeline, std::int64_t nowMs, std::int64_t maxAgeMs) {
    const GroupLanes& lanes = timeline.lanes;
    if (lanes.marks.empty() || nowMs - lanes.marks.back().timeMs > maxAgeMs) {
        return {};
    }
    std::set<MemberIndex> owners;
    for (const auto& [member, interval] : membersAt(timeline, timeline.lastMs)) {
        const MemberInterval& state = lanes.members[static_cast<std::size_t>(member)].intervals[interval];
        if (!state.isAway && state.assigned != nullptr && GroupTasks(timeline).activeCount(*state.assigned) > 0) {
            owners.insert(member);
        }
    }
    std::vector<OverdueMember> overdue;
    for (std::size_t at = lanes.marks.size(); at > 0 && !owners.empty(); --at) {
        const LaneMark& mark = lanes.marks[at - 1];
        if (nowMs - mark.timeMs > maxAgeMs) {
            break;
        }
        if (mark.kind != LaneMark::Kind::Committed || owners.erase(mark.member) == 0 ||
            nowMs - mark.timeMs < kMinOverdueMs) {
            continue;
        }
        if (const auto rhythm = commitRhythm(lanes, at - 1, mark.member)) {
            overdue.push_back({.member = mark.member, .lastCommit = &mark, .rhythm = *rhythm});
        }
    }
    std::erase_if(overdue, [&](const OverdueMember& one) { return !isOverdue(timeline, one, nowMs); });
    std::ranges::reverse(overdue);
    return overdue;
}

std::vector<SilentMember> silentMembers(const TimelineSnapshot& timeline, const TimedOffsets& reading,
                                        const LagStatus& verdicts, std::int64_t aheadMs,
                                        const MemberTimeouts& timeouts) {
    std::vector<SilentMember> members;
    for (const OverdueMember& overdue : overdueMembers(timeline, reading.timeMs - aheadMs, INT64_MAX)) {
        const LaneMark& commit = *overdue.lastCommit;
        SilentMember member{.memberId = timeline.lanes.members[static_cast<std::size_t>(overdue.member)].memberId,
                            .name = shortMemberName(timeline.lanes, overdue.member),
                            .commitMs = commit.timeMs,
                            .sinceMs = commit.timeMs + aheadMs,
                            .commit = commit.evidence,
                            .usualMs = overdue.rhythm.usualMs};
        if (!addUnread(member, reading.offsets, verdicts, overdue.rhythm)) {
            continue;
        }
        timeouts.addTo(member, timeline.type);
        if (member.sessionMs > 0) {
            member.expiresMs = sessionStartMs(timeline.lanes, commit.timeMs) + aheadMs + member.sessionMs;
        }
        member.isStuck = member.isStuck && reading.timeMs > member.expiresMs;
        members.push_back(std::move(member));
    }
    return members;
}

}  // namespace brokerscope
