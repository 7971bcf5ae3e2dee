#include "core/text/formats/markdown_text.h"

#include "core/base/strings/control_characters.h"

namespace brokerscope {

std::string markdownText(std::string_view text) {
    constexpr std::string_view kMarkup = "\\`*_[]<>#|~&@$!";
    const std::string line = escapedControls(text, LineBreaks::Escaped);
    std::string escaped;
    for (std::size_t i = 0; i < line.size(); ++i) {
        const std::string_view rest = std::string_view(line).substr(i);
        const bool makesLink = rest.starts_with("://") || (rest.starts_with('.') && escaped.ends_with("www"));
        if (makesLink || kMarkup.find(line[i]) != std::string_view::npos) {
            escaped += '\\';
        }
        escaped += line[i];
    }
    return escaped;
}

}  // namespace brokerscope
