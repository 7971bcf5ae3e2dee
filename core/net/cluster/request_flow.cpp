#include "core/net/cluster/request_flow.h"

#include "core/exchange/brokers/node_values.h"
#include "core/net/cluster/reconnect_backoff.h"

#include <algorithm>
#include <utility>

namespace brokerscope {

FlowSteps RequestFlow::start(std::int64_t nowNs) {
    m_nowNs = nowNs;
    begin();
    return takeSteps();
}

FlowSteps RequestFlow::prepared(const Endpoint& broker, const PreparedResult& result, std::int64_t nowNs) {
    m_nowNs = nowNs;
    if (m_preparing.contains(broker)) {
        m_preparing.extract(m_preparing.lower_bound(broker)).mapped()(result);
    }
    return takeSteps();
}

FlowSteps RequestFlow::answered(std::uint64_t id, const AnsweredResult& result, std::int64_t nowNs) {
    m_nowNs = nowNs;
    if (result) {
        m_bytes += (*result)->requestBytes() + (*result)->responseBytes();
    }
    if (const auto asked = m_asked.extract(id)) {
        asked.mapped().take(result);
    }
    return takeSteps();
}

FlowSteps RequestFlow::wake(std::int64_t nowNs) {
    m_nowNs = nowNs;
    if (m_onTimer && nowNs >= m_timerNs) {
        m_isPaused = false;
        std::exchange(m_onTimer, nullptr)();
    }
    return takeSteps();
}

FlowSteps RequestFlow::takeSteps() {
    if (!isWaiting()) {
        idle();
    }
    if (!isWaiting()) {
        m_steps.emplace_back(flow_step::Done{});
    }
    return std::exchange(m_steps, {});
}

void RequestFlow::request(Request request) {
    const Endpoint broker = request.broker;
    prepare(broker, [this, request = std::move(request)](const PreparedResult& versions) {
        if (versions) {
            send(request, *versions);
        } else {
            request.fail(versions.error(), false);
        }
    });
}

void RequestFlow::send(const Request& request, const std::shared_ptr<const BrokerVersions>& versions) {
    std::int16_t version = std::min(
        request.maxVersion, ownRequestVersion(m_context.registry, versions.get(), request.apiKey, m_context.choice));
    if (versions == nullptr) {
        version = request.unnegotiatedVersion.value_or(version);
    }
    auto body = request.body(version);
    if (!body) {
        request.fail({body.error(), std::nullopt}, true);
        return;
    }
    ask({.broker = request.broker, .apiKey = request.apiKey, .version = version, .body = std::move(*body)},
        [this, request, versions](const AnsweredResult& result) {
            if (request.mayFallBack && fallBack(m_context.registry, versions.get(), m_context.choice, result)) {
                send(request, versions);
            } else if (const auto failed = failureOf(result)) {
                request.fail(*failed, false);
            } else {
                request.take(**result);
            }
        });
}

void RequestFlow::prepare(const Endpoint& broker, std::function<void(const PreparedResult&)> take) {
    m_preparing.emplace(broker, std::move(take));
    m_steps.emplace_back(flow_step::Prepare{broker});
}

void RequestFlow::ask(flow_step::Ask step, std::function<void(const AnsweredResult&)> take) {
    step.id = ++m_lastId;
    m_asked[step.id] = {.broker = step.broker, .take = std::move(take)};
    m_steps.emplace_back(std::move(step));
}

void RequestFlow::pause(std::int64_t durationNs, std::function<void()> resume) {
    setTimer(durationNs, std::move(resume));
    m_isPaused = true;
}

void RequestFlow::watchForStall(std::function<void()> stalled) {
    setTimer(kStalledAfterNs, std::move(stalled));
    m_isPaused = false;
}

void RequestFlow::setTimer(std::int64_t delayNs, std::function<void()> expired) {
    m_timerNs = m_nowNs + delayNs;
    m_onTimer = std::move(expired);
    m_steps.emplace_back(flow_step::Wake{m_timerNs});
}

void RequestFlow::abandon() {
    m_preparing.clear();
    m_asked.clear();
}

std::vector<Endpoint> RequestFlow::awaitedBrokers() const {
    std::vector<Endpoint> brokers;
    for (const auto& [broker, take] : m_preparing) {
        brokers.push_back(broker);
    }
    for (const auto& [id, asked] : m_asked) {
        brokers.push_back(asked.broker);
    }
    return brokers;
}

NodeRef RequestFlow::responseBody(const Exchange& exchange) const {
    return bodyOf(responseTree(m_context.registry, exchange, m_context.choice, m_context.limits));
}

}  // namespace brokerscope
