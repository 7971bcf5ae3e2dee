#pragma once

#include "core/base/bytes.h"

#include <cstdint>
#include <string_view>

namespace brokerscope {

// What a captured frame carries.
enum class LinkContent : std::uint8_t {
    Ip,
    Other,        // another protocol than IP
    TooShort,     // cut before the IP packet begins
    UnknownLink,  // packets of that link type are not read
    Invalid       // a header contradicts itself
};

struct LinkPayload {
    LinkContent content = LinkContent::Other;
    ByteView bytes;              // of the IP packet
    std::uint64_t original = 0;  // bytes of it on the wire, as far as the link tells
    // Of Other: what it is, if known. Of TooShort and Invalid: what is wrong. Static text.
    std::string_view reason = {};
};

// The IP packet within a frame. Link types (LINKTYPE_ numbers): BSD loopback 0 and 108, Ethernet 1, raw IP 12, 14, 101,
// 228 and 229, Linux cooked v1 113 and v2 276, NFLOG 239, PKTAP 258 (149 in files written by macOS). Ethernet and
// cooked frames may carry what etherTypePayload reads.
LinkPayload linkPayload(std::uint32_t linkType, ByteView frame, std::uint64_t originalLength);

inline constexpr std::uint16_t kEtherTypeIpv4 = 0x0800;
inline constexpr std::uint16_t kEtherTypeEthernet = 0x6558;  // a complete Ethernet frame
inline constexpr std::uint16_t kEtherTypeMpls = 0x8847;

// The IP packet within the bytes of `frame` from `at` on, which have that EtherType; `at` may be beyond the end. Skips
// up to 16 headers: VLAN tags (802.1Q, 802.1ad), MPLS labels (RFC 3032; Ethernet pseudowires with a control word, RFC
// 4448), PPPoE sessions (RFC 2516) and Ethernet. More count as TooShort.
LinkPayload etherTypePayload(std::uint16_t type, std::size_t at, ByteView frame, std::uint64_t originalLength);

}  // namespace brokerscope
