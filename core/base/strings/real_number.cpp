#include "core/base/strings/real_number.h"

#include <locale>
#include <sstream>
#include <string>

namespace brokerscope {

std::optional<double> parseReal(std::string_view text) {
    // libc++ would also read hexadecimal numbers, "inf" and "nan".
    if (text.find_first_not_of("0123456789+-.eE") != std::string_view::npos) {
        return std::nullopt;
    }
    std::istringstream stream{std::string(text)};
    stream.imbue(std::locale::classic());
    double number = 0;
    stream >> std::noskipws >> number;
    if (stream.fail() || stream.peek() != std::istringstream::traits_type::eof()) {
        return std::nullopt;
    }
    return number;
}

}  // namespace brokerscope
