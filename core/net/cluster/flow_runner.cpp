#include "core/net/cluster/flow_runner.h"

#include "core/exchange/request_frame.h"
#include "core/net/cluster/reconnect_backoff.h"
#include "core/net/cluster/round_flow.h"

#include <QTimer>

namespace brokerscope {
namespace {

constexpr auto kFlowStalledAfter =
    std::chrono::ceil<std::chrono::milliseconds>(std::chrono::nanoseconds(kStalledAfterNs));

void sendForFlow(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
                 const flow_step::Ask& wanted, ConnectionPool::Answered take) {
    const auto frame = makeRequestFrame(
        registry, {wanted.apiKey, wanted.version, settings.clientId, nullptr, &wanted.body}, settings.schemas);
    if (!frame) {
        take(tl::unexpected(TransportError{frame.error(), std::nullopt}));
        return;
    }
    OutgoingRequest request;
    request.frame = frame->bytes;
    request.ownCorrelationId = true;
    request.internal = true;
    request.deadlineNs = currentTime().steadyNs + std::chrono::nanoseconds(settings.timeout).count();
    request.patienceMs = settings.timeout.count();
    pool.send(wanted.endpoint, std::move(request), std::move(take));
}

class FlowRun : public std::enable_shared_from_this<FlowRun> {
public:
    FlowRun(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
            std::shared_ptr<Flow> flow, std::function<void()> done)
        : m_pool(pool), m_registry(registry), m_settings(settings), m_flow(std::move(flow)), m_done(std::move(done)) {}

    void take(FlowStep step) {
        ++m_step;
        std::visit([this](auto& wanted) { perform(wanted); }, step);
    }
    Flow& flow() { return *m_flow; }

private:
    void perform(flow_step::Prepare& wanted) {
        watchForStall();
        m_pool.prepare(wanted.endpoint, [self = shared_from_this(), step = m_step](const PreparedResult& result) {
            if (step == self->m_step) {
                self->take(self->flow().prepared(result));
            }
        });
    }

    void perform(flow_step::Ask& wanted) {
        watchForStall();
        sendForFlow(m_pool, m_registry, m_settings, wanted,
                    [self = shared_from_this(), step = m_step](const AnsweredResult& result) {
                        if (step == self->m_step) {
                            self->take(self->flow().answered(result));
                        }
                    });
    }

    void watchForStall() {
        if (!m_flow->hasAlternative()) {
            return;
        }
        QTimer::singleShot(kFlowStalledAfter, &m_pool, [run = weak_from_this(), step = m_step] {
            if (const auto self = run.lock(); self && step == self->m_step) {
                self->take(self->flow().stalled());
            }
        });
    }

    void perform(flow_step::Wait& wanted) {
        QTimer::singleShot(std::chrono::milliseconds(wanted.milliseconds), &m_pool,
                           [self = shared_from_this()] { self->take(self->flow().waited()); });
    }

    void perform(flow_step::Done&) { m_done(); }

    ConnectionPool& m_pool;
    const SchemaRegistry& m_registry;
    const ClusterSettings m_settings;
    std::shared_ptr<Flow> m_flow;
    std::function<void()> m_done;
    std::uint64_t m_step = 0;  // the result of an earlier one is not wanted any more
};

class RoundRun : public std::enable_shared_from_this<RoundRun> {
public:
    RoundRun(ConnectionPool& pool, const SchemaRegistry& registry, ClusterSettings settings,
             std::shared_ptr<RoundFlow> flow, std::function<void()> done)
        : m_pool(pool)
        , m_registry(registry)
        , m_settings(std::move(settings))
        , m_flow(std::move(flow))
        , m_done(std::move(done)) {}

    void advance() {
        if (std::exchange(m_abandonedRounds, m_flow->abandonedRounds()) != m_flow->abandonedRounds()) {
            m_outstanding.clear();
        }
        beginRequests();
        if (!m_outstanding.empty()) {
            return;
        }
        if (const std::chrono::milliseconds wait(m_flow->planRound()); wait.count() > 0) {
            QTimer::singleShot(wait, &m_pool, [self = shared_from_this()] { self->advance(); });
            return;
        }
        ++m_round;
        beginRequests();
        if (m_outstanding.empty()) {
            m_done();
        } else {
            watchForStall();
        }
    }

private:
    void beginRequests() {
        for (RoundFlow::Request& request : m_flow->takeRequests()) {
            const Endpoint& broker = m_outstanding.emplace(++m_lastId, std::move(request)).first->second.broker;
            m_pool.prepare(broker, std::bind_front(&RoundRun::prepared, shared_from_this(), m_lastId));
        }
    }

    void prepared(std::uint64_t id, const PreparedResult& result) {
        const auto request = m_outstanding.find(id);
        if (request == m_outstanding.end()) {
            return;
        }
        if (const auto ask = request->second.make(result)) {
            sendForFlow(m_pool, m_registry, m_settings, *ask,
                        std::bind_front(&RoundRun::answered, shared_from_this(), id));
        } else {
            m_outstanding.erase(request);
            advance();
        }
    }

    void answered(std::uint64_t id, const AnsweredResult& result) {
        if (result) {
            m_flow->addBytes((*result)->requestBytes() + (*result)->responseBytes());
        }
        if (const auto request = m_outstanding.extract(id)) {
            request.mapped().take(result);
            advance();
        }
    }

    void watchForStall() {
        QTimer::singleShot(kFlowStalledAfter, &m_pool, [run = weak_from_this(), round = m_round] {
            if (const auto self = run.lock(); self && round == self->m_round) {
                self->checkForStall();
            }
        });
    }

    // Bytes that still arrive show a slow link, not a hanging broker.
    void checkForStall() {
        if (m_outstanding.empty() || !m_flow->hasAlternative()) {
            return;
        }
        const auto isReceiving = [this, sinceNs = currentTime().steadyNs - kStalledAfterNs / 2](const auto& entry) {
            return m_pool.lastReceivedNs(entry.second.broker) > sinceNs;
        };
        if (std::ranges::any_of(m_outstanding, isReceiving)) {
            watchForStall();
        } else {
            m_flow->avoid(m_outstanding.begin()->second.broker);
            advance();
        }
    }

    ConnectionPool& m_pool;
    const SchemaRegistry& m_registry;
    const ClusterSettings m_settings;
    std::shared_ptr<RoundFlow> m_flow;
    std::function<void()> m_done;
    std::map<std::uint64_t, RoundFlow::Request> m_outstanding;
    std::uint64_t m_lastId = 0;
    std::uint64_t m_round = 0;
    std::uint64_t m_abandonedRounds = 0;
};

}  // namespace

void runFlow(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
             std::shared_ptr<Flow> flow, std::function<void()> done) {
    const auto run = std::make_shared<FlowRun>(pool, registry, settings, std::move(flow), std::move(done));
    run->take(run->flow().start());
}

void runRounds(ConnectionPool& pool, const SchemaRegistry& registry, const ClusterSettings& settings,
               std::shared_ptr<RoundFlow> flow, std::function<void()> done) {
    std::make_shared<RoundRun>(pool, registry, settings, std::move(flow), std::move(done))->advance();
}

}  // namespace brokerscope
