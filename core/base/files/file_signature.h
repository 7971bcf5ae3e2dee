#pragma once

#include "core/base/bytes.h"

#include <cstdint>
#include <string_view>

namespace brokerscope {

// The outermost compression or archive format of a file.
enum class Wrapping : std::uint8_t { None, Gzip, Zstd, Lz4, Xz, Bzip2, Zip, Tar };

// How much of a file's start wrappingOf() needs: one tar header.
inline constexpr std::size_t kSignatureBytes = 512;

Wrapping wrappingOf(ByteView first);
// pcap or pcapng. A log segment that began so would have an offset that no broker reaches.
bool hasCaptureSignature(ByteView first);

// "a.log" of "a.log.gz".
std::string_view withoutCompressionSuffix(std::string_view name);
// macOS adds these files to folders that it copies or archives.
bool isFinderMetadata(std::string_view name);

}  // namespace brokerscope
