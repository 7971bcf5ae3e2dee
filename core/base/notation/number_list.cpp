#include "core/base/notation/number_list.h"

#include "core/base/hex.h"
#include "core/base/notation/escaped_string.h"
#include "core/base/notation/notation_text.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"

#include <algorithm>
#include <array>
#include <fmt/format.h>

namespace brokerscope {
namespace {

using namespace notation;
using Elements = std::vector<std::string_view>;

constexpr std::string_view kListSeparators = " \t\r\n,;";
constexpr std::string_view kOpeningBrackets = "{[(<";
constexpr std::string_view kClosingBrackets = "}])>";
constexpr std::size_t kMinEmbeddedBytes = 4;  // fewer may be part of a log message
constexpr std::size_t kMaxStringElement = 4096;

// Length of the comment, cast or type suffix at that position; 0: there is none.
std::size_t decorationLength(std::string_view text, std::size_t at) {
    static constexpr std::array<std::string_view, 8> kCasts{"(byte)",   "(char)",    "(sbyte)", "(uint8_t)",
                                                            "(int8_t)", ".toByte()", ".toByte", "(unsigned char)"};
    const std::string_view rest = text.substr(at);
    const bool startsWord = at == 0 || kListSeparators.find(text[at - 1]) != std::string_view::npos;
    if (rest.starts_with("/*")) {
        return std::min(rest.find("*/", 2), rest.size() - 2) + 2;
    }
    if (startsWord && (rest.starts_with("//") || rest.starts_with("# "))) {
        return std::min(rest.find('\n'), rest.size());
    }
    const auto cast = std::ranges::find_if(kCasts, [rest](auto one) { return rest.starts_with(one); });
    return cast == kCasts.end() ? 0 : cast->size();
}

// Length of the character or string literal that starts the text and is followed by the end of an element; 0: none.
std::size_t literalLength(std::string_view text) {
    if (!text.starts_with('\'') && !text.starts_with('"')) {
        return 0;
    }
    const std::string_view start = text.substr(0, kMaxStringElement);
    std::string_view rest = start;
    const auto bytes = takeQuotedString(rest);
    const bool endsElement = !rest.empty() && std::string_view(",}]>").find(rest.front()) != std::string_view::npos;
    const bool isCharacter = bytes && bytes->size() == 1 && text.front() == '\'';
    return isCharacter || (bytes && endsElement &&
                           start.substr(0, start.size() - rest.size()).find('[') == std::string_view::npos)
               ? start.size() - rest.size()
               : 0;
}

// Up to the next separator, bracket, comment or type suffix.
std::size_t wordLength(std::string_view text, std::size_t at) {
    constexpr std::string_view kEnds = " \t\r\n,;{}[]()<>";
    std::size_t end = at + 1;
    while (end < text.size() && kEnds.find(text[end]) == std::string_view::npos && decorationLength(text, end) == 0) {
        ++end;
    }
    return end - at;
}

// The digits after 0x, 16# or &H; empty: the element has no such prefix.
std::string_view prefixedDigits(std::string_view element) {
    for (const std::string_view prefix : {"0x", "0X", "16#", "&H"}) {
        if (element.starts_with(prefix)) {
            return element.substr(prefix.size());
        }
    }
    return {};
}

// One digit, or pairs of digits with any punctuation between the pairs.
bool appendHex(ByteBuffer& bytes, std::string_view digits) {
    const Elements groups = split(digits, ":-._%|/");
    if (groups.empty() || digits.starts_with('-')) {
        return false;
    }
    return std::ranges::all_of(groups, [&](std::string_view group) {
        const bool isShort = group.size() == 1 && (groups.size() == 1 || digits.find(':') != std::string_view::npos);
        const auto read = fromHex(isShort ? '0' + std::string(group) : std::string(group));
        if (read) {
            bytes.insert(bytes.end(), read->begin(), read->end());
        }
        return read && isHexDigits(group);
    });
}

// `base` is that of numbers without a prefix.
bool appendElement(ByteBuffer& bytes, std::string_view element, int base) {
    if (element.starts_with('\'') || element.starts_with('"')) {
        const auto literal = takeQuotedString(element);
        if (literal) {
            bytes.insert(bytes.end(), literal->begin(), literal->end());
        }
        return literal && element.empty() && base == 10;
    }
    for (const std::string_view suffix : {"_u8", "u8", "i8", "uy"}) {
        element.remove_suffix(element.size() > suffix.size() && element.ends_with(suffix) ? suffix.size() : 0);
    }
    if (const std::string_view digits = prefixedDigits(element); !digits.empty() || base == 16) {
        return appendHex(bytes, digits.empty() ? element : digits);
    }
    const bool isNegativeHex = element.starts_with("-0x");
    const auto number =
        isNegativeHex ? parseInteger<int>('-' + std::string(element.substr(3)), kHexBase) : parseInteger<int>(element);
    // 010 is eight in a program and sixteen in a log.
    if (!number || (element.size() > 1 && element.starts_with('0')) || *number < INT8_MIN || *number > UINT8_MAX) {
        return false;
    }
    bytes.push_back(static_cast<std::uint8_t>(*number));
    return true;
}

bool isElement(std::string_view word) {
    ByteBuffer ignored;
    return appendElement(ignored, word, 10) || appendElement(ignored, word, 16);
}

// Removes "...", and what follows it ("... 143 more bytes").
bool removeEllipsis(Elements& elements) {
    auto cut = std::ranges::find_if(elements,
                                    [](auto word) { return word.ends_with(kEllipsis) || word.starts_with(kEllipsis); });
    if (cut == elements.end()) {
        return false;
    }
    *cut = cut->substr(0, cut->find(kEllipsis));
    if (isHexDigits(*cut) && cut->size() > 3 && cut->size() % 2 != 0) {
        cut->remove_suffix(1);  // half a byte
    }
    elements.erase(cut->empty() ? cut : cut + 1, elements.end());
    return true;
}

Result<NotationReadings> readElements(Elements elements, bool isEnclosed) {
    const bool truncated = removeEllipsis(elements);
    const auto isPrefixed = [](std::string_view element) { return !prefixedDigits(element).empty(); };
    const auto isSingleDigit = [](std::string_view element) { return element.size() == 1; };
    const auto prefixed = static_cast<std::size_t>(std::ranges::count_if(elements, isPrefixed));
    const bool hasSingleDigits = std::ranges::any_of(elements, isSingleDigit);
    const bool hasGroups = std::ranges::any_of(elements, [](auto element) { return element.size() > 2; });
    // Beside 0x numbers, bare ones are decimal; a single digit beside longer groups is half a byte.
    const bool mayBeHex = (prefixed == 0 || (prefixed == 1 && !isEnclosed && isPrefixed(elements.front()))) &&
                          !(hasSingleDigits && hasGroups);
    const bool isDecimalUsual = isEnclosed || hasSingleDigits || !mayBeHex;
    NotationReadings readings;
    std::size_t furthest = 0;
    for (const int base : isDecimalUsual ? std::array{10, 16} : std::array{16, 10}) {
        const bool isHexList = base == 16 ? isEnclosed || hasSingleDigits : prefixed * 2 > elements.size();
        NotationReading reading{isHexList    ? Notation::HexList
                                : base == 16 ? Notation::Hex
                                             : Notation::DecimalList,
                                {},
                                truncated};
        std::size_t count = 0;
        while ((base == 10 || mayBeHex) && count < elements.size() &&
               appendElement(reading.bytes, elements[count], base)) {
            ++count;
        }
        furthest = std::max(furthest, count);
        if (count == elements.size()) {
            readings.push_back(std::move(reading));
        }
    }
    if (readings.empty()) {
        return invalidAt(fmt::format("element {}", furthest), elements[furthest], "a byte such as 0x1f, 31 or -1");
    }
    return readings;
}

// The words between each opening bracket and the next bracket, if that one closes or the text ends.
std::vector<Elements> enclosedWords(std::string_view text) {
    std::vector<Elements> lists;
    bool isOpen = false;
    for (std::size_t at = 0; at < text.size();) {
        const char character = text[at];
        std::size_t length = decorationLength(text, at);
        const bool isOpening = kOpeningBrackets.find(character) != std::string_view::npos;
        if (length == 0 && (isOpening || kClosingBrackets.find(character) != std::string_view::npos)) {
            if (isOpening && isOpen) {
                lists.pop_back();
            }
            lists.resize(lists.size() + (isOpening ? 1 : 0));
            isOpen = isOpening;
        } else if (length == 0 && isOpen && kListSeparators.find(character) == std::string_view::npos) {
            length = literalLength(text.substr(at));
            length = length != 0 ? length : wordLength(text, at);
            lists.back().push_back(text.substr(at, length));
        }
        at += std::max<std::size_t>(length, 1);
    }
    return lists;
}

// Whether only blanks and a cast stand before the word in its line, as in a declaration, but not in a log message.
bool beginsLine(std::string_view text, std::string_view word) {
    std::string_view lead = before(text, word);
    if (constexpr std::string_view kCast = "(byte) "; lead.ends_with(kCast)) {
        lead.remove_suffix(kCast.size());
    }
    return lead.substr(0, lead.find_last_not_of(" \t") + 1).ends_with('\n');
}

// ['0x0', '0xbd'] and ["00", "bd"] hold numbers, not strings.
void unquoteNumbers(Elements& words) {
    const auto content = [](std::string_view word) { return word.substr(1, word.size() - 2); };
    const auto isQuotedNumber = [&](std::string_view word) {
        return word.size() >= 4 && (word.front() == '"' || word.front() == '\'') && isElement(content(word));
    };
    if (words.size() > 1 && std::ranges::all_of(words, isQuotedNumber)) {
        std::ranges::transform(words, words.begin(), content);
    }
}

// The line without a timestamp, which would pass for hex pairs, and what precedes it; and without "(193 bytes)".
std::string_view withoutLogFields(std::string_view line) {
    constexpr std::size_t kMaxPrefixLength = 80;
    std::size_t start = 0;
    for (const std::string_view word : split(line.substr(0, kMaxPrefixLength), " \t")) {
        std::string shape(word);
        std::ranges::replace_if(
            shape, [](char c) { return c >= '0' && c <= '9'; }, '9');
        const bool isDate = shape.starts_with("9999-99-99") || shape.starts_with("9999/99/99");
        const bool isTime = shape == "99:99:99" || shape.starts_with("99:99:99.") || shape.starts_with("99:99:99,9");
        const std::string_view rest = trimmed(after(line, word));
        if ((isDate || isTime) && !rest.empty() && rest.size() < after(line, word).size() &&
            (isDate || rest.find(':') != 2)) {
            start = before(line, rest).size();
        }
    }
    const std::size_t remark = line.ends_with(')') ? line.rfind(" (") : std::string_view::npos;
    return line.substr(start, remark > start ? remark - start : std::string_view::npos);
}

// The elements at the end of a line. What stands before them is a prefix, unless it looks like bytes with a typo.
Result<Elements> lineElements(std::string_view line, std::size_t number) {
    Elements words = split(line, " \t\r,;=");
    const auto cut =
        std::ranges::find_if(words, [](auto word) { return word.find(kEllipsis) != std::string_view::npos; });
    const std::string_view ellipsis = cut == words.end() ? std::string_view() : *cut;
    words.erase(cut, words.end());
    const auto first = std::find_if_not(words.rbegin(), words.rend(), [](std::string_view word) {
                           return isElement(word) && !word.ends_with(':');
                       }).base();
    Elements elements(first, words.end());
    const std::string_view beforeCut = ellipsis.substr(0, ellipsis.find(kEllipsis));
    if (!ellipsis.empty() && (!elements.empty() || words.empty() || isHexDigits(beforeCut))) {
        elements.push_back(beforeCut.empty() || isHexDigits(beforeCut) || isElement(beforeCut)
                               ? ellipsis
                               : ellipsis.substr(beforeCut.size()));
    }
    if (first == words.begin()) {
        return elements;
    }
    const std::string_view last = *(first - 1);
    const bool isLabel = std::string_view(":>])|").find(last.back()) != std::string_view::npos ||
                         after(line, last).starts_with('=') || last == "-";
    const auto byteWords = std::count_if(words.begin(), first, isElement);
    const auto hexDigits =
        std::ranges::count_if(last, [](char c) { return kHexDigits.find(c) != std::string_view::npos; });
    const bool isTypo = last.size() <= 2 || static_cast<std::size_t>(hexDigits) * 4 >= last.size() * 3;
    if (!isLabel && (byteWords * 2 >= first - words.begin() || (isTypo && !elements.empty()))) {
        return invalidAt(fmt::format("line {}", number), last, "a byte such as 1f, 0x1f, 31 or -1");
    }
    return elements;
}

// od -An prints no offsets, so only the size prefix can tell how many lines a "*" stands for.
Result<void> expandRepeats(NotationReading& reading, std::size_t at, std::size_t width) {
    constexpr std::size_t kSizeBytes = 4;
    constexpr std::size_t kMaxRepeatedBytes = 1U << 20U;
    ByteBuffer& bytes = reading.bytes;
    std::size_t total = 0;
    for (std::size_t i = 0; i < std::min(kSizeBytes, bytes.size()); ++i) {
        total = total << 8U | bytes[i];
    }
    total += kSizeBytes;
    if (width == 0 || at > bytes.size() || total <= bytes.size() || total - bytes.size() > kMaxRepeatedBytes ||
        (total - bytes.size()) % width != 0) {
        return invalidAt("the dump", "*", "a known number of lines; print it with od -v");
    }
    const ByteView row = ByteView(bytes).subspan(at - width, width);
    ByteBuffer repeated;
    while (bytes.size() + repeated.size() < total) {
        repeated.insert(repeated.end(), row.begin(), row.end());
    }
    reading.notes.push_back(fmt::format("\"*\" taken as {} bytes, to match the size prefix", repeated.size()));
    bytes.insert(bytes.begin() + static_cast<std::ptrdiff_t>(at), repeated.begin(), repeated.end());
    return {};
}

// The bytes of a line such as "- 0x00 # comment" or "00 0a = comment"; any other line as it is.
std::string_view lineWithoutRemark(std::string_view line) {
    constexpr std::array<std::string_view, 5> kMarks{"=", "#", "//", "--", "<-"};
    constexpr std::size_t kMaxRemarkedLine = 4096;
    const Elements words = line.size() <= kMaxRemarkedLine ? split(line, " \t,") : Elements();
    const auto first = words.begin() + (!words.empty() && words.front() == "-" ? 1 : 0);
    const auto mark = std::find_if_not(first, words.end(), isElement);
    if (mark == first) {
        return line;
    }
    if (mark == words.end()) {
        return first == words.begin() ? line : line.substr(before(line, *first).size());
    }
    // A name may look like a byte, as in "ab = 00 01".
    const bool isName = *mark == "=" && mark - first == 1 && std::all_of(mark + 1, words.end(), isElement);
    if (isName || std::ranges::none_of(kMarks, [&](auto one) { return mark->starts_with(one); })) {
        return line;
    }
    return before(line, *mark).substr(before(line, *first).size());
}

Result<NotationReadings> withNote(Result<NotationReadings> readings, const std::string& note) {
    if (readings && !note.empty()) {
        for (NotationReading& reading : *readings) {
            reading.notes.push_back(note);
        }
    }
    return readings;
}

}  // namespace

std::string withoutRemarks(std::string_view text) {
    std::string lines;
    for (std::size_t end = text.find('\n'); end != std::string_view::npos; end = text.find('\n')) {
        lines.append(lineWithoutRemark(text.substr(0, end))).append("\n");
        text.remove_prefix(end + 1);
    }
    return lines.append(lineWithoutRemark(text));
}

Result<NotationReadings> readEnclosedList(std::string_view text) {
    const std::string_view whole = trimmed(text);
    const bool isAlone =
        whole.find_first_of(kOpeningBrackets) == 0 && whole.find_first_of(kClosingBrackets) + 2 >= whole.size();
    Elements joined;
    std::size_t lists = 0;
    bool isBuffer = false;
    for (Elements& words : enclosedWords(text)) {
        unquoteNumbers(words);
        if (!words.empty() && words.front() == "Buffer") {
            words.erase(words.begin());
            isBuffer = true;
        }
        const auto count = static_cast<std::size_t>(
            std::ranges::count_if(words, [](auto word) { return isElement(word) && !word.starts_with('"'); }));
        const bool isTimestamp = !words.empty() && words.size() <= 4 && !isAlone && count < words.size();
        const bool isCode = !words.empty() && words.front().starts_with("0x") && beginsLine(text, words.front());
        const std::size_t minCount = isAlone || isBuffer || isCode ? 1 : kMinEmbeddedBytes;
        if (count * 2 >= words.size() && count >= minCount && !isTimestamp) {
            joined.insert(joined.end(), words.begin(), words.end());
            ++lists;
        }
    }
    if (joined.empty()) {
        return NotationReadings();
    }
    return withNote(readElements(std::move(joined), !isBuffer), lists > 1 ? fmt::format("{} lists joined", lists) : "");
}

Result<NotationReadings> readBareList(std::string_view text) {
    Elements all;
    std::string note;
    std::vector<std::pair<std::size_t, std::size_t>> repeats;  // elements before each "*", and in the line before it
    std::size_t width = 0;
    std::size_t number = 0;
    bool hadPrefix = false;
    for (std::string_view line : split(text, "\n")) {
        line = trimmed(line.substr(0, std::min(line.find(" //"), line.find(" # "))));
        if (line == "*") {
            repeats.emplace_back(all.size(), width);
            continue;
        }
        auto elements = lineElements(withoutLogFields(line), ++number);
        if (!elements) {
            return std::unexpected(std::move(elements.error()));
        }
        const std::string_view prefix = elements->empty() ? line : before(line, elements->front());
        // A title may end in a number.
        const bool isTitle = !prefix.empty() && !hadPrefix && elements->size() < kMinEmbeddedBytes &&
                             std::ranges::all_of(*elements, [](auto word) {
                                 return word.size() < 2 * kMinEmbeddedBytes || word.find_first_of("-.") == 4;
                             });
        if (!prefix.empty() && note.empty()) {
            note = ignoredNote(isTitle ? line : prefix);
        }
        if (!isTitle && !elements->empty()) {
            hadPrefix = !prefix.empty();
            width = elements->size();
            all.insert(all.end(), elements->begin(), elements->end());
        }
    }
    if (all.empty() || (all.size() == 1 && all.front().size() <= 3)) {
        return NotationReadings();
    }
    auto readings = withNote(readElements(std::move(all), false), note);
    if (!readings || repeats.empty()) {
        return readings;
    }
    readings->resize(1);
    return expandRepeats(readings->front(), repeats.front().first, repeats.size() == 1 ? repeats.front().second : 0)
        .transform([&readings] { return std::move(*readings); });
}

}  // namespace brokerscope
