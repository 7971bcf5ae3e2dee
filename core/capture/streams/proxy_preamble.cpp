#include "core/capture/streams/proxy_preamble.h"

#include "core/base/strings/parse_integer.h"
#include "core/capture/packets/endian_reader.h"
#include "core/capture/packets/ip_address.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::string_view kProxyV1Signature = "PROXY ";
constexpr std::string_view kProxyV2Signature{"\r\n\r\n\0\r\nQUIT\n", 12};
constexpr std::string_view kConnectSignature = "CONNECT ";
constexpr std::size_t kMaxProxyV1Line = 107;
constexpr std::size_t kMaxExpectedReplies = 8;
constexpr std::uint8_t kSocksVersion = 5;
constexpr std::uint8_t kSocksLoginVersion = 1;
enum SocksAddressType : std::uint8_t { kSocksIpv4 = 1, kSocksName = 3, kSocksIpv6 = 4 };

bool mayStartWith(std::string_view text, std::string_view signature) {
    return text.starts_with(signature) || signature.starts_with(text);
}

// Counted from 0; empty if there are fewer.
std::string_view preambleWord(std::string_view text, int index) {
    text = text.substr(0, text.find_first_of("\r\n"));
    for (; index > 0; --index) {
        const std::size_t space = text.find(' ');
        text = space == std::string_view::npos ? std::string_view() : text.substr(space + 1);
    }
    return text.substr(0, text.find(' '));
}

// Hosts are printed without escaping, so only the characters of names and addresses are accepted.
std::optional<Endpoint> checkedEndpoint(std::string_view host, std::uint16_t port) {
    const bool isValid = std::ranges::all_of(host, [](char c) {
        return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= ':') || c == '.' || c == '-' ||
               c == '_';
    });
    return isValid && !host.empty() && host.size() <= 255 ? std::optional(Endpoint{std::string(host), port})
                                                          : std::nullopt;
}

// The size up to and including the first empty line; 0: there is none yet.
std::size_t httpHeaderSize(std::string_view text) {
    for (std::size_t at = text.find('\n'); at != std::string_view::npos; at = text.find('\n', at + 1)) {
        const std::string_view rest = text.substr(at + 1);
        if (rest.starts_with('\n') || rest.starts_with("\r\n")) {
            return at + (rest.front() == '\n' ? 2 : 3);
        }
    }
    return 0;
}

std::size_t httpBodySize(std::string_view header) {
    constexpr std::string_view kName = "\ncontent-length:";
    const auto found = std::ranges::search(
        header, kName, [](char a, char b) { return (a >= 'A' && a <= 'Z' ? a - 'A' + 'a' : a) == b; });
    std::string_view value(found.end(), header.end());
    value.remove_prefix(std::min(value.find_first_not_of(" \t"), value.size()));
    return leadingInteger<std::uint16_t>(value).value_or(0);
}

// version:u8 commandOrStatus:u8 0:u8 addressType:u8 address port:u16
std::optional<std::size_t> socksMessageSize(ByteView bytes) {
    if (bytes.size() < 5) {
        return 0;
    }
    const std::uint8_t type = bytes[3];
    if (bytes[0] != kSocksVersion || (type != kSocksIpv4 && type != kSocksName && type != kSocksIpv6)) {
        return std::nullopt;
    }
    const std::size_t size = 6 + (type == kSocksName ? std::size_t{bytes[4]} + 1 : type == kSocksIpv4 ? 4 : 16);
    return bytes.size() < size ? 0 : size;
}

// version:u8 length:u8 user length:u8 password
std::size_t socksLoginSize(ByteView bytes) {
    if (bytes.size() < 2 || bytes.size() < std::size_t{bytes[1]} + 3) {
        return 0;
    }
    const std::size_t size = std::size_t{bytes[1]} + 3 + bytes[std::size_t{bytes[1]} + 2];
    return bytes.size() < size ? 0 : size;
}

}  // namespace

StreamPiece ProxyPreamble::strip(std::size_t side, const StreamPiece& chunk, ByteBuffer& storage) {
    if (!std::exchange(m_hasClient, true)) {
        m_info.clientSide = side;
    }
    StreamPiece rest = chunk;
    if (!m_buffers[side].empty()) {
        storage = std::exchange(m_buffers[side], {});
        storage.insert(storage.end(), chunk.bytes.begin(), chunk.bytes.end());
        rest.bytes = storage;
        rest.offset = m_starts[side].offset;
    }
    while (!rest.bytes.empty()) {
        const ByteView bytes = rest.bytes.first(std::min(rest.bytes.size(), kMaxMessage));
        const Size size = side == m_info.clientSide ? readRequest(bytes) : readReply(bytes);
        if (!size || (*size == 0 && bytes.size() == kMaxMessage)) {
            m_isDone[side] = true;
            return rest;
        }
        if (*size == 0) {
            m_buffers[side].assign(bytes.begin(), bytes.end());
            m_starts[side] = {{}, rest.offset, rest.packet, rest.timeNs};
            break;
        }
        rest.bytes = rest.bytes.subspan(*size);
        rest.offset += *size;
    }
    return {};
}

StreamPiece ProxyPreamble::stop(std::size_t side, ByteBuffer& storage) {
    m_isDone[side] = true;
    storage = std::exchange(m_buffers[side], {});
    const std::string_view text = asText(storage);
    if (text.starts_with(kConnectSignature)) {
        m_expected.push_back(Reply::Http);
    }
    const bool isPreamble = side != m_info.clientSide || m_isInSocks || text.starts_with(kConnectSignature) ||
                            text.starts_with(kProxyV1Signature) || text.starts_with(kProxyV2Signature);
    StreamPiece rest = m_starts[side];
    rest.bytes = isPreamble ? ByteView() : ByteView(storage);
    return rest;
}

ProxyPreamble::Size ProxyPreamble::readRequest(ByteView bytes) {
    const std::string_view text = asText(bytes);
    if (m_expected.size() >= kMaxExpectedReplies) {
        return std::nullopt;
    }
    if (m_isInSocks) {
        return readSocksRequest(bytes);
    }
    if (mayStartWith(text, kProxyV1Signature)) {
        return readProxyV1(text);
    }
    if (mayStartWith(text, kProxyV2Signature)) {
        return readProxyV2(bytes);
    }
    if (mayStartWith(text, kConnectSignature)) {
        return readConnect(text);
    }
    return m_isFromStart && bytes[0] == kSocksVersion ? readSocksGreeting(bytes) : std::nullopt;
}

// PROXY TCP4|TCP6|UNKNOWN source destination sourcePort destinationPort CRLF
ProxyPreamble::Size ProxyPreamble::readProxyV1(std::string_view text) {
    const std::size_t end = text.substr(0, kMaxProxyV1Line).find('\n');
    if (end == std::string_view::npos) {
        return text.size() < kMaxProxyV1Line ? Size(0) : std::nullopt;
    }
    const std::string_view family = preambleWord(text, 1);
    const auto port = leadingInteger<std::uint16_t>(preambleWord(text, 4)).value_or(0);
    if (family != "TCP4" && family != "TCP6" && family != "UNKNOWN") {
        return std::nullopt;
    }
    if (family != "UNKNOWN" && port != 0) {
        m_info.client = checkedEndpoint(preambleWord(text, 2), port);
    }
    m_info.protocol = "PROXY v1";
    return end + 1;
}

// signature version:4 command:4 family:4 transport:4 length:u16 source destination sourcePort:u16 and more
ProxyPreamble::Size ProxyPreamble::readProxyV2(ByteView bytes) {
    constexpr std::size_t kHeader = 16;
    if (bytes.size() < kHeader) {
        return 0;
    }
    if (bytes[12] >> 4 != 2) {
        return std::nullopt;
    }
    const EndianReader header(bytes);
    const std::size_t size = kHeader + header.u16(14);
    if (bytes.size() < size) {
        return 0;
    }
    const int family = bytes[13] >> 4;
    const std::size_t address = family == 1 ? 4 : 16;
    const bool isProxied = (bytes[12] & 0xf) == 1;  // else the proxy's own connection, such as a health check
    if (isProxied && (family == 1 || family == 2) && size >= kHeader + 2 * address + 4) {
        m_info.client = Endpoint{IpAddress::fromBytes(bytes.subspan(kHeader, address)).toString(),
                                 header.u16(kHeader + 2 * address)};
    }
    m_info.protocol = "PROXY v2";
    return size;
}

ProxyPreamble::Size ProxyPreamble::readConnect(std::string_view text) {
    if (text.find('\n') != std::string_view::npos && !preambleWord(text, 2).starts_with("HTTP/")) {
        return std::nullopt;
    }
    const std::size_t size = httpHeaderSize(text);
    if (size > 0) {
        const auto target = Endpoint::parse(preambleWord(text, 1));
        m_info.target = target ? checkedEndpoint(target->host, target->port) : std::nullopt;
        m_info.protocol = "HTTP CONNECT";
        m_expected.push_back(Reply::Http);
    }
    return size;
}

// version:u8 count:u8 count*method:u8
ProxyPreamble::Size ProxyPreamble::readSocksGreeting(ByteView bytes) {
    if (bytes.size() < 2 || bytes.size() < std::size_t{bytes[1]} + 2) {
        return 0;
    }
    const std::size_t size = std::size_t{bytes[1]} + 2;
    // Some clients send their next message without waiting.
    if (bytes[1] == 0 || (bytes.size() > size && bytes[size] != kSocksVersion && bytes[size] != kSocksLoginVersion)) {
        return std::nullopt;
    }
    m_isInSocks = true;
    m_info.protocol = "SOCKS5";
    m_expected.push_back(Reply::SocksMethod);
    return size;
}

ProxyPreamble::Size ProxyPreamble::readSocksRequest(ByteView bytes) {
    const bool isLogin = bytes[0] == kSocksLoginVersion;
    const Size size = isLogin ? Size(socksLoginSize(bytes)) : socksMessageSize(bytes);
    if (size.value_or(0) == 0) {
        return size;
    }
    m_expected.push_back(isLogin ? Reply::SocksLogin : Reply::SocksConnect);
    if (!isLogin) {
        const ByteView address = bytes.subspan(4, *size - 6);
        const std::uint16_t port = EndianReader(bytes).u16(*size - 2);
        m_info.target = bytes[3] == kSocksName ? checkedEndpoint(asText(address.subspan(1)), port)
                                               : Endpoint{IpAddress::fromBytes(address).toString(), port};
        m_isInSocks = false;
    }
    return size;
}

ProxyPreamble::Size ProxyPreamble::readReply(ByteView bytes) {
    if (m_expected.empty()) {
        return std::nullopt;
    }
    const Reply reply = m_expected.front();
    const Size size = reply == Reply::Http ? readHttpReply(asText(bytes)) : readSocksReply(reply, bytes);
    if (size.value_or(0) > 0) {
        m_expected.erase(m_expected.begin());
    }
    return size;
}

// After a refusal, such as 407, the client may try again on the same connection.
ProxyPreamble::Size ProxyPreamble::readHttpReply(std::string_view text) {
    if (!mayStartWith(text, "HTTP/")) {
        return std::nullopt;
    }
    std::size_t size = httpHeaderSize(text);
    if (size == 0) {
        return 0;
    }
    const auto status = leadingInteger<std::uint16_t>(preambleWord(text, 1)).value_or(0);
    m_info.failure.clear();
    if (status / 100 != 2) {
        m_info.failure = "the proxy rejected HTTP CONNECT with status " + std::to_string(status);
        size += httpBodySize(text.substr(0, size));
    }
    return text.size() < size ? 0 : size;
}

ProxyPreamble::Size ProxyPreamble::readSocksReply(Reply reply, ByteView bytes) {
    constexpr std::uint8_t kPasswordMethod = 2;
    if (bytes[0] != kSocksVersion && (reply != Reply::SocksLogin || bytes[0] != kSocksLoginVersion)) {
        return std::nullopt;
    }
    if (bytes.size() < 2) {
        return 0;
    }
    const std::uint8_t code = bytes[1];
    if (reply == Reply::SocksMethod && code != 0 && code != kPasswordMethod) {
        m_info.failure = "the SOCKS5 authentication method is neither none nor username/password";
    } else if (reply != Reply::SocksMethod && code != 0) {
        m_info.failure = reply == Reply::SocksLogin ? "the SOCKS5 proxy rejected the login"
                                                    : "the SOCKS5 proxy failed with reply " + std::to_string(code);
    }
    return reply == Reply::SocksConnect ? socksMessageSize(bytes) : Size(2);
}

}  // namespace brokerscope
