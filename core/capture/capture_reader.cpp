#include "core/capture/capture_reader.h"

#include "core/capture/packets/tunnel.h"
#include "core/exchange/topic_names.h"

#include <algorithm>

namespace brokerscope {

namespace {

// Packets of a large chunk are emitted before the next part is copied, while they are in the processor's cache.
constexpr std::size_t kLargestPiece = 131072;
constexpr std::uint32_t kTlsKeyLogSecrets = 0x544c534b;

std::string ipProtocolName(std::uint8_t protocol) {
    switch (protocol) {
        case 1:
        case 58:
            return "ICMP";
        case 17:
            return "UDP";
        case 50:
            return "encrypted by IPsec (ESP)";
        default:
            return "IP protocol " + std::to_string(protocol);
    }
}

}  // namespace

std::vector<Diagnostic> skippedTraffic(const CaptureStatistics& statistics) {
    std::vector<Diagnostic> notes;
    const auto add = [&notes](MessageId id, const SkipCounts& counts) {
        if (counts.total() > 0) {
            notes.push_back({Severity::Note, id, {std::to_string(counts.total()), counts.text()}, {}, {}});
        }
    };
    add(MessageId::ConnectionsSkipped, statistics.skippedConnections);
    add(MessageId::PacketsSkipped, statistics.skippedPackets);
    return notes;
}

std::string noKafkaReason(const CaptureStatistics& statistics) {
    std::string reason;
    for (const Diagnostic& note : skippedTraffic(statistics)) {
        reason += (reason.empty() ? "" : ". ") + note.text();
    }
    if (!reason.empty()) {
        return reason;
    }
    return statistics.packets == 0 ? "the capture is empty" : "no packet has a TCP payload";
}

CaptureReader::CaptureReader(const SchemaRegistry& registry, CaptureOptions options)
    : m_options(std::move(options))
    , m_budget{m_options.limits.buffered, 0}
    , m_parser(m_options.limits)
    , m_fragments(m_options.limits.fragments)
    , m_connections({registry, m_options, m_budget, m_output, std::make_shared<TopicNames>()}) {}

void CaptureReader::feed(ByteView bytes) {
    while (!bytes.empty() && !m_isFinished && !m_parser.error()) {
        const ByteView piece = bytes.first(std::min(bytes.size(), kLargestPiece));
        bytes = bytes.subspan(piece.size());
        m_parser.feed(piece);
        readPackets();
    }
}

void CaptureReader::readPackets() {
    while (const auto next = m_parser.next()) {
        for (; m_secretsTaken < m_parser.secrets().size(); ++m_secretsTaken) {
            if (const CaptureSecrets& secrets = m_parser.secrets()[m_secretsTaken]; secrets.type == kTlsKeyLogSecrets) {
                m_options.keyLog.add(asText(secrets.bytes));
            }
        }
        packet(*next);
    }
    for (Diagnostic& diagnostic : m_parser.takeDiagnostics()) {
        m_output.diagnostics.push_back({std::move(diagnostic), m_statistics.last.number, ConnectionId::None, false});
    }
    if (m_parser.error()) {
        const Error& error = *m_parser.error();
        m_output.diagnostics.push_back(
            {{Severity::Error, error.id, error.arguments, error.where.value_or(ByteSpan()), {}},
             m_statistics.last.number,
             ConnectionId::None,
             false});
    }
}

void CaptureReader::nextFile() {
    if (m_isFinished || m_parser.error()) {
        return;
    }
    m_parser.noMore();
    readPackets();
    if (const auto left = m_parser.finish()) {
        m_output.diagnostics.push_back({*left, m_statistics.last.number, ConnectionId::None, false});
    }
    m_earlierBytes += m_parser.position();
    m_parser.nextFile();
}

void CaptureReader::finish() {
    if (std::exchange(m_isFinished, true)) {
        return;
    }
    m_parser.noMore();
    if (!m_parser.error()) {
        readPackets();
    }
    m_connections.finish();
    sayFragments();
    if (const auto left = m_parser.finish()) {
        m_output.diagnostics.push_back({*left, m_statistics.last.number, ConnectionId::None, false});
    }
}

CaptureStatistics CaptureReader::statistics() const {
    CaptureStatistics statistics = m_statistics;
    statistics.bytes = m_earlierBytes + m_parser.position();
    statistics.packets = m_parser.packets();
    statistics.unreadablePackets += m_parser.unreadablePackets();
    statistics.droppedFragments = m_fragments.dropped() + m_fragments.waiting();
    statistics.namedAddresses = m_parser.names().size();
    statistics.secrets = m_parser.secrets().size();
    statistics.connections = m_connections.count();
    statistics.skippedPackets.add("corrupt pcapng block", m_parser.unreadablePackets());
    statistics.skippedPackets.add("missing IP fragments", statistics.droppedFragments);
    statistics.skippedConnections = m_connections.skipped();
    return statistics;
}

void CaptureReader::unreadable(PacketStamp stamp, const char* layer, std::string reason) {
    ++m_statistics.unreadablePackets;
    m_statistics.skippedPackets.add(m_isPacketCut && reason.starts_with("truncated")
                                        ? "headers truncated by the snap length"
                                        : messageText(MessageId::PacketUnreadable, {layer, reason}));
    if (m_saidUnreadable.insert(layer + reason).second) {
        m_output.diagnostics.push_back(
            {{Severity::Warning, MessageId::PacketUnreadable, {layer, std::move(reason)}, {}, {}},
             stamp.number,
             ConnectionId::None,
             false});
    }
}

void CaptureReader::packet(const CapturedPacket& packet) {
    const PacketStamp stamp{packet.number, packet.timeNs};
    m_statistics.first = m_statistics.first.number == 0 ? stamp : m_statistics.first;
    m_statistics.last = stamp;
    m_isPacketCut = packet.originalLength > packet.bytes.size();
    m_statistics.cutPackets += m_isPacketCut ? 1 : 0;
    const LinkPayload payload = linkPayload(packet.linkType, packet.bytes, packet.originalLength);
    if (payload.content == LinkContent::UnknownLink) {
        unreadable(stamp, "the link header", "link type " + std::to_string(packet.linkType) + " is not supported");
    } else {
        link(payload, stamp, 0);
    }
}

void CaptureReader::link(const LinkPayload& payload, PacketStamp stamp, int depth) {
    if (payload.content == LinkContent::Ip) {
        network(payload, stamp, depth);
    } else if (payload.content == LinkContent::Other) {
        ++m_statistics.otherPackets;
        m_statistics.skippedPackets.add(payload.reason.empty() ? "not IP" : payload.reason);
    } else {
        unreadable(stamp, depth == 0 ? "the link header" : "the tunnel header", std::string(payload.reason));
    }
}

void CaptureReader::network(const LinkPayload& payload, PacketStamp stamp, int depth) {
    const IpReading reading = readIp(payload.bytes, payload.original);
    if (!reading.packet) {
        unreadable(stamp, "the IP packet", std::string(reading.problem));
        return;
    }
    if (!reading.packet->fragment) {
        transport(*reading.packet, stamp, depth);
        return;
    }
    const auto whole = m_fragments.add(*reading.packet);
    if (!whole) {
        return;
    }
    if (const IpReading read = readWhole(*whole); read.packet) {
        transport(*read.packet, stamp, depth);
    } else {
        unreadable(stamp, "the IP packet", std::string(read.problem));
    }
}

// Nobody else misses them where they were the last of their connections.
void CaptureReader::sayFragments() {
    const std::uint64_t lost = m_fragments.dropped() + m_fragments.waiting();
    if (lost > 0) {
        m_output.diagnostics.push_back({{Severity::Warning,
                                         MessageId::PacketUnreadable,
                                         {"fragmented IP traffic", "incomplete datagrams: " + std::to_string(lost)},
                                         {},
                                         {}},
                                        m_statistics.last.number,
                                        ConnectionId::None,
                                        false});
    }
}

void CaptureReader::tunnel(const IpPacket& packet, PacketStamp stamp, int depth) {
    const auto inner = tunnelPayload(packet);
    if (!inner) {
        ++m_statistics.otherPackets;
        m_statistics.skippedPackets.add(ipProtocolName(packet.protocol));
    } else if (depth == kMaxTunnelDepth) {
        unreadable(stamp, "the tunnel header", "more than " + std::to_string(kMaxTunnelDepth) + " nested tunnels");
    } else {
        link(*inner, stamp, depth + 1);
    }
}

void CaptureReader::transport(const IpPacket& packet, PacketStamp stamp, int depth) {
    if (packet.protocol != kTcpProtocol) {
        tunnel(packet, stamp, depth);
        return;
    }
    const auto segment = readTcp(packet);
    if (!segment) {
        unreadable(stamp, "the TCP header", packet.missing > 0 ? "truncated" : "invalid");
        return;
    }
    ++m_statistics.tcpSegments;
    const std::string_view skipReason = m_connections.segment(packet.source, packet.destination, *segment, stamp);
    if (!skipReason.empty()) {
        m_statistics.skippedPackets.add(skipReason);
    }
}

}  // namespace brokerscope
