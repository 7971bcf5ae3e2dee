#pragma once

#include "core/workbench/state/answer_fold.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"
#include "tests/unit/core/workbench/topics/written_topic.h"

#include <algorithm>
#include <map>

namespace brokerscope::testing {

// One partition of __consumer_offsets, written batch by batch.
class OffsetsLog {
public:
    static constexpr std::int64_t kStartMs = 1'800'000'000'000;

    explicit OffsetsLog(std::int32_t partition = 4) : m_partition(partition) {}

    std::int32_t partition() const { return m_partition; }
    std::int64_t nowMs() const { return m_nowMs; }
    std::int64_t nextOffset() const { return m_next; }
    void wait(std::int64_t ms) { m_nowMs += ms; }

    void write(WrittenBatch batch) {
        batch.timestamp = m_nowMs;
        const std::int64_t offset = std::exchange(m_next, m_next + std::ssize(batch.records));
        m_batches.emplace(offset, std::move(batch));
    }
    void writeRecords(std::vector<WrittenRecord> records) {
        WrittenBatch batch;
        batch.records = std::move(records);
        write(std::move(batch));
    }
    // Of `count` partitions from `first` on.
    static std::vector<WrittenRecord> commits(std::int32_t count, std::int64_t offset, std::string_view group = "g",
                                              std::int32_t first = 0) {
        std::vector<WrittenRecord> records;
        for (std::int32_t partition = first; partition < first + count; ++partition) {
            records.push_back(commit(partition, offset, group));
        }
        return records;
    }

    // Leaves the last record of each key, as the log cleaner does. Markers stay.
    void compact() {
        std::set<ByteBuffer> later;
        for (auto entry = m_batches.end(); entry != m_batches.begin();) {
            WrittenBatch& batch = (--entry)->second;
            batch.lastOffsetDelta = batch.lastDelta();
            std::vector<WrittenRecord> kept;
            for (std::int64_t at = 0; WrittenRecord record : batch.records) {
                record.offsetDelta = record.offsetDelta < 0 ? at : record.offsetDelta;
                ++at;
                if (later.insert(record.key).second || batch.attributes == markerBatch(0, true).attributes) {
                    kept.push_back(std::move(record));
                }
            }
            batch.records = std::move(kept);
        }
        std::erase_if(m_batches, [](const auto& entry) { return entry.second.records.empty(); });
    }

    // Calls `take` with each BatchEntry from that offset on.
    template <class Take>
    void read(Take take, std::int64_t from = 0) const {
        for (auto batch = m_batches.lower_bound(from); batch != m_batches.end(); ++batch) {
            const ByteBuffer bytes = sealed(batch->second, batch->first);
            BatchEntry entry;
            BatchIterator(bytes).next(entry);
            take(entry);
        }
    }

private:
    std::int32_t m_partition;
    std::map<std::int64_t, WrittenBatch> m_batches;  // by base offset
    std::int64_t m_next = 0;
    std::int64_t m_nowMs = kStartMs;
};

struct FoldedOffsets {
    TopicAnswers answers;
    OffsetsOverview overview;
};

inline FoldedOffsets foldOffsets(const std::vector<const OffsetsLog*>& logs, const AnswerOptions& options = {},
                                 std::int64_t from = 0) {
    const TopicRecordReader reader(SchemaRegistry::embedded());
    AnswerFold fold(reader, *reader.topic(kOffsetsTopic), {});
    for (const OffsetsLog* log : logs) {
        log->read([&](const BatchEntry& entry) { fold.take({log->partition(), entry, from}); }, from);
    }
    fold.finish();
    return {fold.answers(options), fold.overview(options)};
}

}  // namespace brokerscope::testing
