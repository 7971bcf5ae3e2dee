#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/records/record_reader.h"
#include "core/storage/state/state_object.h"

#include <optional>
#include <unordered_set>

namespace brokerscope {

// Finds the moments at which compaction may have thinned the state of one partition of a compacted topic.
//
// They begin at the first gap in offsets. They do not end at the last gap, but where the log cleaner stopped, which the
// records do not state. It leaves one record of each key, so it has not reached the first record that repeats a key.
// From there on the state is exact, and so is the state at the end of the log.
//
// Only batches before that record are decoded, and memory is proportional to their keys. Not thread safe.
class CompactionHorizon {
public:
    explicit CompactionHorizon(std::int32_t partition, const Limits& limits = {});

    // Every batch of the partition in order, those after the moment included.
    void take(const BatchEntry& entry);

    // The offsets from the first gap to the last. Nothing: the state at that moment is exact.
    std::optional<MissingRecords> thinnedAt(const StateMoment& moment) const;
    // Adds the doubtful facts of a group at that moment. The facts that it has are right, but it may lack others.
    void addDoubts(StateObject& object, const StateMoment& moment) const;

private:
    struct Position {
        std::int64_t offset = -1;
        std::int64_t timeMs = -1;  // the latest so far
    };

    void advanceTo(std::int64_t offset, std::int64_t timeMs);

    std::int32_t m_partition;
    RecordReader m_records;
    std::unordered_set<std::size_t> m_keyHashes;
    Position m_last;
    std::optional<Position> m_beforeFirstGap;
    std::int64_t m_lastMissing = -1;
    std::optional<Position> m_exactFrom;  // nothing: no key was repeated after the last gap
};

}  // namespace brokerscope
