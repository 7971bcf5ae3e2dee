#pragma once

#include "core/investigation/topic_files/topic_state_fold.h"
#include "core/value/filter/search_tally.h"
#include "core/workbench/topics/topic_row_builder.h"

#include <functional>
#include <optional>
#include <set>
#include <string>

namespace brokerscope {

// What a reading does with its batches, besides or in place of making a row of each record. The functions are called
// in the reading's thread.
struct TopicScan {
    static constexpr std::size_t kDefaultChunkRows = 20'000;

    // Gets every batch, before its rows are built. False ends the reading.
    std::function<bool(const TopicEntry&)> takeEntry = {};
    bool buildsRows = true;

    // The next three make it a search, which keeps only the rows that pass all of them, the markers of their
    // transactions, and corrupt batches.
    std::optional<std::string> group = {};  // of __consumer_offsets
    std::int64_t firstOffset = 0;           // earlier records only supply the previous values of later ones
    std::function<bool(PendingRow&, SearchTally&)> matches = {};  // counts what it tests

    std::uint64_t pauseAfterBytes = 0;  // the reading pauses once, unless it has caught up by then; 0: never
    std::size_t chunkRows = kDefaultChunkRows;

    bool isSearch() const { return group || firstOffset > 0 || matches; }
};

// Applies a TopicScan for a TopicRowBuilder. Not thread safe.
class TopicScanner {
public:
    explicit TopicScanner(TopicScan scan) : m_scan(std::move(scan)) {}

    const TopicScan& scan() const { return m_scan; }
    bool hasEnded() const { return m_hasEnded; }
    const SearchTally& tally() const { return m_tally; }  // of TopicScan::matches

    // False: its checksum is wrong. That is checked only if no rows are built.
    bool takeEntry(std::int32_t partition, const BatchEntry& entry, const BatchPlace& place, const WantedRows& wanted);
    // Whether the record is certain not to match, by its offset and key alone.
    bool skips(const RecordView& record, bool isControl) const;
    // Whether a record that it does not skip gets a row.
    bool admits(PendingRow& row);
    // Of a faulty batch, which claims to have `count` records.
    void noteUnread(const TopicBatch& batch, std::uint64_t count, const std::vector<Diagnostic>& diagnostics);
    // Gives the chunk's last batch a copy of its bytes, or removes it if it has no match.
    void finishLastBatch(TopicPiece& chunk, ByteView bytes);

private:
    const TopicSegment* segmentOf(std::int32_t partition, const BatchEntry& entry, const BatchPlace& place);

    TopicScan m_scan;
    SearchTally m_tally;
    TopicSegment m_segment;                      // of the previous batch
    std::set<TransactionNumber> m_transactions;  // open ones that have a match
    bool m_hasEnded = false;
};

}  // namespace brokerscope
