#include "core/workbench/produce/key_placement.h"

#include "core/workbench/topics/record_preview.h"
#include "core/workbench/topics/topic_record_cursor.h"

#include <algorithm>
#include <cmath>
#include <fmt/ranges.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxExampleKeyBytes = 40;
constexpr double kMaxChanceOfFit = 0.01;

}  // namespace

void KeyPlacement::add(ByteView key, std::int32_t partition) {
    if (key.empty()) {
        return;
    }
    std::vector<std::int32_t>& places = m_places[std::hash<std::string_view>()(asText(key))];
    if (std::ranges::count(places, partition) > 0) {
        return;
    }
    places.push_back(partition);
    ++m_placeCount;
    if (places.size() == 2 && ++m_splitKeys == 1) {
        const auto [first, second] = std::ranges::minmax(places);
        m_example =
            fmt::format("\"{}\" is in {} and {}", recordPreview({key, false}, kMaxExampleKeyBytes), first, second);
    }
    for (std::size_t at = 0; at < kPartitioners.size() && m_partitions > 0; ++at) {
        m_fitting.at(at) += keyPartition(kPartitioners.at(at).partitioner, key, m_partitions) == partition ? 1 : 0;
    }
}

void KeyPlacement::addRecords(const std::deque<SharedTopicPiece>& chunks, const Limits& limits,
                              const CancelToken& cancel) {
    TopicRecordCursor cursor(limits);
    std::size_t records = 0;
    for (auto chunk = chunks.rbegin(); chunk != chunks.rend() && !cancel.isCancelled(); ++chunk) {
        for (const TopicRow& row : (*chunk)->rows) {
            const TopicBatch& batch = (*chunk)->batchOf(row);
            if (row.keySize <= 0 || batch.isControl || batch.isFaulty) {
                continue;
            }
            if (++records > kMaxRecords) {
                m_isLimited = true;
                return;
            }
            if (const RecordView* record = cursor.record(**chunk, row); record != nullptr && record->large == nullptr) {
                add(record->key.bytes, batch.partition);
            }
        }
    }
}

std::optional<Partitioner> KeyPlacement::partitioner(Partitioner fallback) const {
    if (m_fitting.at(std::to_underlying(fallback)) == m_placeCount) {
        return fallback;
    }
    for (std::size_t at = 0; at < kPartitioners.size(); ++at) {
        if (m_fitting.at(at) == m_placeCount) {
            return kPartitioners.at(at).partitioner;
        }
    }
    return std::nullopt;
}

std::string KeyPlacement::fitText() const {
    std::vector<std::string_view> fitting;
    std::vector<std::string> shares;
    for (std::size_t at = 0; at < kPartitioners.size(); ++at) {
        if (m_fitting.at(at) == m_placeCount) {
            fitting.push_back(kPartitioners.at(at).client);
        }
        shares.push_back(fmt::format("{} {} %", kPartitioners.at(at).client, 100 * m_fitting.at(at) / m_placeCount));
    }
    if (fitting.empty()) {
        return fmt::format("No default partitioner fits all keys ({}).", fmt::join(shares, ", "));
    }
    const bool mayBeChance = std::pow(m_partitions, -static_cast<double>(m_placeCount)) > kMaxChanceOfFit;
    return fmt::format("The keys fit the partitioner of {} ({} checked{}).", fmt::join(fitting, " and "), m_placeCount,
                       mayBeChance ? ", so that may be chance" : "");
}

std::string KeyPlacement::text() const {
    std::vector<std::string> sentences;
    if (hasSplitKeys()) {
        sentences.push_back(fmt::format("Keys in several partitions: {} of {}, so their records have no order; {}. "
                                        "Producers may differ in their partitioner, or partitions were added.",
                                        m_splitKeys, m_places.size(), m_example));
    }
    if (m_placeCount > 0 && m_partitions > 1) {
        sentences.push_back(fitText());
    }
    if (m_isLimited && !sentences.empty()) {
        sentences.push_back(fmt::format("Only {} records were checked.", kMaxRecords));
    }
    return fmt::format("{}", fmt::join(sentences, " "));
}

}  // namespace brokerscope
