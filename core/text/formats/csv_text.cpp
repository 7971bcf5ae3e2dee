#include "core/text/formats/csv_text.h"

#include "core/base/strings/control_characters.h"

namespace brokerscope {

void appendCsv(std::string& out, std::string_view field) {
    std::string text = escapedControls(field, LineBreaks::Kept);
    const std::size_t first = text.find_first_not_of(" \t\n");
    if (first != std::string::npos && std::string_view("=+-@").find(text[first]) != std::string_view::npos) {
        text.insert(0, 1, '\'');
    }
    if (text.find_first_of(",;\"\t\n") == std::string_view::npos) {
        out += text;
        return;
    }
    out += '"';
    for (const char c : text) {
        out += c;
        if (c == '"') {
            out += c;
        }
    }
    out += '"';
}

}  // namespace brokerscope
