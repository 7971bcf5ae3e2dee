#include "core/exchange/document/batch_checker.h"

#include "core/exchange/document/nested_opener.h"
#include "core/exchange/document/record_sets.h"
#include "core/records/batch_crc.h"
#include "core/records/compression/crc.h"
#include "core/records/record_reader.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr int kFirstProduceWithBatches = 3;

Diagnostic batchError(std::string text, std::size_t at, std::size_t length, std::string path) {
    return {Severity::Error, MessageId::Other, {std::move(text)}, {BufferId::Main, at, length}, std::move(path)};
}

}  // namespace

BatchChecker::BatchChecker(std::optional<int> produceVersion, std::int64_t maxBytes, const Limits& limits)
    : m_produceVersion(produceVersion), m_bytesLeft(maxBytes), m_reader(std::make_unique<RecordReader>(limits)) {}

BatchChecker::~BatchChecker() = default;

std::optional<Diagnostic> BatchChecker::firstFault(ByteView set, std::uint64_t position) {
    BatchIterator batches(set);
    BatchEntry entry;
    for (int index = 0; m_bytesLeft > 0 && batches.next(entry); ++index) {
        const std::uint64_t start = position + std::exchange(entry.position, 0);
        m_bytesLeft -= std::ssize(entry.bytes);
        if (auto fault = faultOf(entry)) {
            fault->span.offset += start;
            fault->path = fmt::format("batches[{}]{}{}", index, fault->path.empty() ? "" : ".", fault->path);
            return fault;
        }
    }
    return std::nullopt;
}

// Spans count from the entry's first byte.
std::optional<Diagnostic> BatchChecker::faultOf(const BatchEntry& entry) {
    if (entry.kind == EntryKind::Partial) {
        return faultOfPartial(entry);
    }
    const auto crc = checkCrc(entry);
    if (!crc) {
        const bool isPadding = !m_produceVersion && std::ranges::count(entry.bytes, 0) == std::ssize(entry.bytes);
        const std::vector<Diagnostic> remarks = entryRemarks(entry);
        return isPadding || remarks.empty() ? std::nullopt : std::optional(remarks.front());
    }
    if (crc->isMasked) {
        return std::nullopt;
    }
    if (!crc->isGood()) {
        return crc->remark(0);
    }
    if (auto fault = faultOfRecords(entry)) {
        return fault;
    }
    return m_produceVersion ? faultOfProduced(entry) : std::nullopt;
}

// In a response, only its checksum shows that a batch is whole.
std::optional<Diagnostic> BatchChecker::faultOfPartial(const BatchEntry& entry) const {
    const ByteView bytes = entry.bytes;
    const bool isWhole = bytes.size() >= BatchHeader::kSize &&
                         BatchHeader::read(bytes).crc == crc32c(bytes.subspan(BatchHeader::kAttributesAt));
    if (!isWhole && !m_produceVersion) {
        return std::nullopt;
    }
    if (bytes.size() < BatchHeader::kLengthEnd) {
        return batchError(fmt::format("{} bytes are too few for a batch", bytes.size()), 0, bytes.size(), {});
    }
    return batchError(
        fmt::format("{} bytes are declared, but {} follow", entry.length, bytes.size() - BatchHeader::kLengthEnd),
        BatchHeader::kLengthEnd - sizeof(std::int32_t), sizeof(std::int32_t), "batchLength");
}

std::optional<Diagnostic> BatchChecker::faultOfRecords(const BatchEntry& entry) {
    m_reader->open(entry);
    std::int64_t decompressed = 0;
    while (decompressed <= std::max<std::int64_t>(m_bytesLeft, 0) && m_reader->next()) {
        decompressed = m_reader->isDecompressed() ? static_cast<std::int64_t>(m_reader->bytesAt()) : 0;
    }
    m_bytesLeft -= decompressed;
    const bool isBatch = entry.kind == EntryKind::Batch;
    for (Diagnostic& remark : m_reader->takeRemarks()) {
        if (remark.id == MessageId::LimitExceeded) {
            break;
        }
        if (remark.severity >= (isBatch ? Severity::Warning : Severity::Error)) {
            if (remark.span.buffer != BufferId::Main) {
                const std::size_t start = isBatch ? BatchHeader::kSize : 0;
                remark.span = {BufferId::Main, start, entry.bytes.size() - start};
            }
            return std::move(remark);
        }
    }
    return std::nullopt;
}

std::optional<Diagnostic> BatchChecker::faultOfProduced(const BatchEntry& entry) const {
    if (entry.kind != EntryKind::Batch) {
        if (m_produceVersion < kFirstProduceWithBatches) {
            return std::nullopt;
        }
        return batchError(fmt::format("Produce v3+ takes only magic 2, not {}", entry.magic), BatchHeader::kMagicAt, 1,
                          "magic");
    }
    // Only compaction leaves fewer records than offsets.
    const BatchHeader header = BatchHeader::read(entry.bytes);
    if (header.recordsCount == header.lastOffsetDelta + std::int64_t{1}) {
        return std::nullopt;
    }
    return Diagnostic{Severity::Warning,
                      MessageId::LastOffsetDeltaDiffers,
                      {std::to_string(header.lastOffsetDelta), std::to_string(header.recordsCount)},
                      {BufferId::Main, BatchHeader::kAttributesAt + sizeof(std::int16_t), sizeof(std::int32_t)},
                      "lastOffsetDelta"};
}

bool carriesBatches(int apiKey) {
    return apiKey == api_key::kProduce || apiKey == api_key::kFetch || apiKey == api_key::kShareFetch;
}

std::optional<int> produceVersionOf(const ValueTree& message) {
    if (message.layouts.empty() || message.layouts.back()->spec->name != "ProduceRequest") {
        return std::nullopt;
    }
    return message.layouts.back()->version;
}

std::optional<Diagnostic> firstBatchFault(const std::shared_ptr<const ValueTree>& message, const Limits& limits) {
    if (message->layouts.empty() || !carriesBatches(message->layouts.back()->spec->apiKey.value_or(-1))) {
        return std::nullopt;
    }
    BatchChecker checker(produceVersionOf(*message), kMaxCheckedBatchBytes, limits);
    std::optional<Diagnostic> fault;
    forEachRecordSet(NodeRef::root(message), [&](const NodeRef& records, const NodeRef& /*parent*/) {
        if (fault) {
            return;
        }
        fault = checker.firstFault(records.content(), contentSpan(records).offset);
        if (fault) {
            fault->path.insert(0, records.path() + '.');
        }
    });
    return fault;
}

}  // namespace brokerscope
