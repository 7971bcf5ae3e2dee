#include "core/workbench/topics/topic_row_builder.h"

#include "core/investigation/topic_files/offset_distance.h"
#include "core/records/control_record.h"
#include "core/text/records/record_info.h"
#include "core/workbench/topics/pending_row.h"
#include "core/workbench/topics/topic_scan.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Of a message that holds others, that of the last one is known, and of the first one not yet.
TopicBatch headOf(std::int32_t partition, const BatchEntry& entry) {
    TopicBatch batch;
    batch.partition = partition;
    batch.baseOffset = batch.lastOffset = entry.offset;
    batch.size = batch.plainSize = entry.bytes.size();
    batch.magic = entry.magic;
    if (entry.kind == EntryKind::Batch) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        batch.lastOffset = header.lastOffset();
        batch.compression = header.compression();
        batch.producerId = header.producerId;
        batch.producerEpoch = header.producerEpoch;
        batch.isTransactional = header.isTransactional();
        batch.isControl = header.isControl();
    } else if (entry.bytes.size() > BatchHeader::kMagicAt + 1) {
        batch.compression = compressionOf(entry.bytes[BatchHeader::kMagicAt + 1]);
    }
    return batch;
}

// As isAtLogStart().
bool startsWithLog(const BatchPlace& place, const WantedRows& wanted) {
    const bool isInFirstSegment = place.path == nullptr || place.path->ends_with("00000000000000000000.log");
    return place.origin == BatchOrigin::Log && isInFirstSegment && wanted.first <= 0 &&
           wanted.fromTimestamp == WantedRows().fromTimestamp && wanted.selected == nullptr;
}

std::uint64_t recordCountOf(const BatchEntry& entry) {
    if (entry.kind != EntryKind::Batch) {
        return 1;
    }
    return static_cast<std::uint64_t>(std::max(BatchHeader::read(entry.bytes).recordsCount, 0));
}

}  // namespace

TopicRowBuilder::TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options)
    : TopicRowBuilder(registry, std::move(options), {}) {}

TopicRowBuilder::TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options, TopicScan scan)
    : m_options(std::move(options))
    , m_reader(registry, m_options.choice)
    , m_entry(m_options.limits)
    , m_row(std::make_shared<PendingRow>(m_reader, m_options, m_lookups))
    , m_scanner(std::make_shared<TopicScanner>(std::move(scan))) {
    if (const InternalTopicFacts* topic = m_reader.topic(m_options.decodedAs); topic != nullptr && m_options.hasInfo) {
        m_info =
            std::make_shared<RecordInfoWriter>(RecordInfoContext{m_reader, *topic, m_options.nameOf, m_options.limits});
    }
    m_row->setChunk(*m_piece);
}

const std::optional<Diagnostic>& TopicRowBuilder::schemaProblem() const {
    return m_row->schemaProblem();
}

void TopicRowBuilder::add(std::int32_t partition, const BatchEntry& entry, BatchPlace place, const WantedRows& wanted) {
    m_wasEntryClean = false;
    if (entry.kind != EntryKind::Batch && entry.kind != EntryKind::Message) {
        m_faults += entry.kind == EntryKind::Partial ? 0 : 1;
        return;
    }
    if (m_info != nullptr) {
        m_info->beginBatch(partition, startsWithLog(place, wanted));
    }
    TopicBatch batch = headOf(partition, entry);
    const bool isWrapper = entry.kind == EntryKind::Message && batch.compression != CompressionType::None;
    const bool isOutside = batch.lastOffset < wanted.first || (batch.baseOffset >= wanted.end && !isWrapper);
    if (isOutside && !batch.isControl) {
        return;
    }
    if (!isOutside && !m_scanner->takeEntry(partition, entry, place, wanted)) {
        ++m_faults;
    }
    if (m_scanner->scan().buildsRows) {
        batch.place = std::move(place);
        addBatch(std::move(batch), entry, wanted, isOutside);
    } else if (!isOutside) {
        m_records += recordCountOf(entry);
        m_bytes += batch.size;
    }
}

bool TopicRowBuilder::isChunkFull() const {
    return waiting() >= m_scanner->scan().chunkRows;
}

void TopicRowBuilder::addBatch(TopicBatch batch, const BatchEntry& entry, const WantedRows& wanted, bool isOutside) {
    const std::int32_t partition = batch.partition;
    if (wanted.selected != nullptr) {
        m_lastOffsets.erase(partition);  // what was left out before it is not missing
    }
    // A marker may be among the offsets that were not captured, so the next one need not end the same transaction.
    if (const auto last = m_lastOffsets.find(partition); batch.place.origin != BatchOrigin::Log &&
                                                         last != m_lastOffsets.end() &&
                                                         offsetsBetween(last->second, batch.baseOffset) > 0) {
        std::erase_if(m_open, [partition](const auto& open) { return open.first.first == partition; });
    }
    batch.firstRow = static_cast<std::uint32_t>(m_piece->rows.size());
    const bool isKept = readRows(batch, entry, wanted);
    if (isOutside) {
        return;
    }
    m_faults += batch.isFaulty ? 1 : 0;
    if (batch.place.checkpoint < 0) {
        const auto before = m_lastOffsets.find(partition);
        batch.missingBefore = before != m_lastOffsets.end() ? offsetsBetween(before->second, batch.baseOffset) : 0;
        m_lastOffsets[partition] = std::max(batch.lastOffset, m_lastRead);
    }
    if (isKept) {
        keepBatch(std::move(batch), entry);
        if (m_scanner->scan().isSearch()) {
            m_scanner->finishLastBatch(*m_piece, entry.bytes);
        }
    }
}

// False: it has records, and none is wanted.
bool TopicRowBuilder::readRows(TopicBatch& batch, const BatchEntry& entry, const WantedRows& wanted) {
    std::uint32_t number = 0;
    bool hasSkipped = false;
    m_lastRead = batch.lastOffset;
    m_row->beginBatch(batch, entry);
    const bool isOpen = m_entry.open(entry);
    for (; isOpen && m_entry.next(); ++number) {
        const RecordView& record = m_entry.record();
        if (number == 0 && entry.kind == EntryKind::Message) {
            batch.baseOffset = std::min(batch.baseOffset, record.offset);
        }
        m_lastRead = std::max(m_lastRead, record.offset);
        const bool isWanted = wanted.contains(record);
        if (isWanted && m_scanner->skips(record, batch.isControl)) {
            skipRow(batch, record);
            hasSkipped = true;
        } else if (isWanted) {
            batch.isCut = batch.rows >= m_options.mostRowsOfBatch;
            if (batch.isCut) {
                break;
            }
            hasSkipped = !addRow(batch, record, number) || hasSkipped;
        } else if (batch.isControl) {
            endTransaction(batch, record);
        }
    }
    batch.records = number;
    const std::vector<Diagnostic> diagnostics = m_entry.takeRemarks();
    batch.isFaulty = batch.isCut || isFaultyEntry(entry, isOpen, diagnostics);
    if (batch.isFaulty && !batch.isControl) {
        m_scanner->noteUnread(batch, recordCountOf(entry), diagnostics);
    }
    m_wasEntryClean = isOpen && !batch.isFaulty && diagnostics.empty();
    const std::int64_t others = offsetsBetween(batch.baseOffset, offsetAfter(batch.lastOffset));
    const bool isCounted = entry.kind == EntryKind::Batch && isOpen && !batch.isFaulty;
    batch.missingWithin = isCounted ? std::max<std::int64_t>(others - (std::int64_t{number} - 1), 0) : 0;
    return batch.rows > 0 || hasSkipped || number == 0;
}

void TopicRowBuilder::keepBatch(TopicBatch batch, const BatchEntry& entry) {
    if (entry.kind == EntryKind::Batch) {
        noteTransaction(batch, BatchHeader::read(entry.bytes));
    }
    if (m_entry.isDecompressed()) {
        const std::uint64_t header = entry.kind == EntryKind::Batch ? BatchHeader::kSize : 0;
        batch.plainSize = header + m_entry.bytesAt() + m_entry.bytes().size();
    }
    m_records += batch.rows;
    m_bytes += batch.size;
    m_piece->bytes += batch.place.bytes != nullptr ? batch.size : 0;
    m_piece->batches.push_back(std::move(batch));
}

void TopicRowBuilder::noteTransaction(TopicBatch& batch, const BatchHeader& header) {
    if (!header.isTransactional() || header.isControl()) {
        return;
    }
    auto [at, isNew] = m_open.try_emplace({batch.partition, header.producerId});
    if (isNew) {
        at->second = {++m_transactions, header.producerId, header.baseOffset, 0};
    }
    at->second.records += static_cast<std::uint64_t>(std::max(header.recordsCount, 0));
    batch.transaction = at->second.number;
}

// False: a search does not want it.
bool TopicRowBuilder::addRow(TopicBatch& batch, const RecordView& record, std::uint32_t number) {
    m_row->begin(record, number);
    TopicRow& row = m_row->row();
    if (batch.isControl) {
        describeControl(row, batch, record);
    }
    if (m_info != nullptr) {
        addInfo(row, batch, record);
    }
    const bool isMatch = m_scanner->admits(*m_row);
    if (isMatch) {
        m_row->describeAll();
        m_piece->rows.push_back(row);
        ++batch.rows;
    } else {
        m_row->discard();
        ++m_records;
    }
    m_faults += row.isFaulty ? 1 : 0;
    return isMatch;
}

// Later rows show previous values and owners, which this record may set.
void TopicRowBuilder::skipRow(const TopicBatch& batch, const RecordView& record) {
    ++m_records;
    if (m_info != nullptr) {
        m_info->describe(batch.partition, m_entry.header(), record);
    }
}

void TopicRowBuilder::addInfo(TopicRow& row, const TopicBatch& batch, const RecordView& record) {
    const RecordInfo& info = m_info->describe(batch.partition, m_entry.header(), record);
    row.info = m_row->store(info.text);
    row.memberNames = m_row->store(info.memberNames);
    row.isOrdinaryCommit = info.isOrdinaryCommit;
    row.isBackwardCommit = info.isBackwardCommit;
    row.roundOffset = info.roundOffset;
    if (batch.isControl) {
        row.group = m_row->store(info.markerGroup);
    }
}

void TopicRowBuilder::describeControl(TopicRow& row, TopicBatch& batch, const RecordView& record) {
    const auto control = readControlRecord(record);
    if (!control) {
        row.isFaulty = true;
        row.about = m_row->store(control.error().text());
        return;
    }
    row.typeId = control->type;
    row.typeName = m_row->storeType(control->name.empty() ? fmt::format("control {}", control->type) : control->name);
    if (!control->isMarker()) {
        return;
    }
    const auto transaction = ended(batch, control->type);
    if (!transaction) {
        row.about = m_row->store(fmt::format("producer {}: no records of its transaction were read", batch.producerId));
        return;
    }
    row.about = m_row->store(fmt::format("producer {}: {} {} from offset {}", batch.producerId,
                                         control->type == ControlRecord::kCommit ? "commits" : "aborts",
                                         transaction->records == 1 ? std::string("1 record")
                                                                   : fmt::format("{} records", transaction->records),
                                         transaction->firstOffset));
}

// By a marker that is no row.
void TopicRowBuilder::endTransaction(TopicBatch& batch, const RecordView& record) {
    const auto control = readControlRecord(record);
    if (control && control->isMarker()) {
        ended(batch, control->type);
    }
}

// Nothing: none of it was read.
std::optional<UndecidedTransaction> TopicRowBuilder::ended(TopicBatch& batch, std::int16_t controlType) {
    const auto open = m_open.find({batch.partition, batch.producerId});
    if (open == m_open.end()) {
        return std::nullopt;
    }
    const UndecidedTransaction transaction = open->second;
    batch.transaction = transaction.number;
    m_piece->decided.push_back({transaction.number, controlType == ControlRecord::kCommit});
    m_open.erase(open);
    return transaction;
}

SharedTopicPiece TopicRowBuilder::take() {
    if (m_info != nullptr) {
        m_piece->resets = m_info->takeResets();
    }
    auto next = std::make_shared<TopicPiece>();
    m_row->setChunk(*next);
    return std::exchange(m_piece, std::move(next));
}

std::optional<UndecidedTransaction> TopicRowBuilder::oldestOpen(std::int32_t partition) const {
    std::optional<UndecidedTransaction> oldest;
    const auto first = m_open.lower_bound({partition, std::numeric_limits<std::int64_t>::min()});
    for (auto at = first; at != m_open.end() && at->first.first == partition; ++at) {
        if (!oldest || at->second.firstOffset < oldest->firstOffset) {
            oldest = at->second;
        }
    }
    return oldest;
}

}  // namespace brokerscope
