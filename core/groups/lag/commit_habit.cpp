#include "core/groups/lag/commit_habit.h"

#include <algorithm>
#include <map>

namespace brokerscope {
namespace {

// One or two may be records on which the consumer fails.
constexpr std::size_t kMinRests = 3;
constexpr std::size_t kProbedCommits = 4;
// A producer's clock may be this far ahead of the coordinator's.
constexpr std::int64_t kCommitSkewMs = 50;

// The times of the commits by offset, because polls and records may show the same one.
std::map<std::int64_t, std::int64_t> restsSince(const CommitEvidence& partition, std::int64_t timeMs) {
    std::map<std::int64_t, std::int64_t> rests;
    for (const OffsetPoint& rest : partition.rests) {
        if (rest.timeMs > timeMs) {
            rests[rest.offset] = rest.timeMs;
        }
    }
    return rests;
}

}  // namespace

void CommitEvidence::add(std::span<const OffsetPoint> commits, std::span<const OffsetPoint> ends, std::int64_t tail,
                         std::int64_t minRestMs) {
    for (auto commit = commits.rbegin(); commit != commits.rend() && commit->timeMs > reachedEndMs; ++commit) {
        const auto end = std::ranges::partition_point(
            ends, [&](const OffsetPoint& one) { return one.offset - tail < commit->offset; });
        if (end != ends.begin() && std::prev(end)->untilMs >= commit->timeMs) {
            reachedEndMs = commit->timeMs;
            return;
        }
        // A consumer that is merely busy with that record commits again before the next one is written.
        const std::int64_t restMs = std::max(minRestMs, commit->lengthMs() / 2);
        if (end != ends.end() && end->offset - tail == commit->offset &&
            end->timeMs <= commit->timeMs + kCommitSkewMs &&
            std::min(end->untilMs, commit->untilMs) >= commit->timeMs + restMs) {
            rests.push_back(*commit);
        }
    }
}

CommitHabit commitHabit(std::span<const CommitEvidence> partitions) {
    std::int64_t reachedEndMs = -1;
    for (const CommitEvidence& partition : partitions) {
        reachedEndMs = std::max(reachedEndMs, partition.reachedEndMs);
    }
    std::set<std::int64_t> commitsMs;  // one commit of several partitions counts once
    std::size_t most = 0;
    for (const CommitEvidence& partition : partitions) {
        const auto rests = restsSince(partition, reachedEndMs);
        most = std::max(most, rests.size());
        for (const auto& [offset, timeMs] : rests) {
            commitsMs.insert(timeMs);
        }
    }
    // One hang stops all partitions of a correct consumer, so after that their rests do not add up.
    if (reachedEndMs >= 0) {
        return most >= kMinRests ? CommitHabit::OffByOne : CommitHabit::NextOffset;
    }
    return commitsMs.size() >= kMinRests ? CommitHabit::OffByOne : CommitHabit::Unknown;
}

bool isWrittenAfter(std::int64_t timestampMs, std::int64_t commitMs) {
    return timestampMs > commitMs + kCommitSkewMs;
}

std::set<std::int64_t> habitProbeTimes(std::span<const OffsetPoint> commits) {
    std::set<std::int64_t> times;
    for (auto commit = commits.rbegin(); commit != commits.rend() && times.size() < 2 * kProbedCommits; ++commit) {
        if (commit->lengthMs() >= 2 * kMinExactRestMs) {
            times.insert({commit->timeMs + kCommitSkewMs, commit->timeMs + commit->lengthMs() / 2});
        }
    }
    return times;
}

}  // namespace brokerscope
