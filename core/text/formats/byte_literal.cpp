#include "core/text/formats/byte_literal.h"

#include <array>
#include <fmt/format.h>
#include <iterator>

namespace brokerscope {
namespace {

constexpr std::size_t kLiteralBytesALine = 12;

// Formats of fmt.
struct LiteralForm {
    const char* opening;  // of the number of bytes
    const char* line;     // of the bytes of one line
    const char* byte;
    const char* highByte;  // from 0x80 on
    const char* closing;
};

// By SourceLanguage.
constexpr std::array kLiteralForms{
    LiteralForm{"static const unsigned char bytes[{}] = {{\n", "   {}\n", " 0x{:02x},", " 0x{:02x},", "};\n"},
    LiteralForm{"byte[] bytes = {{\n", "   {}\n", " 0x{:02x},", " (byte) 0x{:02x},", "};\n"},
    LiteralForm{"var data = []byte{{\n", "   {}\n", " 0x{:02x},", " 0x{:02x},", "}\n"},
    LiteralForm{"data = bytes(\n", "    b\"{}\"\n", "\\x{:02x}", "\\x{:02x}", ")\n"}};

}  // namespace

std::string byteLiteral(ByteView bytes, SourceLanguage language) {
    const LiteralForm& form = kLiteralForms.at(static_cast<std::size_t>(language));
    std::string text = fmt::format(fmt::runtime(form.opening), bytes.size());
    for (std::size_t at = 0; at < bytes.size(); at += kLiteralBytesALine) {
        std::string line;
        for (const std::uint8_t byte : bytes.subspan(at, std::min(kLiteralBytesALine, bytes.size() - at))) {
            fmt::format_to(std::back_inserter(line), fmt::runtime(byte > INT8_MAX ? form.highByte : form.byte), byte);
        }
        text += fmt::format(fmt::runtime(form.line), line);
    }
    return text + form.closing;
}

}  // namespace brokerscope
