#include "core/workbench/topics/topic_scan.h"

#include "core/records/batch_crc.h"
#include "core/storage/files/log_file_name.h"
#include "core/storage/layouts/group_key.h"
#include "core/workbench/topics/pending_row.h"

#include <filesystem>

namespace brokerscope {

const TopicSegment* TopicScanner::segmentOf(std::int32_t partition, const BatchEntry& entry, const BatchPlace& place) {
    if (place.path == nullptr || place.origin != BatchOrigin::Log) {
        return nullptr;
    }
    if (m_segment.path != *place.path) {
        const auto name = readLogFileName(std::filesystem::path(*place.path).filename().string());
        m_segment = {partition, *place.path, 0, name.offset.value_or(entry.offset), place.checkpoint >= 0};
    }
    return &m_segment;
}

bool TopicScanner::takeEntry(std::int32_t partition, const BatchEntry& entry, const BatchPlace& place,
                             const WantedRows& wanted) {
    if (!m_scan.takeEntry || m_hasEnded) {
        return true;
    }
    TopicEntry taken{partition, entry, wanted.first, wanted.end, place.checkpoint};
    taken.segment = segmentOf(partition, entry, place);
    if (!m_scan.buildsRows) {
        const auto crc = checkCrc(entry);
        taken.isDamaged = crc && !crc->isGood();
    }
    m_hasEnded = !m_scan.takeEntry(taken);
    return !taken.isDamaged;
}

bool TopicScanner::skips(const RecordView& record, bool isControl) const {
    if (isControl) {
        return false;
    }
    if (m_scan.firstOffset > 0 && record.offset < m_scan.firstOffset) {
        return true;
    }
    return m_scan.group && groupOfKey(record.key.bytes) != *m_scan.group;
}

bool TopicScanner::admits(PendingRow& row) {
    if (const TopicBatch& batch = row.batch(); batch.isControl) {
        if (m_transactions.erase(batch.transaction) > 0) {
            return true;
        }
        if (m_scan.group || (m_scan.firstOffset > 0 && batch.lastOffset < m_scan.firstOffset)) {
            return false;
        }
    }
    return !m_scan.matches || m_scan.matches(row, m_tally);
}

void TopicScanner::noteUnread(const TopicBatch& batch, std::uint64_t count,
                              const std::vector<Diagnostic>& diagnostics) {
    if (!m_scan.matches || count <= batch.records) {
        return;
    }
    std::string reason = "its batch cannot be read";
    if (!diagnostics.empty()) {
        reason += ": " + diagnostics.front().text();
    }
    m_tally.addUnknown(count - batch.records, {batch.partition, batch.baseOffset}, reason);
}

void TopicScanner::finishLastBatch(TopicPiece& chunk, ByteView bytes) {
    TopicBatch& batch = chunk.batches.back();
    if (batch.place.bytes != nullptr) {
        chunk.bytes -= batch.size;
    }
    if (batch.rows == 0 && !batch.isFaulty) {
        if (batch.isControl && !chunk.decided.empty() && chunk.decided.back().number == batch.transaction) {
            chunk.decided.pop_back();
        }
        chunk.batches.pop_back();
        return;
    }
    if (batch.transaction != 0 && !batch.isControl) {
        m_transactions.insert(batch.transaction);
    }
    // Also from a file, so that nobody takes the batches between two matches for missing segments.
    batch.place.bytes = std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end());
    batch.place.path = nullptr;
    batch.place.position = 0;
    chunk.bytes += batch.size;
}

}  // namespace brokerscope
