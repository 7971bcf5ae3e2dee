#include "core/workbench/groups/past_offsets.h"

#include "core/records/batch_crc.h"
#include "core/records/batch_iterator.h"
#include "core/records/record_reader.h"
#include "core/storage/consumer_offsets/group_state_replay.h"
#include "core/storage/layouts/topic_record_reader.h"
#include "core/workbench/groups/group_location.h"

#include <fmt/format.h>

namespace brokerscope {

namespace {

class ReplayUntil {
public:
    ReplayUntil(const SchemaRegistry& registry, std::int32_t partition, std::int64_t timeMs)
        : m_types(registry), m_replay(m_types, partition), m_timeMs(timeMs) {}

    // False: the moment is reached.
    bool add(ByteView records) {
        BatchIterator entries(records);
        for (BatchEntry entry; entries.next(entry);) {
            const auto crc = checkCrc(entry);
            m_isDamaged = m_isDamaged || (crc && !crc->isGood());
            for (const bool isOpen = m_reader.open(entry); isOpen && m_reader.next();) {
                const RecordView& record = m_reader.record();
                m_hasGaps = m_hasGaps || record.offset > m_replay.counts().lastOffset + 1;
                if (record.timestamp > m_timeMs) {
                    return false;
                }
                m_replay.record(record, BatchContext::of(m_reader.header()));
            }
            m_replay.endBatch();
            m_isDamaged =
                m_isDamaged || (entry.kind != EntryKind::Partial &&
                                std::ranges::count(m_reader.takeRemarks(), Severity::Error, &Diagnostic::severity) > 0);
        }
        return true;
    }

    Result<PastOffsets> offsetsOf(const std::string& group) const {
        // Unlike a compacted one, the lost record may be the last commit.
        if (m_isDamaged) {
            return failure(MessageId::Other, {"a batch of __consumer_offsets before that time is corrupt"});
        }
        PastOffsets past{{}, m_hasGaps};
        if (const GroupState* state = m_replay.find(group)) {
            if (!state->doubtful.empty()) {
                return failure(MessageId::Other, {"a record of the group in __consumer_offsets does not decode"});
            }
            for (const auto& [key, offset] : state->offsets) {
                past.committed[{std::string(m_replay.topicName(key.topic)), key.partition}] = offset;
            }
        }
        return past;
    }

private:
    TopicRecordReader m_types;
    GroupStateReplay m_replay;
    RecordReader m_reader;
    std::int64_t m_timeMs;
    bool m_hasGaps = false;
    bool m_isDamaged = false;
};

}  // namespace

Result<PastOffsets> readPastOffsets(Workbench& workbench, const SchemaRegistry& registry, const std::string& group,
                                    std::int32_t partitions, std::int64_t timeMs, const CancelToken& cancel) {
    const auto isCancelled = [&cancel] { return cancel.isCancelled(); };
    FetchOptions options;
    options.topic = kOffsetsTopic;
    options.isInternal = true;
    std::int32_t partition = std::max(0, groupPartition(group, partitions));
    if (locateGroup(workbench, {group, partition, isCancelled}).isAbsent) {
        partition = locateGroup(workbench, {group, std::nullopt, isCancelled}).partition.value_or(partition);
    }
    options.partition = partition;
    ReplayUntil replay(registry, partition, timeMs);
    const auto stream = workbench.fetch(std::move(options));
    std::optional<FetchProblem> problem;
    for (bool isReading = true; isReading && !problem && !isCancelled();) {
        if (const auto chunk = stream->next(std::chrono::milliseconds(50))) {
            isReading = replay.add(chunk->records);
            problem =
                chunk->problem && (chunk->problem->isFinal || chunk->problem->isGap) ? chunk->problem : std::nullopt;
        } else if (const auto end = stream->end()) {
            isReading = false;
            problem = end->problem;
        }
    }
    stream->cancel();
    if (problem || isCancelled()) {
        return failure(MessageId::Other, {fmt::format("cannot read {}: {}", kOffsetsTopic,
                                                      problem ? problem->error.text() : "cancelled")});
    }
    return replay.offsetsOf(group);
}

}  // namespace brokerscope
