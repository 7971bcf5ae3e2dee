#include "core/workbench/topics/topic_scan.h"

#include "core/records/batch_crc.h"
#include "core/storage/files/log_file_name.h"
#include "core/storage/layouts/group_key.h"

#include <algorithm>
#include <filesystem>
#include <numeric>

namespace brokerscope {
namespace {

// Leaves, of the rows from `firstRow` on and their texts, only those with the given ascending numbers.
void retainRows(TopicPiece& chunk, std::uint32_t firstRow, std::size_t firstText,
                const std::vector<std::uint32_t>& numbers) {
    std::string texts;
    std::size_t end = firstRow;
    for (const std::uint32_t number : numbers) {
        TopicRow row = chunk.rows[number];
        for (PieceText* text : {&row.about, &row.says, &row.group, &row.member, &row.info}) {
            const std::size_t start = firstText + texts.size();
            texts += chunk.text(*text);
            text->at = static_cast<std::uint32_t>(start);
        }
        chunk.rows[end++] = row;
    }
    chunk.rows.resize(end);
    chunk.texts.resize(firstText);
    chunk.texts += texts;
}

}  // namespace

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
    return m_scan.group && !isKeyOfGroup(record.key.bytes, *m_scan.group);
}

std::vector<std::uint32_t> TopicScanner::matchesOf(const TopicPiece& chunk, const TopicBatch& batch) {
    const bool endsMatchedTransaction = batch.isControl && m_transactions.erase(batch.transaction) > 0;
    if (!endsMatchedTransaction) {
        if (batch.rows == 0 || (batch.isControl && (m_scan.group || batch.lastOffset < m_scan.firstOffset))) {
            return {};
        }
        if (m_scan.findRows) {
            return m_scan.findRows(chunk, batch.firstRow);
        }
    }
    std::vector<std::uint32_t> all(batch.rows);
    std::iota(all.begin(), all.end(), batch.firstRow);
    return all;
}

void TopicScanner::narrowLastBatch(TopicPiece& chunk, std::size_t firstText, ByteView bytes) {
    TopicBatch& batch = chunk.batches.back();
    const std::vector<std::uint32_t> matches = matchesOf(chunk, batch);
    if (matches.size() != batch.rows) {
        retainRows(chunk, batch.firstRow, firstText, matches);
        batch.rows = static_cast<std::uint32_t>(matches.size());
    }
    if (batch.place.bytes != nullptr) {
        chunk.bytes -= batch.size;
    }
    if (matches.empty() && !batch.isFaulty) {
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
