#include "core/net/polling/poll_links.h"

#include <algorithm>

namespace brokerscope {

std::optional<std::int64_t> PollLink::waitingSinceNs() const {
    auto sinceNs = state == State::Preparing ? std::optional(preparingSinceNs) : std::nullopt;
    for (const auto& [apiKey, sentNs] : asking) {
        sinceNs = std::min(sinceNs.value_or(sentNs), sentNs);
    }
    return sinceNs;
}

void PollLinks::setBrokers(const std::vector<BrokerInfo>& brokers) {
    for (auto& [broker, link] : m_links) {
        link.isInCluster = false;
    }
    for (const BrokerInfo& broker : brokers) {
        m_links[broker.endpoint].isInCluster = true;
        if (std::ranges::find(m_addresses, broker.endpoint) == m_addresses.end()) {
            m_addresses.push_back(broker.endpoint);
        }
    }
}

Endpoint PollLinks::metadataBroker(std::int64_t nowNs) {
    for (std::size_t i = 0; i < m_addresses.size() && m_links[inTurn()].isStalled(nowNs); ++i) {
        ++m_metadataAt;
    }
    return inTurn();
}

void PollLinks::failed(const Endpoint& broker, std::int64_t nowNs) {
    PollLink& link = m_links[broker];
    link.state = PollLink::State::New;
    link.notBeforeNs = link.backoff.failed(nowNs);
    if (inTurn() == broker) {
        ++m_metadataAt;
    }
}

bool PollLinks::isAnyReady() const {
    return std::ranges::any_of(m_links, [](const auto& entry) { return entry.second.state == PollLink::State::Ready; });
}

bool PollLinks::haveAllListed() const {
    return std::ranges::all_of(m_links,
                               [](const auto& entry) { return !entry.second.isInCluster || entry.second.hasListed; });
}

}  // namespace brokerscope
