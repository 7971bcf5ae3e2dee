#pragma once

#include "core/capture/packets/ip_packet.h"
#include "core/capture/packets/link_layer.h"

#include <optional>

namespace brokerscope {

// Tunnels within tunnels that CaptureReader opens; a packet with more is reported as unreadable.
inline constexpr int kMaxTunnelDepth = 8;

// The IP packet that `packet`, a complete datagram, carries in one tunnel; its bytes are borrowed from `packet`.
// Nothing: it is not a tunnel.
//   IP protocol 4, 41   IP-in-IP (RFC 2003, RFC 2473, RFC 4213)
//   IP protocol 47      GRE version 0 (RFC 2784, RFC 2890), with ERSPAN types I to III (draft-foschiano-erspan)
//   IP protocol 137     MPLS-in-IP (RFC 4023)
//   UDP to 4789, 8472   VXLAN (RFC 7348); 8472 is the default of Linux
//   UDP to 6081         Geneve (RFC 8926)
std::optional<LinkPayload> tunnelPayload(const IpPacket& packet);

}  // namespace brokerscope
