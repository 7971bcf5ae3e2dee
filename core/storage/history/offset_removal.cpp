#include "core/storage/history/offset_removal.h"

#include "core/storage/consumer_offsets/fact_slot.h"

#include <algorithm>

namespace brokerscope {
namespace {

// The records of one request may have several timestamps.
constexpr std::int64_t kMaxRemovalSpreadMs = 1000;
// A coordinator schedules the next check only when the last one has ended.
constexpr std::int64_t kMaxExpiryDelayMs = 60'000;

// The operation may have deleted the group's own record too.
const ClassicGroupFact* classicFactBefore(const GroupOperation& operation) {
    for (const GroupStateChange& change : operation.changes) {
        if (const auto* fact = std::get_if<std::shared_ptr<const ClassicGroupFact>>(&change.before)) {
            return fact->get();
        }
    }
    return operation.group->classic.get();
}

// -1: unknown.
std::int64_t retentionStartMs(const CommittedOffset* commit, const ClassicGroupFact* classic) {
    if (commit == nullptr || commit->expireTimestampMs >= 0 || (classic != nullptr && classic->cut != nullptr)) {
        return -1;
    }
    const bool isEmptyClassic = classic != nullptr && classic->members.empty() && !classic->protocolType.empty();
    return isEmptyClassic && classic->stateTimestampMs >= 0 ? classic->stateTimestampMs : commit->commitTimestampMs;
}

bool isOffsetTombstone(const GroupStateChange& change) {
    return change.isTombstone && isOffsetCommit(change.key.type);
}

}  // namespace

void trackOffsetRemoval(std::optional<OffsetRemoval>& latest, const GroupOperation& operation) {
    const auto first = std::ranges::find_if(operation.changes, isOffsetTombstone);
    if (first == operation.changes.end()) {
        return;
    }
    const std::int64_t timestampMs = std::max<std::int64_t>(operation.timestampMs, -1);
    if (!latest || timestampMs < latest->timestampMs || timestampMs - kMaxRemovalSpreadMs > latest->timestampMs) {
        latest = OffsetRemoval{operation.group->id, first->record, timestampMs};
    }
    const ClassicGroupFact* classic = classicFactBefore(operation);
    latest->hadMembers =
        latest->hadMembers || !operation.group->members.empty() || (classic != nullptr && !classic->members.empty());
    for (const GroupStateChange& change : operation.changes) {
        if (!isOffsetTombstone(change)) {
            continue;
        }
        ++latest->partitions;
        const std::int64_t startMs = retentionStartMs(change.commitBefore, classic);
        if (startMs < 0 || timestampMs < 0) {
            latest->hasUnknownAge = true;
            continue;
        }
        const std::int64_t ageMs = std::max<std::int64_t>(timestampMs - startMs, 0);
        latest->minAgeMs = latest->minAgeMs < 0 ? ageMs : std::min(latest->minAgeMs, ageMs);
        latest->maxAgeMs = std::max(latest->maxAgeMs, ageMs);
    }
}

OffsetRemoval judgedRemoval(OffsetRemoval removal, const std::optional<OffsetsRetention>& retention) {
    if (!retention) {
        return removal;
    }
    removal.retentionMs = retention->retentionMs;
    if (removal.minAgeMs >= 0 && removal.minAgeMs < retention->retentionMs) {
        removal.cause = RemovalCause::Deleted;
    } else if (!removal.hasUnknownAge && !removal.hadMembers &&
               removal.maxAgeMs - retention->retentionMs - kMaxExpiryDelayMs <= retention->checkIntervalMs) {
        removal.cause = RemovalCause::Expired;
    }
    return removal;
}

}  // namespace brokerscope
