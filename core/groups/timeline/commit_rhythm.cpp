#include "core/groups/timeline/commit_rhythm.h"

#include "core/groups/events/undated_time.h"

namespace brokerscope {
namespace {

constexpr std::int64_t kRhythmPeriodMs = 300'000;
constexpr std::size_t kMinRhythmIntervals = 4;
constexpr std::int64_t kUnusualGapFactor = 2;

bool isCommitMark(const LaneMark& mark) {
    return mark.kind == LaneMark::Kind::Committed;
}

}  // namespace

std::optional<CommitRhythm> commitRhythm(const GroupLanes& lanes, std::size_t position,
                                         std::optional<MemberIndex> member) {
    const std::int64_t lastMs = lanes.marks[position].timeMs;
    std::int64_t laterMs = lastMs;
    std::vector<std::int64_t> intervals;
    for (std::size_t at = position; at > 0 && lastMs - laterMs < kRhythmPeriodMs; --at) {
        const LaneMark& mark = lanes.marks[at - 1];
        if (isCommitMark(mark) && mark.member == member.value_or(mark.member) && mark.timeMs < laterMs) {
            intervals.push_back(laterMs - mark.timeMs);
            laterMs = mark.timeMs;
        }
    }
    if (intervals.size() < kMinRhythmIntervals) {
        return std::nullopt;
    }
    std::ranges::sort(intervals);
    return CommitRhythm{.usualMs = intervals[intervals.size() / 2], .longMs = intervals[intervals.size() - 2]};
}

std::optional<CommitGap> longestCommitGap(const TimelineSnapshot& timeline, const LaneSpan& period,
                                          std::int64_t minMs) {
    const auto& marks = timeline.lanes.marks;
    const auto later = std::ranges::upper_bound(marks, period.fromMs, {}, &LaneMark::timeMs);
    const auto before =
        std::find_if(std::make_reverse_iterator(later), std::make_reverse_iterator(marks.begin()), isCommitMark);
    if (before.base() == marks.begin() || isUndated(period.fromMs)) {
        return std::nullopt;
    }
    CommitGap longest;
    auto longestStart = std::prev(before.base());
    for (auto commit = longestStart; commit != marks.end() && commit->timeMs <= period.toMs;) {
        const auto next = std::find_if(std::next(commit), marks.end(), isCommitMark);
        const bool hasResumed = next != marks.end();
        const CommitGap gap{
            .fromMs = commit->timeMs, .toMs = hasResumed ? next->timeMs : timeline.lastMs, .hasResumed = hasResumed};
        if (gap.lengthMs() >= longest.lengthMs()) {
            longest = gap;
            longestStart = commit;
        }
        commit = next;
    }
    if (longest.lengthMs() < minMs) {
        return longest;
    }
    const auto rhythm = commitRhythm(timeline.lanes, static_cast<std::size_t>(longestStart - marks.begin()));
    if (!rhythm || mayLackCommits(timeline, {.fromMs = longest.fromMs, .toMs = longest.toMs})) {
        return std::nullopt;
    }
    longest.isUnusual = longest.lengthMs() >= kUnusualGapFactor * rhythm->longMs;
    return longest;
}

bool mayLackCommits(const TimelineSnapshot& timeline, const LaneSpan& period) {
    return std::ranges::any_of(timeline.lanes.blind, [&period](const BlindInterval& gap) {
        const bool hidesCommits = gap.isTotal || gap.source == EventSource::Offsets;
        return hidesCommits && gap.span.fromMs <= period.toMs && gap.span.toMs > period.fromMs;
    });
}

}  // namespace brokerscope
