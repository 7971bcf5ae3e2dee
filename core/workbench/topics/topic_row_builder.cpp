#include "core/workbench/topics/topic_row_builder.h"

#include "core/investigation/topic_files/offset_distance.h"
#include "core/records/batch_crc.h"
#include "core/records/control_record.h"
#include "core/records/masked_batch.h"
#include "core/text/payload_text.h"
#include "core/text/records/record_info.h"
#include "core/text/value_summary.h"
#include "core/workbench/topics/record_preview.h"
#include "core/workbench/topics/topic_scan.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMostKey = 96;     // bytes of a key that a list shows
constexpr std::size_t kMostValue = 192;  // of a value

bool hasError(const std::vector<Diagnostic>& remarks) {
    return std::ranges::any_of(remarks, [](const Diagnostic& one) { return one.severity == Severity::Error; });
}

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
           wanted.fromTimestamp == WantedRows().fromTimestamp;
}

bool isWantedRow(const WantedRows& wanted, const RecordView& record) {
    return record.offset >= wanted.first && record.offset < wanted.end && record.timestamp >= wanted.fromTimestamp;
}

std::uint64_t recordCountOf(const BatchEntry& entry) {
    if (entry.kind != EntryKind::Batch) {
        return 1;
    }
    return static_cast<std::uint64_t>(std::max(BatchHeader::read(entry.bytes).recordsCount, 0));
}

std::int32_t contentSize(const NullableBytes& content) {
    return content.isNull ? -1 : static_cast<std::int32_t>(content.bytes.size());
}

}  // namespace

TopicRowBuilder::TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options)
    : TopicRowBuilder(registry, std::move(options), {}) {}

TopicRowBuilder::TopicRowBuilder(const SchemaRegistry& registry, TopicRowOptions options, TopicScan scan)
    : m_options(std::move(options))
    , m_reader(registry, m_options.choice)
    , m_topic(m_reader.topic(m_options.decodedAs))
    , m_entry(m_options.limits)
    , m_decoder(std::make_shared<PayloadDecoder>(m_options.payloads, m_options.topic, m_options.limits, m_lookups))
    , m_payload(std::make_shared<Payload>())
    , m_scanner(std::make_shared<TopicScanner>(std::move(scan))) {
    m_readable.registry = &registry;
    m_readable.mask = true;
    m_readable.longest = 40;
    if (m_topic != nullptr && m_options.hasInfo) {
        m_info = std::make_shared<RecordInfoWriter>(
            RecordInfoContext{m_reader, *m_topic, m_options.nameOf, m_options.limits});
    }
    m_piece->typeNames.emplace_back();
}

void TopicRowBuilder::add(std::int32_t partition, const BatchEntry& entry, BatchPlace place, const WantedRows& wanted) {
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
    const std::size_t firstText = m_piece->texts.size();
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
            m_scanner->narrowLastBatch(*m_piece, firstText, entry.bytes);
        }
    }
}

// False: it has records, and none is wanted.
bool TopicRowBuilder::readRows(TopicBatch& batch, const BatchEntry& entry, const WantedRows& wanted) {
    std::uint32_t number = 0;
    bool hasSkipped = false;
    m_lastRead = batch.lastOffset;
    const bool isOpen = m_entry.open(entry);
    for (; isOpen && m_entry.next(); ++number) {
        const RecordView& record = m_entry.record();
        if (number == 0 && entry.kind == EntryKind::Message) {
            batch.baseOffset = std::min(batch.baseOffset, record.offset);
        }
        m_lastRead = std::max(m_lastRead, record.offset);
        const bool isWanted = isWantedRow(wanted, record);
        if (isWanted && m_scanner->skips(record, batch.isControl)) {
            skipRow(batch, record);
            hasSkipped = true;
        } else if (isWanted) {
            batch.isCut = batch.rows >= m_options.mostRowsOfBatch;
            if (batch.isCut) {
                break;
            }
            addRow(batch, record, number);
        } else if (batch.isControl) {
            endTransaction(batch, record);
        }
    }
    batch.records = number;
    const auto crc = checkCrc(entry);
    const bool isBroken = hasError(m_entry.takeRemarks()) || (crc && !crc->isGood());
    batch.isFaulty = (!isOpen || batch.isCut || isBroken) && !maskedBatchNote(entry.bytes, 0);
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

void TopicRowBuilder::addRow(TopicBatch& batch, const RecordView& record, std::uint32_t number) {
    TopicRow row;
    row.offset = record.offset;
    row.timestamp = record.timestamp;
    row.batch = static_cast<std::uint32_t>(m_piece->batches.size());
    row.record = number;
    row.keySize = contentSize(record.key);
    row.valueSize = contentSize(record.value);
    row.isFaulty = record.isBroken;
    if (batch.isControl) {
        describeControl(row, batch, record);
    } else if (m_topic != nullptr) {
        describeInternal(row, record);
    } else {
        describeOrdinary(row, record);
    }
    if (m_info != nullptr) {
        addInfo(row, batch, record);
    }
    m_faults += row.isFaulty ? 1 : 0;
    m_piece->rows.push_back(row);
    ++batch.rows;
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
    row.info = keep(info.text);
    row.isOrdinaryCommit = info.isOrdinaryCommit;
    row.isBackwardCommit = info.isBackwardCommit;
    row.roundOffset = info.roundOffset;
    if (batch.isControl) {
        row.group = keep(info.markerGroup);
    }
}

void TopicRowBuilder::describeControl(TopicRow& row, TopicBatch& batch, const RecordView& record) {
    const auto control = readControlRecord(record);
    if (!control) {
        row.isFaulty = true;
        row.about = keep(control.error().text());
        return;
    }
    row.typeId = control->type;
    row.typeName = keepType(control->name.empty() ? fmt::format("control {}", control->type) : control->name);
    if (!control->isMarker()) {
        return;
    }
    const auto transaction = ended(batch, control->type);
    if (!transaction) {
        row.about = keep(fmt::format("producer {}: no records of its transaction were read", batch.producerId));
        return;
    }
    row.about = keep(fmt::format("producer {}: {} {} from offset {}", batch.producerId,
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

void TopicRowBuilder::describeInternal(TopicRow& row, const RecordView& record) {
    const TopicRecord read = m_reader.read(*m_topic, record.key, record.value);
    const RecordPhrase phrase = phraseOf(read, record, m_options.nameOf, m_options.limits);
    row.typeId = read.type.value_or(-1);
    row.typeName = keepType(!read.type          ? std::string("no record type")
                            : read.name.empty() ? fmt::format("unknown {}", *read.type)
                                                : read.name);
    row.isTombstone = read.isTombstone;
    ValueSummary value = valueSummary(m_reader, read, record.value, m_readable, m_options.limits, kMostValue);
    if (value.text.empty()) {
        value.text = recordPreview(record.value, kMostValue);
    }
    row.isFaulty = row.isFaulty || hasError(read.remarks) || value.isMalformed;
    row.about = keep(phrase.text.empty() ? recordPreview(record.key, kMostKey) : phrase.text);
    const std::string meaning = tombstoneMeaning(read, phrase);
    row.says = keep(!read.isTombstone ? std::move(value.text) : meaning.empty() ? "deleted" : "deleted: " + meaning);
    if (const std::string* group = phrase.group()) {
        row.group = keep(*group);
    }
    if (const std::string* member = phrase.field("memberId")) {
        row.member = keep(*member);
    }
}

void TopicRowBuilder::describeOrdinary(TopicRow& row, const RecordView& record) {
    row.isTombstone = record.value.isNull && !record.key.isNull;
    row.about = describeContent(row, record, true);
    row.says = describeContent(row, isSessionKey(record) ? withMaskedValue(record) : record, false);
}

PieceText TopicRowBuilder::describeContent(TopicRow& row, const RecordView& record, bool isKey) {
    if (!m_decoder->mayDecode(record) ||
        !m_decoder->decode(record, isKey ? RecordSide::Key : RecordSide::Value, *m_payload, false)) {
        return keep(recordPreview(isKey ? record.key : record.value, isKey ? kMostKey : kMostValue));
    }
    if (const Diagnostic* problem = schemaProblemOf(*m_payload);
        problem != nullptr && !m_schemaProblem && !m_lookups.isCancelled()) {
        m_schemaProblem = *problem;
    }
    row.isFaulty = row.isFaulty || m_payload->error() != nullptr;
    return keep(payloadPreview(*m_payload, isKey ? kMostKey : kMostValue));
}

PieceText TopicRowBuilder::keep(std::string_view text) {
    const PieceText kept{static_cast<std::uint32_t>(m_piece->texts.size()), static_cast<std::uint32_t>(text.size())};
    m_piece->texts += text;
    return kept;
}

std::uint32_t TopicRowBuilder::keepType(std::string_view name) {
    const auto known = m_types.find(name);
    if (known != m_types.end()) {
        return known->second;
    }
    const auto number = static_cast<std::uint32_t>(m_piece->typeNames.size());
    m_piece->typeNames.emplace_back(name);
    m_types.emplace(name, number);
    return number;
}

SharedTopicPiece TopicRowBuilder::take() {
    if (m_info != nullptr) {
        m_piece->resets = m_info->takeResets();
    }
    m_types.clear();
    auto next = std::make_shared<TopicPiece>();
    next->typeNames.emplace_back();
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
