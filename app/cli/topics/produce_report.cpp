#include "app/cli/topics/produce_report.h"

#include "core/base/strings/counted.h"
#include "core/text/diagnostic_json.h"
#include "core/text/formats/assignment_text.h"
#include "core/value/json_object.h"

#include <fmt/format.h>
#include <ostream>
#include <utility>

namespace brokerscope {
namespace {

std::string placeOfBatch(const ProducedBatch& batch) {
    const std::string lines = batch.count == 1 ? fmt::format("line {}", batch.firstLine)
                                               : fmt::format("from lines {} to {}", batch.firstLine, batch.lastLine);
    return batch.isWritten() && batch.baseOffset >= 0 ? fmt::format("{}, at offset {}", lines, batch.baseOffset)
                                                      : lines;
}

std::string failureOfBatch(const CommandContext& context, const ProducedBatch& batch) {
    std::string text = "not acknowledged: ";
    if (batch.uncertainty.empty()) {
        text = batch.failure ? "not written: " : "rejected: ";
    }
    text += batch.failure ? errorLine(*batch.failure) : context.registry().errorName(batch.errorCode);
    if (!batch.errorMessage.empty()) {
        text += ": " + escapedName(batch.errorMessage);
    }
    text.erase(text.find_last_not_of('.') + 1);
    text += "; " + placeOfBatch(batch);
    if (!batch.uncertainty.empty()) {
        text += fmt::format("; may have been written ({})", batch.uncertainty);
    }
    if (batch.abandoned > 0) {
        text += fmt::format("; {} of this partition not sent", counted(batch.abandoned, "later record"));
    }
    return text;
}

}  // namespace

ProduceReport::ProduceReport(const CommandContext& context, std::string topic, std::int16_t acks)
    : m_context(context), m_topic(std::move(topic)), m_acks(acks) {}

void ProduceReport::add(const ProducedBatch& batch) {
    const auto partition = [&] { return partitionLabel(m_topic, batch.partition); };
    const auto subject = [&] { return fmt::format("{}: {}", partition(), counted(batch.count, "record")); };
    if (batch.followsLoss) {
        m_possiblyLost += std::exchange(m_writtenSinceLoss[batch.partition], 0);
        m_status = std::max<int>(m_status, kDataError);
        m_context.fail(kDataError, fmt::format("{}: records before line {} may be lost, although they were "
                                               "acknowledged: the broker returned OUT_OF_ORDER_SEQUENCE_NUMBER",
                                               partition(), batch.firstLine));
    }
    if (!batch.isWritten()) {
        (batch.uncertainty.empty() ? m_notWritten : m_unknown) += batch.count;
        m_notWritten += batch.abandoned;
        const int status = batch.failure ? kNoAnswer : kDataError;
        m_status = std::max(m_status, m_context.fail(status, subject() + ' ' + failureOfBatch(m_context, batch)));
        return;
    }
    m_written += batch.count;
    m_writtenSinceLoss[batch.partition] += batch.count;
    if (!batch.uncertainty.empty()) {
        m_possibleDuplicates += batch.count;
        // Whoever asks for fewer acknowledgements has given up idempotence.
        const int status = m_acks < 0 ? kDataError : kDone;
        m_status = std::max(m_status, status);
        m_context.fail(status, fmt::format("{}possible duplicate in {} ({}): {}", status == kDone ? "warning: " : "",
                                           subject(), placeOfBatch(batch), batch.uncertainty));
    }
    if (m_context.global.format == "json") {
        printJson(batch);
    }
}

void ProduceReport::addThrottle(std::int32_t broker, std::chrono::milliseconds time) {
    constexpr std::chrono::seconds kMessageInterval{10};
    if (m_nextThrottleMessage.hasExpired()) {
        m_nextThrottleMessage.setRemainingTime(kMessageInterval);
        m_context.remark(fmt::format("throttled by broker {} for {} ms: a quota such as producer_byte_rate is exceeded",
                                     broker, time.count()));
    }
}

void ProduceReport::printJson(const ProducedBatch& batch) const {
    std::string line;
    {
        JsonObject object(line);
        object.add("topic", shownName(m_topic));
        object.add("partition", int{batch.partition});
        object.add("baseOffset", batch.baseOffset >= 0 ? std::optional(batch.baseOffset) : std::nullopt);
        object.add("count", std::uint64_t{batch.count});
        if (!batch.uncertainty.empty()) {
            object.add("possibleDuplicate", true);
        }
    }
    m_context.streams.out << line << std::endl;
}

int ProduceReport::finish(bool isInterrupted) const {
    std::string summary =
        fmt::format("{} {} to {}", m_acks != 0 ? "wrote" : "sent", counted(m_written, "record"), escapedName(m_topic));
    if (m_acks == 0) {
        summary += " (acks=0: whether they were written is unknown)";
    }
    if (m_possibleDuplicates > 0) {
        summary += fmt::format("; {} may have been written twice", m_possibleDuplicates);
    }
    if (m_possiblyLost > 0) {
        summary += fmt::format("; up to {} may be lost", m_possiblyLost);
    }
    if (m_unknown > 0) {
        summary += fmt::format("; {} may have been written", m_unknown);
    }
    if (m_notWritten > 0) {
        summary += fmt::format("; {} not written", m_notWritten);
    }
    if (!m_skipped.empty()) {
        summary += "; " + m_skipped;
    }
    if (m_firstUnreadLine) {
        summary += fmt::format("; stopped before line {}", *m_firstUnreadLine);
    }
    if (isInterrupted) {
        return m_context.fail(kNoAnswer, "interrupted: " + summary);
    }
    if (m_status != kDone || m_firstUnreadLine) {
        return m_context.fail(m_status, summary);
    }
    m_context.remark(summary);
    return kDone;
}

}  // namespace brokerscope
