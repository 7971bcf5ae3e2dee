#include "core/capture/log_lines/keyed_values.h"

#include "core/base/strings/ascii.h"

#include <algorithm>

namespace brokerscope {
namespace {

// A word of a sentence may precede a colon too, so a bare key must follow a separator or an indent.
bool startsKey(std::string_view before, char separator) {
    if (separator == '=') {
        return before.empty() || before.ends_with(' ') || before.ends_with('\t');
    }
    return before.ends_with(", ") || before.ends_with("; ") || before.ends_with("{ ") || before.ends_with("  ");
}

// After a colon, a list may go on beyond a comma: "added: a[0], b[1], lost: ".
bool continuesList(std::string_view rest) {
    const std::size_t end = rest.find_first_of("[:,", 1);
    return rest.starts_with(", ") && end != std::string_view::npos && rest[end] == '[';
}

std::string_view valueAtStart(std::string_view text, char separator) {
    if (text.starts_with('"') || text.starts_with('\'')) {
        return text.substr(1, quotedEnd(text, 0) - 1);
    }
    int depth = 0;
    for (std::size_t at = 0; at < text.size(); ++at) {
        const char c = text[at];
        if (c == '[' || c == '{') {
            ++depth;
        } else if (c == ']' || c == '}') {
            --depth;
        }
        const bool isEnd = c == '\n' || (separator == '=' ? c == ' ' : c == ',' && !continuesList(text.substr(at)));
        if (depth < 0 || (depth == 0 && isEnd)) {
            text = text.substr(0, at);
        }
    }
    return text.substr(0, text.find_last_not_of(' ') + 1);
}

}  // namespace

std::string_view keyedValue(std::string_view text, std::string_view key) {
    for (std::size_t at = text.find(key); at != std::string_view::npos; at = text.find(key, at + key.size())) {
        std::string_view rest = text.substr(at + key.size());
        const bool isQuoted = at > 0 && text[at - 1] == '"' && rest.starts_with('"');
        if (isQuoted) {
            rest = withoutIndent(rest.substr(1));
        }
        if (rest.starts_with(':') && (isQuoted || startsKey(text.substr(0, at), ':'))) {
            return valueAtStart(withoutIndent(rest.substr(1)), ':');
        }
        if (rest.starts_with('=') && (isQuoted || startsKey(text.substr(0, at), '='))) {
            return valueAtStart(rest.substr(1), '=');
        }
    }
    return {};
}

std::size_t quotedEnd(std::string_view text, std::size_t quote) {
    const char mark = text[quote];
    std::size_t at = quote + 1;
    while (at < text.size() && (text[at] != mark || text.substr(at + 1).starts_with(mark))) {
        at += text[at] == '\\' || text[at] == mark ? 2 : 1;
    }
    return std::min(at, text.size());
}

bool isLogWordCharacter(char c) {
    return (asciiLower(c) >= 'a' && asciiLower(c) <= 'z') || (c >= '0' && c <= '9') || c == '_';
}

std::string_view withoutIndent(std::string_view text) {
    return text.substr(std::min(text.find_first_not_of(" \t"), text.size()));
}

}  // namespace brokerscope
