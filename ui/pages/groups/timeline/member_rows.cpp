#include "ui/pages/groups/timeline/member_rows.h"

#include "ui/pages/groups/timeline/member_tints.h"

#include <map>
#include <tuple>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxComparedPredecessors = 256;

// A position in `freeRows`, which ascend by departure and are not empty.
std::size_t bestFreeRow(const MemberLane& member, const std::vector<std::size_t>& freeRows, const MemberRows& rows,
                        const SharedList<MemberLane>& members) {
    const auto likeness = [&](std::size_t at) {
        const MemberLane& other = members[rows[freeRows[at]].back()];
        return std::tuple(other.instanceId == member.instanceId, other.clientId == member.clientId,
                          other.host == member.host, at);
    };
    std::size_t best = freeRows.size() - 1;
    for (std::size_t at = best - std::min(best, kMaxComparedPredecessors); at < freeRows.size(); ++at) {
        if (likeness(at) > likeness(best)) {
            best = at;
        }
    }
    return best;
}

}  // namespace

LaneSpan lifeOf(const MemberLane& member) {
    if (member.intervals.empty()) {
        return {0, 0};
    }
    return {member.intervals.front().span.fromMs, member.intervals.back().span.toMs};
}

// The lanes of a file end just behind its last event.
bool hasLeft(const MemberLane& member, const TimelineSnapshot& timeline) {
    return lifeOf(member).toMs <= timeline.lastMs;
}

MemberRows sharedMemberRows(const SharedList<MemberLane>& members, std::span<const int> tints) {
    std::multimap<std::int64_t, std::uint32_t> byJoin;
    for (std::uint32_t member = 0; member < members.size(); ++member) {
        if (!members[member].intervals.empty()) {
            byJoin.emplace(lifeOf(members[member]).fromMs, member);
        }
    }
    std::map<int, std::size_t> comingOfTint;
    for (const auto& [joinMs, member] : byJoin) {
        comingOfTint[tintOf(tints, MemberIndex{member})] += tints.empty() ? 0 : 1;
    }
    MemberRows rows;
    std::multimap<std::int64_t, std::size_t> takenUntil;
    std::vector<std::size_t> freeRows;
    std::multimap<int, std::size_t> reservedRows;  // by tint
    for (const auto& [joinMs, member] : byJoin) {
        while (!takenUntil.empty() && takenUntil.begin()->first <= joinMs) {
            const std::size_t left = takenUntil.extract(takenUntil.begin()).mapped();
            if (const int tint = tintOf(tints, MemberIndex{rows[left].back()}); comingOfTint[tint] > 0) {
                reservedRows.emplace(tint, left);
            } else {
                freeRows.push_back(left);
            }
        }
        const int tint = tintOf(tints, MemberIndex{member});
        comingOfTint[tint] -= tints.empty() ? 0 : 1;
        std::size_t row = rows.size();
        if (const auto reserved = reservedRows.extract(tint)) {
            row = reserved.mapped();
        } else if (freeRows.empty()) {
            rows.emplace_back();
        } else {
            const std::size_t best = bestFreeRow(members[member], freeRows, rows, members);
            row = freeRows[best];
            freeRows.erase(freeRows.begin() + static_cast<std::ptrdiff_t>(best));
        }
        rows[row].push_back(member);
        takenUntil.emplace(lifeOf(members[member]).toMs, row);
    }
    return rows;
}

}  // namespace brokerscope
