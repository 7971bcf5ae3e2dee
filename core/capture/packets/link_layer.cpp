#include "core/capture/packets/link_layer.h"

#include "core/capture/packets/endian_reader.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <optional>

namespace brokerscope {
namespace {

constexpr std::uint16_t kIpv6 = 0x86dd;
constexpr std::uint16_t kArp = 0x0806;
constexpr std::uint16_t kMplsMulticast = 0x8848;
constexpr std::uint16_t kPppoeSession = 0x8864;
constexpr std::array<std::uint16_t, 4> kVlanTags{0x8100, 0x88a8, 0x9100, 0x9200};
constexpr int kMaxLinkHeaders = 16;
constexpr LinkPayload kTruncatedLink{LinkContent::TooShort, {}, 0, "truncated"};

enum LinkType : std::uint32_t {
    kNull = 0,
    kEthernet = 1,
    kRawBsd = 12,
    kRawOpenBsd = 14,
    kRaw = 101,
    kLoop = 108,
    kCooked = 113,
    kPktapDarwin = 149,
    kRawIpv4 = 228,
    kRawIpv6 = 229,
    kNflog = 239,
    kPktap = 258,
    kCooked2 = 276
};

LinkPayload payloadAt(std::size_t at, ByteView frame, std::uint64_t original) {
    if (frame.size() <= at) {
        return kTruncatedLink;
    }
    return {LinkContent::Ip, frame.subspan(at), std::max<std::uint64_t>(original, frame.size()) - at};
}

bool isIpVersion(std::uint8_t firstByte) {
    return firstByte >> 4 == 4 || firstByte >> 4 == 6;
}

struct LinkHeader {
    std::size_t size = 0;  // 0: it does not lead to IP
    std::uint16_t nextType = 0;
};

// A label does not name what follows the bottom of the stack: the first nibble there does (RFC 4928).
LinkHeader mplsHeader(ByteView bytes) {
    if ((bytes[2] & 1) == 0) {
        return {4, kEtherTypeMpls};
    }
    if (isIpVersion(bytes[4])) {
        return {4, kEtherTypeIpv4};
    }
    return bytes[4] >> 4 == 0 ? LinkHeader{8, kEtherTypeEthernet} : LinkHeader();
}

// The PPP protocol has one byte if it is compressed, and is then odd (RFC 1661, 6.5).
LinkHeader pppoeHeader(ByteView bytes) {
    const bool isCompressed = (bytes[6] & 1) != 0;
    const std::uint16_t protocol = isCompressed ? std::uint16_t{bytes[6]} : EndianReader(bytes).u16(6);
    return protocol == 0x21 || protocol == 0x57 ? LinkHeader{isCompressed ? 7U : 8U, kEtherTypeIpv4} : LinkHeader();
}

// Nothing: it is truncated. IPv6 is reported as IPv4, since readIp goes by the packet's own version.
std::optional<LinkHeader> readLinkHeader(std::uint16_t type, ByteView bytes) {
    if (std::ranges::find(kVlanTags, type) != kVlanTags.end()) {
        return bytes.size() < 4 ? std::nullopt : std::optional(LinkHeader{4, EndianReader(bytes).u16(2)});
    }
    switch (type) {
        case kEtherTypeEthernet:
            return bytes.size() < 14 ? std::nullopt : std::optional(LinkHeader{14, EndianReader(bytes).u16(12)});
        case kEtherTypeMpls:
        case kMplsMulticast:
            return bytes.size() < 5 ? std::nullopt : std::optional(mplsHeader(bytes));
        case kPppoeSession:
            return bytes.size() < 8 ? std::nullopt : std::optional(pppoeHeader(bytes));
        default:
            return LinkHeader();
    }
}

// `typeAt`: where the Ethernet type stands; what it says begins at `bodyAt`.
LinkPayload etherPayload(std::size_t typeAt, std::size_t bodyAt, ByteView frame, std::uint64_t original) {
    if (frame.size() < bodyAt) {
        return kTruncatedLink;
    }
    return etherTypePayload(EndianReader(frame).u16(typeAt), bodyAt, frame, original);
}

// The address family is in the byte order of the machine that captured (link type 0) or big-endian (108). Its number
// for IPv6 differs between systems: 10 Linux, 24 NetBSD and OpenBSD, 28 FreeBSD, 30 macOS.
LinkPayload loopbackPayload(ByteView frame, std::uint64_t original) {
    constexpr std::array<std::uint32_t, 5> kFamilies{2, 10, 24, 28, 30};
    if (frame.size() < 4) {
        return kTruncatedLink;
    }
    const std::uint32_t little = EndianReader(frame, false).u32(0);
    const std::uint32_t big = EndianReader(frame, true).u32(0);
    const bool isIp = std::ranges::any_of(kFamilies, [&](std::uint32_t f) { return f == little || f == big; });
    return isIp ? payloadAt(4, frame, original) : LinkPayload();
}

// family:u8 version:u8 resource:u16 *(length:u16 type:u16 value, padded to 4), in the byte order of the machine that
// captured. Source: tcpdump.org, LINKTYPE_NFLOG.
LinkPayload nflogPayload(ByteView frame, std::uint64_t original) {
    constexpr std::uint16_t kPayloadAttribute = 9;
    if (frame.size() < 8) {
        return kTruncatedLink;
    }
    // The first attribute's type is below 256, which reveals the byte order.
    const EndianReader reader(frame, frame[6] == 0);
    for (std::size_t at = 4; at + 4 <= frame.size();) {
        const std::size_t length = reader.u16(at);
        if (length < 4) {
            return {LinkContent::Invalid, {}, 0, "invalid NFLOG attribute length"};
        }
        if (reader.u16(at + 2) == kPayloadAttribute) {
            const LinkPayload payload =
                payloadAt(at + 4, frame.first(std::min(frame.size(), at + length)), at + length);
            return payload.bytes.empty() || isIpVersion(payload.bytes[0]) ? payload : LinkPayload();
        }
        at += (length + 3) / 4 * 4;
    }
    return original > frame.size() ? kTruncatedLink : LinkPayload{LinkContent::Other, {}, 0, "NFLOG without a packet"};
}

// length:u32 type:u32 (1: a packet follows) linkType:u32 and more, little-endian. Source: tcpdump.org, LINKTYPE_PKTAP.
LinkPayload pktapPayload(ByteView frame, std::uint64_t original) {
    constexpr std::size_t kFields = 12;
    if (frame.size() < kFields) {
        return kTruncatedLink;
    }
    const EndianReader header(frame, false);
    const std::size_t length = header.u32(0);
    const std::uint32_t linkType = header.u32(8);
    if (length < kFields || linkType == kPktap || linkType == kPktapDarwin) {
        return {LinkContent::Invalid, {}, 0, "invalid PKTAP header"};
    }
    if (length > frame.size()) {
        return kTruncatedLink;
    }
    if (header.u32(4) != 1) {
        return {LinkContent::Other, {}, 0, "PKTAP without a packet"};
    }
    const LinkPayload payload =
        linkPayload(linkType, frame.subspan(length), std::max<std::uint64_t>(original, frame.size()) - length);
    return payload.content == LinkContent::UnknownLink
               ? LinkPayload{LinkContent::Invalid, {}, 0, "the link type within PKTAP is not supported"}
               : payload;
}

}  // namespace

LinkPayload etherTypePayload(std::uint16_t type, std::size_t at, ByteView frame, std::uint64_t originalLength) {
    for (int headers = 0; type != kEtherTypeIpv4 && type != kIpv6; ++headers) {
        if (headers == kMaxLinkHeaders) {
            return {LinkContent::TooShort, {}, 0, "more than 16 VLAN tags, MPLS labels or other headers"};
        }
        const auto header = at <= frame.size() ? readLinkHeader(type, frame.subspan(at)) : std::nullopt;
        if (!header) {
            return kTruncatedLink;
        }
        if (header->size == 0) {
            return {LinkContent::Other, {}, 0, type == kArp ? "ARP" : ""};
        }
        type = header->nextType;
        at += header->size;
    }
    return payloadAt(at, frame, originalLength);
}

LinkPayload linkPayload(std::uint32_t linkType, ByteView frame, std::uint64_t originalLength) {
    switch (linkType) {
        case kEthernet:
            return etherPayload(12, 14, frame, originalLength);
        case kCooked:
            return etherPayload(14, 16, frame, originalLength);
        case kCooked2:
            return etherPayload(0, 20, frame, originalLength);
        case kNflog:
            return nflogPayload(frame, originalLength);
        case kPktap:
        case kPktapDarwin:
            return pktapPayload(frame, originalLength);
        case kNull:
        case kLoop:
            return loopbackPayload(frame, originalLength);
        case kRawBsd:
        case kRawOpenBsd:
        case kRaw:
        case kRawIpv4:
        case kRawIpv6:
            return payloadAt(0, frame, originalLength);
        default:
            return {LinkContent::UnknownLink, {}, 0};
    }
}

}  // namespace brokerscope
