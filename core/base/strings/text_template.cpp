#include "core/base/strings/text_template.h"

namespace brokerscope {

std::optional<std::string> fillTemplate(std::string_view text, const TemplateLookup& lookUp) {
    std::string filled;
    for (;;) {
        const std::size_t open = text.find('{');
        const std::size_t close = text.find('}', open);
        if (close == std::string_view::npos) {
            filled += text;
            return filled;
        }
        const auto value = lookUp(text.substr(open + 1, close - open - 1));
        if (!value) {
            return std::nullopt;
        }
        filled.append(text.substr(0, open)).append(*value);
        text.remove_prefix(close + 1);
    }
}

}  // namespace brokerscope
