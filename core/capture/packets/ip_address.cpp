#include "core/capture/packets/ip_address.h"

#include <algorithm>
#include <cassert>

#ifdef _WIN32
#include <ws2tcpip.h>
#else
#include <arpa/inet.h>
#endif

namespace brokerscope {

std::optional<IpAddress> IpAddress::parse(std::string_view text) {
    IpAddress address{.isIpv6 = text.find(':') != std::string_view::npos};
    if (inet_pton(address.isIpv6 ? AF_INET6 : AF_INET, std::string(text).c_str(), address.bytes.data()) != 1) {
        return std::nullopt;
    }
    return address;
}

IpAddress IpAddress::fromBytes(ByteView source) {
    assert(source.size() == 4 || source.size() == 16);
    IpAddress address;
    address.isIpv6 = source.size() == 16;
    std::copy_n(source.begin(), std::min<std::size_t>(source.size(), 16), address.bytes.begin());
    return address;
}

std::string IpAddress::toString() const {
    std::array<char, INET6_ADDRSTRLEN> text{};
    inet_ntop(isIpv6 ? AF_INET6 : AF_INET, bytes.data(), text.data(), text.size());
    return text.data();
}

}  // namespace brokerscope
