#pragma once

#include "core/base/cancel_token.h"
#include "core/workbench/topics/topic_source.h"

#include <QByteArrayView>
#include <QHash>

#include <algorithm>
#include <deque>
#include <map>
#include <vector>

namespace brokerscope {

// Finds the last committed record of each key in one partition. It stores every key, and a copy of each batch that has
// such a record, as it was written. Not thread safe.
class LatestRecords {
public:
    // What the partitions of one reading have in common.
    struct Shared {
        explicit Shared(const Limits& limits) : reader(limits), maxBytes(limits.state) {}
        void addBytes(std::uint64_t count) {
            bytes += count;
            peakBytes = std::max(peakBytes, bytes);
        }
        // It stays full, because records were left out from then on.
        bool isFull() const { return peakBytes > maxBytes; }

        RecordReader reader;
        std::uint64_t maxBytes;
        std::uint64_t bytes = 0;  // that are stored
        std::uint64_t peakBytes = 0;
        LatestCounts counts;
    };

    explicit LatestRecords(Shared& shared) : m_shared(shared) {}

    // Once `shared` is full, the rest is not added.
    void add(const TopicChunk& chunk);
    // After the last chunk: decides what has no marker.
    void finish();
    // Gives the batches away in the order of their offsets, each as a chunk like `chunk` that selects its latest
    // records. Commit markers and damaged batches may select none. False: it was cancelled, or `take` returned false.
    bool yield(TopicChunk chunk, const std::function<bool(const TopicChunk&)>& take, const CancelToken& cancel);

private:
    using Slot = std::uint32_t;  // in m_batches
    static constexpr Slot kNoSlot = std::numeric_limits<Slot>::max();

    struct Batch {
        std::shared_ptr<const ByteBuffer> bytes;  // null: the slot is free
        std::int64_t offset = 0;
        std::uint32_t users = 0;  // keys, the batches of a marker, and one while it is undecided or if it is damaged
        Slot marker = kNoSlot;
        BatchOrigin origin = BatchOrigin::Log;
    };
    struct Position {
        std::int64_t offset = 0;
        Slot batch = kNoSlot;  // none for a tombstone
    };
    struct Undecided {
        Slot batch = kNoSlot;
        WantedRows wanted;
        bool isCommitted = false;  // a read_committed fetch brought it
    };

    void addEntry(const TopicChunk& chunk, const BatchEntry& entry, bool isAborted);
    void addMarker(const BatchEntry& entry, BatchOrigin origin, std::int64_t producerId);
    void leaveUndecided(const std::vector<Undecided>& batches);
    std::uint64_t drop(const Undecided& batch);
    void apply(Slot slot, const WantedRows& wanted);
    void applyRecord(Slot slot, const RecordView& record);
    Slot store(const BatchEntry& entry, BatchOrigin origin);
    void release(Slot slot);
    QByteArrayView storeKey(QByteArrayView key);

    Shared& m_shared;
    QHash<QByteArrayView, Position> m_keys;
    std::deque<std::string> m_keyBlocks;  // hold the bytes of m_keys, and never grow beyond their capacity
    std::deque<Batch> m_batches;
    std::vector<Slot> m_free;
    std::map<std::int64_t, std::vector<Undecided>> m_open;  // by producer id
    std::int64_t m_nextOffset = 0;
};

}  // namespace brokerscope
