#include "core/workbench/sources/latest_records.h"

#include "core/records/batch_crc.h"
#include "core/records/control_record.h"

#include <algorithm>

namespace brokerscope {
namespace {

// Memory besides their own bytes: the hash table or the slot, the allocator's share, and what yield() needs.
constexpr std::uint64_t kBytesPerKey = 56;
constexpr std::uint64_t kBytesPerBatch = 192;
constexpr std::size_t kKeyBlockBytes = 16'384;

BatchEntry firstEntryOf(ByteView bytes) {
    BatchEntry entry;
    BatchIterator(bytes).next(entry);
    return entry;
}

}  // namespace

void LatestRecords::add(const TopicChunk& chunk) {
    AbortedBatches aborted(chunk);
    BatchIterator entries(chunk.records);
    for (BatchEntry entry; !m_shared.isFull() && entries.next(entry);) {
        addEntry(chunk, entry, aborted.contains(entry));
    }
}

void LatestRecords::addEntry(const TopicChunk& chunk, const BatchEntry& entry, bool isAborted) {
    if (entry.kind == EntryKind::Message) {
        apply(store(entry, chunk.place.origin), chunk.wanted());
        return;
    }
    if (entry.kind != EntryKind::Batch) {
        m_shared.counts.damagedBatches += entry.kind == EntryKind::Partial ? 0 : 1;
        return;
    }
    const BatchHeader header = BatchHeader::read(entry.bytes);
    if (header.lastOffset() < chunk.firstOffset) {
        return;
    }
    // A marker may be among the offsets that were not captured, so the next one need not end the same transaction.
    if (std::exchange(m_nextOffset, header.nextOffset()) < header.baseOffset &&
        chunk.place.origin != BatchOrigin::Log) {
        finish();
    }
    if (header.baseOffset >= chunk.endOffset && !header.isControl()) {
        return;
    }
    if (header.isControl()) {
        addMarker(entry, chunk.place.origin, header.producerId);
    } else if (isAborted) {
        m_shared.counts.aborted += wantedRecordCount(chunk.wanted(), header);
    } else if (header.isTransactional()) {
        m_open[header.producerId].push_back({store(entry, chunk.place.origin), chunk.wanted(), chunk.isCommitted});
    } else {
        apply(store(entry, chunk.place.origin), chunk.wanted());
    }
}

void LatestRecords::addMarker(const BatchEntry& entry, BatchOrigin origin, std::int64_t producerId) {
    const auto control = firstControlRecord(m_shared.reader, entry);
    if (!m_open.contains(producerId) || (control && !control->isMarker())) {
        return;
    }
    const std::vector<Undecided> batches = std::move(m_open.extract(producerId).mapped());
    if (!control) {
        ++m_shared.counts.damagedBatches;
        leaveUndecided(batches);
        return;
    }
    // Rows need the marker, to show that their transaction was committed.
    const Slot marker = store(entry, origin);
    for (const Undecided& batch : batches) {
        if (control->type == ControlRecord::kAbort) {
            m_shared.counts.aborted += drop(batch);
        } else {
            m_batches[batch.batch].marker = marker;
            ++m_batches[marker].users;
            apply(batch.batch, batch.wanted);
        }
    }
    release(marker);
}

void LatestRecords::finish() {
    for (const auto& [producerId, batches] : std::exchange(m_open, {})) {
        leaveUndecided(batches);
    }
}

void LatestRecords::leaveUndecided(const std::vector<Undecided>& batches) {
    for (const Undecided& batch : batches) {
        if (batch.isCommitted) {
            apply(batch.batch, batch.wanted);
        } else {
            m_shared.counts.pending += drop(batch);
        }
    }
}

// Returns the number of its records.
std::uint64_t LatestRecords::drop(const Undecided& batch) {
    const BatchHeader header = BatchHeader::read(*m_batches[batch.batch].bytes);
    release(batch.batch);
    return wantedRecordCount(batch.wanted, header);
}

void LatestRecords::apply(Slot slot, const WantedRows& wanted) {
    const BatchEntry entry = firstEntryOf(*m_batches[slot].bytes);
    RecordReader& reader = m_shared.reader;
    const bool isOpen = reader.open(entry);
    while (!m_shared.isFull() && reader.next()) {
        if (const RecordView& record = reader.record(); !record.isBroken && wanted.contains(record)) {
            applyRecord(slot, record);
        }
    }
    const auto crc = checkCrc(entry);
    const auto isError = [](const Diagnostic& diagnostic) { return diagnostic.severity == Severity::Error; };
    if (std::ranges::any_of(reader.takeRemarks(), isError) || !isOpen || (crc && !crc->isGood())) {
        ++m_shared.counts.damagedBatches;  // it stays, so that its reader says what is wrong
    } else {
        release(slot);
    }
}

void LatestRecords::applyRecord(Slot slot, const RecordView& record) {
    LatestCounts& counts = m_shared.counts;
    if (record.key.isNull) {
        ++counts.withoutKey;
        return;
    }
    const Position position{record.offset, record.value.isNull ? kNoSlot : slot};
    const QByteArrayView key(record.key.bytes.data(), std::ssize(record.key.bytes));
    const auto known = m_keys.find(key);
    if (known == m_keys.end()) {
        m_keys.insert(storeKey(key), position);
    } else {
        ++counts.superseded;
        // A transaction is applied at its marker, when a later record may have the key already.
        if (known->offset >= record.offset) {
            return;
        }
        const Slot before = std::exchange(*known, position).batch;
        --(before == kNoSlot ? counts.tombstones : counts.latest);
        release(before);
    }
    ++(record.value.isNull ? counts.tombstones : counts.latest);
    m_batches[slot].users += record.value.isNull ? 0 : 1;
}

QByteArrayView LatestRecords::storeKey(QByteArrayView key) {
    const auto size = static_cast<std::size_t>(key.size());
    if (m_keyBlocks.empty() || m_keyBlocks.back().capacity() - m_keyBlocks.back().size() < size) {
        m_keyBlocks.emplace_back().reserve(std::max(size, kKeyBlockBytes));
        m_shared.addBytes(m_keyBlocks.back().capacity());
    }
    m_shared.addBytes(kBytesPerKey);
    std::string& block = m_keyBlocks.back();
    block.append(key.begin(), key.end());
    return QByteArrayView(block).last(key.size());
}

// With one user, the caller.
LatestRecords::Slot LatestRecords::store(const BatchEntry& entry, BatchOrigin origin) {
    if (m_free.empty()) {
        m_free.push_back(static_cast<Slot>(m_batches.size()));
        m_batches.emplace_back();
        m_shared.addBytes(kBytesPerBatch);
    }
    const Slot slot = m_free.back();
    m_free.pop_back();
    auto bytes = std::make_shared<const ByteBuffer>(entry.bytes.begin(), entry.bytes.end());
    m_batches[slot] = {std::move(bytes), entry.offset, 1, kNoSlot, origin};
    m_shared.addBytes(entry.bytes.size());
    return slot;
}

void LatestRecords::release(Slot slot) {
    while (slot != kNoSlot && --m_batches[slot].users == 0) {
        Batch& batch = m_batches[slot];
        m_shared.bytes -= batch.bytes->size();
        batch.bytes.reset();
        m_free.push_back(std::exchange(slot, batch.marker));
    }
}

bool LatestRecords::yield(TopicChunk chunk, const std::function<bool(const TopicChunk&)>& take,
                          const CancelToken& cancel) {
    std::vector<std::vector<std::int64_t>> offsets(m_batches.size());
    std::vector<Slot> order;
    for (Slot slot = 0; slot < m_batches.size(); ++slot) {
        if (m_batches[slot].bytes != nullptr) {
            offsets[slot].reserve(m_batches[slot].users);
            order.push_back(slot);
        }
    }
    for (const Position& position : std::exchange(m_keys, {})) {
        if (cancel.isCancelled()) {
            return false;
        }
        if (position.batch != kNoSlot) {
            offsets[position.batch].push_back(position.offset);
        }
    }
    m_keyBlocks.clear();
    std::ranges::sort(order, {}, [this](Slot slot) { return m_batches[slot].offset; });
    return std::ranges::all_of(order, [&](Slot slot) {
        std::ranges::sort(offsets[slot]);
        chunk.selected = std::make_shared<const std::vector<std::int64_t>>(std::move(offsets[slot]));
        chunk.answer = std::move(m_batches[slot].bytes);
        chunk.records = *chunk.answer;
        chunk.place = {chunk.answer, nullptr, 0, m_batches[slot].origin};
        return !cancel.isCancelled() && take(chunk);
    });
}

}  // namespace brokerscope
