#include "core/base/notation/escaped_string.h"

#include "core/base/notation/notation_text.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"

#include <algorithm>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using namespace notation;

constexpr std::uint32_t kReplacementCharacter = 0xfffd;
constexpr std::string_view kReplacementUtf8 = "\xef\xbf\xbd";

// Position of the first escape that stands for a byte by its number.
std::size_t firstNumericEscape(std::string_view text) {
    for (std::size_t at = text.find('\\'); at != std::string_view::npos; at = text.find('\\', at + 2)) {
        const std::string_view next = text.substr(at + 1, 3);
        const bool isHex = next.size() == 3 && next[0] == 'x' && isHexDigits(next.substr(1));
        if (isHex || next == "u00" || next.starts_with("u{") || (!next.empty() && next[0] >= '0' && next[0] <= '7')) {
            return at;
        }
    }
    return std::string_view::npos;
}

void appendCharacter(ByteBuffer& bytes, std::uint32_t code, EscapeDialect dialect) {
    if (dialect.isLatin1 && code <= 0xff) {
        bytes.push_back(static_cast<std::uint8_t>(code));
    } else {
        std::ranges::copy(utf8OfCodePoint(code), std::back_inserter(bytes));
    }
}

std::string_view leadingDigits(std::string_view text, std::string_view digits, std::size_t max) {
    return text.substr(0, std::min(text.substr(0, max).find_first_not_of(digits), max));
}

// Appends what the escape stands for and returns its length; `text` starts after the backslash. 0: it is invalid.
std::size_t readEscape(std::string_view text, ByteBuffer& bytes, EscapeDialect dialect) {
    constexpr std::string_view kLetters = "abefnrtv\\'\"/#?$";
    constexpr std::string_view kValues = "\a\b\x1b\f\n\r\t\v\\'\"/#?$";
    if (text.empty() || text.front() == '\n') {
        return text.empty() ? 0 : 1;
    }
    if (const std::size_t letter = kLetters.find(text.front()); letter != std::string_view::npos) {
        bytes.push_back(static_cast<std::uint8_t>(kValues[letter]));
        return 1;
    }
    if (text.front() == 'u' || text.front() == 'U') {
        const std::size_t braces = text.starts_with("u{") ? 1 : 0;
        const auto digits = leadingDigits(text.substr(1 + braces), kHexDigits, text[0] == 'u' && braces == 0 ? 4 : 8);
        const auto code = parseInteger<std::uint32_t>(digits, kHexBase);
        if (!code || *code == kReplacementCharacter || *code > 0x10ffff || (*code >= 0xd800 && *code < 0xe000)) {
            return 0;
        }
        appendCharacter(bytes, *code, dialect);
        return std::min(1 + digits.size() + 2 * braces, text.size());
    }
    const bool isHex = text.front() == 'x';
    const auto digits = isHex ? leadingDigits(text.substr(1), kHexDigits, 2)
                              : leadingDigits(text, "01234567", dialect.hasOctal ? 3 : 1);
    const auto byte = parseInteger<std::uint8_t>(digits, isHex ? kHexBase : kOctalBase);
    if (!byte) {
        return 0;
    }
    bytes.push_back(*byte);
    return digits.size() + (isHex ? 1 : 0);
}

// Takes characters and escapes off the text, up to `end` or the end of the text.
Result<ByteBuffer> takeCharacters(std::string_view& text, char end, EscapeDialect dialect) {
    ByteBuffer bytes;
    while (!text.empty() && text.front() != end) {
        const auto first = static_cast<std::uint8_t>(text.front());
        std::size_t length = 1;
        if (text.starts_with(kReplacementUtf8) || text.starts_with("\\ufffd") || text.starts_with("\\uFFFD")) {
            return invalidAt(fmt::format("byte {}", bytes.size()), "U+FFFD",
                             "a byte: the program that printed it replaced the value");
        }
        if (first == '\\') {
            length += readEscape(text.substr(1), bytes, dialect);
            if (length == 1) {
                return invalidAt(fmt::format("byte {}", bytes.size()), text, "a known escape");
            }
        } else if (dialect.isLatin1 && (first == 0xc2 || first == 0xc3) && text.size() > 1) {
            bytes.push_back(static_cast<std::uint8_t>(first << 6U | (static_cast<std::uint8_t>(text[1]) & 0x3fU)));
            length = 2;
        } else {
            bytes.push_back(first);
        }
        text.remove_prefix(length);
    }
    return bytes;
}

// The string literals of a text that hold bytes: those with a numeric escape or a b prefix, and those directly after.
std::vector<std::string_view> byteLiterals(std::string_view text) {
    std::vector<std::string_view> literals;
    std::size_t previousEnd = std::string_view::npos;
    for (std::size_t at = text.find_first_of("'\""); at < text.size(); at = text.find_first_of("'\"", at + 1)) {
        const bool hasPrefix = at > 0 && text[at - 1] == 'b' && (at == 1 || !isAlphanumeric(text[at - 2]));
        if (at > 0 && isAlphanumeric(text[at - 1]) && !hasPrefix) {
            continue;  // an apostrophe
        }
        std::size_t end = at + 1;
        while (end < text.size() && text[end] != text[at]) {
            end += text[end] == '\\' ? 2 : 1;
        }
        const std::string_view literal = text.substr(at, end + 1 - at);
        const bool follows =
            previousEnd <= at && trimmed(text.substr(previousEnd, at - previousEnd), " \t\r\n\\+").empty();
        const bool holdsBytes = hasPrefix || follows || firstNumericEscape(literal) != std::string_view::npos;
        if (holdsBytes) {
            literals.push_back(literal);
        }
        previousEnd = holdsBytes ? end + 1 : std::string_view::npos;
        at = std::min(end, text.size());
    }
    return literals;
}

Result<NotationReading> readLiterals(std::string_view text, const std::vector<std::string_view>& literals,
                                     EscapeDialect dialect) {
    NotationReading reading{Notation::Escaped, {}};
    for (std::string_view literal : literals) {
        if (reading.truncated) {
            reading.notes.push_back(ignoredNote(literal));
            break;
        }
        const std::string_view rest = trimmed(after(text, literal));
        const bool isOpen = rest.empty() && trimmed(literal).ends_with(kEllipsis);
        reading.truncated = isOpen || rest.starts_with(kEllipsis);
        std::string_view content = isOpen ? literal.substr(1, literal.rfind(kEllipsis) - 1) : literal;
        const auto bytes =
            isOpen ? takeCharacters(content, literal.front(), dialect) : takeQuotedString(content, dialect);
        if (!bytes) {
            return std::unexpected(bytes.error());
        }
        reading.bytes.insert(reading.bytes.end(), bytes->begin(), bytes->end());
    }
    if (literals.size() > 1 && !reading.truncated) {
        reading.notes.push_back(fmt::format("{} strings joined", literals.size()));
    }
    return reading;
}

// Without quotes the string is the rest of the line, after a label such as "key=" or "value: ".
Result<NotationReading> readUnquoted(std::string_view text, std::size_t escape, EscapeDialect dialect) {
    const std::size_t label = text.substr(0, escape).find_last_of(" \t\n=");
    const std::size_t start = label == std::string_view::npos ? 0 : label + 1;
    std::string_view rest = trimmed(text.substr(start), "\r\n");
    NotationReading reading{Notation::Escaped, {}, rest.ends_with(kEllipsis)};
    rest.remove_suffix(reading.truncated ? kEllipsis.size() : 0);
    if (!trimmed(text.substr(0, start)).empty()) {
        reading.notes.push_back(ignoredNote(text.substr(0, start)));
    }
    for (std::string_view line : split(rest, "\r\n")) {
        if (firstNumericEscape(line) == std::string_view::npos) {
            reading.notes.push_back(ignoredNote(line));
            break;
        }
        const auto bytes = takeCharacters(line, '\n', dialect);
        if (!bytes) {
            return std::unexpected(bytes.error());
        }
        reading.bytes.insert(reading.bytes.end(), bytes->begin(), bytes->end());
    }
    return reading;
}

}  // namespace

Result<ByteBuffer> takeQuotedString(std::string_view& text, EscapeDialect dialect) {
    const char quote = text.front();
    text.remove_prefix(1);
    auto bytes = takeCharacters(text, quote, dialect);
    if (bytes && text.empty()) {
        return invalidAt(fmt::format("byte {}", bytes->size()), text, "a character, an escape or the closing quote");
    }
    text.remove_prefix(bytes ? 1 : 0);
    return bytes;
}

Result<NotationReadings> readEscapedString(std::string_view text) {
    const std::size_t escape = firstNumericEscape(text);
    const std::vector<std::string_view> literals = byteLiterals(text);
    const bool isQuoted = !literals.empty() && before(text, literals.front()).size() < escape;
    // Character literals such as '\x00' are elements of a list.
    const auto isCharacter = [](std::string_view literal) { return literal.front() == '\'' && literal.size() <= 6; };
    const bool isList =
        isQuoted && text.find('{') != std::string_view::npos && std::ranges::all_of(literals, isCharacter);
    if (isList || (!isQuoted && escape == std::string_view::npos)) {
        return NotationReadings();
    }
    // A printer that has \x does not write octal, and uses \u for characters only.
    const bool hasHex = text.find("\\x") != std::string_view::npos;
    const EscapeDialect usual{!hasHex, !hasHex && text.find("\\u") != std::string_view::npos};
    const bool hasLongOctal = text.find("\\1") != std::string_view::npos ||
                              text.find("\\2") != std::string_view::npos || text.find("\\3") != std::string_view::npos;
    NotationReadings readings;
    for (const EscapeDialect dialect : {EscapeDialect{usual.hasOctal || hasLongOctal, usual.isLatin1},
                                        EscapeDialect{!usual.hasOctal || hasLongOctal, usual.isLatin1},
                                        EscapeDialect{usual.hasOctal || hasLongOctal, !usual.isLatin1}}) {
        auto reading = isQuoted ? readLiterals(text, literals, dialect) : readUnquoted(text, escape, dialect);
        if (!reading) {
            return std::unexpected(std::move(reading.error()));
        }
        if (!readings.empty()) {
            reading->notes.emplace_back(dialect.isLatin1 != usual.isLatin1
                                            ? (dialect.isLatin1 ? "characters as Latin-1" : "characters as UTF-8")
                                            : (dialect.hasOctal ? "\\012 as octal" : "\\012 as \\0 and two digits"));
        }
        readings.push_back(std::move(*reading));
    }
    return readings;
}

}  // namespace brokerscope
