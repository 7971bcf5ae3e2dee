#pragma once

#include <QString>

#include <cstdint>
#include <limits>
#include <memory>
#include <optional>

namespace brokerscope {

class LogGaps;
class SearchTally;

enum class RowProgress : std::uint8_t {
    Done,  // ended, or following at the end of the log
    Reading,
    Paused,
    AtRowLimit
};

// Which records of a topic the rows stand for. Whatever counts rows or draws conclusions from them says so.
struct RowCoverage {
    std::optional<std::int32_t> partition;  // nothing: all
    QString group;                          // only its records are rows; empty: those of all groups
    bool hasOnlyMatches = false;            // of a filter
    bool hasOnlyLatest = false;             // of each key
    bool hasStart = true;                   // no earlier record was left out or dropped
    bool hasEnd = true;
    // Records that were written later than this, in ms since 1970, may be missing in spite of `hasEnd`.
    std::int64_t untilMs = std::numeric_limits<std::int64_t>::max();

    RowProgress progress = RowProgress::Done;
    int percent = 0;
    std::uint64_t recordsRead = 0;  // rows or not
    std::uint64_t faults = 0;       // corrupt batches and records
    std::size_t partitionsRead = 0;
    std::shared_ptr<const SearchTally> search;  // of the filter of hasOnlyMatches; may be null
    // Rows that were replaced by the next ones at the row limit, and the matches among them.
    std::uint64_t replacedRows = 0;
    std::uint64_t replacedMatches = 0;
    std::uint64_t omittedRecords = 0;     // within runs of commits, which count them
    std::shared_ptr<const LogGaps> gaps;  // of __consumer_offsets; else null

    std::int64_t partitionBytes = -1;  // -1: not known
    std::int64_t topicBytes = -1;

    bool isSearch() const { return hasOnlyMatches || !group.isEmpty(); }
    bool isWhole() const { return hasStart && hasEnd; }
    // Whether the rows give the right state, of the group or of all, up to the last of them.
    bool hasHistory() const { return hasStart && !hasOnlyMatches && !hasOnlyLatest && omittedRecords == 0; }
};

}  // namespace brokerscope
