#include "core/workbench/connecting/mapping_search.h"

#include "core/exchange/brokers/cluster_identity.h"
#include "core/net/identity_check.h"
#include "core/schema/definitions/config_resources.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/workbench.h"

#include <ranges>

namespace brokerscope {
namespace {

constexpr std::chrono::milliseconds kMappingProbeTimeout{5000};
constexpr std::uint16_t kSamePort = 0;  // as in AddressMappings

// Of the brokers in `missing`, those that respond at `target` as themselves.
AddressMappings brokersAt(const ClusterSettings& settings, const Endpoint& target,
                          const std::vector<BrokerInfo>& missing, const CancelToken& cancel) {
    ClusterSettings probe = settings;
    probe.identity = nullptr;
    probe.onStep = {};
    probe.onUnusableBroker = {};
    probe.negotiate = true;
    probe.timeout = std::min(settings.timeout, kMappingProbeTimeout);
    for (const BrokerInfo& broker : missing) {
        probe.resolve[broker.endpoint] = target;
    }
    Workbench workbench;
    const auto view = awaitResult(workbench.connectToCluster(probe), cancel);
    if (!view || view->snapshot == nullptr || view->snapshot->clusterId != settings.identity->clusterId()) {
        return {};
    }
    const SchemaRegistry& registry = settings.registry ? *settings.registry : SchemaRegistry::embedded();
    const ClusterClient client(workbench, {cancel, std::chrono::milliseconds(0)});
    AddressMappings found;
    using AllVersions = std::vector<std::shared_ptr<const BrokerVersions>>;
    for (const auto& broker : awaitResult(workbench.brokerVersions(), cancel).value_or(AllVersions())) {
        if (broker->failure || std::ranges::count(missing, broker->brokerId, &BrokerInfo::id) == 0) {
            continue;
        }
        // A broker without KIP-1242 shows its id by describing only its own configuration.
        const std::string id = std::to_string(broker->brokerId);
        if (IdentityCheck::canVerifyBroker(registry, broker.get(), settings.schemas) ||
            client.setting({id, config_resource::kBroker}, "broker.id").waitForOne() == id) {
            found[broker->endpoint] = mappedAddress(probe.resolve, broker->endpoint);
        }
    }
    return found;
}

// The host that all brokers share, else their domain as *.domain, else *.
std::string hostPattern(const AddressMappings& found) {
    const std::string& first = found.begin()->first.host;
    const auto hosts = found | std::views::keys | std::views::transform(&Endpoint::host);
    if (std::cmp_equal(std::ranges::count(hosts, first), found.size())) {
        return first;
    }
    const std::string domain = first.substr(std::min(first.find('.'), first.size()));
    const auto isInDomain = [&domain](const std::string& host) { return host.ends_with(domain); };
    return std::ranges::all_of(hosts, isInDomain) ? '*' + domain : "*";
}

// One wildcard mapping if that sends every known address where the exact ones do.
std::vector<std::string> mappingTexts(const ClusterSettings& settings, const AddressMappings& found) {
    const Endpoint from{hostPattern(found), kSamePort};
    const Endpoint to{found.begin()->second.host, kSamePort};
    AddressMappings exact = found;
    exact.insert(settings.resolve.begin(), settings.resolve.end());
    AddressMappings wildcard = settings.resolve;
    wildcard[from] = to;
    std::vector<Endpoint> addresses = settings.bootstrap;
    std::ranges::transform(settings.identity->brokers(), std::back_inserter(addresses), &BrokerInfo::endpoint);
    const auto agree = [&](const Endpoint& one) { return mappedAddress(exact, one) == mappedAddress(wildcard, one); };
    if (found.size() > 1 && std::ranges::all_of(addresses, agree)) {
        return {addressMappingText(from, to)};
    }
    std::vector<std::string> texts;
    for (const auto& [advertised, working] : found) {
        texts.push_back(addressMappingText(advertised, working));
    }
    return texts;
}

}  // namespace

void searchBrokerMappings(const ClusterSettings& settings, const CancelToken& cancel) {
    ClusterIdentity& identity = *settings.identity;
    const std::vector<BrokerInfo> brokers = identity.brokers();
    std::vector<BrokerInfo> missing;
    for (const BrokerInfo& broker : brokers) {
        if (soleBrokerAt(brokers, broker.endpoint) != broker.id) {
            return;  // no mapping tells them apart
        }
        if (!identity.wasReached(broker.endpoint) || identity.problems().contains(broker.endpoint)) {
            missing.push_back(broker);
        }
    }
    if (brokers.size() < 2 || missing.empty() || identity.clusterId().value_or("").empty()) {
        return;
    }
    std::vector<Endpoint> targets;
    if (missing.size() <= settings.bootstrap.size()) {
        for (const Endpoint& address : settings.bootstrap) {
            targets.push_back(mappedAddress(settings.resolve, address));
        }
    }
    for (const Endpoint& address : settings.bootstrap) {
        const Endpoint host{mappedAddress(settings.resolve, address).host, kSamePort};
        if (std::ranges::count(targets, host) == 0) {
            targets.push_back(host);
        }
    }
    AddressMappings found;
    for (const Endpoint& target : targets) {
        found.merge(brokersAt(settings, target, missing, cancel));
        std::erase_if(missing, [&found](const BrokerInfo& broker) { return found.contains(broker.endpoint); });
        if (missing.empty()) {
            break;
        }
    }
    // A broker that was only slow to respond needs no mapping.
    std::erase_if(found, [&](const auto& one) { return mappedAddress(settings.resolve, one.first) == one.second; });
    if (missing.empty() && !found.empty()) {
        identity.setVerifiedMappings(mappingTexts(settings, found));
    }
}

}  // namespace brokerscope
