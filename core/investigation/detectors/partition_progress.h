#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "core/investigation/detectors/wire_offsets.h"

namespace brokerscope {

// One partition in a Fetch. Offsets of -1 are unknown.
struct PartitionFetch {
    std::int64_t offset = -1;
    std::int64_t next = -1;  // after the last whole batch of the response; `offset` if there is none
    std::int64_t highWatermark = -1;
    std::int64_t stableOffset = -1;  // only of read_committed consumers
    std::int64_t logStart = -1;
    std::int64_t dataEnd = -1;  // as `next`, of the records that the application gets for certain
    std::int64_t maxNext = -1;  // of records that a log omits: they end between `next` and this
    std::int64_t marker = -1;   // the first transaction marker of the response
    std::int64_t receivedMs = -1;
};

// The lanes of one timeline by partition and topic; it borrows them.
using PartitionLanes = std::multimap<std::pair<std::int32_t, std::string_view>, const PartitionLane*>;

// How one group, or one consumer of an unknown group, advances through one partition.
//
// Fetched does not mean delivered: clients prefetch, and discard what they have when a partition is revoked. So records
// count as repeated only if the consumer had tried to commit them, or never commits. Positions come from batch headers,
// which cover compacted records, aborted transactions and markers.
class PartitionProgress {
public:
    PartitionProgress(FindingSubject subject, std::int32_t partition)
        : m_subject(std::move(subject)), m_partition(partition) {}

    void offsetFetched(SeenAt at, std::int64_t offset, FindingTallies& tallies);
    enum class Commit : std::uint8_t { Accepted, Rejected, Transactional, Reset };
    void committed(SeenAt at, std::int64_t offset, Commit kind);
    bool isCommittedBeyond(std::int64_t offset) const { return offset < m_committed; }
    // The first Fetch after an OffsetFetch, if it is no continuation; and one that seeks without that.
    void resumed(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies, bool groupCommits);
    void jumped(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies, bool isReassigned = false);
    // The first Fetch after an OffsetFetch, of a partition that was created while the group was running.
    void startedNew(SeenAt at, const PartitionFetch& fetch, FindingTallies& tallies) const;
    // Each Fetch, after the above.
    void fetched(SeenAt at, const PartitionFetch& fetch);
    // A Fetch on its connection that did not name it.
    void passedOver(SeenAt at, bool isInSession);

    // Counts the conditions that last for a while. `lanes` are those of its group.
    void report(const PartitionLanes& lanes, FindingTallies& tallies) const;
    // Whether report() explains its lack of progress better than a verdict on its offsets would.
    bool isExplained(const PartitionLanes& lanes) const { return isRefetching() || isUnfetched(lanes); }
    std::string markerTextAt(std::int64_t offset) const;  // see markerText()
    const WireOffsets& offsets() const { return m_offsets; }
    // The seeks below its committed offset.
    const std::vector<Occurrence>& seeks() const { return m_seeks; }
    const FindingSubject& subject() const { return m_subject; }
    bool hasCommitted() const { return m_offsets.committedOffset() > 0; }
    std::int64_t lastFetchMs() const { return m_lastFetch.timeMs; }
    std::int64_t lastFetchBefore(std::int64_t timeMs) const;  // -1: unknown
    bool mayHaveSoughtBack(std::int64_t timeMs) const;
    bool awaitsResume(std::int64_t sentMs) const { return m_offsetFetch.timeMs >= 0 && sentMs >= m_offsetFetch.timeMs; }

private:
    struct Period {
        SeenAt from;
        SeenAt to;
        std::int64_t offset = -1;
        std::int64_t end = -1;
        std::uint64_t count = 0;

        std::int64_t lengthMs() const { return to.timeMs - from.timeMs; }
    };
    // A condition's present period, and its longest.
    struct Condition {
        Period current;
        Period longest;

        // Another offset begins another period.
        void extend(SeenAt at, std::int64_t offset, std::int64_t end);
    };

    std::string label() const;
    bool isRefetching() const;
    bool isUnfetched(const PartitionLanes& lanes) const;
    bool wasBlocked() const;
    bool wasOwnedDuring(const PartitionLanes& lanes, const Period& period) const;

    FindingSubject m_subject;
    std::int32_t m_partition;
    std::int64_t m_committed = -1;
    std::int64_t m_processed = -1;      // the highest offset that a member tried to commit
    std::int64_t m_maxFetchedEnd = -1;  // above m_fetchedEnd where a log omits the records
    std::int64_t m_fetchedEnd = -1;
    WireOffsets m_offsets;  // with the commits in transactions
    std::vector<Occurrence> m_seeks;
    std::vector<std::int64_t> m_rewindsMs;
    std::vector<std::int64_t> m_markers;  // the latest offsets
    std::int64_t m_dataEnd = -1;          // of the latest response with records
    std::vector<std::pair<std::int64_t, std::int64_t>> m_fetchPauses;
    PartitionFetch m_last;
    SeenAt m_lastFetch;
    SeenAt m_lastCommit;
    SeenAt m_offsetFetch;     // until the next Fetch
    Condition m_uncommitted;  // records arrive, and the group has no offset
    Condition m_refetched;
    Condition m_blocked;
    Condition m_unfetched;
};

// Of one group, by topic and partition; it borrows them.
using FetchedPartitions = std::map<std::pair<std::string, std::int32_t>, const PartitionProgress*>;

}  // namespace brokerscope
