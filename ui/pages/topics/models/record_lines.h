#pragma once

#include "core/workbench/topics/transaction_states.h"

#include <map>
#include <optional>
#include <span>
#include <unordered_map>

namespace brokerscope {

// The lines of a topic's table: the records of all partitions merged by time, with runs of ordinary commits and of
// committed transactions folded. A reset is a run of its own, or several if other records lie between its requests.
// Within a partition the order stays that of the log, whatever the timestamps. Not thread safe.
class RecordLines {
public:
    // A bit for each TransactionState.
    using Outcomes = std::uint8_t;
    static constexpr Outcomes kAnyOutcome = 0xff;
    static Outcomes bitOf(TransactionState state) { return static_cast<Outcomes>(1U << static_cast<unsigned>(state)); }
    // A row that passes the filter, and is listed while its transaction is in one of these states.
    struct Match {
        std::uint32_t row = 0;
        Outcomes outcomes = kAnyOutcome;
    };
    struct Record {
        std::int64_t time = 0;    // the highest timestamp of its partition so far
        std::uint32_t piece = 0;  // counted from the start of the reading
        std::uint32_t row = 0;
        std::int32_t commitKey = -1;  // numbers the group and partition of a commit that may fold; -1: it is none
        TransactionNumber transaction = 0;
        Outcomes outcomes = kAnyOutcome;
        bool isMarker = false;    // of a transaction with commits
        bool isExpanded = false;  // a run is expanded if any of its records is
        std::int32_t partition = -1;
        std::int64_t roundOffset = -1;  // TopicRow::roundOffset
        OmittedRecords omittedBefore = {};
    };
    struct Run {
        int first = 0;  // in records()
        int count = 0;
        int line = 0;        // of its heading
        int partitions = 0;  // counted once for each group
        int groups = 0;
        int markers = 0;  // included in `count`
        bool isExpanded = false;
        std::optional<RecordedReset> reset = {};  // all of it, even if a filter hides some of its records
        std::int64_t omittedCommits = 0;          // not included in `count`
        std::int64_t omittedMarkers = 0;

        std::int64_t commits() const { return count - markers + omittedCommits; }
    };
    struct Line {
        int record = 0;            // of a heading, the first of its run
        const Run* run = nullptr;  // that it heads or is part of; valid until the next arrange()
        bool isHeading = false;
    };

    // After any of these four, call arrange() before anything else. Pieces are added in the order of their numbers.
    void add(const TopicPiece& piece, std::uint32_t number, std::span<const Match> rows);
    void dropPiecesBefore(std::uint32_t number);
    void setExpanded(const Run& run, bool isExpanded);
    void clear() { *this = {}; }
    void arrange(bool foldsCommits, const TransactionStates& states);

    const std::vector<Record>& records() const { return m_records; }
    int count() const { return m_count; }
    Line at(int line) const;               // `line` is below count()
    int find(const Record& record) const;  // its place in records(); -1: it is gone
    const Run* runOf(int record) const;    // null: it is in none
    int lineOf(int record) const;          // the heading's if it is folded

private:
    std::int32_t commitKeyOf(const TopicPiece& piece, const TopicRow& row);
    const RecordedReset* resetOf(const Record& record) const;  // null: it is in none
    std::size_t addResetRun(std::size_t first);                // returns the record after it
    void applyOutcomes(const TransactionStates& states);
    void findRuns(const TransactionStates& states);

    std::vector<Record> m_records;
    std::vector<Record> m_added;
    std::vector<Record> m_undecided;  // not listed while their transactions are pending
    bool m_dependsOnOutcomes = false;
    std::vector<Run> m_runs;
    int m_count = 0;
    std::map<std::int32_t, std::int64_t> m_latest;  // by partition
    std::unordered_map<std::string, std::int32_t> m_commitKeys;
    std::unordered_map<std::string, std::size_t> m_groups;
    std::vector<std::size_t> m_groupOfKey;
    std::map<RecordPlace, RecordedReset> m_resets;  // by their first records
};

}  // namespace brokerscope
