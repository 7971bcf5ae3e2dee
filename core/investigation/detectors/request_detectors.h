#pragma once

#include "core/investigation/detectors/error_detector.h"
#include "core/investigation/findings/observed_exchange.h"
#include "core/schema/schema_registry.h"

namespace brokerscope {

// Findings about single requests and their rate: error codes, throttling, old versions, connections, fetches and
// commits. Borrows its arguments. Not thread safe.
class RequestDetectors {
public:
    RequestDetectors(const SchemaRegistry& registry, FindingTallies& tallies);

    void observe(const ObservedExchange& seen);

private:
    struct ConnectionState {
        std::uint64_t metadataRequests = 0;
        bool hasFetchSession = false;
        std::optional<std::int64_t> openedMs;  // while it counts as short-lived
    };

    void observeFetch(const ObservedExchange& seen, ConnectionState& connection);
    void observeCommit(const ObservedExchange& seen);
    void excuseMetadataDuringJoin(const ObservedExchange& seen);
    void excuseCreatedTopics(const ObservedExchange& seen);

    const SchemaRegistry& m_registry;
    FindingTallies& m_tallies;
    ErrorDetector m_errors{m_registry, m_tallies};
    std::map<std::int16_t, std::int16_t> m_oldestVersions;  // of Kafka 4, by API key
    std::map<ConnectionId, ConnectionState> m_connections;
    std::map<std::tuple<std::string, std::string, std::int64_t>, std::int64_t> m_committed;  // group, topic, partition
    std::map<std::optional<std::string>, std::size_t> m_uncommittedFetches;  // partitions with records, by client
    std::map<std::optional<std::string>, std::vector<std::int64_t>> m_metadataTimes;  // the latest, by client
    std::map<std::optional<std::string>, std::map<std::optional<std::string>, bool>> m_waitingClients;  // by topic
};

}  // namespace brokerscope
