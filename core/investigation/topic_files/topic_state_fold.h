#pragma once

#include "core/investigation/topic_files/file_topics.h"
#include "core/investigation/topic_files/record_faults.h"
#include "core/investigation/topic_files/segment_gaps.h"
#include "core/investigation/topic_files/state_doubts.h"
#include "core/records/record_reader.h"
#include "core/storage/state/topic_state.h"

#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <vector>

namespace brokerscope {

// The moment that a state is wanted of: as the record at an offset left it, or before the first record of each
// partition that is stamped later than a time.
struct StateMoment {
    std::optional<std::int32_t> partition;                           // nothing: of all partitions
    std::int64_t offset = std::numeric_limits<std::int64_t>::max();  // the last record that counts
    std::int64_t timeMs = std::numeric_limits<std::int64_t>::max();  // the latest timestamp that counts

    // Of the partition, or of all: as the last record that there is left it.
    bool isNow() const { return offset == StateMoment().offset && timeMs == StateMoment().timeMs; }
};

// One entry of a topic, of which the records with offsets in [first, end) are wanted.
struct TopicEntry {
    std::int32_t partition = 0;
    const BatchEntry& entry;
    std::int64_t first = 0;
    std::int64_t end = std::numeric_limits<std::int64_t>::max();
    std::int64_t checkpoint = -1;           // of a snapshot: the end offset in its name; -1: of the log
    bool isDamaged = false;                 // its checksum, or its place, is another
    const TopicSegment* segment = nullptr;  // the file that it is in; null: it is in none
};

// When the last record that a snapshot stands for was written, ms since 1970, by the header that its first batch begins
// with (SnapshotHeaderRecord: version int16, LastContainedLogTimestamp int64). Nothing: it does not.
std::optional<std::int64_t> lastTimeOfSnapshot(const BatchEntry& first, const Limits& limits = {});

TopicEntry entryOf(const TopicSegment& segment, const BatchEntry& entry);

// Folds the entries of an internal topic to the state of each partition at a moment: snapshots first, then the log from
// their end on. A snapshot that has more than the moment is left out. Entries of a partition come in their order. Not
// thread safe.
class TopicStateFold {
public:
    using MakeState = std::function<std::unique_ptr<TopicState>(std::int32_t partition)>;
    // Who else follows it; either may be empty.
    struct Follower {
        // Each record of the log when it has been applied.
        std::function<void(TopicState& state, const RecordView& view, const BatchContext& batch)> record;
        // A snapshot is over, and the state is as it left it.
        std::function<void(TopicState& state)> checkpoint;
    };

    TopicStateFold(MakeState make, StateMoment moment, const Limits& limits = {}, Follower follower = {});
    ~TopicStateFold();

    // False: the moment of the one partition that is wanted has passed; or the states hold more than the limit "state",
    // which is a fault at this entry. They are weighed now and then, and may be somewhat beyond it.
    bool take(const TopicEntry& entry);
    // No entry comes any more.
    void finish();

    using States = std::map<std::int32_t, std::unique_ptr<TopicState>>;
    const States& states() const { return m_states; }
    // A record behind the moment came.
    bool isPassed(std::int32_t partition) const { return m_reached.contains(partition); }
    // Null: nothing of the partition came. The fold has it no longer.
    std::unique_ptr<TopicState> takeState(std::int32_t partition);
    // The latest timestamp of a record that counted; -1: none did.
    std::int64_t latestMs() const { return m_latestMs; }

    // Records that neither the log nor a snapshot had: the state lacks what they said. Complete after finish().
    const std::vector<MissingRecords>& missing() const { return m_doubts.missing(); }
    // Adds the facts of an object of the partition that what is missing, or damaged, makes doubtful.
    void addDoubts(StateObject& object, std::int32_t partition) const { m_doubts.addTo(object, partition); }

    const RecordFaults& faults() const { return m_faults; }

private:
    TopicState& stateOf(std::int32_t partition);
    void endCheckpoint(TopicState& state);
    void turnTo(const TopicEntry& entry, TopicState& state);
    bool isTooLate(const TopicEntry& entry);
    bool isFullBefore(const TopicEntry& entry);
    void noteMissing(const TopicEntry& entry, const TopicState& state);
    bool fold(const TopicEntry& entry, TopicState& state);
    bool isReached(const RecordView& record) const;

    MakeState m_make;
    StateMoment m_moment;
    Limits m_limits;
    Follower m_follower;
    RecordReader m_records;
    States m_states;
    std::map<std::int32_t, std::int64_t> m_checkpoints;  // those that are open, by partition
    std::map<std::int32_t, std::int64_t> m_tooLate;      // those that are left out
    std::set<std::int32_t> m_begun;                      // partitions of whose log something was seen
    std::set<std::int32_t> m_reached;                    // partitions whose moment has passed
    SegmentGaps m_gaps;
    StateDoubts m_doubts;
    RecordFaults m_faults;
    std::int64_t m_latestMs = -1;
    std::uint64_t m_unweighed = 0;  // bytes that the states may have grown by, about
    bool m_isFull = false;
};

}  // namespace brokerscope
