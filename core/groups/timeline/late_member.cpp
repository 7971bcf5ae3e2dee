#include "core/groups/timeline/late_member.h"

#include "core/groups/timeline/commit_rhythm.h"
#include "core/groups/timeline/group_moment.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace brokerscope {
namespace {

// A member that has not committed for longer than the default of max.poll.interval.ms is idle, not late.
constexpr std::int64_t kMaxLateSilenceMs = 300'000;

struct CommitsAroundWait {
    std::int64_t beforeMs = -1;
    bool hasEarly = false;
    bool hasLate = false;
};

}  // namespace

std::optional<LateMember> lateMember(const TimelineSnapshot& timeline, const LaneSpan& wait) {
    const std::int64_t endMs = std::min(wait.toMs, timeline.lastMs);
    if (timeline.type != GroupType::Classic || mayLackCommits(timeline, {.fromMs = wait.fromMs, .toMs = endMs})) {
        return std::nullopt;
    }
    std::map<MemberIndex, CommitsAroundWait> owners;
    for (const MemberAt& present : membersAt(timeline, wait.fromMs - wait.doubtMs - 1)) {
        const auto& assigned =
            timeline.lanes.members[static_cast<std::size_t>(present.member)].intervals[present.interval].assigned;
        if (assigned != nullptr && !assigned->empty()) {
            owners.try_emplace(present.member);
        }
    }
    const auto& marks = timeline.lanes.marks;
    const std::int64_t middleMs = std::midpoint(wait.fromMs, endMs);
    for (auto mark = std::ranges::lower_bound(marks, wait.fromMs - kMaxLateSilenceMs, {}, &LaneMark::timeMs);
         mark != marks.end() && mark->timeMs <= endMs; ++mark) {
        const auto owner = owners.find(mark->member);
        if (mark->kind != LaneMark::Kind::Committed || owner == owners.end()) {
            continue;
        }
        if (mark->timeMs < wait.fromMs - wait.doubtMs) {
            owner->second.beforeMs = mark->timeMs;
        } else if (mark->timeMs <= middleMs) {
            owner->second.hasEarly = true;
        } else {
            owner->second.hasLate = true;
        }
    }
    std::vector<LateMember> committedLate;
    std::vector<LateMember> silent;
    for (const auto& [member, commits] : owners) {
        if (commits.hasLate && !commits.hasEarly) {
            committedLate.push_back({member, commits.beforeMs});
        } else if (!commits.hasEarly) {
            silent.push_back({member, commits.beforeMs});
        }
    }
    const bool haveOthersCommitted = committedLate.size() + silent.size() < owners.size();
    if (haveOthersCommitted && committedLate.size() == 1 && wait.toMs != kStillGoing) {
        return committedLate.front();
    }
    if (haveOthersCommitted && silent.size() == 1 && committedLate.empty() && silent.front().lastCommitMs >= 0) {
        return silent.front();
    }
    return std::nullopt;
}

}  // namespace brokerscope
