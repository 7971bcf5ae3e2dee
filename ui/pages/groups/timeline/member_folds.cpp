#include "ui/pages/groups/timeline/member_folds.h"

#include "core/groups/timeline/member_names.h"
#include "core/groups/timeline/rebalance_runs.h"
#include "ui/pages/groups/timeline/member_rows.h"

#include <algorithm>
#include <map>
#include <string_view>

namespace brokerscope {
namespace {

using MemberList = std::vector<std::uint32_t>;

constexpr int kMaxDroppedSegments = 6;  // a UUID and a number
constexpr std::size_t kMinFoldSize = 2;
constexpr std::size_t kMaxFoldsAtOnce = 6;

struct Crowd {
    std::size_t members = 0;
    std::int64_t timeMs = 0;
};

// The most of them that were in the group at one time, and when that first was.
Crowd largestCrowd(const GroupLanes& lanes, const MemberList& members) {
    std::vector<std::pair<std::int64_t, bool>> changes;  // true: a join
    for (const std::uint32_t member : members) {
        if (const LaneSpan life = lifeOf(lanes.members[member]); life.fromMs < life.toMs) {
            changes.emplace_back(life.fromMs, true);
            changes.emplace_back(life.toMs, false);
        }
    }
    std::ranges::sort(changes);
    Crowd largest;
    std::size_t present = 0;
    for (const auto& [timeMs, isJoin] : changes) {
        present = isJoin ? present + 1 : present - 1;
        if (present > largest.members) {
            largest = {.members = present, .timeMs = timeMs};
        }
    }
    return largest;
}

// With the longest stems that make folds of that size on average. Empty: there are none.
std::vector<MemberFold> foldsByStem(const GroupLanes& lanes, const MemberList& members, std::size_t minSize) {
    for (int dropped = 1; dropped <= kMaxDroppedSegments; ++dropped) {
        std::vector<MemberFold> folds;
        std::map<std::string_view, std::size_t> positions;
        for (const std::uint32_t member : members) {
            const auto [entry, isNew] =
                positions.try_emplace(memberNameStem(lanes.members[member], dropped), folds.size());
            if (isNew) {
                folds.emplace_back().stem = entry->first;
            }
            folds[entry->second].byJoin.push_back(member);
        }
        if (folds.size() * minSize <= members.size()) {
            return folds;
        }
    }
    return {};
}

// The few members that replace a crashed one stay with those before them.
std::vector<MemberFold> foldsByEvent(const TimelineSnapshot& timeline, const MemberList& members, std::size_t minSize) {
    const auto runs = rebalanceRuns(timeline);
    std::map<std::size_t, MemberList> ofRuns;  // 0: those that were there; else a position from 1
    for (const std::uint32_t member : members) {
        const MemberInterval& first = timeline.lanes.members[member].intervals.front();
        ofRuns[first.wasThere ? 0 : runs->positionAt(first.span.fromMs) + 1].push_back(member);
    }
    std::vector<MemberFold> folds;
    for (const auto& [run, joined] : ofRuns) {
        if (folds.empty() || joined.size() >= minSize) {
            folds.emplace_back();
        }
        folds.back().byJoin.insert(folds.back().byJoin.end(), joined.begin(), joined.end());
    }
    return folds;
}

void orderLines(MemberFold& fold, const TimelineSnapshot& timeline) {
    const auto life = [&timeline](std::uint32_t member) { return lifeOf(timeline.lanes.members[member]); };
    const MemberInterval& first = timeline.lanes.members[fold.byJoin.front()].intervals.front();
    fold.sinceMs = first.wasThere ? -1 : first.span.fromMs;
    fold.life = first.span;
    fold.splitMs = largestCrowd(timeline.lanes, fold.byJoin).timeMs;
    MemberList present;
    for (const std::uint32_t member : fold.byJoin) {
        fold.life.toMs = std::max(fold.life.toMs, life(member).toMs);
        if (life(member).contains(fold.splitMs)) {
            present.push_back(member);
        }
    }
    std::ranges::stable_sort(present, {}, [&life](std::uint32_t member) { return life(member).toMs; });
    auto next = present.begin();
    for (const std::uint32_t member : fold.byJoin) {
        fold.byDeparture.push_back(life(member).contains(fold.splitMs) ? *next++ : member);
    }
}

// It leaves at least a segment of each text.
std::string sharedSegments(const std::vector<MemberFold>& folds) {
    std::string_view shared = folds.front().stem;
    for (const MemberFold& fold : folds) {
        const auto end = std::ranges::mismatch(shared, fold.stem).in1;
        shared = shared.substr(0, static_cast<std::size_t>(end - shared.begin()));
    }
    const std::size_t separator = shared.find_last_of(kNameSeparators);
    return separator == std::string_view::npos ? std::string() : std::string(shared.substr(0, separator + 1));
}

}  // namespace

MemberFolds memberFolds(const TimelineSnapshot& timeline) {
    const GroupLanes& lanes = timeline.lanes;
    MemberList members;
    for (std::uint32_t member = 0; member < lanes.members.size(); ++member) {
        if (!lanes.members[member].intervals.empty()) {
            members.push_back(member);
        }
    }
    if (members.size() <= kMaxUnfoldedMembers) {
        return {};
    }
    std::ranges::stable_sort(members, {}, [&lanes](std::uint32_t one) { return lifeOf(lanes.members[one]).fromMs; });
    const std::size_t minSize = std::max(kMinFoldSize, largestCrowd(lanes, members).members / kMaxFoldsAtOnce);
    MemberFolds folds{.list = foldsByStem(lanes, members, minSize), .prefix = {}};
    if (!folds.list.empty()) {
        folds.prefix = sharedSegments(folds.list);
    }
    if (folds.list.size() <= 1) {
        if (auto byEvent = foldsByEvent(timeline, members, minSize); byEvent.size() > folds.list.size()) {
            folds.list = std::move(byEvent);
        }
    }
    const auto isPresent = [&](std::uint32_t member) { return !hasLeft(lanes.members[member], timeline); };
    if (std::cmp_less_equal(std::ranges::count_if(members, isPresent), kMaxUnfoldedMembers)) {
        std::ranges::copy_if(members, std::back_inserter(folds.ownRows), isPresent);
        std::ranges::for_each(folds.list, [&](MemberFold& fold) { std::erase_if(fold.byJoin, isPresent); });
        std::erase_if(folds.list, [](const MemberFold& fold) { return fold.byJoin.empty(); });
    }
    for (MemberFold& fold : folds.list) {
        orderLines(fold, timeline);
    }
    return folds;
}

}  // namespace brokerscope
