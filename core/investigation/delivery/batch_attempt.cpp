#include "core/investigation/delivery/batch_attempt.h"

#include "core/records/compression/crc.h"
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxHashedRecords = 100'000;

enum ProduceError : std::int16_t {
    NoProduceError = 0,
    UnknownServerError = -1,
    NotLeaderOrFollower = 6,
    RequestTimedOut = 7,
    NetworkException = 13,
    NotEnoughReplicasAfterAppend = 20,
    OutOfOrderSequence = 45,
    DuplicateSequence = 46,
    StorageError = 56
};

std::uint64_t combinedHash(std::uint64_t hash, std::uint64_t part) {
    constexpr std::uint64_t kOddMultiplier = 0x9e3779b97f4a7c15;
    return (hash ^ (hash >> 29U) ^ part) * kOddMultiplier + 1;
}

std::uint64_t hashOfBytes(ByteView bytes) {
    return bytes.empty() ? 0 : (std::uint64_t{bytes.size()} << 32U) | crc32c(bytes);
}

}  // namespace

bool readBatchContent(RecordReader& reader, const BatchEntry& entry, BatchContent& content) {
    content.records.clear();
    content.hash = 0;
    for (reader.open(entry);
         content.records.size() < kMaxHashedRecords && reader.next() && !reader.record().isBroken;) {
        const RecordView& record = reader.record();
        std::uint64_t hash = (record.key.isNull ? 1U : 0U) | (record.value.isNull ? 2U : 0U);
        for (const ByteView part : {record.key.bytes, record.value.bytes, record.headers}) {
            hash = combinedHash(hash, hashOfBytes(part));
        }
        content.records.push_back({hash, record.timestamp});
        content.hash = combinedHash(content.hash, hash);
    }
    reader.takeRemarks();
    return !content.records.empty() && std::ssize(content.records) == reader.header().recordsCount;
}

bool BatchAttempt::mayRetry(const BatchAttempt& failed) const {
    const bool isAfterFailure = sentMs >= failed.doneMs && (failed.hasResponse || connection != failed.connection);
    return producer == failed.producer && (hasSequenceOf(failed) || (isAfterFailure && !isTransactional));
}

std::string BatchAttempt::field() const {
    return fmt::format("request.topicData[{}].partitionData[{}].records", topicIndex, partitionIndex);
}

bool FetchedBatch::isAsOldAs(const BatchAttempt& batch) const {
    constexpr std::int64_t kMaxClockSkewMs = 1'000;
    return hasAppendTime ? maxTimestamp >= batch.sentMs - kMaxClockSkewMs
                         : maxTimestamp >= 0 && maxTimestamp == batch.maxTimestamp;
}

BatchAttempt::Outcome outcomeOfProduceError(std::int16_t code) {
    switch (code) {
        case NoProduceError:
            return BatchAttempt::Outcome::Acknowledged;
        case RequestTimedOut:
        case NotEnoughReplicasAfterAppend:
        case DuplicateSequence:
            return BatchAttempt::Outcome::Unconfirmed;
        case UnknownServerError:
        case NotLeaderOrFollower:
        case NetworkException:
        case StorageError:
            return BatchAttempt::Outcome::Interrupted;
        default:
            return BatchAttempt::Outcome::Refused;
    }
}

bool isSequenceError(std::int16_t code) {
    return code == OutOfOrderSequence || code == DuplicateSequence;
}

}  // namespace brokerscope
