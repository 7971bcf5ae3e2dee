#include "core/base/strings/base64.h"

#include <algorithm>
#include <array>
#include <openssl/evp.h>

namespace brokerscope {
namespace {

constexpr std::uint32_t kNoSextet = UINT32_MAX;
constexpr std::size_t kGroupLetters = 4;
constexpr std::size_t kGroupBytes = 3;
constexpr std::uint32_t kMaxGroup = 0xffffff;

constexpr auto kSextets = [] {
    constexpr std::string_view kShared = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";
    std::array<std::uint32_t, UINT8_MAX + 1> sextets{};
    sextets.fill(kNoSextet);
    for (std::uint32_t i = 0; i < kShared.size(); ++i) {
        sextets[static_cast<unsigned char>(kShared[i])] = i;
    }
    sextets['+'] = sextets['-'] = kShared.size();
    sextets['/'] = sextets['_'] = kShared.size() + 1;
    return sextets;
}();

// Writes the three bytes of four letters. The result exceeds kMaxGroup if one of them is not base64.
std::uint32_t decodeBase64Group(const char* letters, std::uint8_t* out) {
    const auto sextet = [letters](std::size_t i) { return kSextets[static_cast<unsigned char>(letters[i])]; };
    const std::uint32_t group = sextet(0) << 18U | sextet(1) << 12U | sextet(2) << 6U | sextet(3);
    out[0] = static_cast<std::uint8_t>(group >> 16U);
    out[1] = static_cast<std::uint8_t>(group >> 8U);
    out[2] = static_cast<std::uint8_t>(group);
    return group;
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
    const std::size_t groups = text.size() / kGroupLetters;
    ByteBuffer bytes((groups + 1) * kGroupBytes);
    std::uint8_t* const out = bytes.data();
    std::uint32_t allBits = 0;
    for (std::size_t i = 0; i < groups; ++i) {
        allBits |= decodeBase64Group(&text[i * kGroupLetters], out + i * kGroupBytes);
    }
    std::array<char, kGroupLetters> last{'A', 'A', 'A', 'A'};
    std::ranges::copy(text.substr(groups * kGroupLetters), last.begin());
    if ((allBits | decodeBase64Group(last.data(), out + groups * kGroupBytes)) > kMaxGroup) {
        return std::nullopt;
    }
    bytes.resize(text.size() * kGroupBytes / kGroupLetters);
    return bytes;
}

}  // namespace brokerscope
