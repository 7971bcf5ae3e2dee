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

void PollLink::setProblem(const std::string& why, std::int64_t nowNs) {
    if (std::exchange(problem, why).empty()) {
        problemSinceNs = nowNs;
    }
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

// Until metadata has named the brokers, every address counts.
std::string PollLinks::problem(std::int64_t nowNs) const {
    constexpr std::int64_t kNsPerMs = 1'000'000;
    const bool areKnown = std::ranges::any_of(m_links, [](const auto& entry) { return entry.second.isInCluster; });
    for (const auto& [broker, link] : m_links) {
        if (areKnown && !link.isInCluster) {
            continue;
        }
        if (!link.problem.empty() && nowNs - link.problemSinceNs >= kLongTroubleMs * kNsPerMs) {
            return link.problem;
        }
        if (nowNs - link.waitingSinceNs().value_or(nowNs) >= kStalledBlindMs * kNsPerMs) {
            return broker.toString() + " is not responding";
        }
    }
    return {};
}

bool PollLinks::isAnyReady() const {
    return std::ranges::any_of(m_links, [](const auto& entry) { return entry.second.state == PollLink::State::Ready; });
}

bool PollLinks::haveAllListed() const {
    return std::ranges::all_of(m_links,
                               [](const auto& entry) { return !entry.second.isInCluster || entry.second.hasListed; });
}

}  // namespace brokerscope
