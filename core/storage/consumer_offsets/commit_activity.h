#pragma once

#include "core/storage/consumer_offsets/group_operation.h"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A commit that set a partition's offset below what it was: somebody reset it, or two consumers fight for it.
struct BackwardCommit {
    std::string group;
    std::string topic;
    std::int32_t partition = -1;
    RecordPlace before;  // the record that had set it
    RecordPlace after;
    std::int64_t offsetBefore = -1;
    std::int64_t offsetAfter = -1;
    std::int64_t timestampMs = -1;
};
BackwardCommit backwardCommitOf(const GroupOperation& operation, const GroupStateChange& change);  // which must be one

// The part of a partition after its last gap in offsets, from its first commit to its last. A part in which no offset
// is committed twice is a single burst, or what compaction left, and lasts until the latest commit of any partition.
// A part without commits begins at its first record. Where the present is known, every period lasts until then.
struct RatePeriod {
    std::int64_t sinceMs = -1;
    std::int64_t lengthMs = 0;
};

// How often a group commits.
struct CommitRate {
    std::string group;
    std::uint64_t commits = 0;  // records: one for each partition
    std::int64_t firstMs = -1;
    std::int64_t lastMs = -1;
    std::uint64_t mostInASecond = 0;  // of the seconds of the clock

    // The RatePeriod of its partition. Without CommitActivity::takeRecord(), from the first commit of any group to the
    // last.
    std::int64_t watchedMs = 0;
    std::int64_t sinceMs = -1;
    std::uint64_t earlierCommits = 0;  // those of `commits` before that period

    // Over the time that was watched, which counts as a second at least: a single burst is no pace.
    double perSecond() const;
    double roundedPerSecond() const;  // to two decimals
};

// Watches the operations of a replay: who commits how much, and what went backwards. Commits of a transaction count
// when it is committed. Memory is proportional to the groups. Not thread safe.
class CommitActivity {
public:
    static constexpr std::size_t kBackwardKept = 10'000;  // the latest

    void take(const GroupOperation& operation);
    // Every record, before its operation, so that rates leave out what compaction has thinned.
    void takeRecord(std::int32_t partition, std::int64_t offset, std::int64_t timestampMs);

    const std::deque<BackwardCommit>& backward() const { return m_backward; }
    // The latest backward commit of each group that has none left in backward().
    std::vector<BackwardCommit> displacedBackward() const;
    // How many there were, those included that are not kept.
    std::uint64_t backwardCount() const { return m_backwardCount; }
    std::uint64_t backwardCount(std::string_view group) const;
    // The busiest (perSecond) first. `nowMs` -1: the present is not known.
    std::vector<CommitRate> rates(std::int64_t nowMs = -1) const;
    RatePeriod ratePeriod(std::int32_t partition, std::int64_t nowMs = -1) const;

    // Drops all that came from a partition, so that it can be taken again. False: that is impossible, because a group
    // has commits in several.
    bool forget(std::int32_t partition);

private:
    struct Watched {
        CommitRate rate;
        std::int64_t second = -1;
        std::uint64_t inSecond = 0;
        std::uint64_t backward = 0;
        std::uint64_t droppedBackward = 0;
        std::optional<BackwardCommit> lastDropped;
        RecordPlace tail;  // the first record of the tail in which tailCommits were counted
        std::uint64_t tailCommits = 0;
    };
    // A partition after its last gap.
    struct Tail {
        std::int64_t firstOffset = -1;
        std::int64_t lastOffset = -1;
        std::int64_t firstMs = -1;
        std::int64_t lastCommitMs = -1;
        bool repeatsCommit = false;
    };
    static void countInTail(Watched& watched, Tail& tail, const GroupStateChange& change, std::int64_t timestampMs);
    void count(Watched& watched, std::int64_t timestampMs);
    void compare(Watched& watched, const GroupOperation& operation, const GroupStateChange& change);

    std::map<std::string, Watched, std::less<>> m_groups;
    std::deque<BackwardCommit> m_backward;
    std::uint64_t m_backwardCount = 0;
    std::int64_t m_firstMs = -1;  // of any group
    std::int64_t m_lastMs = -1;
    bool m_hasSplitGroup = false;
    std::map<std::int32_t, Tail> m_tails;  // by partition
};

}  // namespace brokerscope
