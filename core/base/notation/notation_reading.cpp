#include "core/base/notation/notation_reading.h"

#include "core/base/strings/counted.h"

#include <array>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

std::string_view notationName(Notation notation) {
    static constexpr std::array<std::string_view, 7> kNames{
        "hex", "hex dump", "decimal list", "hex list", "escaped string", "base64", "binary"};
    return kNames.at(static_cast<std::size_t>(notation));
}

std::string NotationReading::description() const {
    return fmt::format("{}, {}{}{}", notationName(notation), counted(bytes.size(), "byte"),
                       truncated ? ", truncated" : "",
                       notes.empty() ? std::string() : fmt::format(" ({})", fmt::join(notes, "; ")));
}

}  // namespace brokerscope
