#include "core/base/strings/base64.h"

#include <algorithm>
#include <openssl/evp.h>

namespace brokerscope {
namespace {

int sextet(char c) {
    if (c >= 'A' && c <= 'Z') {
        return c - 'A';
    }
    if (c >= 'a' && c <= 'z') {
        return c - 'a' + 26;
    }
    if (c >= '0' && c <= '9') {
        return c - '0' + 52;
    }
    if (c == '+' || c == '-') {
        return 62;
    }
    return c == '/' || c == '_' ? 63 : -1;
}

}  // namespace

std::string toBase64(ByteView bytes) {
    constexpr std::size_t kMaxBlockBytes = std::size_t{3} << 28U;  // OpenSSL counts in int
    std::string text((bytes.size() + 2) / 3 * 4, '\0');
    for (auto* out = reinterpret_cast<unsigned char*>(text.data()); !bytes.empty();) {
        const std::size_t size = std::min(bytes.size(), kMaxBlockBytes);
        out += EVP_EncodeBlock(out, bytes.data(), static_cast<int>(size));
        bytes = bytes.subspan(size);
    }
    return text;
}

std::optional<ByteBuffer> fromBase64(std::string_view text) {
    const std::size_t padded = text.size();
    while (text.ends_with('=')) {
        text.remove_suffix(1);
    }
    const bool paddingFits = padded == text.size() || (padded % 4 == 0 && padded - text.size() <= 2);
    if (text.size() % 4 == 1 || !paddingFits) {
        return std::nullopt;
    }
    ByteBuffer bytes;
    bytes.reserve(text.size() * 3 / 4);
    std::uint32_t bits = 0;
    int count = 0;
    for (const char c : text) {
        const int value = sextet(c);
        if (value < 0) {
            return std::nullopt;
        }
        bits = bits << 6 | static_cast<std::uint32_t>(value);
        count += 6;
        if (count >= 8) {
            count -= 8;
            bytes.push_back(static_cast<std::uint8_t>(bits >> count));
        }
    }
    return bytes;
}

}  // namespace brokerscope
