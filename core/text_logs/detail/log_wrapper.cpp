#include "core/text_logs/detail/log_wrapper.h"

#include "core/text_logs/detail/log_lines.h"
#include "core/text_logs/detail/log_statements.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kMaxWrapperDepth = 4;

// Its closing quote; the end of the text if the string goes on in the next line.
std::size_t quotedEnd(std::string_view text, std::size_t quote) {
    std::size_t at = quote + 1;
    while (at < text.size() && (text[at] != '"' || text.substr(at).starts_with("\"\""))) {
        at += text[at] == '\\' || text[at] == '"' ? 2 : 1;
    }
    return std::min(at, text.size());
}

// With its quotes; empty: the position is in no string.
std::string_view quotedAround(std::string_view text, std::size_t position) {
    for (std::size_t quote = text.find('"'); quote < position; quote = text.find('"', quote + 1)) {
        const std::size_t before = text.substr(0, quote).find_last_not_of(' ');
        if (before == std::string_view::npos ||
            std::string_view(",;\t:={[").find(text[before]) != std::string_view::npos) {
            const std::size_t end = quotedEnd(text, quote);
            if (end > position) {
                return text.substr(quote, end + 1 - quote);
            }
            quote = end;
        }
    }
    return {};
}

std::string unquotedLogText(std::string_view quoted) {
    if (const auto json = nlohmann::json::parse(quoted, nullptr, false); json.is_string()) {
        return plainLogText(json.get_ref<const std::string&>());
    }
    std::string text;
    for (std::size_t at = 1; at < quoted.size(); ++at) {
        at += quoted[at] == '"' || quoted.substr(at).starts_with("\\\"") ? 1 : 0;
        text += quoted.substr(at, 1);
    }
    return text;
}

}  // namespace

UnwrappedLine unwrapLogLine(std::string_view line) {
    UnwrappedLine parts{std::string(line), {}, {}};
    for (int depth = 0; depth < kMaxWrapperDepth; ++depth) {
        const std::size_t anchor = findLogAnchor(parts.message);
        const std::string_view quoted =
            anchor == std::string_view::npos ? std::string_view() : quotedAround(parts.message, anchor);
        if (quoted.empty()) {
            break;
        }
        std::string envelope = parts.message;
        envelope.erase(static_cast<std::size_t>(quoted.data() - parts.message.data()), quoted.size());
        parts.envelopes.insert(parts.envelopes.begin(), std::move(envelope));
        parts.container = std::exchange(parts.message, unquotedLogText(quoted));
    }
    return parts;
}

std::string logOrigin(std::string_view line) {
    constexpr std::size_t kMaxBytes = 200;
    for (const std::string_view key :
         {"pod_name\":", "pod.name\":", "\"pod\":", "container_name\":", "\"hostname\":", "\"host\":"}) {
        if (const std::size_t at = line.find(key); at != std::string_view::npos) {
            const std::string_view value = line.substr(at + key.size(), kMaxBytes);
            return std::string(value.substr(0, value.find_first_of(",}")));
        }
    }
    line = line.substr(0, kMaxBytes);
    const std::string_view word = line.substr(0, line.find(' '));
    const std::size_t next = line.find_first_not_of(' ', word.size());
    const bool isService =
        next != std::string_view::npos && line[next] == '|' && !word.empty() && word[0] >= 'a' && word[0] <= 'z';
    if (isService || word.starts_with("[pod/")) {
        return std::string(word);
    }
    if (const std::size_t end = word.find(".log");
        end != std::string_view::npos && !word.starts_with('{') && word.find(':') > end) {
        return std::string(word.substr(0, end));
    }
    // journald: "Jan 02 03:04:05 host unit[17]: "
    const std::size_t end = line.find("]: ");
    const bool isJournal = word.size() == 3 && end != std::string_view::npos && end > 16 && line[9] == ':' &&
                           line[15] == ' ' && std::ranges::count(line.substr(16, end - 16), ' ') == 1;
    return isJournal ? std::string(line.substr(16, end - 16)) : std::string();
}

}  // namespace brokerscope
