#pragma once

#include "core/capture/streams/stream_sink.h"
#include "core/exchange/brokers/endpoint.h"

#include <array>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// What the preambles of a connection state.
struct ProxyInfo {
    std::string protocol;            // of the last one, such as "PROXY v1"; empty: there was none
    std::size_t clientSide = 0;      // the side that sent it
    std::optional<Endpoint> client;  // from PROXY
    std::optional<Endpoint> target;  // from HTTP CONNECT or SOCKS5
    std::string failure;             // why the proxy did not connect; empty: it did, or that is unknown
};

// Removes what a proxy and its peer exchange before the payload of a TCP connection: PROXY v1 and v2 (HAProxy's
// proxy-protocol.txt), HTTP CONNECT (RFC 9110, 9.3.6) and SOCKS5 (RFC 1928, with the passwords of RFC 1929), also
// several in a row. The side that sends first is the client. A side is done at its first bytes that are not a valid
// preamble message; these are payload. Credentials are not stored. Not thread safe.
class ProxyPreamble {
public:
    // Bytes of one message; a longer one is payload.
    static constexpr std::size_t kMaxMessage = 16384;

    // The handshake was captured. Only then is SOCKS5 recognized, whose greeting is too short to be a signature.
    void startSeen() { m_isFromStart = true; }
    // All further bytes of that side are payload: the other functions need not be called for it.
    bool isDone(std::size_t side) const { return m_isDone[side]; }
    // The payload in `chunk` and in the bytes buffered before it, possibly none. It borrows from `chunk` or `storage`.
    StreamPiece strip(std::size_t side, const StreamPiece& chunk, ByteBuffer& storage);
    // A gap or the end of that side is reached, so it is done. Returns the buffered bytes in `storage`, unless they are
    // certainly part of a preamble.
    StreamPiece stop(std::size_t side, ByteBuffer& storage);

    const ProxyInfo& info() const { return m_info; }

private:
    enum class Reply : std::uint8_t { Http, SocksMethod, SocksLogin, SocksConnect };
    // The size of the message at the start of some bytes. 0: it is incomplete; nothing: it is not one.
    using Size = std::optional<std::size_t>;

    Size readRequest(ByteView bytes);
    Size readProxyV1(std::string_view text);
    Size readProxyV2(ByteView bytes);
    Size readConnect(std::string_view text);
    Size readSocksGreeting(ByteView bytes);
    Size readSocksRequest(ByteView bytes);
    Size readReply(ByteView bytes);
    Size readHttpReply(std::string_view text);
    Size readSocksReply(Reply reply, ByteView bytes);

    ProxyInfo m_info;
    std::array<ByteBuffer, 2> m_buffers;  // incomplete messages
    std::array<StreamPiece, 2> m_starts;  // their offsets and latest packets, without bytes
    std::vector<Reply> m_expected;        // oldest first
    std::array<bool, 2> m_isDone{};
    bool m_hasClient = false;
    bool m_isFromStart = false;
    bool m_isInSocks = false;  // between the greeting and the request
};

}  // namespace brokerscope
