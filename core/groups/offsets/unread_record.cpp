#include "core/groups/offsets/unread_record.h"

#include "core/base/saturated.h"
#include "core/base/strings/utf8.h"
#include "core/records/batch_crc.h"
#include "core/records/masked_batch.h"

#include <algorithm>
#include <fmt/format.h>
#include <map>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::size_t kNeighbours = 4;  // on each side
constexpr std::size_t kMinNeighbours = 2;
constexpr std::size_t kSizeFactor = 10;
constexpr std::size_t kMinSizeDifference = 100;
constexpr std::size_t kMaxInspectedRecords = 10'000;
constexpr std::size_t kMaxOddShare = 10;            // a format that more than one in so many records have is usual
constexpr std::int64_t kMaxUncommittedMs = 60'000;  // between the timestamps of records that one commit covers
constexpr std::size_t kSchemaPrefixSize = 5;        // a zero byte and the schema id
constexpr std::string_view kInvalidJson = "not valid JSON";

struct ValueShape {
    std::string format;
    std::size_t size = 0;
    std::int64_t offset = -1;
    std::int64_t timestamp = -1;
};

std::string valueFormat(const NullableBytes& value) {
    const std::string_view text = asText(value.bytes);
    if (text.empty()) {
        return value.isNull ? "null" : "empty";
    }
    if (text.size() > kSchemaPrefixSize && text.front() == '\0') {
        std::uint32_t schemaId = 0;
        for (const std::uint8_t byte : value.bytes.first(kSchemaPrefixSize)) {
            schemaId = schemaId << 8U | byte;
        }
        return schemaId == 0 ? "binary" : fmt::format("framed with schema id {}", schemaId);
    }
    if (firstInvalidUtf8(value.bytes) ||
        std::ranges::any_of(value.bytes, [](std::uint8_t byte) { return byte < '\t'; })) {
        return "binary";
    }
    if (text.front() == '{' || text.front() == '[') {
        return std::string(nlohmann::json::accept(text) ? "JSON" : kInvalidJson);
    }
    return "text";
}

std::string oddityOf(const ValueShape& value, const std::vector<ValueShape>& neighbours) {
    const auto countOf = [&neighbours](const std::string& format) {
        return std::ranges::count(neighbours, format, &ValueShape::format);
    };
    const bool isOtherFormat = countOf(value.format) == 0;
    if (isOtherFormat && value.format == kInvalidJson) {
        return "is " + value.format;
    }
    if (neighbours.size() < kMinNeighbours) {
        return {};
    }
    if (const std::string& usual = neighbours.front().format;
        isOtherFormat && countOf(usual) == std::ssize(neighbours)) {
        return fmt::format("is {}, while its neighbours are {}", value.format, usual);
    }
    const auto [smallest, largest] = std::ranges::minmax(neighbours, {}, &ValueShape::size);
    if (value.size >= kSizeFactor * largest.size + kMinSizeDifference) {
        return fmt::format("has {} bytes, while its neighbours have at most {}", value.size, largest.size);
    }
    if (smallest.size >= kSizeFactor * value.size + kMinSizeDifference) {
        return fmt::format("has {} bytes, while its neighbours have at least {}", value.size, smallest.size);
    }
    return {};
}

// `values` are ascending by offset, and not empty. The odd one has a rare format, is the first of a new format, or is
// far larger than all others.
OddRecord firstOddValue(const std::vector<ValueShape>& values) {
    std::map<std::string_view, std::size_t> counts;
    for (const ValueShape& value : values) {
        ++counts[value.format];
    }
    const std::string& usual = values.front().format;
    const auto other = std::ranges::find_if(values, [&usual](const ValueShape& one) { return one.format != usual; });
    if (other != values.end()) {
        const auto before = static_cast<std::size_t>(other - values.begin());
        const std::size_t others = values.size() - counts[usual];
        if (counts[usual] >= kMinNeighbours && (others == 1 || others * kMaxOddShare <= values.size())) {
            return {.offset = other->offset,
                    .oddity = fmt::format("is {}, while its neighbours are {}", other->format, usual)};
        }
        if (before >= kMinNeighbours && before == counts[usual]) {
            return {.offset = other->offset,
                    .oddity = fmt::format("is the first that is {}, after records that are {}", other->format, usual)};
        }
        return {};
    }
    std::vector<ValueShape> rest = values;
    const auto largest = std::ranges::max_element(rest, {}, &ValueShape::size);
    const ValueShape value = std::move(*largest);
    rest.erase(largest);
    std::string oddity = oddityOf(value, rest);
    return oddity.empty() ? OddRecord() : OddRecord{.offset = value.offset, .oddity = std::move(oddity)};
}

class UnreadSearch {
public:
    // `maxFollowing` records after the first are read.
    UnreadSearch(std::int64_t from, std::vector<AbortedTransaction> aborted, const Limits& limits,
                 std::size_t maxFollowing)
        : m_from(from)
        , m_maxFollowing(maxFollowing)
        , m_reader(limits)
        , m_committed(std::move(aborted))
        , m_scan{.nextOffset = from} {}

    // After run(): the first record and those that follow it.
    std::vector<ValueShape> unreadValues() const {
        std::vector<ValueShape> values{m_value};
        values.insert(values.end(), m_neighbours.end() - static_cast<std::ptrdiff_t>(m_following), m_neighbours.end());
        return values;
    }

    RecordScan run(ByteView records) {
        BatchIterator batches(records);
        for (BatchEntry entry; m_following < m_maxFollowing && batches.next(entry);) {
            if (entry.kind == EntryKind::Message) {
                readRecords(entry, {.offset = m_scan.nextOffset}, entry.offset);
            } else if (entry.kind == EntryKind::Batch && entry.bytes.size() >= BatchHeader::kSize) {
                readBatch(entry);
            }
        }
        if (m_scan.record && m_scan.record->oddity.empty()) {
            m_scan.record->oddity = oddityOf(m_value, m_neighbours);
            m_scan.lacksNeighbours = m_scan.record->oddity.empty() && m_neighbours.size() < kMinNeighbours;
        }
        return m_scan;
    }

private:
    void readBatch(const BatchEntry& entry) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        const auto control = header.isControl() ? firstControlRecord(m_reader, entry) : std::nullopt;
        if (m_committed.visit(header, control) == CommittedState::Visible) {
            const UnreadRecord batch{.offset = std::max(m_from, header.baseOffset),
                                     .timestamp =
                                         m_from > header.baseOffset ? header.maxTimestamp : header.baseTimestamp,
                                     .producerId = header.producerId,
                                     .batchOffset = header.baseOffset,
                                     .isTransactional = header.isTransactional()};
            if (!maskedBatchNote(entry.bytes, 0)) {
                readRecords(entry, batch, header.lastOffset());
            } else if (!m_scan.record && header.lastOffset() >= m_from) {
                m_scan.record = batch;
            }
        }
        m_scan.nextOffset = std::max(m_scan.nextOffset, header.nextOffset());
        if (control && header.baseOffset == m_from) {
            m_scan.marker = control->type == ControlRecord::kAbort ? "an abort marker" : "a commit marker";
        }
        const bool hasBrokerTime = header.isControl() || header.timestampType() == TimestampType::LogAppendTime;
        if (hasBrokerTime && m_scan.record && m_scan.record->appendedByMs < 0) {
            m_scan.record->appendedByMs = header.maxTimestamp;
        }
    }

    // `batch` stands for the record if that cannot be read.
    void readRecords(const BatchEntry& entry, const UnreadRecord& batch, std::int64_t lastOffset) {
        if (!m_scan.record && lastOffset >= m_from && !checkCrc(entry).value_or(CrcCheck()).isGood()) {
            m_scan.record = batch;
            m_scan.record->oddity = "is in a batch with a wrong CRC";
        }
        m_reader.open(entry);
        while (m_following < m_maxFollowing && m_reader.next() && !m_reader.record().isBroken) {
            readRecord(m_reader.record(), batch);
        }
        const bool hasError = std::ranges::count(m_reader.takeRemarks(), Severity::Error, &Diagnostic::severity) > 0;
        if (!m_scan.record && lastOffset >= m_from && hasError) {
            m_scan.record = batch;
            m_scan.record->oddity = "is in a batch that does not decode";
        }
    }

    void readRecord(const RecordView& record, const UnreadRecord& batch) {
        const bool isNear = saturatedDifference(m_from, record.offset) <= std::int64_t{kNeighbours};
        if (record.offset < m_from && (!isNear || m_neighbours.size() >= kNeighbours)) {
            return;
        }
        ValueShape shape{valueFormat(record.value), record.value.bytes.size(), record.offset, record.timestamp};
        if (!m_scan.record && record.offset >= m_from) {
            m_scan.record = batch;
            m_scan.record->offset = record.offset;
            m_scan.record->timestamp = record.timestamp;
            m_value = std::move(shape);
            return;
        }
        m_neighbours.push_back(std::move(shape));
        if (m_scan.record) {
            ++m_following;
        }
    }

    std::int64_t m_from;
    std::size_t m_maxFollowing;
    RecordReader m_reader;
    CommittedView m_committed;
    RecordScan m_scan;
    ValueShape m_value;
    std::vector<ValueShape> m_neighbours;
    std::size_t m_following = 0;  // of the neighbours
};

}  // namespace

RecordScan scanForUnread(ByteView records, std::int64_t from, std::vector<AbortedTransaction> aborted,
                         const Limits& limits) {
    return UnreadSearch(from, std::move(aborted), limits, kNeighbours).run(records);
}

OddRecord findOddRecord(ByteView records, std::int64_t from, std::vector<AbortedTransaction> aborted,
                        const Limits& limits) {
    UnreadSearch search(from, std::move(aborted), limits, kMaxInspectedRecords);
    const std::optional<UnreadRecord> first = search.run(records).record;
    if (!first || !first->oddity.empty()) {
        return first ? OddRecord{.offset = first->offset, .oddity = first->oddity} : OddRecord();
    }
    const std::vector<ValueShape> values = search.unreadValues();
    const OddRecord odd = firstOddValue(values);
    const auto value = std::ranges::find(values, odd.offset, &ValueShape::offset);
    const bool isNear =
        value != values.end() && saturatedDifference(value->timestamp, first->timestamp) <= kMaxUncommittedMs;
    return isNear ? odd : OddRecord();
}

}  // namespace brokerscope
