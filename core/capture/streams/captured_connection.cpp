#include "core/capture/streams/captured_connection.h"

#include <algorithm>

namespace brokerscope {

CapturedConnection::CapturedConnection(ConnectionId id, std::array<SocketAddress, 2> addresses,
                                       const CaptureContext& context)
    : m_context(context)
    , m_addresses(addresses)
    , m_directions{Direction(*this, 0), Direction(*this, 1)}
    , m_assemblers{StreamAssembler(context.options.limits, context.budget, m_directions[0]),
                   StreamAssembler(context.options.limits, context.budget, m_directions[1])}
    , m_recognizer(std::make_unique<StreamRecognizer>(context.registry, context.options.messageLimits.frame,
                                                      context.options.limits, context.budget)) {
    m_summary.id = id;
    if (context.options.port) {
        m_client = addresses[0].port == *context.options.port ? 1 : 0;
        m_recognizer->forceClient(m_client);
    }
}

void CapturedConnection::open(std::size_t side, const TcpSegment& segment) {
    if (m_assemblers[side].hasBegun()) {
        return;
    }
    m_assemblers[side].begin(segment.sequence + 1);
    m_startSeen[side] = true;
    if (!m_recognizer) {
        return;
    }
    if (segment.hasAck) {
        m_recognizer->startSeen(side);
    } else {
        m_recognizer->openedBy(side);
    }
    m_summary.isFromStart = true;
    m_preamble.startSeen();
    m_client = m_context.options.port ? m_client : segment.hasAck ? 1 - side : side;
}

bool CapturedConnection::isReplacedBy(std::size_t side, const TcpSegment& segment) const {
    const StreamAssembler& assembler = m_assemblers[side];
    return segment.isSyn && !segment.hasAck && (isOver() || assembler.hasBegun()) &&
           !(assembler.hasBegun() && assembler.firstSequence() == segment.sequence + 1);
}

void CapturedConnection::packet(std::size_t side, const TcpSegment& segment, PacketStamp stamp) {
    m_summary.first = m_summary.packets++ == 0 ? stamp : m_summary.first;
    m_summary.last = stamp;
    if (m_end) {
        return;
    }
    if (segment.isSyn) {
        open(side, segment);
    }
    if ((segment.isFin || segment.isReset) && !m_closer) {
        m_closer = side;
    }
    // First: an answer that acknowledges what is not here waits.
    if (segment.hasAck) {
        m_assemblers[1 - side].acknowledged(segment.acknowledged);
    }
    m_isSeen[side] = true;
    if (m_kafka && side != m_client) {
        m_kafka->serverSeen();
    }
    m_assemblers[side].segment(segment, stamp);
    for (StreamAssembler& assembler : m_assemblers) {
        assembler.tick(stamp);
    }
    handOnDelayed();
    if (segment.isReset) {
        m_end = ConnectionEnd::Reset;
    } else if (m_assemblers[0].isFinished() && m_assemblers[1].isFinished()) {
        m_end = ConnectionEnd::Closed;
    }
}

CapturedConnection::~CapturedConnection() {
    m_context.budget.used -= m_delayedBytes;
}

void CapturedConnection::piece(std::size_t side, const StreamPiece& piece) {
    if (isDelayed(side)) {
        delay({side, std::nullopt, ByteBuffer(piece.bytes.begin(), piece.bytes.end()), piece.offset,
               PacketStamp{piece.packet, piece.timeNs}});
    } else if (m_preamble.isDone(side)) {
        payload(side, piece);
    } else {
        ByteBuffer storage;
        if (const StreamPiece rest = m_preamble.strip(side, piece, storage); !rest.bytes.empty()) {
            payload(side, rest);
        }
    }
}

void CapturedConnection::stopPreamble(std::size_t side) {
    if (m_preamble.isDone(side)) {
        return;
    }
    ByteBuffer storage;
    if (const StreamPiece rest = m_preamble.stop(side, storage); !rest.bytes.empty()) {
        payload(side, rest);
    }
}

Endpoint CapturedConnection::endpointOf(std::size_t side) const {
    const ProxyInfo& proxy = m_preamble.info();
    return (side == proxy.clientSide ? proxy.client : proxy.target).value_or(m_addresses[side].toEndpoint());
}

void CapturedConnection::payload(std::size_t side, const StreamPiece& piece) {
    if (!m_tls) {
        deliver(side, piece);
    } else if (const ByteBuffer plain = m_tls->feed(side == m_client, piece.bytes); !plain.empty()) {
        m_plainOffsets[side] += plain.size();
        deliver(side, StreamPiece{plain, m_plainOffsets[side] - plain.size(), piece.packet, piece.timeNs});
    }
}

void CapturedConnection::deliver(std::size_t side, const StreamPiece& piece) {
    if (m_recognizer) {
        m_hasPayload = true;
        m_recognizer->piece(side, piece);
        m_isRejected = m_recognizer->result() && m_summary.isFromStart && !m_isCut && m_recognizer->letGo() == 0;
        settle();
    } else if (m_kafka) {
        m_kafka->piece(roleOf(side), piece);
    }
}

void CapturedConnection::gap(std::size_t side, const StreamGap& gap) {
    if (isDelayed(side)) {
        delay({side, gap, {}, gap.offset, PacketStamp{gap.packet, gap.timeNs}});
        return;
    }
    stopPreamble(side);
    if (m_tls) {
        m_tls->stop(side == m_client, "bytes are missing from the capture");
        deliver(side, StreamGap{m_plainOffsets[side], gap.length, gap.reason, gap.packet, gap.timeNs});
        m_plainOffsets[side] += gap.length;
    } else {
        deliver(side, gap);
    }
}

void CapturedConnection::deliver(std::size_t side, const StreamGap& gap) {
    if (m_recognizer) {
        m_hasPayload = true;
        m_isCut = m_isCut || gap.reason == GapReason::SnapLength;
        m_recognizer->gap(side, gap);
        settle();
    } else if (m_kafka) {
        m_kafka->gap(roleOf(side), gap);
    }
}

bool CapturedConnection::isDelayed(std::size_t side) const {
    return side != m_client && (m_assemblers[m_client].hasHole() || !m_delayed.empty()) && (m_recognizer || m_kafka);
}

void CapturedConnection::delay(HeldEvent event) {
    m_delayedBytes += event.bytes.size();
    m_context.budget.used += event.bytes.size();
    m_delayed.push_back(std::move(event));
}

void CapturedConnection::handOn(const HeldEvent& event) {
    if (event.gap) {
        gap(event.side, *event.gap);
    } else {
        piece(event.side, {event.bytes, event.offset, event.stamp.number, event.stamp.timeNs});
    }
}

void CapturedConnection::handOnDelayed() {
    if (m_delayed.empty()) {
        return;
    }
    if (m_delayedBytes > m_context.options.limits.outOfOrder || m_context.budget.isSpent()) {
        m_assemblers[m_client].giveUpHole(GapReason::Limit);
    }
    if (m_assemblers[m_client].hasHole()) {
        return;
    }
    m_context.budget.used -= std::exchange(m_delayedBytes, 0);
    for (const HeldEvent& event : std::exchange(m_delayed, {})) {
        handOn(event);
    }
}

void CapturedConnection::repeat(std::size_t side, std::uint64_t offset, std::uint64_t length, std::uint64_t packet) {
    if (m_kafka && !m_tls) {
        m_kafka->repeat(roleOf(side), offset, length, packet);
    }
}

void CapturedConnection::settle() {
    if (!m_recognizer->result()) {
        return;
    }
    // From here on what comes goes past it.
    const auto recognizer = std::exchange(m_recognizer, nullptr);
    const Recognition recognition = *recognizer->result();
    if (m_tls && recognition.content == StreamContent::Unknown) {
        return;
    }
    m_summary.content = recognition.content;
    m_summary.says = recognition.says;
    m_summary.serverName = m_tls ? m_summary.serverName : recognition.serverName;
    if (recognition.content == StreamContent::Kafka) {
        beginKafka(m_tls ? m_client : recognition.client, *recognizer);
    } else if (recognition.content == StreamContent::Tls && !m_tls && !m_context.options.keyLog.isEmpty()) {
        beginTls(*recognizer);
    } else {
        remarkOnContent();
    }
}

void CapturedConnection::beginTls(StreamRecognizer& recognizer) {
    const std::vector<HeldEvent> held = recognizer.takeHeld();
    // The client speaks first.
    m_client = m_summary.isFromStart || held.empty() ? m_client : held.front().side;
    m_startSeen = {true, true};
    m_tls = std::make_unique<TlsDecryptor>(m_context.options.keyLog);
    m_recognizer = std::make_unique<StreamRecognizer>(m_context.registry, m_context.options.messageLimits.frame,
                                                      m_context.options.limits, m_context.budget);
    m_recognizer->openedBy(m_client);
    m_recognizer->startSeen(1 - m_client);
    for (const HeldEvent& event : held) {
        handOn(event);
    }
}

void CapturedConnection::beginKafka(std::size_t client, StreamRecognizer& recognizer) {
    m_client = client;
    ConnectionFacts facts;
    facts.id = m_summary.id;
    facts.broker = endpointOf(1 - client);
    facts.limits = m_context.options.messageLimits;
    facts.schemas = m_context.options.schemas;
    facts.topicNames = m_context.topicNames;
    m_kafka = std::make_unique<KafkaConversation>(m_context.registry, std::move(facts), endpointOf(client),
                                                  m_context.options.limits, m_context.output);
    for (std::size_t side = 0; side < m_addresses.size(); ++side) {
        if (!m_startSeen[side] || recognizer.letGo() > 0) {
            m_kafka->startMidway(roleOf(side));
        }
    }
    if (m_isSeen[1 - client]) {
        m_kafka->serverSeen();
    }
    m_summary.skipped = recognizer.letGo();
    m_summary.client = endpointOf(client);
    m_summary.server = endpointOf(1 - client);
    remarkOnCount(MessageId::UnrecognizedBytesSkipped, m_summary.skipped, 0);
    for (const HeldEvent& event : recognizer.takeHeld()) {
        if (!m_tls) {
            handOn(event);
        } else if (event.gap) {
            deliver(event.side, *event.gap);
        } else {
            deliver(event.side, StreamPiece{event.bytes, event.offset, event.stamp.number, event.stamp.timeNs});
        }
    }
}

void CapturedConnection::remarkOnContent() {
    std::vector<std::string> arguments;
    if (m_tls && m_summary.content != StreamContent::Other) {
        arguments = {"TLS", (m_kafka ? " to the end: " : ": ") +
                                (m_tls->problem().empty() ? "no Kafka request was decrypted" : m_tls->problem())};
    } else if (m_summary.content == StreamContent::Tls) {
        arguments = {"TLS", m_summary.serverName ? " without keys; server name " + *m_summary.serverName
                                                 : " without keys; no server name (SNI)"};
    } else if (m_summary.content == StreamContent::Other) {
        arguments = {m_summary.says, ""};
    } else {
        return;
    }
    m_context.output.diagnostics.push_back({{Severity::Warning, MessageId::StreamNotRead, std::move(arguments), {}, {}},
                                            m_summary.last.number,
                                            m_summary.id,
                                            false,
                                            endpointOf(m_client),
                                            endpointOf(1 - m_client)});
}

void CapturedConnection::finish(ConnectionEnd end) {
    m_summary.end = m_end.value_or(end);
    m_assemblers[m_client].end();
    handOnDelayed();
    m_assemblers[1 - m_client].end();
    stopPreamble(m_client);
    stopPreamble(1 - m_client);
    // The end of the ciphertext may begin the recognition of its plaintext.
    for (int round = 0; round < 2 && m_recognizer; ++round) {
        m_recognizer->end();
        settle();
    }
    if (m_tls && m_summary.content != StreamContent::Other && (!m_kafka || !m_tls->problem().empty())) {
        remarkOnContent();
    }
    if (m_kafka) {
        m_kafka->end(m_summary.end, m_closer == m_client);
    }
    summarize();
}

void CapturedConnection::remarkOnCount(MessageId id, std::uint64_t fromClient, std::uint64_t fromServer) {
    if (fromClient + fromServer == 0) {
        return;
    }
    m_context.output.diagnostics.push_back({{Severity::Warning, id, {std::to_string(fromClient + fromServer)}, {}, {}},
                                            m_summary.last.number,
                                            m_summary.id,
                                            fromServer > 0,
                                            m_summary.client,
                                            m_summary.server});
}

std::string CapturedConnection::skipReason() const {
    if (!m_preamble.info().failure.empty()) {
        return m_preamble.info().failure;
    }
    if (m_summary.content == StreamContent::Other) {
        return m_summary.says;
    }
    if (m_summary.content == StreamContent::Tls) {
        return m_tls ? "TLS from which no Kafka request was decrypted" : "TLS without keys";
    }
    if (!m_hasPayload) {
        return m_isSeen[1 - m_client] ? "no payload was captured" : "no reply and no payload were captured";
    }
    if (!m_isSeen[m_client]) {
        return "only one direction was captured (responses cannot be decoded without their requests)";
    }
    if (m_isRejected) {
        return "the first bytes are not a Kafka request";
    }
    if (m_isCut) {
        return "packets are truncated by the snap length (capture with tcpdump -s 0)";
    }
    if (!m_isSeen[1 - m_client]) {
        return "only one direction was captured, and it has no Kafka request";
    }
    if (m_summary.fromClient.lost + m_summary.fromServer.lost > 0) {
        return "packets are missing, and the rest has no complete Kafka request";
    }
    return m_summary.isFromStart ? "no complete Kafka request was sent"
                                 : "the start was not captured, and the rest has no complete Kafka request";
}

void CapturedConnection::summarize() {
    m_summary.client = endpointOf(m_client);
    m_summary.server = endpointOf(1 - m_client);
    m_summary.proxyProtocol = m_preamble.info().protocol;
    if (!m_summary.proxyProtocol.empty()) {
        m_summary.socket = connectionName(m_addresses[m_client].toEndpoint(), m_addresses[1 - m_client].toEndpoint());
    }
    m_summary.fromClient = m_assemblers[m_client].counts();
    m_summary.fromServer = m_assemblers[1 - m_client].counts();
    if (m_kafka) {
        m_summary.exchanges = m_kafka->exchanges();
        m_summary.skipped += m_kafka->skippedBytes();
    } else {
        m_summary.skipReason = skipReason();
    }
    remarkOnCount(MessageId::StreamConflict, m_summary.fromClient.conflicts, m_summary.fromServer.conflicts);
    remarkOnCount(MessageId::StreamStrays, m_summary.fromClient.strays, m_summary.fromServer.strays);
    m_context.output.connections.push_back(std::move(m_summary));
}

}  // namespace brokerscope
