#include "core/collections/pasted_dump.h"

#include "core/base/base64.h"
#include "core/base/hex.h"
#include "core/collections/commented_json.h"

#include <algorithm>
#include <charconv>
#include <fmt/format.h>
#include <optional>
#include <vector>

namespace brokerscope {
namespace {

constexpr std::string_view kDumpBlanks = " \t\r\n";
constexpr std::size_t kLongestDumpLine = 400;
constexpr std::size_t kQuotedLetters = 40;
constexpr std::size_t kLeastOffsetDigits = 4;
// hexdump and od without options: their words of two bytes have the order of the machine that printed them.
constexpr std::size_t kSwappedOffsetDigits = 7;

std::vector<std::string_view> piecesBetween(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> pieces;
    for (std::size_t at = text.find_first_not_of(separators); at != std::string_view::npos;) {
        const std::size_t end = text.find_first_of(separators, at);
        pieces.push_back(text.substr(at, end - at));
        at = text.find_first_not_of(separators, end);
    }
    return pieces;
}

template <typename Number>
std::optional<Number> numberInBase(std::string_view digits, int base) {
    Number number = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
    return error == std::errc() && end == digits.data() + digits.size() ? std::optional(number) : std::nullopt;
}

tl::unexpected<Error> notPartOfDump(std::string place, std::string_view text, std::string wanted) {
    return failure(MessageId::InvalidValue,
                   {std::move(place), std::string(text.substr(0, kQuotedLetters)), std::move(wanted)});
}

// What text columns agree on: they differ in frames, blanks, and what stands for a byte that is no letter.
std::string sureLetters(ByteView bytes) {
    std::string letters;
    std::ranges::copy_if(bytes, std::back_inserter(letters), [](std::uint8_t byte) {
        return byte > ' ' && byte <= '~' && byte != '.' && byte != '|' && byte != '<' && byte != '>';
    });
    return letters;
}

struct DumpLine {
    std::uint64_t offset = 0;
    ByteBuffer bytes;
    bool isSure = false;  // plain hex does not look so
    bool isSwapped = false;
};

std::optional<DumpLine> readDumpLine(std::string_view text) {
    const auto words = piecesBetween(text.substr(0, kLongestDumpLine), " \t\r|");
    if (words.empty() || text.size() > kLongestDumpLine) {
        return std::nullopt;
    }
    const auto behind = [text](std::string_view word) {
        return text.substr(static_cast<std::size_t>(word.data() - text.data()) + word.size());
    };
    std::string_view digits = words[0].substr(words[0].starts_with("0x") ? 2 : 0);
    digits.remove_suffix(digits.ends_with(':') ? 1 : 0);
    const auto offset = numberInBase<std::uint64_t>(digits, 16);
    if (!offset || digits.size() < kLeastOffsetDigits) {
        return std::nullopt;
    }
    DumpLine line{*offset,
                  {},
                  words[0].ends_with(':') || (*offset == 0 && behind(words[0]).starts_with("  ")),
                  digits.size() == kSwappedOffsetDigits && words.size() > 1 && words[1].size() > 2};
    for (std::size_t i = 1; i < words.size(); ++i) {
        const auto group = fromHex(words[i]);
        if (!group) {
            return std::nullopt;
        }
        line.bytes.insert(line.bytes.end(), group->begin(), group->end());
        const std::string_view rest = behind(words[i]);
        const bool isApart = i + 1 < words.size() && (rest.starts_with("  ") || rest.starts_with(" |"));
        if (isApart && sureLetters(asBytes(rest)) == sureLetters(line.bytes)) {
            line.isSure = true;
            break;
        }
    }
    return line;
}

// Empty lines, and the frame and the ruler that Netty draws.
bool isDumpOrnament(std::string_view line) {
    return line.find_first_not_of(" \t\r+-") == std::string_view::npos ||
           line.find("|  0  1  2  3") != std::string_view::npos;
}

bool isHexDump(const std::vector<std::string_view>& lines) {
    const auto first = lines.empty() ? std::nullopt : readDumpLine(lines[0]);
    if (!first || first->bytes.empty()) {
        return false;
    }
    const auto second = lines.size() > 1 ? readDumpLine(lines[1]) : std::nullopt;
    return first->isSure || first->isSwapped || (second && second->offset == first->offset + first->bytes.size());
}

Result<ByteBuffer> readHexDump(const std::vector<std::string_view>& lines, const Limits& limits) {
    const std::uint64_t origin = readDumpLine(lines[0])->offset;
    ByteBuffer bytes;
    ByteBuffer last;
    bool repeats = false;  // "*": the last line again, up to the next offset
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].starts_with('*') && !last.empty() && i + 1 < lines.size()) {
            repeats = true;
            continue;
        }
        const auto refuse = [&](std::string wanted) {
            return notPartOfDump(fmt::format("line {} of the dump", i + 1), lines[i], std::move(wanted));
        };
        auto line = readDumpLine(lines[i]);
        if (!line || line->isSwapped) {
            return refuse(line ? "in a recognised byte order; use hexdump -C" : "an offset followed by bytes");
        }
        const std::uint64_t at = line->offset - origin;
        if (repeats && at > limits.frame) {
            return failure(MessageId::LimitExceeded, {"frame", std::to_string(at), std::to_string(limits.frame)});
        }
        while (repeats && bytes.size() < at) {
            bytes.insert(bytes.end(), last.begin(), last.end());
        }
        if (at != bytes.size()) {
            return refuse(fmt::format("at offset {:x}, where the previous line ends", origin + bytes.size()));
        }
        repeats = false;
        last = std::move(line->bytes);
        bytes.insert(bytes.end(), last.begin(), last.end());
    }
    return bytes;
}

// Between the first opening and the last closing mark.
std::optional<std::string_view> enclosedBy(std::string_view text, char opening, char closing) {
    const std::size_t begin = text.find(opening);
    const std::size_t end = text.rfind(closing);
    return begin < end && end != std::string_view::npos ? std::optional(text.substr(begin + 1, end - begin - 1))
                                                        : std::nullopt;
}

Result<ByteBuffer> readByteArray(std::string_view elements) {
    const std::string plain = withoutComments(elements).value_or(std::string(elements));
    ByteBuffer bytes;
    for (const std::string_view word : piecesBetween(plain, " \t\r\n,()")) {
        if (word == "byte") {
            continue;
        }
        const bool isHex = word.starts_with("0x") || word.starts_with("0X");
        const auto number = isHex ? numberInBase<int>(word.substr(2), 16) : numberInBase<int>(word, 10);
        // 010 is eight in a program and sixteen in a log.
        const bool isAmbiguous = !isHex && word.size() > 1 && word.starts_with('0');
        if (!number || isAmbiguous || *number < INT8_MIN || *number > UINT8_MAX) {
            return notPartOfDump(fmt::format("element {}", bytes.size()), word, "a byte such as 0x1f, 31 or -1");
        }
        bytes.push_back(static_cast<std::uint8_t>(*number));
    }
    return bytes;
}

// Takes one byte off the front of a quoted text.
std::optional<std::uint8_t> takeQuotedByte(std::string_view& text) {
    constexpr std::string_view kEscapes = "nrt\\'\"";
    constexpr std::string_view kMeant = "\n\r\t\\'\"";
    const std::size_t length = text.starts_with("\\x") ? 4 : text.starts_with('\\') ? 2 : 1;
    if (text.size() < length || (length == 2 && kEscapes.find(text[1]) == std::string_view::npos)) {
        return std::nullopt;
    }
    const auto byte = length == 4 ? numberInBase<std::uint8_t>(text.substr(2, 2), 16)
                                  : static_cast<std::uint8_t>(length == 2 ? kMeant[kEscapes.find(text[1])] : text[0]);
    text.remove_prefix(byte ? length : 0);
    return byte;
}

// Of the quote behind a "b"; npos: the first quote is no such one, or there is none.
std::size_t quoteOfBytes(std::string_view text) {
    const std::size_t at = text.find_first_of("'\"");
    return at != std::string_view::npos && at > 0 && text[at - 1] == 'b' ? at : std::string_view::npos;
}

Result<ByteBuffer> readEscapedBytes(std::string_view text) {
    ByteBuffer bytes;
    for (std::size_t at = quoteOfBytes(text); at != std::string_view::npos; at = quoteOfBytes(text)) {
        const char quote = text[at];
        text.remove_prefix(at + 1);
        while (!text.starts_with(quote)) {
            const auto byte = takeQuotedByte(text);
            if (!byte) {
                return notPartOfDump(fmt::format("byte {}", bytes.size()), text,
                                     "a character, an escape or the closing quote");
            }
            bytes.push_back(*byte);
        }
        text.remove_prefix(1);
    }
    return bytes;
}

Result<PastedDump> inShape(DumpShape shape, Result<ByteBuffer> bytes) {
    return std::move(bytes).map([shape](ByteBuffer read) { return PastedDump{shape, std::move(read)}; });
}

}  // namespace

Result<PastedDump> readDump(std::string_view text, const Limits& limits) {
    std::vector<std::string_view> lines = piecesBetween(text, "\n");
    std::erase_if(lines, isDumpOrnament);
    if (isHexDump(lines)) {
        return inShape(DumpShape::HexDump, readHexDump(lines, limits));
    }
    if (quoteOfBytes(text) != std::string_view::npos) {
        return inShape(DumpShape::Escaped, readEscapedBytes(text));
    }
    for (const auto& elements : {enclosedBy(text, '{', '}'), enclosedBy(text, '[', ']')}) {
        if (elements) {
            return inShape(DumpShape::Array, readByteArray(*elements));
        }
    }
    auto hex = fromHex(text);
    if (hex || hex.error().id == MessageId::HexOddDigits) {
        return inShape(DumpShape::Hex, std::move(hex));
    }
    // Base64 is broken into lines, never into words.
    const auto words = piecesBetween(text, kDumpBlanks);
    auto base64 = words.size() == lines.size() ? fromBase64(fmt::format("{}", fmt::join(words, ""))) : std::nullopt;
    return base64 ? inShape(DumpShape::Base64, std::move(*base64)) : inShape(DumpShape::Hex, std::move(hex));
}

}  // namespace brokerscope
