#include "core/base/notation/offset_dump.h"

#include "core/base/hex.h"
#include "core/base/notation/notation_text.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"

#include <algorithm>
#include <fmt/format.h>
#include <span>

namespace brokerscope {
namespace {

using namespace notation;

constexpr std::size_t kMaxRowLength = 400;
constexpr std::size_t kMaxPrefixWords = 16;
constexpr std::size_t kMaxTitleLines = 50;
constexpr std::size_t kMinOffsetDigits = 4;
constexpr std::size_t kUsualRowBytes = 16;
// hexdump and od without options print two-byte words in the byte order of the machine.
constexpr std::size_t kSwappedOffsetDigits = 7;

struct DumpRow {
    std::string_view offset;
    ByteBuffer bytes;
    bool startsLine = false;
    bool hasMarkedOffset = false;  // followed by a colon or a wide gap
    bool hasTextColumn = false;    // one that matches the bytes
    bool isSwapped = false;
    bool isCut = false;
    bool isDamaged = false;  // something other than bytes and their text follows the offset
};

// What all text columns agree on: they differ in borders, blanks and the placeholder for other bytes.
std::string columnLetters(ByteView bytes) {
    std::string letters;
    std::ranges::copy_if(bytes, std::back_inserter(letters), [](std::uint8_t byte) {
        return byte > ' ' && byte <= '~' && byte != '.' && byte != '|' && byte != '<' && byte != '>';
    });
    return letters;
}

bool isTextColumn(std::string_view rest, ByteView bytes) {
    const bool isApart = rest.starts_with("  ") || rest.starts_with(" |") || rest.starts_with('\t');
    const bool isCut = trimmed(rest) == kEllipsis && bytes.size() > kEllipsis.size() &&
                       std::ranges::count(bytes, ' ') + kEllipsis.size() < bytes.size();
    return (isApart || bytes.size() == kUsualRowBytes) && !isCut &&
           columnLetters(asBytes(rest)) == columnLetters(bytes);
}

void readRowBytes(DumpRow& row, std::string_view line, std::span<const std::string_view> words) {
    for (std::size_t i = 0; i < words.size(); ++i) {
        if (words[i] == "-" && row.bytes.size() == kUsualRowBytes / 2) {
            continue;
        }
        const auto group = isHexDigits(words[i]) ? fromHex(words[i]) : failure(MessageId::InvalidHex);
        if (!group) {
            row.isCut = words[i] == kEllipsis;
            // The text column of a full row may be redacted, or in another encoding.
            row.isDamaged = !row.isCut && row.bytes.size() != kUsualRowBytes;
            // The same letters in another order: xxd -e.
            const std::string shown = columnLetters(asBytes(line.substr(before(line, words[i]).size())));
            const std::string letters = columnLetters(row.bytes);
            row.isSwapped = row.isSwapped || (shown != letters && std::ranges::is_permutation(shown, letters));
            return;
        }
        row.bytes.insert(row.bytes.end(), group->begin(), group->end());
        if (i + 1 < words.size() && isTextColumn(after(line, words[i]), row.bytes)) {
            row.hasTextColumn = true;
            return;
        }
    }
}

// One row for each word that may be the offset; what stands before that word is a log prefix.
std::vector<DumpRow> possibleRows(std::string_view line) {
    std::vector<DumpRow> rows;
    const auto words = line.size() <= kMaxRowLength ? split(line, " \t\r|") : std::vector<std::string_view>();
    for (std::size_t i = 0; i < std::min(words.size(), kMaxPrefixWords); ++i) {
        DumpRow row;
        row.offset = words[i].substr(words[i].starts_with("0x") ? 2 : 0);
        row.offset.remove_suffix(row.offset.ends_with(':') ? 1 : 0);
        if (row.offset.size() < kMinOffsetDigits || !isHexDigits(row.offset)) {
            continue;
        }
        const std::string_view rest = after(line, words[i]);
        row.startsLine = i == 0;
        row.hasMarkedOffset = words[i].ends_with(':') || rest.starts_with("  ") || rest.starts_with(" |");
        row.isSwapped = row.offset.size() == kSwappedOffsetDigits && i + 1 < words.size() && words[i + 1].size() > 2;
        readRowBytes(row, line, std::span(words).subspan(i + 1));
        const bool isPlainOffset = row.offset.starts_with('0') && !row.bytes.empty();
        rows.push_back(std::move(row));
        if (isPlainOffset) {
            break;  // later words are groups of bytes
        }
    }
    return rows;
}

std::optional<std::uint64_t> offsetOf(const DumpRow& row, int base) {
    return parseInteger<std::uint64_t>(row.offset, base);
}

struct DumpStart {
    std::size_t line = 0;
    std::uint64_t origin = 0;
    int base = 16;
};

// The base in which the next line's offset continues the row; nothing: it does not.
std::optional<int> continuingBase(const DumpRow& row, std::string_view nextLine) {
    for (const DumpRow& next : possibleRows(nextLine)) {
        for (const int base : {16, 8, 10}) {
            const auto offset = offsetOf(row, base);
            // Only od counts in octal. Elsewhere 0020 after a full first row means that a row is missing.
            const bool isPossible = base != 8 || row.offset.size() == kSwappedOffsetDigits;
            if (isPossible && offset && offsetOf(next, base) == *offset + row.bytes.size()) {
                return base;
            }
        }
    }
    return std::nullopt;
}

std::optional<DumpStart> findDumpStart(const std::vector<std::string_view>& lines) {
    for (std::size_t i = 0; i < std::min(lines.size(), kMaxTitleLines); ++i) {
        for (const DumpRow& row : possibleRows(lines[i])) {
            const auto base = i + 1 < lines.size() ? continuingBase(row, lines[i + 1]) : std::nullopt;
            const auto origin = offsetOf(row, base.value_or(16));
            const bool isFirst = origin == 0U && (row.hasMarkedOffset || (row.startsLine && row.isSwapped));
            const bool isCertain = base || row.hasTextColumn || isFirst;
            if (origin && isCertain && !row.bytes.empty() && !row.isDamaged) {
                return DumpStart{i, *origin, base.value_or(16)};
            }
        }
    }
    return std::nullopt;
}

// Rows without offsets are certain only if each has its text column.
NotationReadings readColumnRows(const std::vector<std::string_view>& lines) {
    NotationReading reading{Notation::HexDump, {}};
    for (const std::string_view line : lines) {
        DumpRow row;
        readRowBytes(row, line, split(line.substr(0, kMaxRowLength), " \t"));
        if (!row.hasTextColumn) {
            return {};
        }
        reading.bytes.insert(reading.bytes.end(), row.bytes.begin(), row.bytes.end());
    }
    return reading.bytes.size() < kUsualRowBytes ? NotationReadings() : NotationReadings{std::move(reading)};
}

class DumpReader {
public:
    DumpReader(const DumpStart& start, const Limits& limits) : m_start(start), m_maxBytes(limits.frame) {}

    Result<void> read(std::string_view line, std::size_t number) {
        const auto invalid = [&](std::string expected) {
            return invalidAt(fmt::format("line {} of the dump", number), line, std::move(expected));
        };
        std::vector<DumpRow> rows = possibleRows(line);
        const auto row = std::ranges::find_if(rows, [this](const DumpRow& one) { return continues(one); });
        if (row == rows.end()) {
            if (std::ranges::any_of(rows, [](const DumpRow& one) { return !one.bytes.empty(); })) {
                return invalid(fmt::format("at offset {:x}, where the previous line ends", end()));
            }
            m_repeats = m_repeats || trimmed(line).ends_with('*');
            m_reading.truncated = m_reading.truncated || line.find(kEllipsis) != std::string_view::npos;
            return {};
        }
        if (row->isSwapped || row->isDamaged) {
            return invalid(row->isSwapped ? "in a recognised byte order; use hexdump -C"
                                          : "an offset followed by bytes");
        }
        const std::uint64_t at = offsetOf(*row, m_start.base).value_or(0) - m_start.origin;
        if (m_repeats && at > m_maxBytes) {
            return failure(MessageId::LimitExceeded, {"frame", std::to_string(at), std::to_string(m_maxBytes)});
        }
        while (m_reading.bytes.size() < at) {
            append();
        }
        m_repeats = false;
        m_reading.truncated = row->isCut;
        m_previous = std::move(row->bytes);
        append();
        return {};
    }

    NotationReading take() {
        constexpr std::uint64_t kMinAddress = 65'536;  // a debugger's offsets are addresses
        m_reading.truncated = m_reading.truncated || m_repeats;
        if (m_start.origin > 0 && m_start.origin < kMinAddress) {
            m_reading.origin = m_start.origin;
            m_reading.notes.push_back(fmt::format("the {} bytes before its first line are missing", m_start.origin));
        }
        return std::move(m_reading);
    }

private:
    std::uint64_t end() const { return m_start.origin + m_reading.bytes.size(); }
    void append() { m_reading.bytes.insert(m_reading.bytes.end(), m_previous.begin(), m_previous.end()); }

    bool continues(const DumpRow& row) const {
        const auto offset = offsetOf(row, m_start.base);
        if (offset && m_repeats && !m_previous.empty()) {
            return *offset >= end() && (*offset - end() > m_maxBytes || (*offset - end()) % m_previous.size() == 0);
        }
        return offset == end();
    }

    DumpStart m_start;
    std::uint64_t m_maxBytes;
    NotationReading m_reading{Notation::HexDump, {}};
    ByteBuffer m_previous;
    bool m_repeats = false;
};

}  // namespace

Result<NotationReadings> readOffsetDump(std::string_view text, const Limits& limits) {
    const std::vector<std::string_view> lines = split(text, "\n");
    const auto start = findDumpStart(lines);
    if (!start) {
        return readColumnRows(lines);
    }
    for (std::size_t i = 0; i < start->line; ++i) {
        const auto rows = possibleRows(lines[i]);
        if (!rows.empty() && rows.back().startsLine && rows.back().offset.starts_with('0') &&
            !rows.back().bytes.empty()) {
            return invalidAt(fmt::format("line {} of the dump", i + 1), lines[i], "an offset followed by bytes");
        }
    }
    DumpReader reader(*start, limits);
    for (std::size_t i = start->line; i < lines.size(); ++i) {
        if (auto read = reader.read(lines[i], i + 1); !read) {
            return std::unexpected(std::move(read.error()));
        }
    }
    return NotationReadings{reader.take()};
}

}  // namespace brokerscope
