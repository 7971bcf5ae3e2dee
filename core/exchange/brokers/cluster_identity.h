#pragma once

#include "core/exchange/brokers/address_mapping.h"
#include "core/exchange/brokers/cluster_snapshot.h"

#include <mutex>
#include <set>

namespace brokerscope {

inline bool isMismatch(const Error& error) {
    return error.id == MessageId::ClusterMismatch || error.id == MessageId::BrokerMismatch;
}

// The id of the only broker that advertises `address`. kBootstrapNode if none does, or several do, as behind a gateway.
std::int32_t soleBrokerAt(const std::vector<BrokerInfo>& brokers, const Endpoint& address);

// Which cluster the user connected to, and which addresses have led to it. The first Metadata response of a bootstrap
// server sets the cluster id for good. Shared by all connections to the cluster; thread safe.
class ClusterIdentity {
public:
    // What is wrong with an address that has never worked, or that leads elsewhere.
    struct Problem {
        Error error;
        bool isPending = false;  // the attempt to connect is slow, but has not failed yet
    };
    struct Explanation {
        std::string evidence;  // without a final period
        std::string nextStep;
    };

    ClusterIdentity(std::vector<Endpoint> bootstrap, AddressMappings mappings)
        : m_bootstrap(std::move(bootstrap)), m_mappings(std::move(mappings)) {}

    bool isBootstrap(const Endpoint& address) const;
    // Takes the brokers from a response of `address`, and the cluster id if it is the first. False, and nothing is
    // taken, if the response is of another cluster.
    bool learn(const ClusterSnapshot& cluster, const Endpoint& address);
    // Nothing: no response yet. Empty: the cluster reports no id, so nothing can be verified.
    std::optional<std::string> clusterId() const;
    bool isOtherCluster(const std::string& id) const;
    std::vector<BrokerInfo> brokers() const;  // without the fenced ones
    // No bootstrap server gives Metadata. Until learn(), no other address can be verified, so none may be used.
    void noteMissingMetadata();
    bool lacksMetadata() const;

    void noteReached(const Endpoint& address);
    // Returns the error for users: explained, if it is of an advertised address that has never worked.
    Error noteFailure(const Endpoint& address, Error error, bool isPending = false);
    bool wasReached(const Endpoint& address) const;
    std::map<Endpoint, Problem> problems() const;
    // Every broker's address has a problem. A bootstrap server responded, so waiting for a failover will not help.
    bool isEveryBrokerUnusable() const;

    // The mappings that lead to every broker, as --resolve takes them: those that were verified, or for a single broker
    // that of its advertised address to the bootstrap address, unless it is in effect. Empty: none is known.
    std::vector<std::string> workingMappings() const;
    void setVerifiedMappings(std::vector<std::string> mappings);
    // These three require a learn() before.
    Explanation explainUnreachable(const Endpoint& address) const;
    Error clusterMismatch(const Endpoint& address, const std::string& foundId) const;
    Error brokerMismatch(const Endpoint& address, std::int32_t expected, std::optional<std::int32_t> found) const;

private:
    std::string advertisement(const Endpoint& address) const;
    std::string withMapping(const Endpoint& address) const;
    std::string mappingAdvice(const Endpoint& address) const;

    const std::vector<Endpoint> m_bootstrap;
    const AddressMappings m_mappings;
    mutable std::recursive_mutex m_mutex;
    std::optional<ClusterSnapshot> m_cluster;  // without topics
    bool m_isMetadataMissing = false;
    std::vector<std::string> m_verifiedMappings;
    std::set<Endpoint> m_reached;
    std::map<Endpoint, Problem> m_problems;
};

// An error of ClusterIdentity::noteFailure() without its explanation.
Error withoutExplanation(Error error);

}  // namespace brokerscope
