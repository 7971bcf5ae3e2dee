#include "core/capture/identify/repair_text.h"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

std::string correctionText(ByteView original, const ByteSplice& splice, std::size_t position) {
    constexpr std::size_t kMaxQuotedBytes = 8;
    const auto quoted = [](ByteView bytes) { return fmt::format("{:02x}", fmt::join(bytes, " ")); };
    const std::size_t first = position + splice.offset;
    const std::size_t last = first + splice.length - 1;
    const bool isOneByte = splice.length == 1;
    if (splice.bytes.empty()) {
        return isOneByte ? fmt::format("Remove byte {}", first) : fmt::format("Remove bytes {} to {}", first, last);
    }
    const bool isLong = splice.bytes.size() > kMaxQuotedBytes || splice.length > kMaxQuotedBytes;
    if (splice.length == 0) {
        return fmt::format("Insert {} at byte {}",
                           isLong ? fmt::format("{} bytes", splice.bytes.size()) : quoted(splice.bytes), first);
    }
    if (isLong) {
        return fmt::format("See byte {}", first);
    }
    return fmt::format("{} {}, and should be {}",
                       isOneByte ? fmt::format("Byte {} is", first) : fmt::format("Bytes {} to {} are", first, last),
                       quoted(original.subspan(splice.offset, splice.length)), quoted(splice.bytes));
}

}  // namespace brokerscope
