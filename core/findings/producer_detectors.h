#pragma once

#include "core/findings/observed_exchange.h"
#include "core/records/batch_header.h"

#include <tuple>

namespace brokerscope {

// Findings about what producers send: client lifetime, batching, retries and transactions. Not thread safe.
class ProducerDetectors {
public:
    explicit ProducerDetectors(FindingTallies& tallies) : m_tallies(tallies) {}

    void observe(const ObservedExchange& seen);

private:
    struct Attempt {
        ConnectionId connection = ConnectionId::None;
        std::uint64_t number = 0;
        std::string field = {};
    };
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
    // Topic, partition, producer id, and the base sequence or, without a producer id, the base timestamp or a hash.
    using BatchKey = std::tuple<std::string, std::int64_t, std::int64_t, std::int64_t>;

    void observeProduce(const ObservedExchange& seen);
    void observeBatch(const ObservedExchange& seen, const std::string& topic, const NodeRef& partition, ByteView bytes);
    void observeTransaction(const ObservedExchange& seen);
    void reportLeftOpen(const std::string& id, Transaction& transaction, const ObservedExchange& seen);

    FindingTallies& m_tallies;
    std::map<ConnectionId, ConnectionUse> m_connections;
    std::map<BatchKey, Attempt> m_unacknowledged;  // batches that the broker may have written
    std::map<std::string, Transaction> m_transactions;
    std::int64_t m_checkedMs = 0;
};

}  // namespace brokerscope
