#pragma once

#include "core/base/limits.h"
#include "core/investigation/topic_files/file_topics.h"
#include "core/records/batch_iterator.h"

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// Records of a partition that no file has, though compaction did not take them.
struct MissingRecords {
    std::int32_t partition = 0;
    std::int64_t first = 0;
    std::int64_t last = 0;
};
// "the records 21 to 51 are missing: no segment has them".
std::string missingText(const MissingRecords& missing);

// Finds segments that are not there. A broker rolls a segment at the end of the one before, so that a log without the
// next one's records in between has lost a file; but the cleaner takes away the last records of a segment as well. It
// works from the beginning of the log, and leaves its traces in what it cleaned: offsets without a record, batches with
// a delete horizon. A gap between two files is the cleaner's where the log directory says that it has come so far
// (cleaner-offset-checkpoint); without that file where it left traces in the segment before the gap or in a later one.
// A log that begins behind offset 0 has lost its beginning: a compacted one keeps its first segment's name. Not thread
// safe.
class SegmentGaps {
public:
    explicit SegmentGaps(const Limits& limits = {}) : m_limits(limits) {}

    // The entries of segments of one topic, each partition's in the order of their offsets. Gives what is missing right
    // before the entry, as far as what came so far can tell.
    std::optional<MissingRecords> take(const TopicSegment& segment, const BatchEntry& entry);
    // By all that came, in the order of partitions.
    std::vector<MissingRecords> missing() const;

private:
    struct Segment {
        std::string path;
        std::int64_t base = 0;
        std::int64_t end = 0;  // behind its last record
        bool isCleaned = false;
    };
    using Segments = std::vector<Segment>;

    std::optional<MissingRecords> before(std::int32_t partition, const Segments& segments, std::size_t position) const;
    std::optional<std::int64_t> firstDirtyOffset(const std::string& segment) const;

    Limits m_limits;
    std::map<std::int32_t, Segments> m_partitions;
};

}  // namespace brokerscope
