#pragma once

#include "core/base/strings/uuid.h"
#include "core/exchange/exchange.h"
#include "core/records/record_reader.h"
#include <map>

namespace brokerscope {

class PartitionLedger;

// The records of a batch, reduced to what identifies a retry. A retry may have new timestamps and a new
// CRC, so the hashes cover only keys, values and headers.
struct BatchContent {
    struct Record {
        std::uint64_t hash = 0;
        std::int64_t timestamp = -1;
    };
    std::vector<Record> records;
    std::uint64_t hash = 0;
};

// False: not all records could be read. `content` is reused for its memory.
bool readBatchContent(RecordReader& reader, const BatchEntry& entry, BatchContent& content);

// What a broker compares to discard a retry.
struct SequenceKey {
    std::int64_t producerId = -1;
    std::int16_t epoch = -1;
    std::int32_t first = -1;
    std::int32_t count = 0;
    auto operator<=>(const SequenceKey&) const = default;
};

// One batch in one Produce request. Times are ms since 1970.
struct BatchAttempt {
    enum class Outcome : std::uint8_t {
        Acknowledged,
        Refused,
        Interrupted,  // by an error that rarely follows a write, such as a change of leader
        Unconfirmed,  // no response, or an error that usually follows a write
    };

    std::uint64_t number = 0;  // of its exchange, as evidence
    std::uint64_t serial = 0;
    std::uint32_t topicIndex = 0;  // these two are positions in the request
    std::uint32_t partitionIndex = 0;
    std::size_t producer = 0;  // its row in the report
    std::size_t brokerHash = 0;
    ConnectionId connection = ConnectionId::None;
    std::int32_t correlationId = 0;
    std::int32_t partition = -1;
    const PartitionLedger* ledger = nullptr;  // not owned; set when it is added
    Uuid topicId = {};                        // zero: unknown
    SequenceKey sequence = {};
    std::uint32_t crc = 0;
    std::uint64_t contentHash = 0;
    std::int64_t sentMs = 0;
    std::int64_t doneMs = 0;
    std::int64_t maxTimestamp = -1;
    std::optional<double> meanAgeMs = {};  // of its records when it was sent; nothing: their timestamps are implausible
    Outcome outcome = Outcome::Unconfirmed;
    std::int16_t errorCode = 0;
    std::int64_t offset = -1;          // as acknowledged to the client, or to the proxy; -1: neither
    std::int64_t earliestOffset = -1;  // at which it can have been written; -1: unknown
    bool isSequenceTaken = false;      // a batch with other records was acknowledged with its sequence
    bool hasResponse = false;
    bool mayHaveCopy = false;  // an equal batch was acknowledged at another offset
    bool isTransactional = false;
    bool mayRestamp = false;  // its client may give a retry new timestamps
    bool isAltered = false;   // by the proxy
    bool isExperiment = false;
    bool isRetriable = true;  // its error
    // Of an acknowledged one: the attempts that may have written some of its records, and how many.
    std::map<std::shared_ptr<BatchAttempt>, std::uint64_t> earlier = {};

    bool isIdempotent() const { return sequence.producerId >= 0; }
    bool hasSequenceOf(const BatchAttempt& other) const {
        return isIdempotent() && partition == other.partition && sequence == other.sequence;
    }
    // Of sending. Exchanges come in the order in which they ended.
    using Order = std::tuple<std::int64_t, std::int32_t, std::uint64_t>;
    Order order() const { return {sentMs, correlationId, serial}; }
    // Whether its client can have known by then that `failed` had failed.
    bool mayRetry(const BatchAttempt& failed) const;
    std::string field() const;  // of its records
};

BatchAttempt::Outcome outcomeOfProduceError(std::int16_t code);
bool isSequenceError(std::int16_t code);

using SharedBatch = std::shared_ptr<BatchAttempt>;

// A Fetch that brought a batch to a consumer for the first time. `sentMs` and `doneMs` are ms since 1970.
struct BatchDelivery {
    std::string consumer;
    std::uint64_t number = 0;
    std::int64_t sentMs = 0;
    std::int64_t doneMs = 0;
    std::int64_t minBytes = -1;
    std::int64_t maxWaitMs = -1;
    bool readsCommitted = false;
    bool isProbe = false;  // it shows the log, but delivers nothing
};

// A batch in a Fetch response.
struct FetchedBatch {
    std::uint64_t number = 0;
    std::int64_t offset = -1;
    std::int32_t count = 0;  // of offsets
    std::uint32_t crc = 0;
    Uuid topicId = {};                              // zero: unknown, or the proxy altered the response
    std::optional<std::uint64_t> contentHash = {};  // nothing: it was not needed, or records were compacted away
    std::int64_t maxTimestamp = -1;
    bool hasAppendTime = false;  // the broker set its timestamps
    std::vector<BatchDelivery> deliveries = {};

    bool isOf(const BatchAttempt& batch) const { return crc == batch.crc || contentHash == batch.contentHash; }
    // Whether its timestamps rule out that equal records were written long before that batch was sent.
    bool isAsOldAs(const BatchAttempt& batch) const;
};

}  // namespace brokerscope
