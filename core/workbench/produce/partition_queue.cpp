#include "core/workbench/produce/partition_queue.h"

#include "core/records/batch_header.h"
#include "core/workbench/transient_failure.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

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
                               std::chrono::milliseconds retryTimeout, ExpirationSource expiration)
    : m_identity(std::move(identity))
    , m_maxBatchBytes(maxBatchBytes)
    , m_retryTimeout(retryTimeout)
    , m_expiration(std::move(expiration)) {}

std::size_t PartitionQueue::add(NewRecord&& record, std::uint64_t line) {
    const std::size_t size = record.maxSize();
    m_addedBytes += size;
    m_addedRecords.push_back(std::move(record));
    m_addedLines.push_back(line);
    return size;
}

void PartitionQueue::release() {
    if (!m_followers.empty()) {
        Follower& next = m_followers.front();
        m_records = std::move(next.records);
        m_lines = std::move(next.lines);
        m_releasedBytes = next.bytes;
        m_followerBytes -= next.bytes;
        m_uncertainCount = next.uncertainCause.empty() ? 0 : m_records.size();
        m_uncertainCause = next.uncertainCause;
        m_uncertainProducerId = next.producerId;
        m_followers.erase(m_followers.begin());
        return;
    }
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
    if (!result.isWritten()) {
        noteTimestamps();
    }
    if (mayBeAppended) {
        m_uncertainProducerId = m_uncertainCount == 0 ? m_identity.sequence.producerId : m_uncertainProducerId;
        m_uncertainCount = std::max(m_uncertainCount, m_batchCount);
        m_uncertainCause = cause;
    }
    // It may have overtaken the batch before it, on another connection.
    if (std::exchange(m_wasFollower, false) && cause == kOutOfOrderSequence && mayRetry()) {
        return ProduceStep::Resend;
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
        // It was sent after all earlier batches were acknowledged, so the gap is not ours.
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

void PartitionQueue::noteTimestamps() {
    const auto note = [this](const NewRecord& record) {
        m_oldestUncertainMs = std::min(m_oldestUncertainMs, record.timestampMs.value_or(INT64_MAX));
    };
    std::ranges::for_each(m_records, note);
    for (const Follower& follower : m_followers) {
        std::ranges::for_each(follower.records, note);
    }
}

// A broker expires a producer by the timestamp of its last batch, and then accepts any sequence number.
std::string PartitionQueue::whyProducerMayBeForgotten() const {
    using namespace std::chrono;
    constexpr milliseconds kAssumedExpiration = minutes(10);  // far below the default, because it may have been lowered
    constexpr int kClockSkewDivisor = 100;
    const auto expiration = m_expiration();
    const milliseconds limit = expiration ? *expiration - *expiration / kClockSkewDivisor : kAssumedExpiration;
    const auto now = duration_cast<milliseconds>(system_clock::now().time_since_epoch());
    const bool areRecordsOld = m_oldestUncertainMs <= (now - limit).count();
    // The first attempt and the retries take at most one timeout each.
    if (!areRecordsOld && 2 * m_retryTimeout < limit) {
        return {};
    }
    return fmt::format("{} (producer.id.expiration.ms {})",
                       areRecordsOld ? "the records' timestamps are old" : "the timeout is long",
                       expiration ? fmt::format("is {}", expiration->count()) : "cannot be read");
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
        } else if (const std::string reason = whyProducerMayBeForgotten(); !reason.empty()) {
            result.uncertainty = attempt + ", and the broker may have forgotten the producer: " + reason;
        }
    }
    const auto done = static_cast<std::ptrdiff_t>(result.count + result.abandoned);
    m_records.erase(m_records.begin(), m_records.begin() + done);
    m_lines.erase(m_lines.begin(), m_lines.begin() + done);
    m_releasedBytes -= m_batchBytes - BatchHeader::kSize;
    if (!result.isWritten()) {
        failFollowers(result);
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
    if (m_uncertainCount == 0 && std::ranges::all_of(m_followers, &Follower::isInFlight)) {
        m_oldestUncertainMs = INT64_MAX;
    }
    m_batchCount = 0;
    m_retryDeadline.reset();
}

std::size_t PartitionQueue::nextBatchBytes() const {
    if (!isEmpty()) {
        return m_releasedBytes;
    }
    return m_followers.empty() ? m_addedBytes : m_followers.front().bytes;
}

// A broker that does not know the producer yet accepts any sequence number, so the very first batch has no followers.
bool PartitionQueue::mayAddFollower() const {
    const bool isKnownToBroker = m_identity.isIdempotent() && m_identity.sequence.baseSequence > 0;
    const bool isAllInFlight =
        m_batchCount == m_records.size() && std::ranges::all_of(m_followers, &Follower::isInFlight);
    return isKnownToBroker && isAllInFlight && !isRetrying() && m_addedBytes > 0 &&
           m_addedBytes + BatchHeader::kSize <= m_maxBatchBytes;
}

ByteBuffer PartitionQueue::addFollower(CompressionType compression) {
    BatchSequence sequence = m_identity.sequence;
    std::int64_t first = sequence.baseSequence + std::ssize(m_records);
    for (const Follower& follower : m_followers) {
        first += std::ssize(follower.records);
    }
    sequence.baseSequence = static_cast<std::int32_t>(first % BatchHeader::kSequences);
    m_followerBytes += m_addedBytes;
    m_followers.push_back({std::exchange(m_addedRecords, {}), std::exchange(m_addedLines, {}),
                           std::exchange(m_addedBytes, 0), sequence.producerId});
    return sequencedBatch(m_followers.back().records, compression, sequence);
}

bool PartitionQueue::promoteFollower() {
    m_wasFollower = !m_followers.empty() && m_followers.front().isInFlight;
    if (m_wasFollower) {
        release();
        chooseBatch();
    }
    return m_wasFollower;
}

void PartitionQueue::settleFollower(const ProducedBatch& result, bool wasSent) {
    Follower& follower = *std::ranges::find_if(m_followers, &Follower::isInFlight);
    follower.isInFlight = false;
    const ProduceErrorRule rule = produceErrorRule(result, wasSent);
    if (result.isWritten() || rule.remedy == ProduceRemedy::Accept) {
        follower.uncertainCause = "an acknowledgement behind a failed batch";
    } else if (rule.mayBeAppended) {
        follower.uncertainCause = rule.name;
    }
}

// The failed batch is reported together with every record up to the last that may be in the log.
void PartitionQueue::failFollowers(ProducedBatch& result) {
    for (const Follower& follower : std::exchange(m_followers, {})) {
        result.abandoned += follower.records.size();
        if (follower.uncertainCause.empty()) {
            continue;
        }
        result.count += std::exchange(result.abandoned, 0);
        result.lastLine = follower.lines.back();
        if (result.uncertainty.empty()) {
            result.uncertainty = "an attempt got " + follower.uncertainCause;
        }
    }
    m_followerBytes = 0;
}

}  // namespace brokerscope
