#include "core/workbench/topics/pending_row.h"

#include "core/records/batch_crc.h"
#include "core/records/masked_batch.h"
#include "core/text/payload_text.h"
#include "core/text/value_summary.h"
#include "core/workbench/topics/record_preview.h"
#include "core/workbench/topics/topic_row_builder.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::size_t kKeyPreviewBytes = 96;
constexpr std::size_t kValuePreviewBytes = 192;
constexpr std::size_t kSummaryStringBytes = 40;

bool hasErrorDiagnostic(const std::vector<Diagnostic>& diagnostics) {
    return std::ranges::any_of(diagnostics, [](const Diagnostic& one) { return one.severity == Severity::Error; });
}

std::int32_t nullableSize(const NullableBytes& content) {
    return content.isNull ? -1 : static_cast<std::int32_t>(content.bytes.size());
}

std::size_t previewBytesOf(RecordSide side) {
    return side == RecordSide::Key ? kKeyPreviewBytes : kValuePreviewBytes;
}

}  // namespace

bool isFaultyEntry(const BatchEntry& entry, bool isOpen, const std::vector<Diagnostic>& diagnostics) {
    const auto crc = checkCrc(entry);
    const bool isBroken = !isOpen || hasErrorDiagnostic(diagnostics) || (crc && !crc->isGood());
    return isBroken && !maskedBatchNote(entry.bytes, 0);
}

PendingRow::PendingRow(const TopicRecordReader& reader, const TopicRowOptions& options, const CancelToken& lookups)
    : m_reader(reader)
    , m_options(options)
    , m_topic(reader.topic(options.decodedAs))
    , m_lookups(lookups)
    , m_readable{.registry = &reader.registry(), .mask = true, .longest = kSummaryStringBytes}
    , m_decoder(options.payloads, options.topic, options.limits, lookups)
    , m_batchReader(options.limits) {
    if (m_topic != nullptr) {
        m_flat.emplace(reader, *m_topic, options.limits,
                       ReadableOptions{.registry = &reader.registry(), .mask = true, .longest = 0});
    }
}

void PendingRow::setChunk(TopicPiece& chunk) {
    m_chunk = &chunk;
    m_types.clear();
    chunk.typeNames.assign(1, std::string());
}

void PendingRow::beginBatch(const TopicBatch& batch, const BatchEntry& entry) {
    m_batch = &batch;
    m_entry = &entry;
    m_isBatchFaulty.reset();
}

void PendingRow::begin(const RecordView& record, std::uint32_t number) {
    m_record = &record;
    m_row = {};
    m_row.offset = record.offset;
    m_row.timestamp = record.timestamp;
    m_row.batch = static_cast<std::uint32_t>(m_chunk->batches.size());
    m_row.record = number;
    m_row.keySize = nullableSize(record.key);
    m_row.valueSize = nullableSize(record.value);
    m_row.isFaulty = record.isBroken;
    m_row.isTombstone = m_topic == nullptr && !m_batch->isControl && record.value.isNull && !record.key.isNull;
    m_firstText = m_chunk->texts.size();
    m_isFlat.reset();
    m_hasKey = m_batch->isControl;
    m_hasValue = m_batch->isControl;
}

void PendingRow::discard() {
    m_chunk->texts.resize(m_firstText);
}

const FlatRecordText* PendingRow::flat() {
    if (!m_isFlat) {
        m_isFlat = m_flat && !m_batch->isControl && m_flat->read(*m_record);
    }
    return *m_isFlat && m_flat ? &*m_flat : nullptr;
}

bool PendingRow::isBatchFaulty() {
    if (!m_isBatchFaulty) {
        const bool isOpen = m_batchReader.open(*m_entry);
        while (m_batchReader.next()) {
        }
        m_isBatchFaulty = isFaultyEntry(*m_entry, isOpen, m_batchReader.takeRemarks());
    }
    return *m_isBatchFaulty;
}

bool PendingRow::isPlain() const {
    return !m_decoder.mayDecode(*m_record, RecordSide::Key) && !m_decoder.mayDecode(*m_record, RecordSide::Value) &&
           !isConnectSecret(*m_record);
}

bool PendingRow::mayAddWord(RecordSide side, std::string_view word) const {
    return previewMayAddWord(contentOf(*m_record, side), previewBytesOf(side), word);
}

void PendingRow::describeSubject() {
    if (m_topic == nullptr || std::exchange(m_hasKey, true)) {
        return;
    }
    if (const FlatRecordText* fields = flat()) {
        setSubject(fields->record(), fields->phrase());
        return;
    }
    m_read = m_reader.read(*m_topic, m_record->key, m_record->value);
    m_phrase = phraseOf(m_read, *m_record, m_options.nameOf, m_options.limits);
    setSubject(m_read, m_phrase);
}

void PendingRow::setSubject(const TopicRecord& read, const RecordPhrase& phrase) {
    m_row.typeId = read.type.value_or(-1);
    if (!read.type) {
        m_row.typeName = storeType("no record type");
    } else if (read.name.empty()) {
        m_row.typeName = storeType(fmt::format("unknown {}", *read.type));
    } else {
        m_row.typeName = storeType(read.name);
    }
    m_row.isTombstone = read.isTombstone;
    m_row.isFaulty = m_row.isFaulty || hasErrorDiagnostic(read.remarks);
    m_row.about = phrase.text.empty() ? store(recordPreview(m_record->key, kKeyPreviewBytes)) : store(phrase.text);
    if (const std::string* group = phrase.group()) {
        m_row.group = store(*group);
    }
    if (const std::string* member = phrase.field("memberId")) {
        m_row.member = store(*member);
    }
}

void PendingRow::describeKey() {
    describeSubject();
    if (!std::exchange(m_hasKey, true)) {
        m_row.about = previewText(*m_record, RecordSide::Key);
    }
}

void PendingRow::describeValue() {
    if (std::exchange(m_hasValue, true)) {
        return;
    }
    if (m_topic != nullptr) {
        m_row.says = internalValueText();
    } else {
        m_row.says =
            previewText(isConnectSecret(*m_record) ? withMaskedValue(*m_record) : *m_record, RecordSide::Value);
    }
}

void PendingRow::describeAll() {
    describeKey();
    describeValue();
}

PieceText PendingRow::internalValueText() {
    describeSubject();
    std::string& texts = m_chunk->texts;
    const std::size_t start = texts.size();
    const FlatRecordText* fields = flat();
    if (fields != nullptr && m_flat && m_flat->appendSummary(texts, kValuePreviewBytes, kSummaryStringBytes) &&
        texts.size() > start) {
        return {static_cast<std::uint32_t>(start), static_cast<std::uint32_t>(texts.size() - start)};
    }
    const TopicRecord& read = fields != nullptr ? fields->record() : m_read;
    if (read.isTombstone) {
        const std::string meaning = tombstoneMeaning(read, m_phrase);
        return store(meaning.empty() ? "deleted" : "deleted: " + meaning);
    }
    const ValueSummary value =
        valueSummary(m_reader, read, m_record->value, m_readable, m_options.limits, kValuePreviewBytes);
    m_row.isFaulty = m_row.isFaulty || value.isMalformed;
    return store(value.text.empty() ? recordPreview(m_record->value, kValuePreviewBytes) : value.text);
}

PieceText PendingRow::previewText(const RecordView& record, RecordSide side) {
    if (!m_decoder.mayDecode(record, side) || !m_decoder.decode(record, side, m_payload, false)) {
        return store(recordPreview(contentOf(record, side), previewBytesOf(side)));
    }
    if (const Diagnostic* problem = schemaProblemOf(m_payload);
        problem != nullptr && !m_schemaProblem && !m_lookups.isCancelled()) {
        m_schemaProblem = *problem;
    }
    m_row.isFaulty = m_row.isFaulty || m_payload.error() != nullptr;
    return store(payloadPreview(m_payload, previewBytesOf(side)));
}

PieceText PendingRow::store(std::string_view text) {
    const PieceText stored{static_cast<std::uint32_t>(m_chunk->texts.size()), static_cast<std::uint32_t>(text.size())};
    m_chunk->texts += text;
    return stored;
}

std::uint32_t PendingRow::storeType(std::string_view name) {
    if (const auto known = m_types.find(name); known != m_types.end()) {
        return known->second;
    }
    const auto number = static_cast<std::uint32_t>(m_chunk->typeNames.size());
    m_chunk->typeNames.emplace_back(name);
    m_types.emplace(name, number);
    return number;
}

}  // namespace brokerscope
