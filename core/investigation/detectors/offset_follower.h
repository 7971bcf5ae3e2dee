#pragma once

#include "core/investigation/detectors/new_partitions.h"
#include "core/investigation/detectors/partition_progress.h"
#include "core/investigation/findings/observed_exchange.h"

namespace brokerscope {

// Reads consumers' fetches and commits, and passes them to the PartitionProgress that they belong to.
//
// A Fetch names no group. It counts for the one group in which its client id uses that topic; with several, the
// connection is followed alone. Borrows the tallies. Not thread safe.
class OffsetFollower {
public:
    explicit OffsetFollower(FindingTallies& tallies) : m_tallies(tallies) {}

    void observe(const ObservedExchange& seen);
    void report(const std::map<std::string, SharedTimeline>& timelines, FindingTallies& tallies) const;

    FetchedPartitions partitionsOf(const std::string& group) const;

private:
    using Partition = std::pair<std::string, std::int32_t>;
    using ProgressKey = std::tuple<std::optional<std::string>, ConnectionId, Partition>;  // a group or a connection
    struct Followed {
        PartitionProgress progress;
        ConnectionId reader = ConnectionId::None;
    };
    struct Cursor {
        PartitionFetch fetch;
        std::int64_t expected = -1;  // the next fetch offset; -1: unknown
        std::optional<std::string> group;
        std::uint64_t session = 0;  // the reader's when it was last named; 0: it was forgotten since
        std::uint64_t gaps = 0;     // likewise
        SeenAt named;               // the latest request with its offset
    };
    // A classic group's generations: could a member outside this traffic have read its partitions?
    struct Generations {
        std::set<std::string> seenIds;
        std::int64_t latest = 0;
        std::int64_t joinedMs = -1;
        std::int64_t unseenUntilMs = -1;
        bool hasUnseen = false;
        bool commits = false;                  // in any partition
        std::int64_t runsSinceMs = INT64_MAX;  // its first OffsetFetch or commit
    };
    struct Reader {
        std::map<Partition, Cursor> cursors;
        std::int64_t correlationId = -1;
        std::int64_t sessionEpoch = -1;
        bool hasGap = false;            // in the correlation ids since its last Fetch
        std::int64_t sessionGapMs = 0;  // when requests of its fetch session were last missing
        std::int64_t sweptMs = 0;
        // Counters, so that a full fetch need not visit the cursors that it leaves out.
        std::uint64_t session = 1;  // each full fetch starts one
        std::uint64_t gaps = 0;     // before full fetches
        std::size_t namedSinceSweep = 0;
    };

    Followed& followed(const ObservedExchange& seen, const std::optional<std::string>& group,
                       const Partition& partition);
    Followed& usedBy(const ObservedExchange& seen, const std::string& group, const std::string& topic,
                     const NodeRef& partition);
    void observeOffsetFetch(const ObservedExchange& seen, const std::string& group, const NodeRef& response,
                            PartitionField first);
    void observeJoin(const ObservedExchange& seen);
    void noteGroup(const ObservedExchange& seen, const std::string& group, const std::string& topic);
    void observeCommit(const ObservedExchange& seen);
    void observeFetchRequest(const ObservedExchange& seen, Reader& reader);
    void observeFetchResponse(const ObservedExchange& seen, Reader& reader);
    void advance(const ObservedExchange& seen, const Partition& partition, Cursor& cursor, PartitionField records);
    void observeShareFetch(const ObservedExchange& seen);
    using FollowedIterator = std::map<ProgressKey, Followed>::const_iterator;
    void reportGroup(FollowedIterator first, FollowedIterator end, const GroupLanes& group,
                     FindingTallies& tallies) const;
    static std::map<std::string, CommitHabit> reportHabits(FollowedIterator first, FollowedIterator end,
                                                           FindingTallies& tallies);  // by topic
    void reportSeeks(FindingTallies& tallies) const;

    FindingTallies& m_tallies;
    std::map<ProgressKey, Followed> m_followed;
    std::map<std::string, SeenAt> m_heartbeats;  // the last one, by member id
    std::map<ConnectionId, Reader> m_readers;
    std::size_t m_cursors = 0;  // created since m_readers was last emptied
    NewPartitions m_newPartitions;
    std::map<std::string, Generations> m_generations;
    // By client id and topic, which is empty for the groups that it joined; without a value: several.
    std::map<std::pair<std::optional<std::string>, std::string>, std::optional<std::string>> m_groups;
};

}  // namespace brokerscope
