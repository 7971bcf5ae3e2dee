#include "core/investigation/delivery/delivery_verdicts.h"

#include "core/base/strings/counted.h"
#include "core/investigation/findings/evidence_key.h"
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxDeliveryEvidence = 60;
constexpr std::size_t kMaxDeliveryNotes = 20'000;
constexpr std::size_t kMaxDeliveryNoteBytes = 200;

std::uint64_t frameOfBatch(const SharedBatch& batch) {
    return batch != nullptr ? exchangeNumber(evidenceOfKey(batch->number).exchange) : 0;
}

// What follows from a fate. In the texts, {0} is the other frame, {1} the offset of the first copy, and {2} how
// often the records were written.
struct FateMeaning {
    DeliveryCount DeliveryRow::*count = nullptr;
    bool isProven = false;
    std::string_view note = {};
    std::string_view code = {};
};

FateMeaning meaningOf(BatchVerdict::Fate fate) {
    using Fate = BatchVerdict::Fate;
    switch (fate) {
        case Fate::Discarded:
            return {&DeliveryRow::lost, true, "lost: the sequence of frame {0}, but other records", "RECORDS_LOST"};
        case Fate::MayBeDiscarded:
            return {&DeliveryRow::lost, false, "may be lost: the sequence of frame {0}, but other records",
                    "RECORDS_LOST/possibly"};
        case Fate::Overwritten:
            return {&DeliveryRow::lost, true, "lost: frame {0} shows different records at this offset",
                    "RECORDS_LOST/overwritten"};
        case Fate::MayBeOverwritten:
            return {&DeliveryRow::lost, false, "frame {0} shows different records at this offset",
                    "RECORDS_LOST/otherLog"};
        case Fate::MayBeTruncated:
            return {&DeliveryRow::lost, false, "may be lost: frame {0} shows that the log was truncated"};
        case Fate::Duplicated:
            return {&DeliveryRow::duplicated, true, "written {2}, first @ {1}", "RECORDS_DUPLICATED"};
        case Fate::MayBeDuplicated:
            return {&DeliveryRow::duplicated, false, "may be written twice"};
        case Fate::Reordered:
            return {&DeliveryRow::reordered, true, "written behind the later records of frame {0}",
                    "RECORDS_REORDERED"};
        case Fate::MayBeReordered:
            return {&DeliveryRow::reordered, false, "may be written behind the later records of frame {0}"};
        case Fate::Resent:
            return {.note = "sent again in frame {0}"};
        case Fate::Refused:
            return {&DeliveryRow::refused, true, "not written"};
        case Fate::Unknown:
            return {&DeliveryRow::unknown, true};
        case Fate::SequenceGap:
            return {.count = &DeliveryRow::lost, .code = "SEQUENCE_GAP"};
        case Fate::ExplainedGap:
            return {.code = "SEQUENCE_GAP/explained"};
    }
    return {};
}

std::string noteOf(const BatchVerdict& verdict) {
    const std::uint64_t other =
        verdict.other != nullptr ? frameOfBatch(verdict.other) : exchangeNumber(evidenceOfKey(verdict.fetch).exchange);
    const bool hasMoved = verdict.other != nullptr && verdict.other->partition != verdict.batch->partition;
    const std::string place =
        std::to_string(verdict.offset) + (hasMoved ? fmt::format(" of partition {}", verdict.other->partition) : "");
    std::string times = "again";
    if (verdict.copies == 2) {
        times = "twice";
    } else if (verdict.copies > 2) {
        times = fmt::format("{} times", verdict.copies);
    }
    return fmt::format(fmt::runtime(meaningOf(verdict.fate).note), other, place, times);
}

}  // namespace

void countVerdict(const BatchVerdict& verdict, DeliveryReport& report) {
    const FateMeaning meaning = meaningOf(verdict.fate);
    if (meaning.count != nullptr) {
        DeliveryCount& count = report.rows[verdict.batch->producer].*meaning.count;
        (meaning.isProven ? count.proven : count.possible) += verdict.records;
        for (const std::uint64_t number :
             {verdict.batch->number, verdict.other != nullptr ? verdict.other->number : 0, verdict.fetch}) {
            if (number != 0 && count.exchanges.size() < kMaxDeliveryEvidence) {
                count.exchanges.insert(evidenceOfKey(number).exchange);
            }
        }
    }
    if (const std::string text = noteOf(verdict); !text.empty()) {
        std::string& note =
            boundedEntry(report.notes, evidenceOfKey(verdict.batch->number).exchange, kMaxDeliveryNotes);
        if (note.size() < kMaxDeliveryNoteBytes && note.find(text) == std::string::npos) {
            note += (note.empty() ? "" : "; ") + text;
        }
    }
}

void tallyVerdict(const BatchVerdict& verdict, const DeliveryRow& row, FindingTallies& tallies) {
    const BatchAttempt& batch = *verdict.batch;
    const FateMeaning meaning = meaningOf(verdict.fate);
    // Whoever composes a request sees its error, but not a silent loss.
    if (meaning.code.empty() || (batch.isExperiment && verdict.fate != BatchVerdict::Fate::Discarded)) {
        return;
    }
    Occurrence occurrence{.timeMs = batch.sentMs, .evidence = {}};
    for (const SharedBatch& cited : {verdict.other, verdict.batch}) {
        if (cited != nullptr) {
            occurrence.evidence.push_back(cited->number);
            occurrence.fields.push_back(cited->field());
        }
    }
    occurrence.evidence.push_back(verdict.fetch);
    occurrence.detail = meaning.note.empty()
                            ? fmt::format("{} of producer {} in {}-{}", batch.sequence.first, batch.sequence.producerId,
                                          row.topic, batch.partition)
                            : fmt::format("{} of frame {} for {}-{} ({})", counted(verdict.records, "record"),
                                          frameOfBatch(verdict.batch), row.topic, batch.partition, noteOf(verdict));
    if (meaning.note.empty() && batch.outcome == BatchAttempt::Outcome::Refused) {
        occurrence.values.error = "OUT_OF_ORDER_SEQUENCE_NUMBER";
        occurrence.detail += " (" + occurrence.values.error + ')';
    }
    if (batch.isIdempotent() &&
        (meaning.count == &DeliveryRow::duplicated || meaning.count == &DeliveryRow::reordered)) {
        occurrence.advice = "The producer is idempotent, but gave its retry a new sequence. Wait for each send before "
                            "the next, or use another version or client.";
    }
    tallies.hit(meaning.code, {row.producer, {}, row.topic}, occurrence);
}

}  // namespace brokerscope
