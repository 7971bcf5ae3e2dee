#pragma once

#include "core/exchange/brokers/broker_versions.h"
#include "core/net/cluster/reconnect_backoff.h"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace brokerscope {

// For how long a broker may fail, or hang, before a poll reports that.
inline constexpr std::int64_t kLongTroubleMs = 1000;
inline constexpr std::int64_t kStalledBlindMs = 5000;

// What a poll of groups knows of its connection to one broker. Times are steady-clock ns.
struct PollLink {
    enum class State : std::uint8_t { New, Preparing, Ready };

    State state = State::New;
    std::shared_ptr<const BrokerVersions> versions;
    std::int64_t preparingSinceNs = 0;
    std::map<std::int16_t, std::int64_t> asking;  // when the requests in flight were sent, by API key
    std::int64_t notBeforeNs = 0;
    ReconnectBackoff backoff;
    std::int64_t listAtNs = 0;
    bool isInCluster = false;
    bool lacksConfigs = false;  // of groups
    bool hasListed = false;     // its groups, at least once
    bool isListBlind = false;   // reported that it does not list its groups
    std::string problem;        // why its groups are not listed; empty: none is known
    std::int64_t problemSinceNs = 0;
    std::int64_t listTroubleSinceNs = -1;  // it is not ready to list them since then; -1: no such trouble

    void setProblem(const std::string& why, std::int64_t nowNs);
    // Since when the oldest response, or the connection, is awaited; nothing: none is.
    std::optional<std::int64_t> waitingSinceNs() const;
    bool isStalled(std::int64_t nowNs) const { return nowNs - waitingSinceNs().value_or(nowNs) >= kStalledAfterNs; }
};

// The brokers of a poll of groups, and whose turn it is to be asked for metadata. Not thread safe.
class PollLinks {
public:
    // `addresses` is not empty.
    explicit PollLinks(std::vector<Endpoint> addresses) : m_addresses(std::move(addresses)) {}

    PollLink& operator[](const Endpoint& broker) { return m_links[broker]; }
    auto begin() { return m_links.begin(); }
    auto end() { return m_links.end(); }

    // These are the cluster now.
    void setBrokers(const std::vector<BrokerInfo>& brokers);
    // Brokers that are stalled lose their turn.
    Endpoint metadataBroker(std::int64_t nowNs);
    void skipMetadataBroker() { ++m_metadataAt; }
    std::size_t addressCount() const { return m_addresses.size(); }
    // The connection is lost, or could not be opened.
    void failed(const Endpoint& broker, std::int64_t nowNs);

    // Why the groups of some broker have not been listed for a while; empty: there is no such broker.
    std::string problem(std::int64_t nowNs) const;
    bool isAnyReady() const;
    bool haveAllListed() const;  // of the cluster

private:
    const Endpoint& inTurn() const { return m_addresses[m_metadataAt % m_addresses.size()]; }

    std::vector<Endpoint> m_addresses;
    std::size_t m_metadataAt = 0;
    std::map<Endpoint, PollLink> m_links;
};

}  // namespace brokerscope
