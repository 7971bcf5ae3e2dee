#include "core/groups/sources/record_clocks.h"

#include "core/records/batch_header.h"
#include "core/records/batch_iterator.h"

#include <algorithm>
#include <optional>

namespace brokerscope {
namespace {

// What two clocks that are kept right may differ by.
constexpr std::int64_t kSameClockMs = 100;
// A follower asks again at once, and brokers hold a Fetch for less: who was answered later had paused.
constexpr std::int64_t kNextAnswerMs = 1'000;
// Foreign numbers must not overflow.
constexpr std::int64_t kLastBelievableMs = std::int64_t{1} << 50;

bool isBelievable(std::int64_t timeMs) {
    return timeMs > 0 && timeMs < kLastBelievableMs;
}

// Of a record that seems to have taken so long: none where it may have.
std::int64_t shiftOf(std::int64_t tookMs) {
    return tookMs >= -kSameClockMs && tookMs <= RecordClocks::kReplicatedWithinMs ? 0 : tookMs;
}

std::optional<BatchHeader> lastBatchOf(ByteView set) {
    std::optional<BatchHeader> last;
    BatchIterator batches(set);
    for (BatchEntry entry; batches.next(entry);) {
        if (entry.kind == EntryKind::Batch && entry.bytes.size() >= BatchHeader::kSize) {
            last = BatchHeader::read(entry.bytes);
        }
    }
    return last;
}

}  // namespace

void RecordClocks::arrived(std::int32_t partition, ByteView set, std::int64_t answeredMs) {
    const auto batch = lastBatchOf(set);
    if (!batch || !isBelievable(batch->maxTimestamp) || !isBelievable(answeredMs)) {
        return;
    }
    Partition& known = m_partitions[partition];
    const std::int64_t writtenMs = batch->maxTimestamp + known.shiftMs;
    const bool isNew = known.end >= 0 && batch->baseOffset >= known.end;
    if (writtenMs > answeredMs + kSameClockMs) {
        known.shiftMs = shiftOf(answeredMs - batch->maxTimestamp);
        known.floorMs = known.placedMs;
    } else if (isNew && writtenMs < known.askedMs - kReplicatedWithinMs) {
        known.shiftMs = shiftOf(std::min(answeredMs, known.answeredMs + kNextAnswerMs) - batch->maxTimestamp);
    }
}

void RecordClocks::endsAt(std::int32_t partition, std::int64_t highWatermark, std::int64_t askedMs,
                          std::int64_t answeredMs) {
    if (highWatermark >= 0 && isBelievable(askedMs) && isBelievable(answeredMs)) {
        Partition& known = m_partitions[partition];
        known.end = highWatermark;
        known.askedMs = askedMs;
        known.answeredMs = answeredMs;
    }
}

void RecordClocks::place(std::int32_t partition, std::span<GroupEvent> events) {
    const auto found = m_partitions.find(partition);
    if (found == m_partitions.end()) {
        return;
    }
    Partition& known = found->second;
    for (GroupEvent& event : events) {
        if (!isBelievable(event.timeMs)) {
            continue;
        }
        const std::int64_t timeMs = std::max(event.timeMs + known.shiftMs, known.floorMs);
        if (isBelievable(event.earliestMs)) {
            event.earliestMs += timeMs - event.timeMs;
        }
        event.timeMs = timeMs;
        event.clockBehindMs = known.shiftMs;
        known.placedMs = std::max(known.placedMs, timeMs);
    }
}

}  // namespace brokerscope
