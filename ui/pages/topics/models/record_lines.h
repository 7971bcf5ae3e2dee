#pragma once

#include "core/workbench/topics/topic_piece.h"

#include <map>
#include <span>
#include <unordered_map>

namespace brokerscope {

// The lines of a topic's table: the records of all partitions merged by time, with runs of ordinary commits folded.
// Within a partition the order stays that of the log, whatever the timestamps. Not thread safe.
class RecordLines {
public:
    struct Record {
        std::int64_t time = 0;    // the highest timestamp of its partition so far
        std::uint32_t piece = 0;  // counted from the start of the reading
        std::uint32_t row = 0;
        std::int32_t commitKey = -1;  // numbers the group and partition of an ordinary commit; -1: it is none
        bool isExpanded = false;      // a run is expanded if any of its records is
    };
    struct Run {
        int first = 0;  // in records()
        int count = 0;
        int line = 0;        // of its heading
        int partitions = 0;  // counted once for each group
        int groups = 0;
        bool isExpanded = false;
    };
    struct Line {
        int record = 0;            // of a heading, the first of its run
        const Run* run = nullptr;  // that it heads or is part of; valid until the next arrange()
        bool isHeading = false;
    };

    // After any of these four, call arrange() before anything else. Pieces are added in the order of their numbers.
    void add(const TopicPiece& piece, std::uint32_t number, std::span<const std::uint32_t> rows);
    void dropPiecesBefore(std::uint32_t number);
    void setExpanded(const Run& run, bool isExpanded);
    void clear() { *this = {}; }
    void arrange(bool foldsCommits);

    const std::vector<Record>& records() const { return m_records; }
    int count() const { return m_count; }
    Line at(int line) const;               // `line` is below count()
    int find(const Record& record) const;  // its place in records(); -1: it is gone
    const Run* runOf(int record) const;    // null: it is in none
    int lineOf(int record) const;          // the heading's if it is folded

private:
    std::int32_t commitKeyOf(const TopicPiece& piece, const TopicRow& row);
    void findRuns();

    std::vector<Record> m_records;
    std::vector<Record> m_added;
    std::vector<Run> m_runs;
    int m_count = 0;
    std::map<std::int32_t, std::int64_t> m_latest;  // by partition
    std::unordered_map<std::string, std::int32_t> m_commitKeys;
    std::unordered_map<std::string, std::size_t> m_groups;
    std::vector<std::size_t> m_groupOfKey;
};

}  // namespace brokerscope
