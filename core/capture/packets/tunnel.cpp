#include "core/capture/packets/tunnel.h"

#include "core/capture/packets/endian_reader.h"

#include <bit>
#include <cstddef>

namespace brokerscope {
namespace {

enum TunnelProtocol : std::uint8_t { kIpv4InIp = 4, kUdp = 17, kIpv6InIp = 41, kGre = 47, kMplsInIp = 137 };
enum TunnelPort : std::uint16_t { kVxlanPort = 4789, kGenevePort = 6081, kLinuxVxlanPort = 8472 };
enum ErspanType : std::uint16_t { kErspanOneOrTwo = 0x88be, kErspanThree = 0x22eb };

constexpr LinkPayload kTruncatedTunnel{LinkContent::TooShort, {}, 0, "truncated"};

LinkPayload innerPayload(std::uint16_t etherType, std::size_t at, const IpPacket& packet) {
    return etherTypePayload(etherType, at, packet.payload, packet.payload.size() + packet.missing);
}

// 12 bytes that end in P:1 frameType:5 hardware:6 direction:1 granularity:2 hasSubheader:1, then 8 of the subheader.
LinkPayload erspanThreePayload(std::size_t at, const IpPacket& packet) {
    constexpr std::size_t kHeader = 12;
    constexpr int kIpFrame = 2;
    if (packet.payload.size() < at + kHeader) {
        return kTruncatedTunnel;
    }
    const std::uint16_t flags = EndianReader(packet.payload).u16(at + kHeader - 2);
    const bool isIp = (flags >> 10 & 0x1f) == kIpFrame;
    return innerPayload(isIp ? kEtherTypeIpv4 : kEtherTypeEthernet, at + kHeader + ((flags & 1) != 0 ? 8 : 0), packet);
}

// flags:u16 etherType:u16, then 4 bytes for each of checksum, key and sequence number that the flags announce.
LinkPayload grePayload(const IpPacket& packet) {
    constexpr unsigned kOptionalFields = 0xb000;
    constexpr unsigned kHasSequence = 0x1000;
    constexpr unsigned kRoutingAndVersion = 0x4007;
    if (packet.payload.size() < 4) {
        return kTruncatedTunnel;
    }
    const EndianReader header(packet.payload);
    const unsigned flags = header.u16(0);
    const std::uint16_t type = header.u16(2);
    if ((flags & kRoutingAndVersion) != 0) {
        return {LinkContent::Other, {}, 0, "GRE with routing or of another version than 0"};
    }
    const std::size_t at = 4 + 4 * static_cast<std::size_t>(std::popcount(flags & kOptionalFields));
    if (type == kErspanOneOrTwo) {
        // Only type II has sequence numbers and a header.
        return innerPayload(kEtherTypeEthernet, at + ((flags & kHasSequence) != 0 ? 8 : 0), packet);
    }
    return type == kErspanThree ? erspanThreePayload(at, packet) : innerPayload(type, at, packet);
}

// The UDP header and the fixed headers of VXLAN and Geneve have 8 bytes each.
std::optional<LinkPayload> udpPayload(const IpPacket& packet) {
    constexpr std::size_t kHeaders = 16;
    constexpr std::uint8_t kHasVxlanId = 0x08;
    const EndianReader header(packet.payload);
    const int port = packet.payload.size() < 4 ? 0 : header.u16(2);
    if (port != kVxlanPort && port != kLinuxVxlanPort && port != kGenevePort) {
        return std::nullopt;
    }
    if (packet.payload.size() < kHeaders) {
        return packet.missing > 0 ? std::optional(kTruncatedTunnel) : std::nullopt;
    }
    const std::uint8_t first = header.u8(8);
    if (port != kGenevePort) {
        return (first & kHasVxlanId) != 0 ? std::optional(innerPayload(kEtherTypeEthernet, kHeaders, packet))
                                          : std::nullopt;
    }
    // version:2 optionWords:6
    return first >> 6 == 0 ? std::optional(innerPayload(header.u16(10), kHeaders + std::size_t{first} * 4, packet))
                           : std::nullopt;
}

}  // namespace

std::optional<LinkPayload> tunnelPayload(const IpPacket& packet) {
    switch (packet.protocol) {
        case kIpv4InIp:
        case kIpv6InIp:
            return innerPayload(kEtherTypeIpv4, 0, packet);
        case kMplsInIp:
            return innerPayload(kEtherTypeMpls, 0, packet);
        case kGre:
            return grePayload(packet);
        case kUdp:
            return udpPayload(packet);
        default:
            return std::nullopt;
    }
}

}  // namespace brokerscope
