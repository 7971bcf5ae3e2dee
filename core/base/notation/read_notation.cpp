#include "core/base/notation/read_notation.h"

#include "core/base/files/text_decoder.h"
#include "core/base/hex.h"
#include "core/base/notation/escaped_string.h"
#include "core/base/notation/notation_text.h"
#include "core/base/notation/number_list.h"
#include "core/base/notation/offset_dump.h"
#include "core/base/strings/base64.h"
#include "core/base/strings/text_conversion.h"
#include "core/base/strings/text_scan.h"

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

using namespace notation;

constexpr std::size_t kMinWrappedWord = 16;  // shorter lines are elements of a list

std::string replaced(std::string_view text, std::string_view from, std::string_view to) {
    std::string result;
    for (std::size_t at = text.find(from); at != std::string_view::npos; at = text.find(from)) {
        result.append(text.substr(0, at)).append(to);
        text.remove_prefix(at + from.size());
    }
    return result.append(text);
}

// Terminal logs colour their text: ESC [ digits and semicolons m.
std::string withoutColours(std::string_view text) {
    std::string plain;
    for (std::size_t at = text.find("\x1b["); at != std::string_view::npos; at = text.find("\x1b[")) {
        const std::size_t end = std::min(text.find_first_not_of("0123456789;", at + 2), text.size());
        const bool isColour = text.substr(end).starts_with('m');
        plain.append(text.substr(0, isColour ? at : end));
        text.remove_prefix(end + (isColour ? 1 : 0));
    }
    return plain.append(text);
}

// The content of the Markdown fences, or of the backticks around the whole text.
std::string withoutFences(std::string_view text) {
    std::string fenced;
    bool isInside = false;
    for (const std::string_view line : split(text, "\n")) {
        const std::string_view start = trimmed(line);
        if ((start.starts_with("```") || start.starts_with("~~~")) && start.find('`', 3) == std::string_view::npos) {
            isInside = !isInside;
        } else if (isInside) {
            fenced.append(line).append("\n");
        }
    }
    const std::string_view whole = trimmed(text);
    return !fenced.empty() ? fenced : std::string(whole.starts_with('`') ? trimmed(whole, "`") : text);
}

// The lines of a table's frame, and its column of text: "-----+-----" and "00 41 | .A".
std::string withoutRules(const std::string& text) {
    constexpr std::string_view kRule = "--------";
    const std::size_t rule = text.find(std::string(kRule) + '+');
    if (rule == std::string::npos || text.find("\n|") != std::string::npos ||
        text.find("+" + std::string(kRule)) < rule) {
        return text;
    }
    const std::string_view below = std::string_view(text).substr(rule);
    const std::size_t column = below.substr(0, below.find('\n')).rfind('+') + rule - (text.rfind('\n', rule) + 1);
    std::string rows;
    for (const std::string_view line : split(below, "\n")) {
        if (line.size() > column && line[column] == '|') {
            rows.append(line.substr(0, column)).append("\n");
        }
    }
    return rows.empty() ? text : rows;
}

// A comment behind the elements of a list in source code may quote anything, such as bytes in another notation.
std::string withoutCodeComments(std::string_view text) {
    std::string code;
    while (!text.empty()) {
        const std::string_view line = text.substr(0, text.find('\n'));
        const std::size_t comment = line.find_first_of("/#");
        const std::string_view elements = trimmed(line.substr(0, comment));
        const bool isList = (elements.starts_with("0x") || elements.starts_with("(byte)")) && elements.ends_with(',');
        const bool isCommented = isList && comment != std::string_view::npos && !line.substr(comment).starts_with("/*");
        code += isCommented ? line.substr(0, comment) : line;
        code += text.substr(line.size(), 1);
        text.remove_prefix(std::min(line.size() + 1, text.size()));
    }
    return code;
}

std::string normalised(std::string_view pasted) {
    std::string text = withoutCodeComments(withoutColours(replaced(replaced(pasted, "\r\n", "\n"), "\r", "\n")));
    const auto has = [&text](std::string_view escape) { return text.find(escape) != std::string::npos; };
    if (!has("\\x") && !has("\\u00") && !has("\\0")) {  // in an escaped string these characters are data
        text = replaced(replaced(text, "\xc2\xa0", " "), "\xe2\x80\xa6", kEllipsis);
    } else if (has("\\\\x") && replaced(text, "\\\\", "").find("\\x") == std::string::npos) {
        text = replaced(text, "\\\\", "\\");  // escaped twice, as in a JSON log
        if (const std::size_t literal = text.find("b'"); literal < text.find("\\x")) {
            text = text.substr(literal, text.rfind('\'') + 1 - literal);
        }
    }
    if (const std::string_view whole = trimmed(text);
        whole.size() > 4 && whole.starts_with("\\x") && isHexDigits(whole.substr(2))) {
        return std::string(whole.substr(2));  // PostgreSQL's bytea
    }
    return withoutRules(withoutFences(text));
}

// The longest word that may be hex or base64, with the lines that continue it.
struct LongWord {
    std::string characters;
    bool truncated = false;
    std::string_view ignored;
};

LongWord longestWord(std::string_view text) {
    const auto isPart = [](char c) { return isAlphanumeric(c) || c == '+' || c == '/' || c == '-' || c == '_'; };
    const auto wordAt = [&](std::size_t at) {
        const std::string_view rest = text.substr(at);
        return rest.substr(0, static_cast<std::size_t>(std::ranges::find_if_not(rest, isPart) - rest.begin()));
    };
    std::string_view longest = text.substr(0, 0);
    for (std::size_t at = 0; at < text.size(); ++at) {
        const std::string_view word = wordAt(at);
        longest = word.size() > longest.size() ? word : longest;
        at += word.size();
    }
    LongWord found{std::string(longest), false, trimmed(before(text, longest), " \t\n\"'")};
    std::string_view rest = after(text, longest);
    while (longest.size() >= kMinWrappedWord && rest.starts_with('\n')) {
        const std::string_view line = trimmed(rest.substr(1, rest.find('\n', 1) - 1));
        const std::string_view word = wordAt(before(text, line).size());
        if (word.empty() || !trimmed(after(line, word), "=.\"'").empty()) {
            break;
        }
        found.characters += word;
        rest = after(text, word);
    }
    found.truncated = trimmed(rest, " \t\n\"'").starts_with(kEllipsis);
    found.ignored = found.ignored.empty() ? trimmed(rest, " \t\n\"'=.") : found.ignored;
    return found;
}

NotationReadings readLongWord(std::string_view text) {
    constexpr std::size_t kMinAlone = 8;
    constexpr std::size_t kMinEmbedded = 16;
    LongWord word = longestWord(text);
    std::string_view characters = word.characters;
    const bool isPadded = trimmed(text).ends_with('=');
    if (characters.size() < (!word.ignored.empty() ? kMinEmbedded : isPadded ? 2 : kMinAlone)) {
        return {};
    }
    NotationReadings readings;
    const auto add = [&](Notation notation, ByteBuffer bytes) {
        readings.push_back({notation, std::move(bytes), word.truncated});
        if (!word.ignored.empty()) {
            readings.back().notes.push_back(ignoredNote(word.ignored));
        }
    };
    const auto whole = [&](std::size_t unit) {
        return characters.substr(0, characters.size() - (word.truncated ? characters.size() % unit : 0));
    };
    if (auto hex = fromHex(whole(2)); hex && !isPadded) {
        add(Notation::Hex, std::move(*hex));
    }
    // Mostly digits: hex with a typo. Base64 that is also valid hex consists of runs of "A", the zero bits.
    const auto digits =
        static_cast<std::size_t>(std::ranges::count_if(characters, [](char c) { return c >= '0' && c <= '9'; }));
    const bool mayBeBase64 = digits * 2 < characters.size() &&
                             (!isHexDigits(characters) || isPadded || characters.find("AAA") != std::string_view::npos);
    if (auto base64 = mayBeBase64 ? fromBase64(whole(4)) : std::nullopt) {
        add(Notation::Base64, std::move(*base64));
    }
    return readings;
}

void addReadings(NotationReadings& readings, NotationReadings more) {
    for (NotationReading& reading : more) {
        if (std::ranges::find(readings, reading.bytes, &NotationReading::bytes) == readings.end()) {
            readings.push_back(std::move(reading));
        }
    }
}

// The tokenisers from the most to the least distinctive notation; the first that recognises the text decides.
Result<NotationReadings> tokenised(std::string_view text, bool isPlainHex, const Limits& limits) {
    const auto isOpen = [](const Result<NotationReadings>& found) { return found && found->empty(); };
    auto found = readOffsetDump(text, limits);
    found = isOpen(found) ? readEscapedString(text) : std::move(found);
    if (!isOpen(found)) {
        return found;
    }
    const std::string bytesOnly = withoutRemarks(text);
    text = bytesOnly;
    found = readEnclosedList(text);
    if (!isOpen(found)) {
        return found;
    }
    NotationReadings word = readLongWord(text);
    found = readBareList(text);
    if (!found) {
        // Words around one long run of hex are not a list with a typo.
        const bool isLogLine = !word.empty() && !isPlainHex && split(text, kBlanks).size() > 1 &&
                               std::ranges::count_if(split(text, kBlanks), isHexDigits) <= 2;
        return isLogLine || (!word.empty() && word.front().notes.empty()) ? word : found;
    }
    // A list must not lose against one of its own groups.
    std::erase_if(word, [&found](const NotationReading& one) {
        return !found->empty() && !one.notes.empty() && one.bytes.size() <= found->front().bytes.size();
    });
    if (!word.empty() && !word.front().notes.empty()) {
        return word;
    }
    addReadings(*found, std::move(word));
    return found;
}

}  // namespace

Result<NotationReadings> readNotation(std::string_view pasted, const Limits& limits) {
    const auto decoded = decodeText(pasted, NonUtf8::Keep);
    if (!decoded) {
        return std::unexpected(decoded.error());
    }
    const std::string text = normalised(*decoded);
    auto hex = fromHex(text);
    constexpr std::size_t kLargeHex = 1U << 20U;  // too large to be anything else by accident, unless it has offsets
    auto found =
        hex && hex->size() > kLargeHex ? readOffsetDump(text, limits) : tokenised(text, hex.has_value(), limits);
    const bool isDump =
        !found && (found.error().id == MessageId::LimitExceeded || found.error().arguments.front().ends_with("dump"));
    if (!found && (!hex || isDump)) {
        return found;
    }
    NotationReadings readings;
    addReadings(readings, found.value_or(NotationReadings()));
    if (hex) {
        addReadings(readings, {{Notation::Hex, std::move(*hex)}});
    } else if (readings.empty()) {
        return std::unexpected(std::move(hex.error()));
    }
    return readings;
}

Result<NotationReadings> readNotationOrBinary(std::string_view content, const Limits& limits) {
    const auto text = decodeText(content, NonUtf8::Keep);
    const bool isText = text && isPlainText(asBytes(withoutColours(*text)));
    auto readings = isText ? readNotation(content, limits) : NotationReadings();
    if (!readings && readings.error().id != MessageId::InvalidHex) {
        return readings;
    }
    NotationReadings all = std::move(readings).value_or(NotationReadings());
    const ByteView bytes = asBytes(content);
    all.push_back({Notation::Binary, ByteBuffer(bytes.begin(), bytes.end())});
    return all;
}

}  // namespace brokerscope
