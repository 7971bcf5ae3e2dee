#pragma once

#include "core/exchange/exchange.h"
#include <array>
#include <map>
#include <set>

namespace brokerscope {

// A number of records, and the first exchanges behind it.
struct DeliveryCount {
    std::uint64_t proven = 0;
    std::uint64_t possible = 0;  // further ones
    std::set<ExchangeId> exchanges = {};

    // Nothing: none is proven, and the traffic does not rule it out.
    std::optional<std::uint64_t> value() const {
        return proven == 0 && possible > 0 ? std::nullopt : std::optional(proven);
    }
    bool operator==(const DeliveryCount&) const = default;
};

// One part of the time from a record's timestamp to its delivery.
struct DeliveryStage {
    double sumMs = 0;
    std::uint64_t records = 0;
    double maxMs = -1;
    std::array<ExchangeId, 2> slowest = {};  // its Produce and its Fetch

    std::optional<double> meanMs() const {
        return records > 0 ? std::optional(sumMs / static_cast<double>(records)) : std::nullopt;
    }
    bool operator==(const DeliveryStage&) const = default;
};

// The records of one producer in one topic, and their way to one consumer. Clients are named by their client ids.
struct DeliveryRow {
    enum Stage : std::uint8_t { Producer, Write, NoFetch, FetchHeld, StageCount };

    std::string topic = {};
    std::string producer = {};
    std::optional<std::string> consumer = {};  // nothing: none was seen

    // The same for each consumer.
    std::uint64_t acknowledged = 0;
    DeliveryCount lost = {};
    DeliveryCount duplicated = {};
    DeliveryCount reordered = {};
    DeliveryCount refused = {};       // never written, and not acknowledged either
    DeliveryCount unknown = {};       // not acknowledged, but perhaps written
    DeliveryStage oldestRecord = {};  // the age of each batch when it was sent
    std::int64_t acks = -1;

    std::array<DeliveryStage, StageCount> stages = {};
    std::int64_t fetchMinBytes = -1;
    std::int64_t fetchMaxWaitMs = -1;
    bool readsCommitted = false;

    double totalMs() const;  // of the stages that are known
    Stage longestStage() const;
    std::string headline() const;     // "551 of 571 ms pass before the producer sends"
    std::string explanation() const;  // the setting that governs that, and what is not visible
    bool operator==(const DeliveryRow&) const = default;
};

struct DeliveryReport {
    std::vector<DeliveryRow> rows;            // by topic, producer and consumer
    std::map<ExchangeId, std::string> notes;  // "sent again in frame 12"
    std::uint64_t skippedBatches = 0;         // unreadable, of a format before Kafka 0.11, or beyond the limits

    std::string skippedText() const;  // empty: none was
    bool operator==(const DeliveryReport&) const = default;
};

}  // namespace brokerscope
