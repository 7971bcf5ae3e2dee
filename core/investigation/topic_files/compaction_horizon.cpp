#include "core/investigation/topic_files/compaction_horizon.h"

#include "core/records/batch_header.h"

#include <algorithm>

namespace brokerscope {

CompactionHorizon::CompactionHorizon(std::int32_t partition, const Limits& limits)
    : m_partition(partition), m_records(limits) {}

void CompactionHorizon::take(const BatchEntry& entry) {
    if (entry.kind == EntryKind::Batch && m_exactFrom) {
        const BatchHeader header = BatchHeader::read(entry.bytes);
        const bool isComplete = header.recordsCount > 0 && header.recordsCount - 1 == header.lastOffsetDelta;
        if (isComplete && header.baseOffset > m_last.offset && header.baseOffset - 1 == m_last.offset) {
            m_last = {std::max(m_last.offset, header.lastOffset()), std::max(m_last.timeMs, header.maxTimestamp)};
            return;
        }
    }
    for (const bool isOpen = m_records.open(entry); isOpen && m_records.next();) {
        const RecordView& record = m_records.record();
        if (record.offset <= m_last.offset) {
            continue;
        }
        const Position before = m_last;
        advanceTo(record.offset, record.timestamp);
        const bool hasKey = !record.key.isNull && !BatchContext::of(m_records.header()).isControl;
        if (!m_exactFrom && hasKey &&
            !m_keyHashes.insert(std::hash<std::string_view>()(asText(record.key.bytes))).second) {
            // Records that are missing directly before it may be as late as it is.
            m_exactFrom = record.offset - 1 == before.offset ? before : m_last;
            m_keyHashes = {};
        }
    }
    m_records.takeRemarks();
}

void CompactionHorizon::advanceTo(std::int64_t offset, std::int64_t timeMs) {
    if (offset - 1 > m_last.offset) {
        m_beforeFirstGap = m_beforeFirstGap.value_or(m_last);
        m_lastMissing = offset - 1;
        m_exactFrom.reset();
    }
    m_last = {offset, std::max(m_last.timeMs, timeMs)};
}

std::optional<MissingRecords> CompactionHorizon::thinnedAt(const StateMoment& moment) const {
    if (!m_beforeFirstGap || moment.offset <= m_beforeFirstGap->offset || moment.timeMs < m_beforeFirstGap->timeMs) {
        return std::nullopt;
    }
    const Position exact = m_exactFrom.value_or(m_last);
    if (moment.offset >= exact.offset && moment.timeMs >= exact.timeMs) {
        return std::nullopt;
    }
    return MissingRecords{m_partition, m_beforeFirstGap->offset + 1, m_lastMissing};
}

void CompactionHorizon::addDoubts(StateObject& object, const StateMoment& moment) const {
    const auto removed = thinnedAt(moment);
    if (!removed || object.id.kind != StateObjectKind::Group) {
        return;
    }
    // A classic group has all its members in one record.
    const bool hasAllMembers = std::ranges::count(object.facts, FactPath{"generationId"}, &StateFact::path) > 0;
    const RecordPlace first{m_partition, removed->first, -1};
    if (!hasAllMembers) {
        object.doubtful.push_back({"members", first, removed->last, DoubtfulFact::Reason::Compacted});
    }
    object.doubtful.push_back({"offsets", first, removed->last, DoubtfulFact::Reason::Compacted});
}

}  // namespace brokerscope
