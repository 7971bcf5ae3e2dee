#include "core/investigation/detectors/request_detectors.h"

#include "core/exchange/brokers/node_values.h"
#include "core/exchange/summary/rebuilt_exchange.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

// Every client asks a few times while it starts.
constexpr std::uint64_t kStartupMetadataRequests = 3;

constexpr std::int64_t kMaxShortConnectionMs = 2'000;
constexpr std::size_t kMaxMetadataTimes = 1'000;
constexpr std::int64_t kMaxTopicCreationMs = kEpisodeGapMs;
constexpr std::size_t kPartitionsOfUnloggedFetch = 1'000;  // that may have had records

std::size_t partitionsWithRecords(const ObservedExchange& seen) {
    std::size_t count = 0;
    for (const NodeRef& topic : elementsField(seen.response, "responses")) {
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            const auto records = partition.findField("records");
            const bool areOmitted = records && records->isNull() && isRebuilt(seen.exchange);
            count += areOmitted || (records && !records->content().empty()) ? 1 : 0;
        }
    }
    return count;
}

}  // namespace

RequestDetectors::RequestDetectors(const SchemaRegistry& registry, FindingTallies& tallies)
    : m_registry(registry), m_tallies(tallies) {
    const SchemaRegistry& embedded = SchemaRegistry::embedded();
    for (const ApiInfo& api : embedded.apis({embedded.releases().front()})) {
        m_oldestVersions[api.key] = api.request.min;
    }
}

void RequestDetectors::observe(const ObservedExchange& seen) {
    const Exchange& exchange = seen.exchange;
    const ApiInfo& api = *m_registry.api(*exchange.apiKey);
    const bool isNew = api.key == api_key::kApiVersions && !m_connections.contains(exchange.connection);
    ConnectionState& connection = boundedEntry(m_connections, exchange.connection);
    // A log without timestamps shows no rates.
    const bool hasTime = seen.sentMs > 0 || !isRebuilt(exchange);
    // A client has to try again while its broker is down.
    if (isNew && hasResponse(exchange) && hasTime) {
        connection.openedMs = seen.sentMs;
        m_tallies.hit("RECONNECT_STORM", {seen.clientId}, seen.occurrence());
    } else if (connection.openedMs && seen.doneMs - *connection.openedMs > kMaxShortConnectionMs) {
        connection.openedMs.reset();
        m_tallies.retract("RECONNECT_STORM", {seen.clientId});
    }
    if (hasTime && api.key == api_key::kMetadata && exchange.errors.isEmpty() &&
        ++connection.metadataRequests > kStartupMetadataRequests) {
        m_tallies.hit("METADATA_STORM", {seen.clientId}, seen.occurrence());
        std::vector<std::int64_t>& times = boundedEntry(m_metadataTimes, seen.clientId);
        if (times.size() == kMaxMetadataTimes) {
            times.erase(times.begin());
        }
        times.push_back(seen.sentMs);
    } else if (api.key == api_key::kJoinGroup) {
        excuseMetadataDuringJoin(seen);
    }
    if (exchange.throttleMs > 0 && !exchange.malformed) {
        m_tallies.hit("THROTTLED", {seen.clientId}, seen.occurrence(api.name, *exchange.throttleMs));
    }
    if (const auto oldest = m_oldestVersions.find(api.key);
        oldest != m_oldestVersions.end() && *exchange.apiVersion < oldest->second) {
        m_tallies.hit(
            "REMOVED_API_VERSION", {seen.clientId},
            seen.occurrence(fmt::format("{} v{} (the oldest is v{})", api.name, *exchange.apiVersion, oldest->second)));
    }
    if (!seen.response.isValid()) {
        if (api.key == api_key::kFetch && isRebuilt(exchange)) {
            boundedEntry(m_uncommittedFetches, seen.clientId) = kPartitionsOfUnloggedFetch;
        }
        return;
    }
    m_errors.observe(seen, api);
    if (hasTime && api.key == api_key::kFetch) {
        observeFetch(seen, connection);
    } else if (hasTime && api.key == api_key::kOffsetCommit && seen.succeeded()) {
        observeCommit(seen);
    } else if (api.key == api_key::kMetadata || api.key == api_key::kCreateTopics) {
        excuseCreatedTopics(seen);
    }
}

// A Java consumer with a pattern refreshes its metadata at every poll until it has joined.
void RequestDetectors::excuseMetadataDuringJoin(const ObservedExchange& seen) {
    std::vector<std::int64_t>& times = boundedEntry(m_metadataTimes, seen.clientId);
    for (; !times.empty() && times.back() >= seen.sentMs; times.pop_back()) {
        m_tallies.retract("METADATA_STORM", {seen.clientId});
    }
}

// Applications ask for topics that they, or another of their clients, are about to create.
void RequestDetectors::excuseCreatedTopics(const ObservedExchange& seen) {
    constexpr std::size_t kMaxWaitingForTopic = 100;
    for (const NodeRef& topic : elementsField(seen.response, "topics")) {
        const auto name = textField(topic, "name");
        if (integerField(topic, "errorCode", 0) != 0) {
            boundedEntry(boundedEntry(m_waitingClients, name), seen.clientId, kMaxWaitingForTopic);
        } else if (const auto waiting = m_waitingClients.extract(name)) {
            for (const auto& client : waiting.mapped()) {
                m_tallies.withdraw("UNKNOWN_TOPIC_POLLING", {client.first, {}, name}, kMaxTopicCreationMs);
            }
        }
    }
}

void RequestDetectors::observeFetch(const ObservedExchange& seen, ConnectionState& connection) {
    if (integerField(seen.request, "replicaId", -1) >= 0 || seen.request.findField("replicaState")) {
        return;
    }
    if (const std::size_t fetched = partitionsWithRecords(seen); fetched > 0) {
        boundedEntry(m_uncommittedFetches, seen.clientId) += fetched;
    } else if (seen.succeeded()) {
        m_tallies.hit("BUSY_FETCHING", {seen.clientId},
                      seen.occurrence(std::to_string(integerField(seen.request, "maxWaitMs", 0)),
                                      static_cast<double>(seen.doneMs - seen.sentMs)));
    }
    const bool opensSession =
        integerField(seen.request, "sessionEpoch", -1) == 0 && integerField(seen.response, "sessionId", 0) != 0;
    if (opensSession && std::exchange(connection.hasFetchSession, true)) {
        m_tallies.hit("FETCH_SESSION_CHURN", {seen.clientId}, seen.occurrence());
    }
}

void RequestDetectors::observeCommit(const ObservedExchange& seen) {
    // Its fetches were filtered out, or are in another broker's log.
    if (isRebuilt(seen.exchange) && !m_uncommittedFetches.contains(seen.clientId)) {
        return;
    }
    const std::string group = textField(seen.request, "groupId").value_or("");
    double records = 0;  // by which the offsets advanced
    for (const NodeRef& topic : elementsField(seen.request, "topics")) {
        const std::string name = seen.topicOf(topic).value_or("");
        for (const NodeRef& partition : elementsField(topic, "partitions")) {
            const std::int64_t offset = integerField(partition, "committedOffset", 0);
            const std::int64_t before = std::exchange(
                boundedEntry(m_committed, {group, name, integerField(partition, "partitionIndex", -1)}, 100'000),
                offset);
            records += static_cast<double>(offset) - static_cast<double>(before);
        }
    }
    // One commit per fetch is what auto-commit does on a quiet topic.
    if (std::size_t& fetches = boundedEntry(m_uncommittedFetches, seen.clientId); fetches > 0) {
        --fetches;
        m_tallies.miss("COMMIT_PER_RECORD", {seen.clientId, group});
        return;
    }
    m_tallies.hit("COMMIT_PER_RECORD", {seen.clientId, group}, seen.occurrence({}, records));
}

}  // namespace brokerscope
