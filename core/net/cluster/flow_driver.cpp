#include "core/net/cluster/flow_driver.h"

#include "core/exchange/request_frame.h"

#include <QTimer>

#include <algorithm>
#include <utility>

namespace brokerscope {

void FlowDriver::start() {
    perform(m_flow->start(currentTime().steadyNs));
}

void FlowDriver::stop() {
    m_flow.reset();
    m_hooks = {};
}

// A hook is copied before it is called, because stop() destroys it.
void FlowDriver::perform(const FlowSteps& steps) {
    if (m_flow == nullptr || m_isDone) {
        return;
    }
    const auto self = shared_from_this();
    for (const FlowStep& step : steps) {
        std::visit([this](const auto& wanted) { perform(wanted); }, step);
    }
    if (const auto progressed = m_hooks.progressed) {
        progressed();
    }
    if (const auto done = m_isDone ? m_hooks.done : nullptr) {
        stop();
        done();
    }
}

void FlowDriver::perform(const flow_step::Prepare& step) {
    m_pool.prepare(step.broker, std::bind_front(&FlowDriver::prepared, shared_from_this(), step.broker));
}

void FlowDriver::prepared(const Endpoint& broker, const PreparedResult& result) {
    if (const auto connectionFailed = m_hooks.connectionFailed; connectionFailed && !result) {
        connectionFailed(broker, result.error().error);
    }
    if (m_flow != nullptr) {
        perform(m_flow->prepared(broker, result, currentTime().steadyNs));
    }
}

void FlowDriver::perform(const flow_step::Ask& step) {
    const ClusterSettings& settings = m_pool.settings();
    const auto take = std::bind_front(&FlowDriver::answered, shared_from_this(), step.id);
    const auto frame = makeRequestFrame(
        m_pool.registry(), {step.apiKey, step.version, settings.clientId, nullptr, &step.body}, settings.schemas);
    if (!frame) {
        const AnsweredResult unsent = std::unexpected(TransportError{frame.error(), std::nullopt});
        QTimer::singleShot(0, &m_pool, [take, unsent] { take(unsent); });
        return;
    }
    const auto timeout = step.timeoutMs > 0 ? std::chrono::milliseconds(step.timeoutMs) : settings.timeout;
    m_pool.send(step.broker,
                {.frame = frame->bytes,
                 .ownCorrelationId = true,
                 .internal = step.internal,
                 .deadlineNs = currentTime().steadyNs + std::chrono::nanoseconds(timeout).count(),
                 .patienceMs = timeout.count()},
                take);
}

void FlowDriver::answered(std::uint64_t id, const AnsweredResult& result) {
    if (const auto received = m_hooks.received; received && result) {
        received(**result);
    }
    if (m_flow != nullptr) {
        perform(m_flow->answered(id, result, currentTime().steadyNs));
    }
}

void FlowDriver::perform(const flow_step::Wake& step) {
    const std::chrono::nanoseconds left(std::max<std::int64_t>(0, step.atNs - currentTime().steadyNs));
    const auto delay = std::chrono::floor<std::chrono::milliseconds>(left) + std::chrono::milliseconds(1);
    QTimer::singleShot(delay, Qt::PreciseTimer, &m_pool, [this, self = shared_from_this(), atNs = step.atNs] {
        if (m_flow != nullptr) {
            perform(m_flow->wake(std::max(atNs, currentTime().steadyNs)));
        }
    });
}

void runFlow(ConnectionPool& pool, std::shared_ptr<Flow> flow, std::function<void()> done) {
    std::make_shared<FlowDriver>(pool, std::move(flow), FlowDriver::Hooks{.done = std::move(done)})->start();
}

}  // namespace brokerscope
