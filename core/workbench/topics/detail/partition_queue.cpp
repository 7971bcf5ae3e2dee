#include "core/workbench/topics/detail/partition_queue.h"

#include "core/records/batch_header.h"
#include "core/workbench/detail/transient_failure.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

enum class ProduceRemedy : std::uint8_t { None, Accept, Retry, RetryIfIdempotent, Split, NewProducerId, NoProducerId };

struct ProduceErrorRule {
    std::string_view name;
    ProduceRemedy remedy = ProduceRemedy::None;
    bool mayBeAppended = false;
};

constexpr std::string_view kOutOfOrderSequence = "OUT_OF_ORDER_SEQUENCE_NUMBER";

// As in Kafka's producer, any other error is retried if Kafka calls it retriable, and else a final rejection.
constexpr auto kProduceErrorRules = std::to_array<ProduceErrorRule>({
    // Also from a leader that is replaced while it waits for its followers.
    {"NOT_LEADER_OR_FOLLOWER", ProduceRemedy::Retry, true},
    {"UNKNOWN_TOPIC_OR_PARTITION", ProduceRemedy::Retry, true},
    {"UNKNOWN_TOPIC_ID", ProduceRemedy::Retry},
    {"LEADER_NOT_AVAILABLE", ProduceRemedy::Retry},
    {"NOT_ENOUGH_REPLICAS", ProduceRemedy::Retry},
    {"CORRUPT_MESSAGE", ProduceRemedy::Retry},
    {"THROTTLING_QUOTA_EXCEEDED", ProduceRemedy::Retry},
    {"NOT_ENOUGH_REPLICAS_AFTER_APPEND", ProduceRemedy::RetryIfIdempotent, true},
    {"REQUEST_TIMED_OUT", ProduceRemedy::RetryIfIdempotent, true},
    {"NETWORK_EXCEPTION", ProduceRemedy::RetryIfIdempotent, true},
    {"KAFKA_STORAGE_ERROR", ProduceRemedy::RetryIfIdempotent, true},
    {"UNKNOWN_SERVER_ERROR", ProduceRemedy::None, true},
    {"MESSAGE_TOO_LARGE", ProduceRemedy::Split},
    {"RECORD_LIST_TOO_LARGE", ProduceRemedy::Split},
    {"DUPLICATE_SEQUENCE_NUMBER", ProduceRemedy::Accept},
    {"UNKNOWN_PRODUCER_ID", ProduceRemedy::NewProducerId},
    {kOutOfOrderSequence, ProduceRemedy::NewProducerId},
    {"CLUSTER_AUTHORIZATION_FAILED", ProduceRemedy::NoProducerId},
    {"UNSUPPORTED_FOR_MESSAGE_FORMAT", ProduceRemedy::NoProducerId},
});

ProduceErrorRule produceErrorRule(const ProducedBatch& result, bool wasSent) {
    if (result.failure) {
        const ProduceRemedy retry = wasSent ? ProduceRemedy::RetryIfIdempotent : ProduceRemedy::Retry;
        return {"no valid response", isTransientFailure(*result.failure) ? retry : ProduceRemedy::None, wasSent};
    }
    const ErrorCodeInfo* error = SchemaRegistry::embedded().errorCode(result.errorCode);
    if (error == nullptr) {
        return {"an unknown error code", ProduceRemedy::None, true};
    }
    const auto rule = std::ranges::find(kProduceErrorRules, error->name, &ProduceErrorRule::name);
    if (rule != kProduceErrorRules.end()) {
        return {rule->name, rule->remedy, rule->mayBeAppended && wasSent};
    }
    return error->retriable ? ProduceErrorRule{error->name, ProduceRemedy::Retry, true} : ProduceErrorRule{};
}

}  // namespace

PartitionQueue::PartitionQueue(ProducerIdentity identity, std::size_t maxBatchBytes,
                               std::chrono::milliseconds retryTimeout)
    : m_identity(std::move(identity)), m_maxBatchBytes(maxBatchBytes), m_retryTimeout(retryTimeout) {}

std::size_t PartitionQueue::add(NewRecord&& record, std::uint64_t line) {
    const std::size_t size = record.maxSize();
    m_addedBytes += size;
    m_addedRecords.push_back(std::move(record));
    m_addedLines.push_back(line);
    return size;
}

void PartitionQueue::release() {
    m_records.swap(m_addedRecords);
    m_lines.swap(m_addedLines);
    m_releasedBytes = std::exchange(m_addedBytes, 0);
}

void PartitionQueue::setIdentity(ProducerIdentity identity) {
    m_identity = std::move(identity);
}

void PartitionQueue::chooseBatch() {
    m_batchCount = 0;
    m_batchBytes = BatchHeader::kSize;
    do {
        m_batchBytes += m_records[m_batchCount++].maxSize();
    } while (m_batchCount < m_records.size() && m_batchBytes + m_records[m_batchCount].maxSize() <= m_maxBatchBytes);
}

ByteBuffer PartitionQueue::batch(CompressionType compression) {
    chooseBatch();
    return sequencedBatch(std::span(m_records).first(m_batchCount), compression, m_identity.sequence);
}

ProduceStep PartitionQueue::complete(ProducedBatch& result, bool wasSent) {
    const auto [cause, remedy, mayBeAppended] = produceErrorRule(result, wasSent);
    const bool isIdempotent = m_identity.isIdempotent();
    if (m_batchCount == 0) {
        chooseBatch();
    }
    if (mayBeAppended) {
        m_uncertainProducerId = m_uncertainCount == 0 ? m_identity.sequence.producerId : m_uncertainProducerId;
        m_uncertainCount = std::max(m_uncertainCount, m_batchCount);
        m_uncertainCause = cause;
    }
    if (remedy == ProduceRemedy::Split && m_batchCount > 1) {
        m_maxBatchBytes = m_batchBytes / 2;
        return ProduceStep::Resend;
    }
    if ((remedy == ProduceRemedy::Retry || (remedy == ProduceRemedy::RetryIfIdempotent && isIdempotent)) &&
        mayRetry()) {
        return ProduceStep::Retry;
    }
    if (remedy == ProduceRemedy::NewProducerId && isIdempotent && mayRetry()) {
        // One batch is in flight at a time, so the gap is not ours.
        m_followsLoss = m_followsLoss || (cause == kOutOfOrderSequence && m_identity.sequence.baseSequence > 0);
        return ProduceStep::RenewProducerId;
    }
    if (remedy == ProduceRemedy::NoProducerId && isIdempotent) {
        setIdentity({.obstacle = "Produce returned " + std::string(cause)});
        return ProduceStep::Resend;
    }
    if (remedy == ProduceRemedy::Accept && isIdempotent && m_uncertainCount > 0) {
        result = {.partition = result.partition};
    }
    // The broker claims to have a batch that it has not got from us before.
    if (remedy == ProduceRemedy::Accept && !result.isWritten()) {
        m_uncertainCount = m_batchCount;
        m_uncertainCause = cause;
    }
    finish(result);
    return ProduceStep::Report;
}

bool PartitionQueue::mayRetry() {
    if (!m_retryDeadline) {
        m_retryDeadline.emplace(m_retryTimeout);
    }
    return !m_retryDeadline->hasExpired();
}

void PartitionQueue::finish(ProducedBatch& result) {
    BatchSequence& sequence = m_identity.sequence;
    result.count = m_batchCount;
    result.firstLine = m_lines.front();
    result.lastLine = m_lines[m_batchCount - 1];
    result.followsLoss = std::exchange(m_followsLoss, false);
    result.abandoned = result.isWritten() ? 0 : m_records.size() - m_batchCount;
    if (m_uncertainCount > 0) {
        const std::string attempt = "an attempt got " + m_uncertainCause;
        if (!result.isWritten()) {
            result.uncertainty = attempt;
        } else if (!m_identity.isIdempotent()) {
            result.uncertainty = attempt + ", and idempotence is off: " + m_identity.obstacle;
        } else if (m_uncertainProducerId != sequence.producerId) {
            result.uncertainty = attempt + ", and then the producer id expired";
        }
    }
    const auto done = static_cast<std::ptrdiff_t>(result.count + result.abandoned);
    m_records.erase(m_records.begin(), m_records.begin() + done);
    m_lines.erase(m_lines.begin(), m_lines.begin() + done);
    m_releasedBytes -= m_batchBytes - BatchHeader::kSize;
    if (!result.isWritten()) {
        result.abandoned += m_addedRecords.size();
        m_addedRecords.clear();
        m_addedLines.clear();
        m_releasedBytes = 0;
        m_addedBytes = 0;
    }
    // A topic may have thousands of idle queues.
    if (m_records.empty()) {
        m_records.shrink_to_fit();
        m_lines.shrink_to_fit();
    }
    if (m_identity.isIdempotent()) {
        sequence.baseSequence =
            static_cast<std::int32_t>((std::int64_t{sequence.baseSequence} + done) % BatchHeader::kSequences);
    }
    m_uncertainCount -= std::min(m_uncertainCount, m_batchCount);
    m_batchCount = 0;
    m_retryDeadline.reset();
}

}  // namespace brokerscope
