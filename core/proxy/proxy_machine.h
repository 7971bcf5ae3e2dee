#pragma once

#include "core/exchange/connection/exchange_summarizer.h"
#include "core/exchange/connection/frame_splitter.h"
#include "core/exchange/connection/sasl_stage.h"
#include "core/proxy/client_state.h"
#include "core/proxy/proxy_policy.h"

#include <deque>
#include <optional>

namespace brokerscope {

// The two ends of a proxied connection.
struct ProxyRoute {
    ConnectionId id = ConnectionId::None;
    Endpoint client;
    Endpoint broker;
    std::int32_t brokerId = -1;
};

// One proxied connection as a state machine: plaintext and times in, frames and finished exchanges out. No socket and
// no clock.
//
// Both directions keep their order, so a delayed or paused frame holds up those behind it. After a dropped frame that
// direction stays silent, since clients treat a response out of order as fatal; the connection closes when the fault is
// over. A stream that is not framed like Kafka's passes unread from there on. Not thread safe.
class ProxyMachine {
public:
    // `publish` gets each exchange without its summary, and after an altered one what the broker saw of it.
    ProxyMachine(ProxyPolicy& policy, ProxyRoute route, std::function<void(Exchange)> publish);

    void fromClient(ByteView bytes, StreamTime now);
    void fromBroker(ByteView bytes, StreamTime now);
    // After the side's last bytes: an incomplete frame is passed on as it is.
    void clientClosed(StreamTime now);
    void brokerClosed(StreamTime now);
    // Finishes the exchanges that have no response yet.
    void end(const std::string& reason);

    // The next bytes that are due; null: none.
    FrameBytes takeForBroker(StreamTime now);
    FrameBytes takeForClient(StreamTime now);
    // When a delay ends, in steady ns after `now`; nothing: none is running.
    std::optional<std::int64_t> nextDueNs(StreamTime now) const;

    // Back-pressure: false while too much of that side's data waits.
    bool acceptsRequests() const;
    bool acceptsResponses() const;
    bool hasRequestsToForward() const { return !m_toBroker.empty(); }
    bool hasResponsesToForward() const {
        return m_chunked != nullptr || (!m_pending.empty() && m_pending.front()->isComplete);
    }
    bool awaitsBroker() const;
    bool shouldClose() const { return m_shouldClose; }

    // The frame that takeForBroker() would return; null: none.
    const ProxiedExchange* nextForBroker(StreamTime now) const;
    // Responds to that request with an error instead of forwarding it.
    void refuseNext(std::int16_t errorCode, std::string reason);
    // The client's last successful ApiVersions exchange as the broker saw it; nothing: none yet.
    const std::optional<Exchange>& negotiation() const { return m_negotiation; }

    // The request that a pause rule holds; null: none. resume() is as ProxyPolicy's.
    const Exchange* paused() const;
    void resume(const FrameBytes& edited);

private:
    struct Entry : ProxiedExchange {
        std::int64_t dueNs = 0;
        ExchangeTimes brokerTimes;  // without the proxy's delays and pauses
        bool isWritten = false;
        bool isComplete = false;  // nothing more comes from the broker
        bool isExtended = false;  // the exchange has bytes that a wrong size left out, and nothing was altered
    };
    using SharedEntry = std::shared_ptr<Entry>;

    SharedEntry newEntry(StreamTime now) const;
    bool isEarlyToken(ByteView frame) const;
    void publishUnfinishedRequest(StreamTime now);
    void keepStrayBytes(ByteView bytes);
    void attachStrayBytes(Entry& entry, const std::string& reason);
    void takeRequest(FrameBytes frame, StreamTime now);
    void takeUnframedRequest(ByteBuffer bytes, const std::optional<Error>& cause, StreamTime now);
    void enqueue(const SharedEntry& entry);
    void settleUnforwarded(Entry& entry);
    void takeResponse(const TimedFrame& frame);
    Entry& takeUnpairedResponse(FrameBytes bytes, StreamTime now);
    void noteSasl(const Entry& entry);
    FrameBytes takeChunk(StreamTime now);
    void finish(Entry& entry, const std::string& whyNoResponse);

    ProxyPolicy& m_policy;
    ProxyRoute m_route;
    std::shared_ptr<const Endpoint> m_client;
    std::function<void(Exchange)> m_publish;
    FrameSplitter m_requests;
    FrameSplitter m_responses;
    SaslStage m_sasl;
    ClientState m_state;
    std::optional<ProxiedExchange::Drop> m_drop;  // that silenced the connection
    std::int64_t m_requestsSentNs = 0;            // when each direction is free again under a bandwidth limit
    std::int64_t m_responsesSentNs = 0;
    std::optional<Exchange> m_negotiation;
    std::deque<SharedEntry> m_toBroker;
    SharedEntry m_chunked;  // whose reply is being delivered in chunks
    std::size_t m_chunkedBytes = 0;
    std::deque<SharedEntry> m_pending;  // those that end towards the client, in the order of their requests
    std::uint64_t m_queuedBytes = 0;    // of the requests in m_toBroker
    std::uint64_t m_pendingBytes = 0;   // of the requests in m_pending
    std::uint64_t m_receivedBytes = 0;  // of the broker's responses in m_pending
    ByteBuffer m_strayBytes;            // from the broker since its last response that matched a request
    bool m_hasOpenHandshake = false;    // of version 0, without a response yet
    bool m_hasClientClosed = false;
    bool m_dropsRequests = false;
    bool m_dropsResponses = false;
    bool m_shouldClose = false;
};

// Fills in the summary of an exchange that a ProxyMachine published.
void summarizeProxied(ExchangeSummarizer& summarizer, Exchange& exchange);

}  // namespace brokerscope
