#include "core/base/delivery.h"

#include "core/base/strings/parse_integer.h"

#include <cstdint>
#include <fmt/format.h>

namespace brokerscope {

Result<WritePace> WritePace::parse(std::string_view text, const std::string& name) {
    WritePace pace;
    pace.pieceBytes = leadingInteger<std::size_t>(text).value_or(0);
    std::uint32_t pauseMs = 0;
    if (const std::size_t blank = text.rfind(' '); blank != std::string_view::npos) {
        pauseMs = leadingInteger<std::uint32_t>(text.substr(blank + 1)).value_or(0);
    }
    pace.pause = std::chrono::milliseconds(pauseMs);
    const bool isWellFormed = text == pace.toString() || text == std::to_string(pace.pieceBytes);
    if (!isWellFormed || pace.pieceBytes == 0 || pace.pieceBytes > kLargestPiece || pace.pause > kLongestPause) {
        return failure(MessageId::InvalidValue,
                       {name, std::string(text),
                        fmt::format("a value like \"8\" or \"8 every 10ms\" (1 to {} bytes, up to {}ms)", kLargestPiece,
                                    kLongestPause.count())});
    }
    return pace;
}

std::string WritePace::toString() const {
    return pieceBytes == 0 ? std::string() : fmt::format("{} every {}ms", pieceBytes, pause.count());
}

}  // namespace brokerscope
