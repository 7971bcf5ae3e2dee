#pragma once

#include "core/investigation/findings/observed_exchange.h"
#include "core/records/batch_header.h"

#include <tuple>

namespace brokerscope {

class DeliveryAnalysis;

// Findings about what producers send: client lifetime, batching, retries and transactions. Not thread safe.
class ProducerDetectors {
public:
    explicit ProducerDetectors(FindingTallies& tallies);

    void observe(const ObservedExchange& seen);
    DeliveryAnalysis& delivery() const { return *m_delivery; }

private:
    struct ConnectionUse {
        bool isUnused = false;      // seen from its start, and no Produce yet
        bool hasOneRecord = false;  // in all
        std::int64_t producedMs = 0;
    };
    struct Transaction {
        std::int64_t timeoutMs = 60'000;  // the clients' default, until InitProducerId is seen
        std::optional<std::int64_t> beganMs;
        std::uint64_t firstWrite = 0;
        std::optional<std::string> clientId;
    };

    void observeProduce(const ObservedExchange& seen);
    void observeBatch(const ObservedExchange& seen, const std::string& topic, const NodeRef& partition, ByteView bytes);
    void observeTransaction(const ObservedExchange& seen);
    void reportLeftOpen(const std::string& id, Transaction& transaction, const ObservedExchange& seen);

    FindingTallies& m_tallies;
    std::map<ConnectionId, ConnectionUse> m_connections;
    std::shared_ptr<DeliveryAnalysis> m_delivery;
    std::map<std::string, Transaction> m_transactions;
    std::int64_t m_checkedMs = 0;
};

}  // namespace brokerscope
