#include "core/base/files/file_signature.h"

#include "core/base/strings/parse_integer.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

using namespace std::string_view_literals;

struct WrappingSignature {
    std::string_view start;
    Wrapping wrapping;
};

// Sources: RFC 1952 (gzip), RFC 8878 (zstd), the LZ4 frame format, the .xz file format, PKWARE's APPNOTE (zip).
constexpr std::array kWrappingSignatures{
    WrappingSignature{"\x1f\x8b\x08"sv, Wrapping::Gzip},
    WrappingSignature{"\x28\xb5\x2f\xfd"sv, Wrapping::Zstd},
    WrappingSignature{"\x50\x2a\x4d\x18"sv, Wrapping::Zstd},  // the skippable frame that pzstd writes first
    WrappingSignature{"\x04\x22\x4d\x18"sv, Wrapping::Lz4},
    WrappingSignature{"\x02\x21\x4c\x18"sv, Wrapping::Lz4},  // legacy frame
    WrappingSignature{"\xfd\x37zXZ\0"sv, Wrapping::Xz},
    WrappingSignature{"PK\x03\x04"sv, Wrapping::Zip},
    WrappingSignature{"PK\x05\x06"sv, Wrapping::Zip},  // without entries
};

// The layout is POSIX ustar's.
// By its checksum: old tar files have no magic, and a record's value may have one in the same place.
bool isTarHeader(std::string_view header) {
    constexpr std::size_t kChecksumAt = 148;
    constexpr std::size_t kChecksumSize = 8;
    if (header.size() < kSignatureBytes || header.front() == '\0') {
        return false;
    }
    unsigned sum = 0;
    for (std::size_t i = 0; i < kSignatureBytes; ++i) {
        sum += static_cast<unsigned char>(i >= kChecksumAt && i < kChecksumAt + kChecksumSize ? ' ' : header[i]);
    }
    std::string_view digits = header.substr(kChecksumAt, kChecksumSize);
    digits.remove_prefix(std::min(digits.find_first_not_of(' '), digits.size()));
    return leadingInteger<unsigned>(digits, kOctalBase).value_or(0) == sum;
}

}  // namespace

Wrapping wrappingOf(ByteView first) {
    const std::string_view start = asText(first);
    for (const WrappingSignature& signature : kWrappingSignatures) {
        if (start.starts_with(signature.start)) {
            return signature.wrapping;
        }
    }
    if (start.starts_with("BZh") && start.size() > 4 && start.substr(4).starts_with("1AY&SY")) {
        return Wrapping::Bzip2;
    }
    return isTarHeader(start) ? Wrapping::Tar : Wrapping::None;
}

bool hasCaptureSignature(ByteView first) {
    // pcap with microseconds and with nanoseconds, each in both byte orders; pcapng.
    constexpr std::array kStarts{"\xa1\xb2\xc3\xd4"sv, "\xd4\xc3\xb2\xa1"sv, "\xa1\xb2\x3c\x4d"sv, "\x4d\x3c\xb2\xa1"sv,
                                 "\n\r\r\n"sv};
    return std::ranges::any_of(kStarts, [first](std::string_view start) { return asText(first).starts_with(start); });
}

std::string_view withoutCompressionSuffix(std::string_view name) {
    for (const std::string_view suffix : {".gz", ".zst", ".lz4", ".xz", ".bz2"}) {
        if (name.ends_with(suffix)) {
            return name.substr(0, name.size() - suffix.size());
        }
    }
    return name;
}

bool isFinderMetadata(std::string_view name) {
    return name.starts_with("._") || name == ".DS_Store";
}

}  // namespace brokerscope
