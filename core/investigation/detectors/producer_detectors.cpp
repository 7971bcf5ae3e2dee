#include "core/investigation/detectors/producer_detectors.h"
#include "core/investigation/delivery/delivery_analysis.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::int16_t kInitProducerIdKey = 22;
constexpr std::int16_t kEndTxnKey = 26;
constexpr std::int64_t kTransactionCheckMs = 250;
constexpr std::int64_t kMaxLingerMs = 50;  // batches that are further apart would not be merged

// Java and kafka-python number their default client ids: producer-1, producer-2.
std::optional<std::string> withoutInstanceNumber(const std::optional<std::string>& clientId) {
    const std::string id = clientId.value_or("");
    const std::string stem = id.substr(0, id.find_last_not_of("0123456789") + 1);
    return stem != id && stem.ends_with("producer-") ? std::optional(stem + '*') : clientId;
}

}  // namespace

ProducerDetectors::ProducerDetectors(FindingTallies& tallies)
    : m_tallies(tallies), m_delivery(std::make_shared<DeliveryAnalysis>(tallies)) {}

void ProducerDetectors::observe(const ObservedExchange& seen) {
    // The log does not show how it ended.
    if (seen.exchange.apiKey == kEndTxnKey && !seen.response.isValid() && isRebuilt(seen.exchange)) {
        std::erase_if(m_transactions, [&seen](const auto& one) { return one.second.clientId == seen.clientId; });
    }
    if (!seen.request.isValid()) {
        return;
    }
    // Some clients send ApiVersions to the bootstrap broker only.
    if (seen.exchange.apiKey == api_key::kApiVersions || seen.exchange.correlationId == 0) {
        boundedEntry(m_connections, seen.exchange.connection).isUnused = true;
    }
    if (seen.exchange.apiKey == api_key::kProduce) {
        observeProduce(seen);
    }
    m_delivery->observe(seen);
    observeTransaction(seen);
}

void ProducerDetectors::observeProduce(const ObservedExchange& seen) {
    std::int64_t records = 0;
    for (const NodeRef& topic : elementsField(seen.request, "topicData")) {
        const std::string name = seen.topicOf(topic).value_or("");
        for (const NodeRef& partition : elementsField(topic, "partitionData")) {
            // From Produce v3 on there is one batch a partition.
            const ByteView bytes = partition.findField("records").value_or(partition).content();
            if (bytes.size() >= BatchHeader::kSize && bytes[BatchHeader::kMagicAt] == 2) {
                records += BatchHeader::read(bytes).recordsCount;
                observeBatch(seen, name, partition, bytes);
            }
        }
    }
    if (seen.exchange.noResponseByDesign) {
        m_tallies.hit("ACKS_ZERO", {seen.clientId}, seen.occurrence());
    }
    ConnectionUse& connection = boundedEntry(m_connections, seen.exchange.connection);
    const FindingSubject producers{withoutInstanceNumber(seen.clientId)};
    if (connection.hasOneRecord) {
        m_tallies.retract("CLIENT_PER_RECORD", producers);
    }
    connection = {false, connection.isUnused && records == 1, seen.sentMs};
    if (connection.hasOneRecord) {
        m_tallies.hit("CLIENT_PER_RECORD", producers, seen.occurrence());
    } else {
        m_tallies.miss("CLIENT_PER_RECORD", producers);
    }
}

void ProducerDetectors::observeBatch(const ObservedExchange& seen, const std::string& topic, const NodeRef& partition,
                                     ByteView bytes) {
    const BatchHeader batch = BatchHeader::read(bytes);
    const FindingSubject subject{seen.clientId, {}, topic};
    const std::string field = "request." + partition.path() + ".records";
    const Occurrence sized =
        seen.occurrenceAt(field, {}, static_cast<double>(batch.batchLength) + BatchHeader::kLengthEnd);
    if (seen.sentMs - boundedEntry(m_connections, seen.exchange.connection).producedMs <= kMaxLingerMs) {
        m_tallies.hit("TINY_BATCHES", subject, sized);
    } else {
        m_tallies.miss("TINY_BATCHES", subject);
    }
    if (batch.compression() == CompressionType::None) {
        m_tallies.hit("UNCOMPRESSED_BULK", subject, sized);
    }
}

void ProducerDetectors::observeTransaction(const ObservedExchange& seen) {
    const std::int16_t api = *seen.exchange.apiKey;
    const auto id = textField(seen.request, "transactionalId");
    // A broker's log lacks the requests to a coordinator elsewhere, and a client's may end before the others.
    const bool isLogged = isRebuilt(seen.exchange);
    const bool mayMissEnd = isLogged && api == api_key::kProduce && !m_transactions.contains(id.value_or(""));
    if (id && seen.succeeded() && !mayMissEnd &&
        (api == api_key::kProduce || api == kInitProducerIdKey || api == kEndTxnKey)) {
        Transaction& transaction = boundedEntry(m_transactions, *id);
        if (api == kEndTxnKey) {
            transaction.beganMs.reset();
        } else if (api == kInitProducerIdKey) {
            reportLeftOpen(*id, transaction, seen);
            transaction.timeoutMs = integerField(seen.request, "transactionTimeoutMs", transaction.timeoutMs);
        } else if (!transaction.beganMs) {
            transaction = {transaction.timeoutMs, seen.sentMs, seen.number, seen.clientId};
        }
    }
    if (seen.sentMs - m_checkedMs < kTransactionCheckMs) {
        return;
    }
    m_checkedMs = seen.sentMs;
    for (auto& [openId, transaction] : m_transactions) {
        const bool isObserved = !isLogged || transaction.clientId == seen.clientId;
        if (isObserved && transaction.beganMs && seen.sentMs - *transaction.beganMs > transaction.timeoutMs) {
            reportLeftOpen(openId, transaction, seen);
        }
    }
}

void ProducerDetectors::reportLeftOpen(const std::string& id, Transaction& transaction, const ObservedExchange& seen) {
    if (const auto beganMs = std::exchange(transaction.beganMs, std::nullopt)) {
        m_tallies.hit("TRANSACTION_LEFT_OPEN", {transaction.clientId},
                      {seen.sentMs,
                       {transaction.firstWrite},
                       fmt::format("{} (transaction.timeout.ms = {})", id, transaction.timeoutMs),
                       static_cast<double>(seen.sentMs - *beganMs)});
    }
}

}  // namespace brokerscope
