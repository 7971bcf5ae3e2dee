#pragma once

#include "core/workbench/topics/topic_chunk.h"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

class SearchTally;

// How much of a partition a capture has, as far as it was read.
struct CapturedRange {
    std::int64_t firstOffset = -1;  // -1: nothing has a place
    std::int64_t lastOffset = -1;
    std::int64_t missing = 0;    // offsets between them that no exchange carried
    std::uint64_t unplaced = 0;  // produced batches whose offsets nobody told
};

// What is known of a partition that is read. Offsets as brokers tell them; -1: not told.
struct TopicPartitionStatus {
    std::int32_t partition = 0;
    std::int64_t logStartOffset = -1;
    std::int64_t highWatermark = -1;
    std::int64_t lastStableOffset = -1;
    std::optional<UndecidedTransaction> open;  // the oldest one that was read and has no marker
    std::optional<FetchProblem> problem;
    std::optional<CapturedRange> captured;  // of a capture alone

    // Readers of committed records get no further than this for now.
    bool isHeldBack() const { return lastStableOffset >= 0 && lastStableOffset < highWatermark; }
};

// The records that were read for the latest one of each key, by what became of them.
struct LatestCounts {
    std::uint64_t latest = 0;
    std::uint64_t superseded = 0;
    std::uint64_t tombstones = 0;  // that are the last record of their key
    std::uint64_t withoutKey = 0;
    std::uint64_t aborted = 0;
    std::uint64_t pending = 0;  // their transaction's marker was not read
    std::uint64_t damagedBatches = 0;
    bool isCompacted = false;   // records before the end are gone, and later ones may have replaced them
    bool isIncomplete = false;  // it was stopped, or records of the range could not be read

    std::uint64_t records() const { return latest + superseded + tombstones + withoutKey + aborted + pending; }
};

// How far a reading is.
struct TopicReadingStatus {
    std::uint64_t records = 0;
    std::uint64_t bytes = 0;   // of batches
    std::uint64_t faults = 0;  // batches and records that are broken
    // Of the work that was known at the start, in offsets of a cluster or bytes of files; wanted 0: not known yet.
    std::uint64_t done = 0;
    std::uint64_t wanted = 0;
    std::int32_t partitionsWanted = 0;
    std::vector<TopicPartitionStatus> partitions;  // ascending, as far as something is known
    bool isPaused = false;
    bool isOver = false;  // nothing more comes
    bool isCancelled = false;
    std::optional<Error> problem;                    // why it is over, or why nothing was read
    std::optional<Diagnostic> schemaProblem = {};    // see TopicRowBuilder
    std::string deleted = {};                        // see deletedRecordsText()
    std::optional<LatestCounts> latest = {};         // if only the latest records are wanted
    std::vector<std::string> caveats = {};           // why the records may not be what the user expects; no full stops
    std::shared_ptr<const SearchTally> search = {};  // see TopicScanner; may be null

    int percent() const { return wanted == 0 ? 0 : static_cast<int>(std::min(done, wanted) * 100 / wanted); }
    bool isCaughtUp() const { return wanted > 0 && done >= wanted; }
};

// What consumes a TopicSource. Both functions may block, and return false when nothing more is wanted.
struct TopicSink {
    std::function<bool(const TopicChunk&)> take;
    std::function<bool()> idle = [] { return true; };  // before the source waits for a broker, and during a long wait
};

// Where the batches of a topic come from, for both programs: a cluster, files or a capture. The classes are in
// core/workbench/sources. Used by one thread but for cancel().
class TopicSource {
public:
    virtual ~TopicSource() = default;

    // Yields each partition's batches in the order of their offsets. Call it once. Returns why the topic as a whole
    // could not be read; the problems of partitions come in chunks and in the status.
    virtual std::optional<FetchProblem> read(const TopicSink& sink) = 0;
    // What it knows of the status, also from within the sink; the rest is the reading's own.
    virtual void tell(TopicReadingStatus& status) const = 0;
    // From within the sink: no more of the partition is wanted. Chunks that are on their way may still come.
    virtual void endPartition(std::int32_t /*partition*/) {}
    // From any thread, for a source that holds records back: it reads no more, and yields them. False: it holds none.
    virtual bool stopEarly() { return false; }
    // From any thread: read() returns soon.
    virtual void cancel() = 0;
    // After read(), for a program that is about to exit: waits up to a second until its fetch sessions are closed.
    virtual void close() {}
};

}  // namespace brokerscope
