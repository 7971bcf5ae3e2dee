#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// Any text, a peer's too, for a line of Markdown that something else begins. It stays on that line, and becomes neither
// markup, an HTML tag, a link to a site nor a mention.
std::string markdownText(std::string_view text);

}  // namespace brokerscope
