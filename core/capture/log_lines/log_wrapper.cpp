#include "core/capture/log_lines/log_wrapper.h"
#include "core/base/strings/ascii.h"
#include "core/capture/log_lines/log_time.h"
#include <array>

#include "core/capture/log_lines/keyed_values.h"
#include "core/capture/log_lines/log_lines.h"

#include <algorithm>
#include <nlohmann/json.hpp>
#include <utility>

namespace brokerscope {
namespace {

constexpr int kMaxWrapperDepth = 4;

// The quoted values that hold an anchor, with their quotes. None if the first anchor is outside of strings.
std::vector<std::string_view> quotedMessages(std::string_view text, AnchorFinder findAnchor) {
    const std::size_t anchor = findAnchor(text);
    bool isAnchorQuoted = false;
    std::vector<std::string_view> messages;
    for (std::size_t quote = text.find('"'); quote < (isAnchorQuoted ? text.size() : anchor);
         quote = text.find('"', quote + 1)) {
        const std::size_t before = text.substr(0, quote).find_last_not_of(' ');
        if (before != std::string_view::npos &&
            std::string_view(",;\t:={[").find(text[before]) == std::string_view::npos) {
            continue;
        }
        const std::size_t end = quotedEnd(text, quote);
        const std::string_view quoted = text.substr(quote, end + 1 - quote);
        const bool isKey = text.substr(end).starts_with("\":");
        isAnchorQuoted = isAnchorQuoted || end > anchor;
        if (isAnchorQuoted && !isKey && findAnchor(quoted) != std::string_view::npos) {
            messages.push_back(quoted);
        }
        quote = end;
    }
    return messages;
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

constexpr std::size_t kMaxOriginBytes = 200;

// The value of the key that identifies a process best, however a collector spells and nests it.
std::string originOfRecord(std::string_view record) {
    constexpr auto kKeyEnds =
        std::to_array<std::string_view>({"podname", "pod", "podid", "logstream", "logstreamname", "containerid",
                                         "taskarn", "roleinstance", "containername", "hostname", "host", "computer"});
    std::size_t best = kKeyEnds.size();
    std::string_view origin;
    for (std::size_t end = record.find("\":"); end != std::string_view::npos && end > 0;
         end = record.find("\":", end + 1)) {
        const std::size_t start = record.rfind('"', end - 1) + 1;
        std::string_view name = record.substr(start, std::min(end - start, kMaxOriginBytes));
        const std::string_view value = withoutIndent(record.substr(end + 2, kMaxOriginBytes));
        // {"field": NAME, "value": VALUE}
        if (const std::size_t pair = record.substr(0, start).rfind(':');
            name == "value" && start - pair < kMaxOriginBytes) {
            name = record.substr(pair + 1, start - pair - 1);
        }
        std::string key = asciiLowered(name);
        std::erase_if(key, [](char c) { return c < 'a' || c > 'z'; });
        const auto isMeant = [&key](std::string_view known) {
            return key == known || (!known.starts_with("host") && key.ends_with(known));
        };
        const auto rank = static_cast<std::size_t>(std::ranges::find_if(kKeyEnds, isMeant) - kKeyEnds.begin());
        if (rank < best && !name.ends_with('\\')) {
            best = rank;
            origin = value.substr(0, value.find_first_of(",}"));
        }
    }
    return std::string(origin);
}

// "POD CONTAINER TIME …" from stern, or "TIME STREAM …" from aws logs tail.
std::string_view originBesideTime(std::string_view line) {
    const std::string_view first = line.substr(0, line.find(' '));
    const std::string_view rest = withoutIndent(line.substr(first.size()));
    const std::string_view second = rest.substr(0, rest.find(' '));
    const auto isName = [](std::string_view word) {
        return !word.empty() && word[0] >= 'a' &&
               word.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_/") == std::string_view::npos;
    };
    if (isName(first) && isName(second) && first.find('-') != std::string_view::npos && findLogTime(rest, 0)) {
        return first;
    }
    return isName(second) && std::ranges::count(second, '/') > 1 && findLogTime(first, 0) ? second : std::string_view();
}

}  // namespace

UnwrappedLine unwrapLogLine(std::string_view line, AnchorFinder findAnchor) {
    UnwrappedLine parts{std::string(line), {}, {}};
    for (int depth = 0; depth < kMaxWrapperDepth; ++depth) {
        const std::vector<std::string_view> strings = quotedMessages(parts.message, findAnchor);
        if (strings.empty()) {
            break;
        }
        const std::string first = unquotedLogText(strings.front());
        std::string message = first;
        std::string envelope;
        std::string_view rest = parts.message;
        for (const std::string_view quoted : strings) {
            const auto start = static_cast<std::size_t>(quoted.data() - rest.data());
            envelope += rest.substr(0, start);
            rest.remove_prefix(start + quoted.size());
            // Collectors keep the original line beside the parsed or shortened one.
            const std::string text = unquotedLogText(quoted);
            if (text.starts_with(message)) {
                message = text;
            } else if (!text.ends_with(first) && !first.ends_with(text) && !first.starts_with(text)) {
                message.append("\n").append(text);
            }
        }
        parts.envelopes.insert(parts.envelopes.begin(), envelope.append(rest));
        parts.container = std::exchange(parts.message, std::move(message));
    }
    return parts;
}

std::string logOrigin(std::string_view line) {
    if (std::string origin = originOfRecord(line); !origin.empty()) {
        return origin;
    }
    line = line.substr(0, kMaxOriginBytes);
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
    return std::string(isJournal ? line.substr(16, end - 16) : originBesideTime(line));
}

}  // namespace brokerscope
