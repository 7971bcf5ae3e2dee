#include "core/proxy/proxy_machine.h"

#include "core/codec/decoder.h"
#include "core/codec/frame_size.h"
#include "core/exchange/brokers/node_values.h"
#include "core/exchange/connection/no_response.h"
#include "core/exchange/frame_facts.h"
#include "core/exchange/sasl_token.h"
#include "core/exchange/topic_names.h"
#include "core/schema/definitions/api_keys.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using Outcome = ProxiedExchange::Outcome;

constexpr std::uint64_t kMaxQueuedBytes = 1'048'576;
constexpr std::uint64_t kMaxPendingBytes = 67'108'864;
constexpr std::size_t kMaxPendingRequests = 10'000;
constexpr std::int64_t kDropCheckNs = 50'000'000;
constexpr std::uint8_t kTlsHandshakeRecord = 0x16;
constexpr std::size_t kResponseHeadBytes = 8;  // size, correlation id

bool isRawHandshake(const Exchange& exchange) {
    return exchange.apiKey == api_key::kSaslHandshake && exchange.apiVersion == 0;
}

bool startsWithNoError(const ByteBuffer& response) {
    return response.size() >= kResponseHeadBytes + 2 &&
           readInteger(FieldType::Int16, response.data() + kResponseHeadBytes) == 0;
}

std::int64_t dueTime(const ProxiedExchange& proxied, std::int64_t nowNs, std::int64_t& sentNs) {
    if (!proxied.isTransferDelay) {
        return nowNs + proxied.delayNs;
    }
    sentNs = std::max(sentNs, nowNs) + proxied.delayNs;
    return sentNs;
}

ByteBuffer joined(const ByteBuffer& first, ByteView second) {
    ByteBuffer bytes = first;
    bytes.insert(bytes.end(), second.begin(), second.end());
    return bytes;
}

// A size that is too small leaves the last bytes of a message behind its frame. Where they complete it, the exchange
// shows the frame with them. They are `partial` and `rest`.
FrameBytes withItsRest(const SchemaRegistry& registry, const Exchange& exchange, bool isRequest, ByteView partial,
                       ByteView rest) {
    constexpr std::size_t kMaxUncountedBytes = 128;  // such as those of a header
    const FrameBytes& frame = isRequest ? exchange.request : exchange.response;
    if (partial.empty() || partial.size() + rest.size() > kMaxUncountedBytes || !exchange.apiKey) {
        return frame;
    }
    const auto decodes = [&](const FrameBytes& bytes) {
        return !(isRequest ? decodeRequestFrame(registry, bytes)
                           : decodeResponseFrame(registry, *exchange.apiKey, exchange.apiVersion.value_or(0), bytes))
                    ->hasErrors();
    };
    if (decodes(frame)) {
        return frame;
    }
    ByteBuffer whole = joined(joined(*frame, partial), rest);
    ByteBuffer resized = whole;
    fitFrameSize(resized);
    return decodes(std::make_shared<const ByteBuffer>(std::move(resized)))
               ? std::make_shared<const ByteBuffer>(std::move(whole))
               : frame;
}

}  // namespace

ProxyMachine::ProxyMachine(ProxyPolicy& policy, ProxyRoute route, std::function<void(Exchange)> publish)
    : m_policy(policy)
    , m_route(std::move(route))
    , m_client(std::make_shared<const Endpoint>(m_route.client))
    , m_publish(std::move(publish))
    , m_requests(policy.options().limits.frame)
    , m_responses(policy.options().limits.frame)
    , m_sasl(policy.registry())
    , m_state(policy) {}

bool ProxyMachine::acceptsRequests() const {
    return m_queuedBytes < kMaxQueuedBytes && m_pendingBytes < kMaxPendingBytes &&
           m_pending.size() + m_toBroker.size() < kMaxPendingRequests;
}

bool ProxyMachine::acceptsResponses() const {
    return m_receivedBytes < kMaxQueuedBytes;
}

ProxyMachine::SharedEntry ProxyMachine::newEntry(StreamTime now) const {
    auto entry = std::make_shared<Entry>();
    Exchange& exchange = entry->exchange;
    exchange.connection = m_route.id;
    exchange.client = m_client;
    exchange.broker = m_route.broker;
    exchange.brokerId = m_route.brokerId;
    exchange.topicNames = m_policy.topicNames();
    exchange.times.wallMs = now.wallMs;
    return entry;
}

void ProxyMachine::fromClient(ByteView bytes, StreamTime now) {
    if (m_requests.error()) {
        takeUnframedRequest({bytes.begin(), bytes.end()}, std::nullopt, now);
        return;
    }
    FrameBytes last;
    while (const auto frame = m_requests.next(bytes, now)) {
        last = frame->bytes;
        takeRequest(last, now);
    }
    if (last != nullptr && !m_pending.empty() && m_pending.back()->exchange.request == last) {
        Exchange& exchange = m_pending.back()->exchange;
        exchange.request = withItsRest(m_policy.registry(), exchange, true, m_requests.partial(), bytes);
        m_pendingBytes += exchange.request->size() - last->size();
        m_pending.back()->isExtended = exchange.request != last && m_pending.back()->forwarded == last;
    }
    if (std::optional<Error> cause = m_requests.error()) {
        // The splitter words it for a broker's port.
        if (cause->id == MessageId::NotKafka && m_requests.partial().front() == kTlsHandshakeRecord) {
            cause->arguments.front() = "it starts a TLS handshake, but the proxy offers clients no TLS";
        }
        m_policy.options().notify({"a client's data is not Kafka requests: " + cause->text()});
        takeUnframedRequest(joined(m_requests.partial(), bytes), cause, now);
    }
}

void ProxyMachine::clientClosed(StreamTime now) {
    m_hasClientClosed = true;
    if (!m_requests.error() && !m_requests.partial().empty()) {
        publishUnfinishedRequest(now);
        takeUnframedRequest(m_requests.partial(), std::nullopt, now);
    }
}

// With a size that is too large, both sides wait until the client gives up.
void ProxyMachine::publishUnfinishedRequest(StreamTime now) {
    const ByteBuffer& bytes = m_requests.partial();
    const FrameFacts facts = frameFacts(bytes);
    if (!facts.sizePrefix || m_hasOpenHandshake || m_sasl.tokensFlow() || m_sasl.takesStrayToken(bytes)) {
        return;
    }
    Exchange exchange = newEntry(now)->exchange;
    exchange.times.sentNs = now.steadyNs;
    exchange.request = std::make_shared<const ByteBuffer>(bytes);
    // Other bytes may lack the size, and then these are not key and version.
    if (facts.sizePrefix == std::ssize(bytes)) {
        exchange.apiKey = facts.apiKey;
        exchange.apiVersion = facts.apiVersion;
        exchange.correlationId = facts.correlationId;
    }
    const std::string whole = std::to_string(std::int64_t{*facts.sizePrefix} + std::int64_t{kFrameSizeBytes});
    exchange.notes.push_back({Severity::Warning,
                              MessageId::RequestIncomplete,
                              {std::to_string(bytes.size()), whole, "the client sent no more"},
                              {},
                              {}});
    exchange.failure = {{MessageId::ProxyNoResponse, {"the client closed the connection"}, std::nullopt, {}},
                        std::nullopt};
    m_publish(std::move(exchange));
}

void ProxyMachine::keepStrayBytes(ByteView bytes) {
    constexpr std::size_t kMaxStrayBytes = 1'048'576;
    const ByteView kept = bytes.first(std::min(bytes.size(), kMaxStrayBytes - m_strayBytes.size()));
    m_strayBytes.insert(m_strayBytes.end(), kept.begin(), kept.end());
}

// What came instead of its response shows the broker's mistake: a wrong size or correlation ID.
void ProxyMachine::attachStrayBytes(Entry& entry, const std::string& reason) {
    if (m_strayBytes.empty() || !entry.isWritten || entry.isComplete || !entry.exchange.apiKey) {
        return;
    }
    entry.received = entry.exchange.response = std::make_shared<const ByteBuffer>(std::exchange(m_strayBytes, {}));
    entry.exchange.failure = {{MessageId::ProxyNoResponse, {reason}, std::nullopt, {}}, std::nullopt};
}

// A raw SASL token that does not wait for the response to its handshake is a secret all the same.
bool ProxyMachine::isEarlyToken(ByteView frame) const {
    return m_hasOpenHandshake && !readsAsRequest(m_policy.registry(), frame);
}

void ProxyMachine::takeRequest(FrameBytes frame, StreamTime now) {
    const SharedEntry entry = newEntry(now);
    Exchange& exchange = entry->exchange;
    exchange.times.sentNs = now.steadyNs;
    exchange.request = std::move(frame);
    if (m_sasl.takesFromClient(*exchange.request)) {
        exchange.saslMechanism = m_sasl.mechanism();
    } else if (const bool isEarly = isEarlyToken(*exchange.request);
               isEarly || m_sasl.takesStrayToken(*exchange.request)) {
        exchange.saslMechanism = isEarly ? std::string_view() : kUnknownSaslMechanism;
        if (!isEarly) {
            exchange.notes.push_back({Severity::Warning, MessageId::PossibleSaslToken, {}, {}, {}});
        }
        // Without a successful handshake the broker reads it as a request.
        if (m_policy.options().readOnly) {
            m_shouldClose = true;
            finish(*entry, "read-only mode refuses a SASL token without a successful SaslHandshake v0");
            return;
        }
    } else {
        const FrameFacts facts = frameFacts(*exchange.request);
        exchange.apiKey = facts.apiKey;
        exchange.apiVersion = facts.apiVersion;
        exchange.correlationId = facts.correlationId;
        exchange.noResponseByDesign = hasNoResponse(m_policy.registry(), *exchange.request);
        m_hasOpenHandshake = m_hasOpenHandshake || isRawHandshake(exchange);
    }
    if (m_drop && m_drop->isSingle) {
        entry->outcome = Outcome::Close;
        exchange.notes.push_back(
            {Severity::Warning, MessageId::ProxyAltered, {"closed the connection after " + m_drop->rule}, {}, {}});
        enqueue(entry);
        return;
    }
    if (m_dropsRequests) {
        finish(*entry, "it follows a dropped request on its connection");
        return;
    }
    entry->forwarded = exchange.request;
    if (!exchange.saslMechanism) {
        m_state.noteRequest(*entry);
        m_policy.applyToRequest(*entry, now.steadyNs);
    }
    entry->dueNs = dueTime(*entry, now.steadyNs, m_requestsSentNs);
    enqueue(entry);
}

// With a `cause` the bytes are shown as an exchange. Read-only mode refuses them: they might be a write.
void ProxyMachine::takeUnframedRequest(ByteBuffer bytes, const std::optional<Error>& cause, StreamTime now) {
    const auto shared = std::make_shared<const ByteBuffer>(std::move(bytes));
    if (cause) {
        Exchange exchange = newEntry(now)->exchange;
        exchange.times.sentNs = now.steadyNs;
        exchange.request = shared;
        if (m_sasl.tokensFlow() || m_sasl.takesStrayToken(*shared)) {
            exchange.saslMechanism = kUnknownSaslMechanism;
        }
        exchange.failure = {*cause, std::nullopt};
        m_publish(std::move(exchange));
    }
    if (m_policy.options().readOnly) {
        m_shouldClose = true;
    } else if (!m_dropsRequests) {
        const auto entry = std::make_shared<Entry>();
        entry->forwarded = shared;
        m_queuedBytes += shared->size();
        m_toBroker.push_back(entry);
    }
}

void ProxyMachine::enqueue(const SharedEntry& entry) {
    const Exchange& exchange = entry->exchange;
    if (entry->forwarded != nullptr) {
        m_queuedBytes += entry->forwarded->size();
        m_toBroker.push_back(entry);
    } else {
        settleUnforwarded(*entry);
    }
    if (!exchange.noResponseByDesign) {
        m_pendingBytes += exchange.requestBytes();
        m_pending.push_back(entry);
    }
}

void ProxyMachine::settleUnforwarded(Entry& entry) {
    entry.isComplete = true;
    if (entry.exchange.noResponseByDesign) {
        m_shouldClose = m_shouldClose || entry.outcome == Outcome::Close;
        finish(entry, {});
    } else {
        m_dropsRequests = m_dropsRequests || entry.outcome != Outcome::Pass;
        m_drop = m_drop ? m_drop : entry.drop;
    }
}

const Exchange* ProxyMachine::paused() const {
    return !m_toBroker.empty() && m_toBroker.front()->isPaused ? &m_toBroker.front()->exchange : nullptr;
}

void ProxyMachine::resume(const FrameBytes& edited) {
    if (paused() == nullptr) {
        return;
    }
    Entry& entry = *m_toBroker.front();
    m_queuedBytes -= entry.forwarded->size();
    m_policy.resume(entry, edited);
    if (entry.forwarded != nullptr) {
        m_queuedBytes += entry.forwarded->size();
    } else {
        settleUnforwarded(entry);
        m_toBroker.pop_front();
    }
}

// GSSAPI's last token gets no response.
bool ProxyMachine::awaitsBroker() const {
    return std::ranges::any_of(m_pending, [this](const SharedEntry& entry) {
        return entry->isWritten && !entry->isComplete && (!entry->exchange.saslMechanism || m_sasl.tokensFlow());
    });
}

const ProxiedExchange* ProxyMachine::nextForBroker(StreamTime now) const {
    const bool isDue =
        !m_toBroker.empty() && !m_toBroker.front()->isPaused && m_toBroker.front()->dueNs <= now.steadyNs;
    return isDue ? m_toBroker.front().get() : nullptr;
}

void ProxyMachine::refuseNext(std::int16_t errorCode, std::string reason) {
    Entry& entry = *m_toBroker.front();
    m_queuedBytes -= entry.forwarded->size();
    m_policy.refuse(entry, errorCode, std::move(reason));
    settleUnforwarded(entry);
    m_toBroker.pop_front();
}

FrameBytes ProxyMachine::takeForBroker(StreamTime now) {
    if (nextForBroker(now) == nullptr) {
        return nullptr;
    }
    const SharedEntry entry = std::move(m_toBroker.front());
    m_toBroker.pop_front();
    m_queuedBytes -= entry->forwarded->size();
    entry->isWritten = true;
    entry->brokerTimes.wallMs = now.wallMs;
    entry->brokerTimes.sentNs = now.steadyNs;
    if (entry->exchange.noResponseByDesign) {
        finish(*entry, {});
    }
    return entry->forwarded;
}

void ProxyMachine::fromBroker(ByteView bytes, StreamTime now) {
    if (m_responses.error()) {
        keepStrayBytes(bytes);
        takeUnpairedResponse(std::make_shared<const ByteBuffer>(bytes.begin(), bytes.end()), now);
        return;
    }
    FrameBytes last;
    while (const auto frame = m_responses.next(bytes, now)) {
        last = frame->bytes;
        takeResponse(*frame);
    }
    if (last != nullptr && !m_responses.partial().empty()) {
        const auto hasLast = [&last](const SharedEntry& entry) { return entry->exchange.response == last; };
        if (const auto entry = std::ranges::find_if(m_pending, hasLast); entry != m_pending.end()) {
            Exchange& exchange = (*entry)->exchange;
            exchange.response = withItsRest(m_policy.registry(), exchange, false, m_responses.partial(), bytes);
            (*entry)->isExtended = exchange.response != last && (*entry)->forwarded == exchange.request;
        }
    }
    if (const auto& error = m_responses.error()) {
        m_policy.options().notify({fmt::format("the data of {} is passed on unread, with its addresses: {}",
                                               m_route.broker.toString(), error->text())});
        keepStrayBytes(m_responses.partial());
        keepStrayBytes(bytes);
        takeUnpairedResponse(std::make_shared<const ByteBuffer>(joined(m_responses.partial(), bytes)), now);
    }
}

void ProxyMachine::brokerClosed(StreamTime now) {
    if (!m_responses.error() && !m_responses.partial().empty()) {
        takeUnpairedResponse(std::make_shared<const ByteBuffer>(m_responses.partial()), now);
    }
}

void ProxyMachine::takeResponse(const TimedFrame& frame) {
    const bool isToken = m_sasl.tokensFlow();
    const auto id = frame.bytes->size() >= kResponseHeadBytes
                        ? std::optional(readInteger(FieldType::Int32, frame.bytes->data() + 4))
                        : std::nullopt;
    const auto found = std::ranges::find_if(m_pending, [&](const SharedEntry& entry) {
        return entry->isWritten && !entry->isComplete &&
               (isToken ? entry->exchange.saslMechanism.has_value() : id && entry->exchange.correlationId == id);
    });
    if (found == m_pending.end()) {
        keepStrayBytes(*frame.bytes);
        Exchange& exchange = takeUnpairedResponse(frame.bytes, frame.last).exchange;
        exchange.response = frame.bytes;
        exchange.saslMechanism = isToken ? std::optional(m_sasl.mechanism()) : std::nullopt;
        return;
    }
    m_strayBytes.clear();
    // Brokers respond in order, so the requests before it get no response.
    std::for_each(m_pending.begin(), found + 1, [](const SharedEntry& entry) { entry->isComplete = true; });
    Entry& entry = **found;
    entry.received = frame.bytes;
    m_receivedBytes += frame.bytes->size();
    entry.exchange.times.firstByteNs = entry.brokerTimes.firstByteNs = frame.first.steadyNs;
    entry.exchange.times.lastByteNs = entry.brokerTimes.lastByteNs = frame.last.steadyNs;
    noteSasl(entry);
    if (entry.exchange.apiKey == api_key::kApiVersions && startsWithNoError(*frame.bytes)) {
        m_negotiation.emplace(entry.exchange).response = frame.bytes;
    }
    m_state.noteResponse(entry);
    m_policy.applyToResponse(entry, frame.last.steadyNs);
    entry.dueNs = dueTime(entry, frame.last.steadyNs, m_responsesSentNs);
    m_drop = m_drop ? m_drop : entry.drop;
}

ProxyMachine::Entry& ProxyMachine::takeUnpairedResponse(FrameBytes bytes, StreamTime now) {
    const SharedEntry entry = newEntry(now);
    m_receivedBytes += bytes->size();
    entry->reply = entry->received = std::move(bytes);
    entry->exchange.times.firstByteNs = entry->exchange.times.lastByteNs = now.steadyNs;
    entry->isComplete = true;
    m_pending.insert(std::ranges::find(m_pending, false, &Entry::isComplete), entry);
    return *entry;
}

void ProxyMachine::noteSasl(const Entry& entry) {
    const Exchange& exchange = entry.exchange;
    const ByteBuffer& response = *entry.received;
    m_hasOpenHandshake = m_hasOpenHandshake && !isRawHandshake(exchange);
    if (exchange.saslMechanism) {
        m_sasl.tookFromServer(response);
    } else if (isRawHandshake(exchange) && startsWithNoError(response)) {
        const auto& options = m_policy.options();
        const NodeRef request = bodyOf(requestTree(m_policy.registry(), exchange, options.schemas, options.limits));
        m_sasl.begin(request.isValid() ? textField(request, "mechanism").value_or("") : "");
    }
    m_requests.setTokensLegal(m_sasl.tokensFlow());
    m_responses.setTokensLegal(m_sasl.tokensFlow());
}

FrameBytes ProxyMachine::takeChunk(StreamTime now) {
    if (m_chunked->dueNs > now.steadyNs) {
        return nullptr;
    }
    const ByteView rest = ByteView(*m_chunked->reply).subspan(m_chunkedBytes);
    const ByteView part = rest.first(std::min(rest.size(), m_chunked->pace.pieceBytes));
    auto chunk = std::make_shared<const ByteBuffer>(part.begin(), part.end());
    m_chunked->dueNs = now.steadyNs + std::chrono::nanoseconds(m_chunked->pace.pause).count();
    m_chunkedBytes += part.size();
    if (part.size() == rest.size()) {
        m_chunked->exchange.times.lastByteNs = now.steadyNs;
        finish(*std::exchange(m_chunked, nullptr), {});
        m_chunkedBytes = 0;
    }
    return chunk;
}

FrameBytes ProxyMachine::takeForClient(StreamTime now) {
    if (m_chunked != nullptr) {
        return takeChunk(now);
    }
    while (hasResponsesToForward() && m_pending.front()->dueNs <= now.steadyNs) {
        const SharedEntry entry = std::move(m_pending.front());
        m_pending.pop_front();
        m_pendingBytes -= entry->exchange.requestBytes();
        m_receivedBytes -= entry->received != nullptr ? entry->received->size() : 0;
        const bool wasDropping = std::exchange(m_dropsResponses, m_dropsResponses || entry->outcome != Outcome::Pass);
        m_shouldClose = m_shouldClose || entry->outcome == Outcome::Close;
        if (m_dropsResponses) {
            entry->exchange.response = nullptr;
            finish(*entry, wasDropping                       ? "it follows a dropped frame on its connection"
                           : entry->outcome == Outcome::Drop ? "the proxy dropped it"
                                                             : "the proxy closed the connection");
            continue;
        }
        if (entry->reply != nullptr && (entry->delayNs > 0 || entry->received == nullptr)) {
            entry->exchange.times.firstByteNs = entry->exchange.times.lastByteNs = now.steadyNs;
        }
        if (entry->reply != nullptr && entry->pace.pieceBytes > 0) {
            m_chunked = entry;
            return takeChunk(now);
        }
        finish(*entry, "the broker responded to a later request");
        if (entry->reply != nullptr) {
            return entry->reply;
        }
    }
    m_shouldClose =
        m_shouldClose || (m_drop && m_dropsResponses && !m_policy.faults().isInForce(m_drop->rule, now.steadyNs));
    return nullptr;
}

std::optional<std::int64_t> ProxyMachine::nextDueNs(StreamTime now) const {
    auto due = m_drop ? std::optional(now.steadyNs + kDropCheckNs) : std::nullopt;
    if (m_chunked != nullptr && m_chunked->dueNs > now.steadyNs) {
        due = std::min(due.value_or(INT64_MAX), m_chunked->dueNs);
    }
    for (const auto* queue : {&m_toBroker, &m_pending}) {
        if (!queue->empty() && queue->front()->dueNs > now.steadyNs) {
            due = std::min(due.value_or(INT64_MAX), queue->front()->dueNs);
        }
    }
    return due;
}

void ProxyMachine::end(const std::string& reason) {
    if (m_chunked != nullptr) {
        m_pending.push_front(std::exchange(m_chunked, nullptr));
    }
    for (const SharedEntry& entry : std::exchange(m_toBroker, {})) {
        if (std::exchange(entry->exchange.noResponseByDesign, false)) {
            finish(*entry, reason);
        }
    }
    // A response that was merely interrupted is no mistake, but one whose size counts itself never ends.
    const ByteBuffer& partial = m_responses.partial();
    if (!m_responses.error() && (!m_strayBytes.empty() || frameFacts(partial).sizePrefix == std::ssize(partial))) {
        keepStrayBytes(partial);
    }
    for (const SharedEntry& entry : std::exchange(m_pending, {})) {
        entry->exchange.response = nullptr;
        attachStrayBytes(*entry, reason);
        finish(*entry, reason);
    }
    m_queuedBytes = m_pendingBytes = m_receivedBytes = 0;
}

void ProxyMachine::finish(Entry& entry, const std::string& whyNoResponse) {
    Exchange& exchange = entry.exchange;
    if (exchange.request == nullptr && exchange.response == nullptr) {
        return;
    }
    std::optional<Exchange> brokerSide;
    if (entry.isWritten && !entry.isExtended &&
        (entry.forwarded != exchange.request || entry.received != exchange.response)) {
        brokerSide = exchange;
        brokerSide->request = entry.forwarded;
        brokerSide->response = entry.received;
        brokerSide->times = entry.brokerTimes;
        brokerSide->internal = true;
        brokerSide->notes = {{Severity::Note, MessageId::ProxyBrokerSide, {}, {}, {}}};
    }
    if (exchange.response == nullptr) {
        exchange.times.firstByteNs = exchange.times.lastByteNs = -1;
        // GSSAPI's last token has no response.
        exchange.noResponseByDesign |= exchange.saslMechanism && entry.isWritten && entry.isComplete;
        // Every consumer that exits leaves a long poll open.
        const bool isLongPoll = exchange.apiKey == api_key::kFetch || exchange.apiKey == api_key::kShareFetch;
        if (isLongPoll && m_hasClientClosed && entry.isWritten && exchange.notes.empty()) {
            exchange.notes.push_back({Severity::Note, MessageId::ProxyNoResponse, {whyNoResponse}, {}, {}});
        } else if (!exchange.noResponseByDesign) {
            exchange.failure = {{MessageId::ProxyNoResponse, {whyNoResponse}, std::nullopt, {}}, std::nullopt};
        }
    }
    m_publish(std::move(exchange));
    if (brokerSide) {
        m_publish(std::move(*brokerSide));
    }
}

void summarizeProxied(ExchangeSummarizer& summarizer, Exchange& exchange) {
    if (exchange.request != nullptr && !exchange.saslMechanism) {
        summarizer.request(exchange);
    }
    if (exchange.response != nullptr && exchange.apiKey && !exchange.failure) {
        summarizer.answer(exchange);
    }
}

}  // namespace brokerscope
