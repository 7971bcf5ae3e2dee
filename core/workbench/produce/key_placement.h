#pragma once

#include "core/base/cancel_token.h"
#include "core/base/limits.h"
#include "core/records/writing/partitioner.h"
#include "core/workbench/topics/topic_piece.h"

#include <deque>
#include <unordered_map>

namespace brokerscope {

// Which partitioner put a topic's keys where they are. Not thread safe.
class KeyPlacement {
public:
    static constexpr std::size_t kMaxRecords = 100'000;

    // `partitions`: of the topic; 0: not known, so that only keys in several partitions are found.
    explicit KeyPlacement(std::int32_t partitions) : m_partitions(partitions) {}

    void add(ByteView key, std::int32_t partition);
    // The latest kMaxRecords with a key. Blocks.
    void addRecords(const std::deque<SharedTopicPiece>& chunks, const Limits& limits, const CancelToken& cancel);

    bool hasSplitKeys() const { return m_splitKeys > 0; }
    // `fallback` if it fits all keys or there are none, else the first that fits them all. Nothing: none fits.
    std::optional<Partitioner> partitioner(Partitioner fallback = Partitioner::Java) const;
    std::string text() const;  // sentences; empty: there is nothing to say

private:
    std::string fitText() const;

    std::int32_t m_partitions;
    std::unordered_map<std::size_t, std::vector<std::int32_t>> m_places;  // by the hash of the key
    std::uint64_t m_placeCount = 0;
    std::array<std::uint64_t, kPartitioners.size()> m_fitting{};  // places
    std::uint64_t m_splitKeys = 0;
    std::string m_example;  // of those
    bool m_isLimited = false;
};

}  // namespace brokerscope
