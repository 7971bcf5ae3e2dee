#include "core/net/connection_machine.h"

#include "core/codec/decoder.h"
#include "core/exchange/brokers/cluster_identity.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/brokers/own_versions.h"
#include "core/exchange/request_frame.h"
#include "core/net/login/connection_security.h"
#include "core/net/tls_layer.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kSoftwareNameSince = 3;
// Our own ApiVersions requests; the tokens of callers are smaller.
constexpr std::uint64_t kNegotiationToken = UINT64_MAX;
constexpr std::uint64_t kLoginToken = UINT64_MAX - 1;
constexpr std::uint64_t kMaskedLoginToken = UINT64_MAX - 2;
constexpr std::uint64_t kIdentityToken = UINT64_MAX - 3;
constexpr std::int64_t kCredentialsPollNs = 2'000'000;
constexpr std::int64_t kMaxStrayFrames = 16;

bool isOfLogin(const Exchange& exchange) {
    return exchange.token == kLoginToken || exchange.token == kMaskedLoginToken;
}

int newestApiVersions(const SchemaRegistry& registry, const SchemaChoice& choice) {
    return std::max<int>(ownVersions(registry, api_key::kApiVersions, choice).latestStable, 0);
}

std::shared_ptr<const ByteBuffer> withCorrelationId(const ByteBuffer& frame, std::int32_t id) {
    auto patched = std::make_shared<ByteBuffer>(frame);
    for (std::size_t i = 0; i < 4; ++i) {
        (*patched)[kCorrelationIdOffset + i] =
            static_cast<std::uint8_t>(static_cast<std::uint32_t>(id) >> (8 * (3 - i)));
    }
    return patched;
}

std::int64_t milliseconds(std::int64_t nanoseconds) {
    return nanoseconds / 1'000'000;
}

bool isOfSocket(const ConnectionEvent& event) {
    return std::holds_alternative<connection_event::SocketConnected>(event) ||
           std::holds_alternative<connection_event::SocketFailed>(event) ||
           std::holds_alternative<connection_event::Received>(event) ||
           std::holds_alternative<connection_event::Written>(event) ||
           std::holds_alternative<connection_event::PeerClosed>(event);
}

}  // namespace

ConnectionMachine::ConnectionMachine(const SchemaRegistry& registry, ConnectionSettings settings)
    : m_registry(registry)
    , m_settings(std::move(settings))
    , m_negotiation(newestApiVersions(registry, m_settings.schemas)) {}

std::vector<ConnectionCommand> ConnectionMachine::handle(const ConnectionEvent& event, StreamTime now) {
    m_now = now;
    if (m_state == State::Idle && isOfSocket(event)) {
        return {};
    }
    if (m_state != State::Ended) {
        std::visit([this](const auto& happened) { on(happened); }, event);
        writeQueued();
    } else if (const auto* send = std::get_if<connection_event::Send>(&event)) {
        m_commands.emplace_back(connection_command::NotSent{
            send->request.token,
            {{MessageId::ConnectionClosed, {m_settings.broker.toString(), "it was already closed"}, std::nullopt, {}},
             std::nullopt}});
    }
    return std::exchange(m_commands, {});
}

void ConnectionMachine::nameBroker(std::int32_t brokerId) {
    m_settings.brokerId = brokerId;
    if (m_decoder != nullptr) {
        m_decoder->setBrokerId(brokerId);
    }
}

void ConnectionMachine::on(const connection_event::Open&) {
    m_openedNs = m_now.steadyNs;
    if (m_settings.security != nullptr && !m_settings.security->tlsContext()) {
        end({m_settings.security->tlsContext().error(), std::nullopt});
        return;
    }
    m_commands.emplace_back(connection_command::StartTimer{TimerId::Connect, m_openedNs + m_settings.timeoutNs});
    openSocket();
}

void ConnectionMachine::openSocket() {
    ConnectionFacts facts;
    facts.id = m_settings.nextConnectionId();
    facts.broker = m_settings.broker;
    facts.brokerId = m_settings.brokerId;
    facts.limits = m_settings.limits;
    facts.schemas = m_settings.schemas;
    facts.topicNames = m_settings.topicNames;
    facts.maxStrayFrames = kMaxStrayFrames;
    m_decoder = std::make_unique<ConnectionDecoder>(m_registry, std::move(facts));
    m_decoder->setAddressHasWorked(m_settings.identity != nullptr &&
                                   m_settings.identity->wasReached(m_settings.broker));
    auto layers = m_settings.makeLayers ? m_settings.makeLayers() : std::vector<std::unique_ptr<ByteLayer>>();
    if (const auto tls = m_settings.security != nullptr ? *m_settings.security->tlsContext() : nullptr) {
        layers.push_back(std::make_unique<TlsLayer>(tls, m_settings.broker, m_settings.onStep));
    }
    m_layers = LayerStack(std::move(layers));
    m_unwritten.clear();
    m_socketBytes = 0;
    m_state = State::Opening;
    m_commands.emplace_back(connection_command::OpenSocket{});
}

void ConnectionMachine::on(const connection_event::SocketConnected&) {
    m_state = State::Layers;
    report(ConnectionStep::Tcp, {{"address", m_settings.dialled.value_or(m_settings.broker).toString()}});
    apply(m_layers.start());
}

void ConnectionMachine::on(const connection_event::SocketFailed& event) {
    end({event.error, std::nullopt});
}

// The pace divides frames, before the layers: under TLS each chunk is a record that the broker can read.
void ConnectionMachine::writeOn() {
    while (auto piece = m_state == State::Ended ? std::nullopt : m_writes.take()) {
        LayerOutput output = m_layers.send(piece->bytes);
        m_plainTaken += piece->bytes.size();
        for (auto request = m_unwritten.rbegin(); request != m_unwritten.rend() && request->end == UINT64_MAX;
             ++request) {
            if (request->plainEnd <= m_plainTaken) {
                request->end = m_socketBytes + output.toPeer.size() - (m_plainTaken - request->plainEnd);
            }
        }
        apply(std::move(output));
        if (piece->pause && m_state != State::Ended) {
            m_commands.emplace_back(connection_command::StartTimer{
                TimerId::Pause, m_now.steadyNs + std::chrono::nanoseconds(*piece->pause).count()});
        }
    }
}

void ConnectionMachine::apply(LayerOutput output) {
    if (!output.toPeer.empty()) {
        m_socketBytes += output.toPeer.size();
        m_commands.emplace_back(connection_command::Write{std::move(output.toPeer)});
    }
    if (output.ready && !output.failure) {
        layersReady();
    }
    if (!output.upward.empty() && m_state != State::Ended) {
        m_decoder->responseBytes(output.upward, m_now);
        deliverFinished();
        failIfBroken();
    }
    // What came before it has been read.
    if (output.failure) {
        end(*output.failure);
    }
}

void ConnectionMachine::layersReady() {
    m_connectNs = m_now.steadyNs - m_openedNs;
    if (m_settings.negotiate) {
        m_state = State::Negotiating;
        askVersions();
    } else {
        negotiated(nullptr);
    }
}

void ConnectionMachine::askVersions() {
    const auto version = static_cast<std::int16_t>(m_negotiation.version());
    const auto spec = m_registry.request(api_key::kApiVersions, version, m_settings.schemas);
    if (!spec) {
        end({spec.error(), std::nullopt});
        return;
    }
    ValueDraft body = ValueDraft::fromDefaults((*spec)->spec);
    if (version >= kSoftwareNameSince) {
        setField(body.root, "ClientSoftwareName", DraftText{m_settings.softwareName});
        setField(body.root, "ClientSoftwareVersion", DraftText{m_settings.softwareVersion});
    }
    const auto frame = makeRequestFrame(
        m_registry, {api_key::kApiVersions, version, m_settings.clientId, nullptr, &body}, m_settings.schemas);
    if (!frame) {
        end({frame.error(), std::nullopt});
        return;
    }
    OutgoingRequest request;
    request.token = kNegotiationToken;
    request.frame = frame->bytes;
    request.ownCorrelationId = true;
    request.internal = true;
    // The first question has waited for the socket since it was opened; a second one has not.
    write({std::move(request), m_nextCorrelationId == 1 ? m_openedNs : m_now.steadyNs});
}

void ConnectionMachine::write(Queued queued) {
    OutgoingRequest& request = queued.request;
    if (request.ownCorrelationId) {
        queued.masked = queued.masked ? withCorrelationId(*queued.masked, m_nextCorrelationId) : nullptr;
        request.frame = withCorrelationId(*request.frame, m_nextCorrelationId++);
    }
    m_plainAdded += request.frame->size();
    m_unwritten.push_back({request.token, m_plainAdded});
    m_isFollowed = request.isFollowed;
    // A request that waited for the connection has the time that took, and so has the first that a caller wanted.
    const bool waited = queued.queuedNs < m_openedNs + m_connectNs;
    const bool isFirstWanted = !request.internal && !std::exchange(m_hasWanted, m_hasWanted || !request.internal);
    const bool tellsConnecting = m_connectNs >= 0 && (waited || isFirstWanted);
    m_decoder->requestFrame(queued.masked ? queued.masked : request.frame,
                            {.token = request.token,
                             .internal = request.internal,
                             .queuedNs = queued.queuedNs,
                             .connectNs = tellsConnecting ? m_connectNs : -1,
                             .annotation = request.annotation},
                            m_now);
    m_writes.add(*request.frame, request.pace, request.isFollowed);
    writeOn();
    deliverFinished();
}

void ConnectionMachine::on(const connection_event::Received& event) {
    m_receivedNs = m_now.steadyNs;
    m_receivedBytes += m_state == State::Ready ? event.bytes.size() : 0;
    apply(m_layers.received(event.bytes));
}

void ConnectionMachine::on(const connection_event::Written& event) {
    while (!m_unwritten.empty() && m_unwritten.front().end <= event.total) {
        m_decoder->requestWritten(m_unwritten.front().token, m_now);
        m_unwritten.pop_front();
    }
    deliverFinished();
}

void ConnectionMachine::deliverFinished() {
    std::optional<Exchange> versions;
    std::optional<Exchange> login;
    std::optional<Exchange> identity;
    for (Exchange& exchange : m_decoder->take()) {
        if (exchange.token == kIdentityToken) {
            identity = exchange;
        }
        if (m_login != nullptr && isOfLogin(exchange)) {
            login = exchange;
        }
        if (exchange.token == kNegotiationToken && m_state == State::Negotiating && exchange.response) {
            versions = exchange;
        }
        tellFinished(std::move(exchange));
    }
    // When all are told, since it may end the connection.
    if (versions && !versions->failure) {
        versionsAnswered(*versions);
    } else if (versions && versions->failure->error.id == MessageId::CorrelationUnexpected) {
        end(*versions->failure);
    } else if (login) {
        continueLogin(m_login->take(*login));
    } else if (identity && m_state == State::Verifying) {
        continueVerifying(m_check->take(*identity));
    }
}

void ConnectionMachine::tellFinished(Exchange exchange) {
    exchange.isRequestMasked = exchange.token == kMaskedLoginToken;
    if (exchange.token == kNegotiationToken || exchange.token == kIdentityToken || isOfLogin(exchange)) {
        exchange.token = 0;
    }
    stopWaiting(exchange.token);
    m_commands.emplace_back(connection_command::Finished{std::move(exchange)});
}

void ConnectionMachine::stopWaiting(std::uint64_t token) {
    if (m_patience.erase(token) > 0) {
        m_commands.emplace_back(connection_command::StopTimer{static_cast<TimerId>(token)});
    }
}

void ConnectionMachine::versionsAnswered(const Exchange& exchange) {
    if (const auto failed = failureOf(exchange)) {
        // librdkafka's mock cluster writes its UNSUPPORTED_VERSION in the form of no version.
        BrokerVersions refusal;
        refusal.errorCode = exchange.errors.findings.empty() ? std::int16_t{0} : exchange.errors.findings.front().code;
        if (m_negotiation.answered(refusal) == VersionNegotiation::Next::Ask) {
            askVersions();
        } else {
            end(*failed);
        }
        return;
    }
    const auto tree = responseTree(m_registry, exchange, m_settings.schemas, m_settings.limits);
    auto versions = std::make_shared<BrokerVersions>(versionsFromAnswer(bodyOf(tree), *exchange.apiVersion));
    const auto next = m_negotiation.answered(*versions);
    if (const auto cut = failureOf(exchange, tree.get())) {
        // Requests may still be tried; what the broker does not list is not known from half of its list.
        *versions = BrokerVersions();
        versions->errorCode = BrokerVersions::kNotTold;
        versions->failure = cut->error;
    }
    versions->brokerId = m_settings.brokerId;
    versions->endpoint = m_settings.broker;
    switch (next) {
        case VersionNegotiation::Next::Ask:
            askVersions();
            return;
        case VersionNegotiation::Next::Done:
        case VersionNegotiation::Next::Reconnect:
        case VersionNegotiation::Next::Failed:
            // A peer that answers error 35 even to version 0 has told nothing; requests may still be tried.
            negotiated(std::move(versions));
            return;
    }
}

void ConnectionMachine::negotiated(std::shared_ptr<const BrokerVersions> versions) {
    m_versions = std::move(versions);
    if (m_versions != nullptr) {
        report(ConnectionStep::ApiVersions,
               {{"version", m_versions->askedVersion}, {"apis", std::ssize(m_versions->apis)}});
    }
    if (m_settings.security != nullptr && m_settings.security->settings().sasl) {
        m_state = State::LoggingIn;
        beginLogin();
    } else {
        verifyPeer();
    }
}

void ConnectionMachine::beginLogin() {
    m_login = std::make_unique<SaslLogin>(m_registry, m_settings, m_versions.get());
    continueLogin(m_login->start());
}

void ConnectionMachine::continueLogin(const Result<SaslLogin::Step>& step) {
    if (!step) {
        m_login.reset();
        end(loginFailure(step.error(), m_state == State::Ready));
        return;
    }
    const std::int64_t lifetimeMs = m_login->lifetimeMs();
    if (step->isDone) {
        m_login.reset();
    }
    if (step->frame != nullptr) {
        const std::uint64_t token = step->masked ? kMaskedLoginToken : kLoginToken;
        write({{token, step->frame, !step->isRawToken, true}, m_now.steadyNs, step->masked});
    } else if (!step->isDone) {
        m_commands.emplace_back(connection_command::StartTimer{TimerId::Login, m_now.steadyNs + kCredentialsPollNs});
    }
    if (!step->isDone || m_state == State::Ended) {
        return;
    }
    m_session = lifetimeMs > 0 ? std::optional(SaslSession(m_now.steadyNs, lifetimeMs)) : std::nullopt;
    if (m_session) {
        m_commands.emplace_back(connection_command::StartTimer{TimerId::Login, m_session->renewAtNs()});
    }
    if (m_state == State::LoggingIn) {
        verifyPeer();
    } else {
        m_commands.emplace_back(connection_command::StopTimer{TimerId::Connect});
    }
}

// A broker refuses a renewal whose principal has changed, as that of an assumed role does. Only the login of a new
// connection shows whether the credentials are wrong, so this counts as a lost connection, which callers retry.
TransportError ConnectionMachine::loginFailure(const Error& error, bool isRenewal) const {
    if (!isRenewal || error.id == MessageId::Cancelled) {
        return {error, std::nullopt};
    }
    return {failure(MessageId::ReauthenticationFailed, {m_settings.broker.toString(), error.text()}).error(),
            std::nullopt};
}

void ConnectionMachine::verifyPeer() {
    if (m_settings.identity == nullptr || m_settings.identity->clusterId().value_or("").empty()) {
        becomeReady();
        return;
    }
    m_state = State::Verifying;
    continueVerifying(m_check.emplace(m_registry, m_settings, m_versions).start());
}

void ConnectionMachine::continueVerifying(const IdentityCheck::Step& step) {
    if (!step) {
        end({step.error(), std::nullopt});
    } else if (*step == nullptr) {
        becomeReady();
    } else {
        write({{kIdentityToken, *step, true, true}, m_now.steadyNs});
    }
}

void ConnectionMachine::becomeReady() {
    m_state = State::Ready;
    m_connectNs = m_now.steadyNs - m_openedNs;
    m_commands.emplace_back(connection_command::StopTimer{TimerId::Connect});
    m_commands.emplace_back(connection_command::Ready{m_versions});
}

void ConnectionMachine::writeQueued() {
    while (m_state == State::Ready && m_login == nullptr && !m_queue.empty() &&
           (!m_session || m_isFollowed || m_session->mayWrite(m_now.steadyNs, m_decoder->inFlight() > 0))) {
        Queued next = std::move(m_queue.front());
        m_queue.pop_front();
        if (m_session) {
            m_session->noteWritten(next.request.deadlineNs);
        }
        write(std::move(next));
    }
    if (m_state == State::Ready && m_login == nullptr && m_session && m_now.steadyNs >= m_session->renewAtNs() &&
        !m_isFollowed && m_decoder->inFlight() == 0) {
        m_commands.emplace_back(
            connection_command::StartTimer{TimerId::Connect, m_now.steadyNs + m_settings.timeoutNs});
        beginLogin();
    }
}

void ConnectionMachine::report(ConnectionStep step, StepDetails details) const {
    if (m_settings.onStep) {
        m_settings.onStep(step, true, std::move(details));
    }
}

void ConnectionMachine::on(const connection_event::Send& event) {
    m_commands.emplace_back(
        connection_command::StartTimer{static_cast<TimerId>(event.request.token), event.request.deadlineNs});
    const std::int64_t patienceMs = event.request.patienceMs > 0
                                        ? event.request.patienceMs
                                        : milliseconds(event.request.deadlineNs - m_now.steadyNs);
    m_patience[event.request.token] = {patienceMs, nameFor(event.request), m_receivedBytes};
    m_queue.push_back({event.request, m_now.steadyNs});
}

void ConnectionMachine::on(const connection_event::GiveUp& event) {
    const auto waiting = std::find_if(m_queue.begin(), m_queue.end(),
                                      [&](const Queued& queued) { return queued.request.token == event.token; });
    if (waiting != m_queue.end()) {
        m_queue.erase(waiting);
        stopWaiting(event.token);
        m_commands.emplace_back(connection_command::NotSent{event.token, event.error});
    } else if (m_decoder != nullptr) {
        m_decoder->giveUp(event.token, event.error);
        deliverFinished();
    }
}

// While a response arrives, or one before it, the timeout counts from its latest bytes. A mere trickle does not count.
bool ConnectionMachine::extendTimeout(std::uint64_t token) {
    constexpr std::uint64_t kMinProgressBytes = 1'024;
    constexpr std::int64_t kNsPerMs = 1'000'000;
    const auto waiting = m_patience.find(token);
    if (waiting == m_patience.end() || m_receivedBytes - waiting->second.receivedBytes < kMinProgressBytes) {
        return false;
    }
    waiting->second.receivedBytes = m_receivedBytes;
    m_commands.emplace_back(connection_command::StartTimer{static_cast<TimerId>(token),
                                                           m_receivedNs + waiting->second.milliseconds * kNsPerMs});
    return true;
}

void ConnectionMachine::on(const connection_event::TimerExpired& event) {
    if (event.timer == TimerId::Pause) {
        m_writes.resume();
        writeOn();
        return;
    }
    // For a session that is due, writeQueued() begins the login.
    if (event.timer == TimerId::Login) {
        if (m_login != nullptr && m_login->awaitsCredentials()) {
            continueLogin(m_login->start());
        }
        return;
    }
    if (event.timer != TimerId::Connect) {
        const auto token = static_cast<std::uint64_t>(event.timer);
        if (extendTimeout(token)) {
            return;
        }
        const auto patience = m_patience.extract(token);
        const Patience waited = patience.empty() ? Patience{} : patience.mapped();
        on(connection_event::GiveUp{token, timedOut(waited.what, waited.milliseconds)});
        return;
    }
    if (m_state == State::Opening) {
        end(timedOut("connecting to " + m_settings.broker.toString(), milliseconds(m_settings.timeoutNs)));
    } else if (m_login != nullptr || (m_state == State::Layers && m_settings.security != nullptr)) {
        const std::string awaited = m_login != nullptr ? m_login->awaited() : "TLS handshake";
        end(timedOut(m_settings.broker.toString() + " (" + awaited + ')', milliseconds(m_settings.timeoutNs)));
    } else if (m_state == State::Verifying) {
        end(timedOut(m_settings.broker.toString() + " (verifying the cluster id)", milliseconds(m_settings.timeoutNs)));
    } else if (m_state == State::Layers || m_state == State::Negotiating) {
        end(timedOut(m_settings.broker.toString() + " (ApiVersions v" + std::to_string(m_negotiation.version()) + ")",
                     milliseconds(m_settings.timeoutNs)));
    }
}

void ConnectionMachine::on(const connection_event::PeerClosed&) {
    if (const auto refused = m_layers.closed()) {
        end(*refused);
        return;
    }
    const TransportError closed{
        {MessageId::ConnectionClosed, {m_settings.broker.toString(), "no request was in flight"}, std::nullopt, {}},
        std::nullopt};
    if (m_state == State::Negotiating && m_negotiation.closed() == VersionNegotiation::Next::Reconnect) {
        m_decoder->end(closed, nullptr);
        deliverFinished();
        m_commands.emplace_back(connection_command::CloseSocket{});
        openSocket();
        return;
    }
    end(closed);
}

void ConnectionMachine::on(const connection_event::Close&) {
    end({{MessageId::Cancelled, {}, std::nullopt, {}}, std::nullopt});
}

bool ConnectionMachine::failIfBroken() {
    if (m_decoder->isFlooded()) {
        const std::string frames =
            "more than " + std::to_string(kMaxStrayFrames) + " stray frames from " + m_settings.broker.toString();
        end({failure(MessageId::CorrelationUnexpected, {frames, "one response per request"}).error(), std::nullopt});
    }
    if (m_state == State::Ended || !m_decoder->brokenResponses()) {
        return false;
    }
    Error broken = *m_decoder->brokenResponses();
    const std::string at = m_settings.dialled ? " at " + m_settings.dialled->toString() : std::string();
    const std::string peer = m_settings.broker.toString() + at;
    broken.arguments.push_back((broken.id == MessageId::NotKafka ? " " : " from ") + peer);
    end({std::move(broken), std::nullopt});
    return true;
}

void ConnectionMachine::end(const TransportError& error) {
    if (m_state == State::Ended) {
        return;
    }
    const bool wasReady = std::exchange(m_state, State::Ended) == State::Ready;
    TransportError reason = error;
    if (m_decoder != nullptr) {
        m_decoder->end(error, m_versions.get());
        for (Exchange& exchange : m_decoder->take()) {
            if (exchange.token == kNegotiationToken) {
                // What became of the negotiation is why the connection is of no use.
                reason = exchange.failure.value_or(error);
            } else if (exchange.token == kIdentityToken && exchange.failure) {
                reason = {m_check->take(exchange).error(), std::nullopt};
            } else if (m_login != nullptr && isOfLogin(exchange) && exchange.failure) {
                reason = loginFailure(m_login->take(exchange).error(), wasReady);
            }
            tellFinished(std::move(exchange));
        }
    }
    for (Queued& queued : std::exchange(m_queue, {})) {
        stopWaiting(queued.request.token);
        m_commands.emplace_back(connection_command::NotSent{queued.request.token, reason});
    }
    m_commands.emplace_back(connection_command::CloseSocket{});
    m_commands.emplace_back(connection_command::Ended{reason});
}

TransportError ConnectionMachine::timedOut(std::string what, std::int64_t afterMs) {
    return {{MessageId::TimedOut, {std::move(what), std::to_string(afterMs)}, std::nullopt, {}}, std::nullopt};
}

// A request that the caller knows nothing of is named.
std::string ConnectionMachine::nameFor(const OutgoingRequest& request) const {
    const FrameFacts facts = frameFacts(*request.frame);
    const ApiInfo* api = request.internal && facts.apiKey ? m_registry.api(*facts.apiKey) : nullptr;
    const std::string broker = m_settings.broker.toString();
    return api == nullptr ? broker : broker + " (" + api->name + " v" + std::to_string(*facts.apiVersion) + ')';
}

}  // namespace brokerscope
