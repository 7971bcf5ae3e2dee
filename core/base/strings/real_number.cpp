#include "core/base/strings/real_number.h"

#include <locale>
#include <sstream>
#include <string>

namespace brokerscope {
namespace {

std::istringstream classicNumberStream() {
    std::istringstream stream;
    stream.imbue(std::locale::classic());
    return stream;
}

}  // namespace

std::optional<double> parseReal(std::string_view text) {
    // libc++ would also read hexadecimal numbers, "inf" and "nan".
    if (text.find_first_not_of("0123456789+-.eE") != std::string_view::npos) {
        return std::nullopt;
    }
    // Making a stream takes longer than reading a number.
    thread_local std::istringstream stream = classicNumberStream();
    stream.clear();
    stream.str(std::string(text));
    double number = 0;
    stream >> std::noskipws >> number;
    if (stream.fail() || stream.peek() != std::istringstream::traits_type::eof()) {
        return std::nullopt;
    }
    return number;
}

}  // namespace brokerscope
