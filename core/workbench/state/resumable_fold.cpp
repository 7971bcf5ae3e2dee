#include "core/workbench/state/resumable_fold.h"

#include "core/records/batch_header.h"
#include "core/schema/definitions/error_codes.h"

#include <fmt/format.h>

namespace brokerscope {
namespace {

// The header has the batch's offset, leader epoch, checksum and times.
std::size_t batchHeaderHash(ByteView batch) {
    return std::hash<std::string_view>()(asText(batch).substr(0, BatchHeader::kSize));
}

bool showsChangedLog(const ReadError& error) {
    return error.code == error_code::kOffsetOutOfRange || error.code == error_code::kUnknownTopicOrPartition;
}

}  // namespace

ResumableFold::ResumableFold(const SchemaRegistry& registry, const std::string& decodedAs, const Limits& limits)
    : m_reader(registry)
    , m_topic(*m_reader.topic(decodedAs))
    , m_limits(limits)
    , m_fold(std::make_unique<AnswerFold>(m_reader, m_topic, m_limits)) {}

void ResumableFold::take(const TopicEntry& entry) {
    const std::scoped_lock lock(m_mutex);
    m_fold->take(entry);
    m_isFinished = false;
    const auto [found, isFirst] = m_partitions.try_emplace(entry.partition);
    FoldedPartition& partition = found->second;
    if (isFirst) {
        partition.firstOffset = std::max(entry.entry.offset, entry.first);
    }
    std::int64_t lastOffset = entry.entry.offset;
    bool isGapless = entry.entry.offset > 0 && entry.entry.offset - 1 == partition.last.lastOffset;
    if (entry.entry.kind == EntryKind::Batch) {
        const BatchHeader header = BatchHeader::read(entry.entry.bytes);
        lastOffset = header.lastOffset();
        isGapless = isGapless && header.recordsCount == std::int64_t{header.lastOffsetDelta} + 1;
    }
    partition.hasNewGap = partition.hasNewGap || (!isGapless && partition.resumedAfter.lastOffset >= 0);
    partition.last = {std::min(lastOffset, entry.end - 1), batchHeaderHash(entry.entry.bytes)};
}

ResumableFold::Resumption ResumableFold::resume(const FetchBatches& fetch, const CancelToken& cancel) {
    const std::scoped_lock lock(m_mutex);
    if (cancel.isCancelled()) {
        return {};
    }
    std::vector<std::int32_t> all;
    for (auto& [number, partition] : m_partitions) {
        partition.resumedAfter = partition.last;
        all.push_back(number);
    }
    return check(fetch, all, cancel);
}

ResumableFold::Resumption ResumableFold::confirm(const FetchBatches& fetch, const CancelToken& cancel) {
    const std::scoped_lock lock(m_mutex);
    std::vector<std::int32_t> continued;
    for (const auto& [number, partition] : m_partitions) {
        if (partition.resumedAfter.lastOffset >= 0 && partition.resumedAfter.lastOffset != partition.last.lastOffset) {
            continued.push_back(number);
        }
    }
    return check(fetch, continued, cancel);
}

ResumableFold::Resumption ResumableFold::check(const FetchBatches& fetch, const std::vector<std::int32_t>& partitions,
                                               const CancelToken& cancel) {
    std::set<std::int32_t> changed;
    std::map<std::int32_t, std::string> unchecked;
    const auto test = [&](const std::map<std::int32_t, std::int64_t>& offsets, const auto& isUnchanged) {
        const auto batches = fetch(offsets);
        for (std::size_t at = 0; const auto& [number, offset] : offsets) {
            const ReadResult<BatchAtOffset>& batch = batches.at(at++);
            if (!batch && !showsChangedLog(batch.error())) {
                unchecked[number] = batch.error().text();
            } else if (!batch || !isUnchanged(m_partitions.at(number), *batch, offset)) {
                changed.insert(number);
            }
        }
    };
    std::map<std::int32_t, std::int64_t> ends;
    for (const std::int32_t number : partitions) {
        ends[number] = m_partitions.at(number).resumedAfter.lastOffset;
    }
    test(ends, [](const FoldedPartition& read, const BatchAtOffset& batch, std::int64_t) {
        return !read.hasNewGap && batch.logStartOffset <= read.firstOffset &&
               batchHeaderHash(batch.records) == read.resumedAfter.headerHash;
    });
    std::map<std::int32_t, std::int64_t> superseded;
    for (const std::int32_t number : partitions) {
        if (const std::int64_t offset = m_fold->firstSuperseded(number);
            offset >= 0 && !changed.contains(number) && !unchecked.contains(number)) {
            superseded[number] = offset;
        }
    }
    test(superseded, [this](const FoldedPartition&, const BatchAtOffset& batch, std::int64_t offset) {
        return hasRecord(batch.records, offset);
    });
    if (cancel.isCancelled()) {
        return {};
    }
    drop(changed);
    Resumption resumption{{}, !changed.empty(), {}};
    for (const auto& [number, partition] : m_partitions) {
        resumption.startOffsets[number] = unchecked.contains(number) ? INT64_MAX : partition.last.lastOffset + 1;
    }
    if (!unchecked.empty()) {
        const auto& [number, reason] = *unchecked.begin();
        const std::string others = unchecked.size() > 1 ? fmt::format(" and {} more", unchecked.size() - 1) : "";
        resumption.problem = fmt::format("partition {}{}: {}", number, others, reason);
    }
    return resumption;
}

bool ResumableFold::hasRecord(ByteView records, std::int64_t offset) const {
    BatchEntry entry;
    RecordReader reader(m_limits);
    if (!BatchIterator(records).next(entry) || !reader.open(entry)) {
        return false;
    }
    while (reader.next()) {
        if (reader.record().offset == offset) {
            return true;
        }
    }
    return false;
}

void ResumableFold::drop(const std::set<std::int32_t>& partitions) {
    for (const std::int32_t number : partitions) {
        m_partitions.erase(number);
        if (!m_fold->forget(number)) {
            m_partitions.clear();
            m_fold = std::make_unique<AnswerFold>(m_reader, m_topic, m_limits);
            return;
        }
    }
}

std::pair<TopicAnswers, OffsetsOverview> ResumableFold::conclude(const AnswerOptions& options) {
    const std::scoped_lock lock(m_mutex);
    if (!std::exchange(m_isFinished, true)) {
        m_fold->finish();
    }
    return {m_fold->answers(options), m_fold->overview(options)};
}

ResumableFold::FetchBatches batchFetcher(Workbench& workbench, const std::string& topic, const CancelToken& cancel) {
    return [client = ClusterClient(workbench, {cancel}), topic](const std::map<std::int32_t, std::int64_t>& offsets) {
        std::map<PartitionKey, std::int64_t> wanted;
        for (const auto& [partition, offset] : offsets) {
            wanted[{topic, partition}] = offset;
        }
        return wanted.empty() ? std::vector<ReadResult<BatchAtOffset>>() : client.batches(wanted).wait();
    };
}

}  // namespace brokerscope
