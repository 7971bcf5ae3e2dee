#pragma once

#include "core/base/bytes.h"

#include <cstdint>
#include <span>
#include <string>
#include <vector>

namespace brokerscope {

enum class SourceLanguage : std::uint8_t { Go, Java, Python, Rust, C };

// Bytes that begin a line.
struct CommentedBytes {
    std::uint64_t size = 0;
    std::string comment = {};  // any text, a peer's too; empty: none
};

// A declaration of `bytes` under the name "data", which is valid both inside and outside of a function, and ends with a
// line feed:
//     // MetadataRequest v12: 25 bytes
//     var data = []byte{
//         0x00, 0x00, 0x00, 0x15, // size: 21
// `runs` divide the bytes in their order; what they leave over has no comment. A long run continues on further lines.
// The text is printable ASCII without a backslash: any other character of a comment is written as <U+000A>.
std::string byteLiteral(ByteView bytes, std::span<const CommentedBytes> runs, SourceLanguage language,
                        const std::vector<std::string>& headings = {});

}  // namespace brokerscope
