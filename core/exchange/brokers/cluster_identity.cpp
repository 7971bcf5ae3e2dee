#include "core/exchange/brokers/cluster_identity.h"

#include <algorithm>
#include <fmt/format.h>
#include <functional>

namespace brokerscope {
namespace {

// Their messages take the explanation as a third argument.
bool isUnreachable(const Error& error) {
    return error.id == MessageId::ConnectRefused || error.id == MessageId::HostUnknown ||
           error.id == MessageId::TimedOut;
}

}  // namespace

std::int32_t soleBrokerAt(const std::vector<BrokerInfo>& brokers, const Endpoint& address) {
    return std::ranges::count(brokers, address, &BrokerInfo::endpoint) == 1
               ? std::ranges::find(brokers, address, &BrokerInfo::endpoint)->id
               : kBootstrapNode;
}

Error withoutExplanation(Error error) {
    if (isUnreachable(error)) {
        error.arguments.resize(2);
    }
    return error;
}

bool ClusterIdentity::isBootstrap(const Endpoint& address) const {
    return std::ranges::count(m_bootstrap, address) > 0;
}

bool ClusterIdentity::learn(const ClusterSnapshot& cluster, const Endpoint& address) {
    const std::lock_guard lock(m_mutex);
    if (isOtherCluster(cluster.clusterId)) {
        return false;
    }
    if (!m_cluster) {
        m_cluster.emplace().clusterId = cluster.clusterId;
        m_cluster->answeredBy = address;
    }
    m_cluster->brokers = cluster.brokers;
    std::erase_if(m_cluster->brokers, std::mem_fn(&BrokerInfo::fenced));
    std::erase_if(m_problems, [this](const auto& entry) { return m_cluster->brokerAt(entry.first) == nullptr; });
    return true;
}

std::optional<std::string> ClusterIdentity::clusterId() const {
    const std::lock_guard lock(m_mutex);
    return m_cluster ? std::optional(m_cluster->clusterId) : std::nullopt;
}

bool ClusterIdentity::isOtherCluster(const std::string& id) const {
    const std::string own = clusterId().value_or("");
    return !own.empty() && !id.empty() && id != own;
}

std::vector<BrokerInfo> ClusterIdentity::brokers() const {
    const std::lock_guard lock(m_mutex);
    return m_cluster ? m_cluster->brokers : std::vector<BrokerInfo>();
}

void ClusterIdentity::noteMissingMetadata() {
    const std::lock_guard lock(m_mutex);
    m_isMetadataMissing = true;
}

bool ClusterIdentity::lacksMetadata() const {
    const std::lock_guard lock(m_mutex);
    return m_isMetadataMissing && !m_cluster;
}

void ClusterIdentity::noteReached(const Endpoint& address) {
    const std::lock_guard lock(m_mutex);
    m_reached.insert(address);
    m_problems.erase(address);
}

Error ClusterIdentity::noteFailure(const Endpoint& address, Error error, bool isPending) {
    const std::lock_guard lock(m_mutex);
    const bool isUntried = m_cluster && m_cluster->brokerAt(address) != nullptr && !m_reached.contains(address) &&
                           error.id != MessageId::Cancelled;
    if (isUntried && isUnreachable(error)) {
        const Explanation explanation = explainUnreachable(address);
        error.arguments.resize(2);
        error.arguments.push_back(fmt::format(". {}. {}", explanation.evidence, explanation.nextStep));
    }
    if ((isUntried || isMismatch(error)) && !(isPending && m_problems.contains(address))) {
        m_problems.insert_or_assign(address, Problem{error, isPending});
    }
    return error;
}

bool ClusterIdentity::wasReached(const Endpoint& address) const {
    const std::lock_guard lock(m_mutex);
    return m_reached.contains(address);
}

std::map<Endpoint, ClusterIdentity::Problem> ClusterIdentity::problems() const {
    const std::lock_guard lock(m_mutex);
    return m_problems;
}

bool ClusterIdentity::isEveryBrokerUnusable() const {
    const std::lock_guard lock(m_mutex);
    return m_cluster && !m_cluster->brokers.empty() &&
           std::ranges::all_of(m_cluster->brokers, [this](const BrokerInfo& broker) {
               const auto problem = m_problems.find(broker.endpoint);
               return problem != m_problems.end() && !problem->second.isPending;
           });
}

std::vector<std::string> ClusterIdentity::workingMappings() const {
    const std::lock_guard lock(m_mutex);
    if (!m_cluster || m_cluster->brokers.size() != 1) {
        return m_verifiedMappings;
    }
    const Endpoint& advertised = m_cluster->brokers.front().endpoint;
    const Endpoint working = mappedAddress(m_mappings, m_cluster->answeredBy);
    if (mappedAddress(m_mappings, advertised) == working) {
        return {};
    }
    return {addressMappingText(advertised, working)};
}

void ClusterIdentity::setVerifiedMappings(std::vector<std::string> mappings) {
    const std::lock_guard lock(m_mutex);
    m_verifiedMappings = std::move(mappings);
}

std::string ClusterIdentity::withMapping(const Endpoint& address) const {
    const Endpoint mapped = mappedAddress(m_mappings, address);
    return address.toString() + (mapped == address ? "" : " (mapped to " + mapped.toString() + ')');
}

std::string ClusterIdentity::advertisement(const Endpoint& address) const {
    const BrokerInfo* broker = m_cluster->brokerAt(address);
    return fmt::format("{} advertises {}", broker != nullptr ? fmt::format("broker {}", broker->id) : "it",
                       withMapping(address));
}

std::string ClusterIdentity::mappingAdvice(const Endpoint& address) const {
    std::vector<std::string> mappings = workingMappings();
    if (mappings.empty() || m_cluster->brokerAt(address) == nullptr) {
        mappings = {address.toString() + "=HOST:PORT"};
    }
    std::string options;
    for (const std::string& mapping : mappings) {
        const bool needsQuotes = mapping.find('*') != std::string::npos;
        options += needsQuotes ? fmt::format(" --resolve '{}'", mapping) : " --resolve " + mapping;
    }
    return fmt::format("advertised.listeners, or map the address:{}.", options);
}

ClusterIdentity::Explanation ClusterIdentity::explainUnreachable(const Endpoint& address) const {
    const std::lock_guard lock(m_mutex);
    // A broker that has just stopped stays in the metadata for some seconds.
    return {fmt::format("{} is reachable, but {}", m_cluster->answeredBy.toString(), advertisement(address)),
            (m_cluster->brokers.size() > 1 && m_verifiedMappings.empty() ? "If that broker is running, correct "
                                                                         : "Correct ") +
                mappingAdvice(address)};
}

Error ClusterIdentity::clusterMismatch(const Endpoint& address, const std::string& foundId) const {
    const std::lock_guard lock(m_mutex);
    const std::string& ownId = m_cluster->clusterId;
    const std::string source = fmt::format("{} is cluster {}", m_cluster->answeredBy.toString(), ownId);
    const auto mismatch = [](std::string evidence, std::string nextStep) {
        return failure(MessageId::ClusterMismatch, {std::move(evidence), std::move(nextStep)}).error();
    };
    if (mappedAddress(m_mappings, address) == mappedAddress(m_mappings, m_cluster->answeredBy)) {
        return mismatch(
            fmt::format("{} led to cluster {}, but now leads to cluster {}", withMapping(address), ownId, foundId),
            "Check the port forward. To use the new cluster, connect again or restart the command.");
    }
    if (isBootstrap(address) && m_cluster->brokerAt(address) == nullptr) {
        return mismatch(fmt::format("{}, but {} is cluster {}", source, withMapping(address), foundId),
                        "List only one cluster's addresses as bootstrap servers.");
    }
    return mismatch(fmt::format("{}, but {}, which leads to cluster {}", source, advertisement(address), foundId),
                    "Correct " + mappingAdvice(address));
}

Error ClusterIdentity::brokerMismatch(const Endpoint& address, std::int32_t expected,
                                      std::optional<std::int32_t> found) const {
    const std::lock_guard lock(m_mutex);
    return failure(MessageId::BrokerMismatch,
                   {fmt::format("Broker {} is expected at {}, which leads to {}", expected, withMapping(address),
                                found ? fmt::format("broker {}", *found) : "another broker"),
                    "Correct " + mappingAdvice(address)})
        .error();
}

}  // namespace brokerscope
