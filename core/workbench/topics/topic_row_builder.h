#pragma once

#include "core/base/cancel_token.h"
#include "core/records/record_reader.h"
#include "core/storage/history/record_phrase.h"
#include "core/storage/layouts/topic_record_reader.h"
#include "core/workbench/topics/topic_piece.h"

#include <algorithm>
#include <limits>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>

namespace brokerscope {

class PendingRow;
class RecordInfoWriter;
class TopicScanner;
struct PayloadSettings;
struct TopicScan;

// So many records of one batch become rows: what compresses well may claim millions in a few KiB.
constexpr std::uint32_t kMostRowsOfBatch = 1'000'000;

// Whose records are read, and by which definitions.
struct TopicRowOptions {
    std::string decodedAs;  // the internal topic whose definitions fit; empty: key and value are anybody's bytes
    TopicNameOf nameOf = {};
    SchemaChoice choice = {};
    Limits limits = {};
    std::uint32_t mostRowsOfBatch = kMostRowsOfBatch;  // the batch is faulty beyond them
    std::string topic = {};
    std::shared_ptr<const PayloadSettings> payloads = {};  // null: no schemas
    bool hasInfo = false;                                  // rows get TopicRow::info, and markers their group
};

// Offsets of a batch, ascending; null: all. The batches before a batch that has a selection may have been left out.
using SelectedOffsets = std::shared_ptr<const std::vector<std::int64_t>>;

// Which rows of a batch are wanted: offsets in [first, end), records from that time on.
struct WantedRows {
    std::int64_t first = 0;
    std::int64_t end = std::numeric_limits<std::int64_t>::max();
    std::int64_t fromTimestamp = std::numeric_limits<std::int64_t>::min();
    SelectedOffsets selected = {};

    bool contains(const RecordView& record) const {
        return record.offset >= first && record.offset < end && record.timestamp >= fromTimestamp &&
               (selected == nullptr || std::ranges::binary_search(*selected, record.offset));
    }
};

// A transaction that no marker has ended as far as was read.
struct UndecidedTransaction {
    TransactionNumber number = 0;
    std::int64_t producerId = -1;
    std::int64_t firstOffset = 0;  // that was read of it
    std::uint64_t records = 0;
};

// Makes rows out of batches, those of each partition in the order of their offsets. Borrows the registry. Not thread
// safe.
class TopicRowBuilder {
public:
    TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options);
    TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options, TopicScan scan);

    // Entries that are cut off are passed over; those that nobody can read are counted as faults. Of what is not wanted
    // markers end their transactions all the same.
    void add(std::int32_t partition, const BatchEntry& entry, BatchPlace place, const WantedRows& wanted = {});
    std::size_t waiting() const { return m_piece->batches.size() + m_piece->rows.size() + m_piece->decided.size(); }
    SharedTopicPiece take();

    bool isChunkFull() const;  // a source should end its step
    const TopicScanner& scanner() const { return *m_scanner; }
    std::uint64_t records() const { return m_records; }  // so far, as are the others; matches or not
    std::uint64_t bytes() const { return m_bytes; }
    std::uint64_t faults() const { return m_faults; }  // records and batches that are broken
    // Whether the last add() read its entry to the end, with a good checksum and without any diagnostic.
    bool wasEntryClean() const { return m_wasEntryClean; }
    // The one with the lowest offset; nothing: none is open.
    std::optional<UndecidedTransaction> oldestOpen(std::int32_t partition) const;

    // The first reason why a schema is missing; a note if there is no source of schemas.
    const std::optional<Diagnostic>& schemaProblem() const;
    // From any thread: add() stops waiting for schemas.
    void cancelLookups() { m_lookups.cancel(); }

private:
    void addBatch(TopicBatch batch, const BatchEntry& entry, const WantedRows& wanted, bool isOutside);
    bool readRows(TopicBatch& batch, const BatchEntry& entry, const WantedRows& wanted);
    void keepBatch(TopicBatch batch, const BatchEntry& entry);
    void noteTransaction(TopicBatch& batch, const BatchHeader& header);
    bool addRow(TopicBatch& batch, const RecordView& record, std::uint32_t number);
    void skipRow(const TopicBatch& batch, const RecordView& record);
    void describeControl(TopicRow& row, TopicBatch& batch, const RecordView& record);
    void endTransaction(TopicBatch& batch, const RecordView& record);
    std::optional<UndecidedTransaction> ended(TopicBatch& batch, std::int16_t controlType);
    void addInfo(TopicRow& row, const TopicBatch& batch, const RecordView& record);

    TopicRowOptions m_options;
    TopicRecordReader m_reader;
    RecordReader m_entry;
    CancelToken m_lookups;
    std::shared_ptr<PendingRow> m_row;
    std::shared_ptr<RecordInfoWriter> m_info;  // null: rows have no info
    std::shared_ptr<TopicScanner> m_scanner;
    std::shared_ptr<TopicPiece> m_piece = std::make_shared<TopicPiece>();
    std::map<std::pair<std::int32_t, std::int64_t>, UndecidedTransaction> m_open;  // by partition and producer
    std::map<std::int32_t, std::int64_t> m_lastOffsets;                            // by partition
    TransactionNumber m_transactions = 0;
    std::int64_t m_lastRead = 0;  // greatest offset of the batch that was read last
    std::uint64_t m_records = 0;
    std::uint64_t m_bytes = 0;
    std::uint64_t m_faults = 0;
    bool m_wasEntryClean = false;
};

}  // namespace brokerscope
