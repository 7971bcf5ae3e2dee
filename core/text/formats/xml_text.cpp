#include "core/text/formats/xml_text.h"

#include "core/base/strings/utf8.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

constexpr std::string_view kReplacement = "\xef\xbf\xbd";

struct XmlEscape {
    char character;
    std::string_view text;
};
// Line ends and tabs would become blanks in an attribute.
constexpr std::array kXmlEscapes{XmlEscape{'&', "&amp;"},  XmlEscape{'<', "&lt;"},   XmlEscape{'>', "&gt;"},
                                 XmlEscape{'"', "&quot;"}, XmlEscape{'\n', "&#10;"}, XmlEscape{'\r', "&#13;"},
                                 XmlEscape{'\t', "&#9;"}};

}  // namespace

std::string escapedXml(std::string_view text) {
    const std::string valid = displayUtf8(asBytes(text));
    std::string out;
    for (std::size_t i = 0; i < valid.size(); ++i) {
        const char c = valid[i];
        const auto escape = std::find_if(kXmlEscapes.begin(), kXmlEscapes.end(),
                                         [c](const XmlEscape& each) { return each.character == c; });
        const std::string_view three = std::string_view(valid).substr(i, 3);
        if (escape != kXmlEscapes.end()) {
            out += escape->text;
        } else if (three == "\xef\xbf\xbe" || three == "\xef\xbf\xbf") {
            out += kReplacement;
            i += 2;
        } else if (static_cast<unsigned char>(c) < 0x20) {
            out += kReplacement;
        } else {
            out += c;
        }
    }
    return out;
}

}  // namespace brokerscope
