#include "core/investigation/delivery/partition_ledger.h"

#include "core/investigation/findings/finding_tallies.h"
#include <algorithm>

namespace brokerscope {
namespace {

using BatchFate = BatchVerdict::Fate;
using BatchOutcome = BatchAttempt::Outcome;

// In place of an offset.
constexpr std::int64_t kNotWritten = -1;
constexpr std::int64_t kPlaceUnknown = -2;

constexpr std::size_t kMaxAttemptsPerRecord = 16;
constexpr std::size_t kMaxLedgerPeers = 64;  // consumers, connections and failed sequences, each
constexpr std::size_t kRecentBatches = 8;
constexpr std::size_t kMaxSearchedBatches = 1'000;
constexpr std::int64_t kMinRequestTimeoutMs = 1'000;

// Among the latest `max` batches, the latest first; null: none.
template <typename Predicate>
SharedBatch findLatestBatch(const std::map<std::int64_t, SharedBatch>& written, std::size_t max, Predicate matches) {
    for (auto one = written.rbegin(); one != written.rend() && max > 0; ++one, --max) {
        if (matches(*one->second)) {
            return one->second;
        }
    }
    return nullptr;
}

// The first entry that may have `offset` or a later one.
template <typename Batches, typename Count>
auto firstReaching(Batches& batches, std::int64_t offset, Count countOf) {
    const auto next = batches.lower_bound(offset);
    const bool reaches = next != batches.begin() && std::prev(next)->first + countOf(std::prev(next)->second) > offset;
    return reaches ? std::prev(next) : next;
}

std::int32_t countOfWritten(const SharedBatch& batch) {
    return batch->sequence.count;
}

// Without its content, only its count can tell.
bool hasOtherRecords(const FetchedBatch& fetched, const BatchAttempt& batch) {
    return fetched.contentHash ? fetched.contentHash != batch.contentHash : fetched.count != batch.sequence.count;
}

BatchFate fateOfReplaced(const BatchAttempt& written, const Uuid& topicId) {
    const bool isSameLog = topicId != Uuid() && topicId == written.topicId;
    return isSameLog && !written.isAltered ? BatchFate::Overwritten : BatchFate::MayBeOverwritten;
}

}  // namespace

PartitionLedger::Added PartitionLedger::addProduced(const SharedBatch& batch, const BatchContent& content) {
    Added added;
    m_latest = batch;
    batch->ledger = this;
    if (batch->outcome != BatchOutcome::Acknowledged) {
        const SharedBatch before = findLatestBatch(m_written, kMaxSearchedBatches, [&batch](const BatchAttempt& one) {
            return one.doneMs < batch->sentMs || (one.connection == batch->connection && one.order() < batch->order());
        });
        batch->earliestOffset = before != nullptr ? before->offset + before->sequence.count : 0;
    }
    if (batch->isIdempotent()) {
        checkSequence(batch);
    }
    if (batch->offset >= 0) {
        addWritten(batch, added);
        if (!added.isRepeatedAck && !m_suspects.contains(batch->serial)) {
            checkRepetition(batch, content);
        }
    }
    followRecords(batch, content, added);
    if (added.retried != nullptr) {
        Claims claimed;
        added.isHarmless = added.retried->ledger->placeOf(*added.retried, claimed) == kNotWritten;
    }
    return added;
}

void PartitionLedger::suspect(BatchVerdict verdict) {
    verdict.records = static_cast<std::uint64_t>(verdict.batch->sequence.count);
    const std::uint64_t serial = verdict.batch->serial;
    m_suspects[serial] = std::move(verdict);
}

void PartitionLedger::checkSequence(const SharedBatch& batch) {
    const SequenceKey& sequence = batch->sequence;
    const auto first = m_failedSequences.lower_bound({sequence.producerId, sequence.epoch, INT32_MIN});
    const auto end = m_failedSequences.upper_bound(sequence);
    const SharedBatch same = m_failedSequences.contains(sequence) ? m_failedSequences.at(sequence) : nullptr;
    const bool isOpen = same != nullptr && same->outcome == BatchOutcome::Unconfirmed;
    if (batch->outcome == BatchOutcome::Acknowledged) {
        if (isOpen && same->contentHash != batch->contentHash && (same->offset < 0 || same->offset == batch->offset)) {
            same->isSequenceTaken = true;
            suspect({same->offset < 0 ? BatchFate::MayBeDiscarded : BatchFate::Discarded, batch, same});
        } else if (same != nullptr && m_suspects.contains(same->serial)) {
            m_suspects.at(same->serial).fate = BatchFate::ExplainedGap;  // it has been filled
        }
        m_failedSequences.erase(first, end);
        return;
    }
    if (isSequenceError(batch->errorCode)) {
        const SharedBatch cause = first != end ? first->second : nullptr;
        const bool isExplained = cause != nullptr || batch->outcome == BatchOutcome::Unconfirmed;
        suspect({isExplained ? BatchFate::ExplainedGap : BatchFate::SequenceGap, batch, cause});
    }
    if (same == nullptr || (!isOpen && batch->outcome == BatchOutcome::Unconfirmed)) {
        boundedEntry(m_failedSequences, sequence, kMaxLedgerPeers) = batch;
    }
    if (const SharedBatch later = batch->hasResponse ? nullptr : earlierRetryOf(*batch);
        later != nullptr && later->hasSequenceOf(*batch) && later->contentHash != batch->contentHash) {
        batch->isSequenceTaken = true;
        suspect({BatchFate::MayBeDiscarded, later, batch});
    }
}

// An equal batch may be a retry after a response that came too late for the client.
void PartitionLedger::checkRepetition(const SharedBatch& batch, const BatchContent& content) {
    // A broker that has forgotten a producer takes its retry for a new batch.
    SequenceKey& last = boundedEntry(m_lastSequences, batch->sequence.producerId, kMaxLedgerPeers);
    const bool isOldSequence = batch->isIdempotent() && batch->sequence <= last;
    last = std::max(last, batch->sequence);
    const auto isCopy = [&batch](const BatchAttempt& one) {
        return one.offset < batch->offset && one.hasSequenceOf(*batch) && one.crc == batch->crc;
    };
    if (const SharedBatch first = isOldSequence ? findLatestBatch(m_written, kMaxSearchedBatches, isCopy) : nullptr) {
        batch->mayHaveCopy = first->mayHaveCopy = true;
        // Each record counts once, however many copies it has.
        if (!m_suspects.contains(first->serial)) {
            suspect({BatchFate::Duplicated, batch, first, first->offset});
        }
        return;
    }
    const SharedBatch late = findLatestBatch(m_written, kRecentBatches, [&batch](const BatchAttempt& one) {
        const bool wasLate = std::min(one.doneMs, batch->sentMs) - one.sentMs >= kMinRequestTimeoutMs;
        return wasLate && one.contentHash == batch->contentHash && (one.crc == batch->crc || batch->mayRestamp) &&
               one.producer == batch->producer && one.outcome == BatchOutcome::Acknowledged;
    });
    if (m_retries.noteAcknowledged(*batch, content) || late != nullptr) {
        batch->mayHaveCopy = true;
        suspect({BatchFate::MayBeDuplicated, batch, late});
    }
    if (late != nullptr) {
        late->mayHaveCopy = true;
    }
}

bool PartitionLedger::isSuspectedLost(const BatchAttempt& batch) const {
    const auto known = m_suspects.find(batch.serial);
    return known != m_suspects.end() && known->second.isLoss();
}

void PartitionLedger::suspectLoss(BatchVerdict verdict) {
    const SharedBatch batch = verdict.batch;
    if (batch->mayHaveCopy && verdict.fate == BatchFate::Overwritten) {
        verdict.fate = BatchFate::MayBeTruncated;
    }
    const bool isKnown = isSuspectedLost(*batch) && m_suspects.at(batch->serial).fate <= verdict.fate;
    if (batch->outcome == BatchOutcome::Acknowledged && !isKnown) {
        m_wasCutBack = m_wasCutBack || verdict.fate != BatchFate::Discarded;
        m_lost.emplace(batch->offset, batch);
        suspect(std::move(verdict));
    }
}

// A broker writes at the end of its log. If others had these offsets, the log was cut back, and all that it had behind
// them is gone too.
void PartitionLedger::checkReplaced(const SharedBatch& batch) {
    const std::int64_t end = batch->offset + batch->sequence.count;
    auto one = firstReaching(m_written, batch->offset, countOfWritten);
    if (one == m_written.end() || one->first >= end) {
        return;
    }
    while (one != m_written.end()) {
        const SharedBatch& known = one->second;
        if (one->first < end || known->doneMs <= batch->sentMs) {
            suspectLoss({fateOfReplaced(*known, batch->isAltered ? Uuid() : batch->topicId), known, batch});
            one = m_written.erase(one);
        } else {
            ++one;
        }
    }
    m_fetched.erase(m_fetched.upper_bound(batch->offset), m_fetched.end());
}

void PartitionLedger::addWritten(const SharedBatch& batch, Added& added) {
    const auto entry = m_written.find(batch->offset);
    const SharedBatch known = entry != m_written.end() ? entry->second : nullptr;
    const bool isSame = known != nullptr && known->contentHash == batch->contentHash;
    if (known != nullptr && !isSame && batch->hasSequenceOf(*known) && batch->brokerHash == known->brokerHash &&
        !isSuspectedLost(*known)) {
        suspectLoss({BatchFate::Discarded, batch, known});
        return;
    }
    if (!isSame) {
        checkReplaced(batch);
    }
    added.isRepeatedAck = isSame && batch->hasSequenceOf(*known) && known->outcome == BatchOutcome::Acknowledged;
    m_written[batch->offset] = batch;
    // Other records that were fetched before may be those of a log that was truncated since.
    if (const auto early = m_fetched.extract(batch->offset)) {
        const FetchedBatch& fetched = early.mapped();
        if ((fetched.isOf(*batch) || m_suspects.contains(batch->serial)) && confirm(batch, fetched)) {
            added.deliveries = fetched.deliveries;
        }
    }
}

void PartitionLedger::addBrokerSide(const BatchAttempt& forwarded) {
    if (m_latest == nullptr || m_latest->crc != forwarded.crc || m_latest->outcome == BatchOutcome::Acknowledged) {
        return;
    }
    const auto known = m_written.find(forwarded.offset);
    const auto open = m_failedSequences.find(forwarded.sequence);
    const bool mayBeDiscarded = open != m_failedSequences.end() && open->second->contentHash != forwarded.contentHash;
    const bool isTaken = known != m_written.end() && known->second->contentHash != forwarded.contentHash;
    if (forwarded.offset >= 0 && !mayBeDiscarded && !isTaken) {
        m_latest->offset = forwarded.offset;
        m_written.try_emplace(forwarded.offset, m_latest);
    } else if (forwarded.outcome == BatchOutcome::Refused) {
        m_latest->outcome = BatchOutcome::Refused;
    }
}

// A request on a connection that hangs ends after its retry. If no batch is clearly that, any that may contain it.
SharedBatch PartitionLedger::earlierRetryOf(const BatchAttempt& failed) const {
    const auto isLater = [&failed](const BatchAttempt& one) {
        return one.sentMs > failed.sentMs && one.mayRetry(failed);
    };
    const SharedBatch exact = findLatestBatch(m_written, kMaxSearchedBatches, [&](const BatchAttempt& one) {
        return isLater(one) && (one.crc == failed.crc || one.hasSequenceOf(failed));
    });
    return exact != nullptr ? exact : findLatestBatch(m_written, kMaxSearchedBatches, isLater);
}

// Several processes may share a client id, so only the record's own connections count.
void PartitionLedger::findOvertaker(RetriedRecord& record) const {
    const BatchAttempt& first = *record.attempts.front().first;
    for (const auto& [attempt, position] : record.attempts) {
        const auto known = m_newest.find(attempt->connection);
        if (known == m_newest.end() || record.isOrderCertain) {
            continue;
        }
        const Newest& newest = known->second;
        if (newest.origin->order() > first.order() && newest.batch->offset < record.attempts.back().first->offset) {
            // What seems to be sent later may be the retry of an attempt that was not seen.
            record.overtaker = newest.batch;
            record.isOrderCertain = newest.timestamp > record.content.timestamp ||
                                    (newest.timestamp == record.content.timestamp &&
                                     newest.origin->connection == first.connection && !m_retries.hasEqualRecords());
        }
    }
}

void PartitionLedger::addAttempt(RetriedRecord& record, const SharedBatch& batch, std::int32_t position, Added& added) {
    const bool wasUnconfirmed =
        !record.attempts.empty() && record.attempts.back().first->outcome == BatchOutcome::Unconfirmed;
    if (wasUnconfirmed) {
        added.retried = record.attempts.back().first;
    }
    for (const auto& attempt : record.attempts) {
        if (batch->outcome == BatchOutcome::Acknowledged && attempt.first->outcome == BatchOutcome::Unconfirmed) {
            ++batch->earlier[attempt.first];
        }
    }
    if (record.attempts.size() == kMaxAttemptsPerRecord) {
        record.isIncomplete = record.isIncomplete || wasUnconfirmed;
        record.attempts.pop_back();
    }
    record.attempts.emplace_back(batch, position);
}

void PartitionLedger::followRecords(const SharedBatch& batch, const BatchContent& content, Added& added) {
    const bool isAcknowledged = batch->outcome == BatchOutcome::Acknowledged;
    const bool isRoutine = isAcknowledged && m_retries.isEmpty();
    const SharedBatch retry = batch->hasResponse ? nullptr : earlierRetryOf(*batch);
    Newest newest{isRoutine ? batch : nullptr, batch, content.records.back().timestamp};
    std::vector<RetriedRecord*> awaiting;
    for (std::int32_t position = 0; !isRoutine && position < std::ssize(content.records); ++position) {
        const BatchContent::Record& one = content.records[static_cast<std::size_t>(position)];
        RetriedRecord* record = m_retries.take(*batch, one);
        const SharedBatch origin = record != nullptr ? record->attempts.front().first : batch;
        if (newest.origin == nullptr || origin->order() >= newest.origin->order()) {
            newest = {origin, batch, record != nullptr ? record->content.timestamp : one.timestamp};
        }
        if (record == nullptr && isAcknowledged) {
            continue;
        }
        if (record == nullptr) {
            record = &m_records.emplace_back(RetriedRecord{one});
        }
        addAttempt(*record, batch, position, added);
        if (retry != nullptr && retry->contentHash == batch->contentHash &&
            (retry->crc == batch->crc || retry->hasSequenceOf(*batch))) {
            record->attempts.emplace_back(retry, position);
        } else if (isAcknowledged) {
            findOvertaker(*record);
        } else {
            record->isIncomplete = record->isIncomplete || (retry != nullptr && !batch->isIdempotent());
            awaiting.push_back(record);
        }
    }
    for (RetriedRecord* record : awaiting) {
        m_retries.await(*record);
    }
    if (isAcknowledged) {
        auto& known = boundedEntry(m_newest, batch->connection, kMaxLedgerPeers);
        if (known.origin == nullptr || newest.origin->order() > known.origin->order()) {
            known = newest;
        }
    }
}

bool PartitionLedger::advanceConsumer(const std::string& consumer, std::int64_t offset) {
    std::int64_t& next = boundedEntry(m_consumers, consumer, kMaxLedgerPeers);
    return offset >= std::exchange(next, std::max(next, offset + 1));
}

bool PartitionLedger::needsContent(const FetchedBatch& fetched) const {
    const auto written = m_written.find(fetched.offset);
    if (written != m_written.end()) {
        return written->second->crc != fetched.crc;
    }
    const bool isAmongWritten = !m_written.empty() && fetched.offset + fetched.count > m_written.begin()->first;
    const auto known = m_fetched.find(fetched.offset);
    return (isAmongWritten || !m_records.empty()) && (known == m_fetched.end() || known->second.crc != fetched.crc);
}

// What the log holds is not lost, whatever was concluded before.
void PartitionLedger::withdrawLoss(const FetchedBatch& fetched) {
    const auto [first, end] = m_lost.equal_range(fetched.offset);
    const auto lost = std::find_if(first, end, [&fetched](const auto& one) { return fetched.isOf(*one.second); });
    const auto written = m_written.find(fetched.offset);
    if (lost == end ||
        (written != m_written.end() && written->second != lost->second && fetched.isOf(*written->second))) {
        return;
    }
    const SharedBatch batch = lost->second;
    m_lost.erase(lost);
    m_suspects.erase(batch->serial);
    if (batch->mayHaveCopy) {
        suspect({BatchFate::MayBeDuplicated, batch});
    }
    if (written != m_written.end() && written->second != batch) {
        suspectLoss({.fate = BatchFate::MayBeOverwritten, .batch = written->second, .fetch = fetched.number});
    }
    m_written[fetched.offset] = batch;
}

// Of the acknowledged batches that share offsets with it, but are not it.
void PartitionLedger::checkOverlapped(const FetchedBatch& fetched) {
    bool isTruncated = false;
    auto one = firstReaching(m_written, fetched.offset, countOfWritten);
    for (; fetched.contentHash && one != m_written.end() && one->first < fetched.offset + fetched.count; ++one) {
        const BatchAttempt& written = *one->second;
        const auto open = m_suspects.find(written.serial);
        if ((one->first == fetched.offset && fetched.isOf(written)) ||
            (open != m_suspects.end() && open->second.fate <= BatchFate::Overwritten)) {
            continue;
        }
        // Some implementations of the broker regroup records.
        const bool isSameRange = one->first == fetched.offset && fetched.count == written.sequence.count;
        const BatchFate fate = fateOfReplaced(written, isSameRange ? fetched.topicId : Uuid());
        suspectLoss({.fate = fate, .batch = one->second, .fetch = fetched.number});
        isTruncated = isTruncated || fate == BatchFate::Overwritten;
    }
    for (std::size_t tried = 0; isTruncated && one != m_written.end() && tried < kMaxSearchedBatches; ++one, ++tried) {
        suspectLoss({.fate = BatchFate::MayBeTruncated, .batch = one->second, .fetch = fetched.number});
    }
}

SharedBatch PartitionLedger::addFetched(const FetchedBatch& fetched) {
    withdrawLoss(fetched);
    checkOverlapped(fetched);
    if (const auto written = m_written.find(fetched.offset); written != m_written.end()) {
        return confirm(written->second, fetched) ? written->second : nullptr;
    }
    if (const auto old = m_fetched.find(fetched.offset); old != m_fetched.end() && old->second.crc != fetched.crc) {
        m_wasCutBack = true;
        m_fetched.erase(old);
    }
    if (const auto [known, isNew] = m_fetched.try_emplace(fetched.offset, fetched);
        !isNew && known->second.deliveries.size() < kMaxLedgerPeers) {
        std::ranges::copy(fetched.deliveries, std::back_inserter(known->second.deliveries));
    }
    if (m_latest == nullptr && m_fetched.size() > kRecentBatches) {
        m_fetched.erase(m_fetched.begin());
    }
    return nullptr;
}

// Whether the log has that batch at its offset. Either way it may settle a suspicion.
bool PartitionLedger::confirm(const SharedBatch& written, const FetchedBatch& fetched) {
    const auto open = m_suspects.find(written->serial);
    if (open != m_suspects.end() && open->second.fate == BatchFate::MayBeDiscarded) {
        BatchVerdict& verdict = open->second;
        if (fetched.isOf(*verdict.other)) {
            verdict.fate = BatchFate::Discarded;
            verdict.fetch = fetched.number;
            verdict.other->offset = fetched.offset;
        } else if (fetched.isOf(*written)) {
            verdict.other->isSequenceTaken = false;
            m_suspects.erase(open);
        }
    }
    return fetched.isOf(*written);
}

// An unconfirmed batch is written if a Fetch shows it, and is not if other batches have all the offsets up to a later
// one.
std::int64_t PartitionLedger::placeOf(const BatchAttempt& batch, Claims& claimed) const {
    if (batch.offset >= 0 || batch.outcome == BatchOutcome::Refused) {
        return std::max(batch.offset, kNotWritten);
    }
    auto fetched = m_fetched.lower_bound(batch.earliestOffset);
    for (std::size_t tried = 0; fetched != m_fetched.end() && tried < kMaxSearchedBatches; ++fetched, ++tried) {
        const bool isSame = fetched->second.crc == batch.crc ||
                            (fetched->second.contentHash == batch.contentHash && !m_retries.hasEqualRecords() &&
                             (batch.earliestOffset > 0 || fetched->second.isAsOldAs(batch)));
        if (isSame && !m_written.contains(fetched->first) && claimed.emplace(batch.partition, fetched->first).second) {
            return fetched->first;
        }
    }
    std::int64_t next = batch.earliestOffset;
    bool hasLater = false;
    for (std::size_t tried = 0; tried < kMaxSearchedBatches && !batch.isSequenceTaken; ++tried) {
        if (const auto written = m_written.find(next); written != m_written.end()) {
            hasLater = hasLater || written->second->order() > batch.order();
            next += written->second->sequence.count;
        } else if (fetched = m_fetched.find(next);
                   fetched != m_fetched.end() &&
                   (hasOtherRecords(fetched->second, batch) || claimed.contains({batch.partition, next}))) {
            next += fetched->second.count;
        } else if (m_written.upper_bound(next) != m_written.end() && !batch.hasResponse) {
            return kPlaceUnknown;  // it may have arrived late
        } else {
            break;
        }
    }
    return hasLater && !m_wasCutBack ? kNotWritten : kPlaceUnknown;
}

std::vector<BatchVerdict> PartitionLedger::judge(const RetriedRecord& record, const Placements& places,
                                                 std::int64_t unseenOffset) const {
    std::vector<BatchVerdict> verdicts;
    std::vector<std::pair<std::int64_t, SharedBatch>> copies;
    Claims distinct;
    std::size_t possibleCopies = record.isIncomplete ? 1 : 0;
    const SharedBatch& last = record.attempts.back().first;
    for (auto attempt = record.attempts.begin(); attempt != record.attempts.end(); ++attempt) {
        const SharedBatch& batch = attempt->first;
        const auto suspect = batch->ledger->m_suspects.find(batch->serial);
        const BatchFate fate = suspect != batch->ledger->m_suspects.end() ? suspect->second.fate : BatchFate::Unknown;
        const bool isLost = fate == BatchFate::Discarded || fate == BatchFate::Overwritten;
        const std::int64_t place =
            !isLost && batch->ledger->isSuspectedLost(*batch) ? kPlaceUnknown : places.at(batch.get());
        if (place >= 0 && !isLost && distinct.emplace(batch->partition, place + attempt->second).second) {
            copies.emplace_back(place + attempt->second, batch);
        } else if (place == kPlaceUnknown && (batch == last || !batch->hasSequenceOf(*last) || m_wasCutBack)) {
            ++possibleCopies;
        }
        if (batch != last) {
            verdicts.push_back({BatchFate::Resent, batch, std::next(attempt)->first});
        }
    }
    const bool isCertain = !record.isMatchedByContent || !m_retries.hasEqualRecords();
    if (copies.size() > 1 && isCertain) {
        verdicts.push_back(
            {BatchFate::Duplicated, copies.rbegin()->second, copies.begin()->second, copies.begin()->first});
        verdicts.back().copies = copies.size();
    } else if (copies.size() + possibleCopies > 1) {
        verdicts.push_back({BatchFate::MayBeDuplicated, last, record.attempts.front().first});
    }
    if (copies.empty() && last->outcome != BatchOutcome::Acknowledged) {
        const bool mayBeRetriedUnseen = last->isRetriable && unseenOffset >= last->earliestOffset;
        verdicts.push_back({possibleCopies > 0 || mayBeRetriedUnseen ? BatchFate::Unknown : BatchFate::Refused, last});
    }
    if (record.overtaker != nullptr && !copies.empty() && copies.front().second->partition == last->partition &&
        copies.front().first > record.overtaker->offset) {
        verdicts.push_back({isCertain && record.isOrderCertain && possibleCopies == 0 ? BatchFate::Reordered
                                                                                      : BatchFate::MayBeReordered,
                            last, record.overtaker});
    }
    return verdicts;
}

// A retry loses only the records that no earlier attempt has written.
BatchVerdict PartitionLedger::withoutRescued(BatchVerdict verdict) {
    if (!verdict.isLoss()) {
        return verdict;
    }
    for (const auto& [attempt, records] : verdict.batch->earlier) {
        Claims claimed;
        const std::int64_t place = attempt->ledger->placeOf(*attempt, claimed);
        if (place >= 0) {
            verdict.records -= std::min(verdict.records, records);
        } else if (place == kPlaceUnknown && verdict.fate == BatchFate::Discarded) {
            verdict.fate = BatchFate::MayBeDiscarded;
        } else if (place == kPlaceUnknown && verdict.fate == BatchFate::Overwritten) {
            verdict.fate = BatchFate::MayBeTruncated;
        }
    }
    return verdict;
}

// Of a write that is missing between those that were seen; -1: none is.
std::int64_t PartitionLedger::lastUnseenOffset() const {
    const auto gap =
        std::adjacent_find(m_written.rbegin(), m_written.rend(), [](const auto& later, const auto& earlier) {
            return earlier.first + earlier.second->sequence.count < later.first;
        });
    return gap != m_written.rend() ? gap->first - 1 : -1;
}

std::vector<BatchVerdict> PartitionLedger::verdictsOf(std::size_t records, std::size_t suspects) const {
    std::map<std::pair<std::uint64_t, BatchFate>, BatchVerdict> sums;
    Placements places;
    const std::int64_t unseenOffset = records > 0 ? lastUnseenOffset() : -1;
    Claims claimed;
    std::for_each_n(m_records.begin(), records, [&](const RetriedRecord& record) {
        for (const auto& [batch, position] : record.attempts) {
            if (!places.contains(batch.get())) {
                places[batch.get()] = batch->ledger->placeOf(*batch, claimed);
            }
        }
        for (const BatchVerdict& verdict : judge(record, places, unseenOffset)) {
            BatchVerdict& sum = sums.try_emplace({verdict.batch->serial, verdict.fate}, verdict).first->second;
            ++sum.records;
            if (sum.copies != verdict.copies) {
                sum.copies = 0;
            }
        }
    });
    std::for_each_n(m_suspects.begin(), suspects, [&sums](const auto& one) {
        if (const BatchVerdict verdict = withoutRescued(one.second); verdict.records > 0) {
            sums[{one.first, verdict.fate}] = verdict;
        }
    });
    std::vector<BatchVerdict> all;
    std::ranges::transform(sums, std::back_inserter(all), [](const auto& one) { return one.second; });
    return all;
}

std::vector<BatchVerdict> PartitionLedger::trim() {
    const auto halfOf = [](const auto& all) { return (all.size() + 1) / 2; };
    const auto dropHalf = [&](auto& all) {
        all.erase(all.begin(), std::next(all.begin(), static_cast<std::ptrdiff_t>(halfOf(all))));
    };
    std::for_each_n(m_records.begin(), halfOf(m_records), [this](RetriedRecord& record) {
        const BatchAttempt& last = *record.attempts.back().first;
        record.isIncomplete =
            record.isIncomplete || (last.outcome == BatchOutcome::Unconfirmed && !last.isIdempotent());
        if (last.outcome != BatchOutcome::Acknowledged) {
            m_retries.forget(record);
        }
    });
    std::vector<BatchVerdict> settled = verdictsOf(halfOf(m_records), halfOf(m_suspects));
    // What a Fetch has proven must outlast it.
    Claims claimed;
    std::set<const BatchAttempt*> placed;
    for (const RetriedRecord& record : m_records) {
        for (const auto& [batch, position] : record.attempts) {
            if (placed.insert(batch.get()).second) {
                batch->offset = std::max(kNotWritten, batch->ledger->placeOf(*batch, claimed));
            }
        }
    }
    for (std::size_t left = halfOf(m_records); left > 0; --left) {
        m_records.pop_front();
    }
    dropHalf(m_suspects);
    std::erase_if(m_lost, [this](const auto& one) { return !m_suspects.contains(one.second->serial); });
    dropHalf(m_written);
    dropHalf(m_fetched);
    return settled;
}

}  // namespace brokerscope
