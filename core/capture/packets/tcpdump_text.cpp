#include "core/capture/packets/tcpdump_text.h"

#include "core/base/notation/notation_text.h"
#include "core/base/notation/offset_dump.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/capture/packets/endian_reader.h"

#include <algorithm>
#include <array>
#include <chrono>
#include <fmt/format.h>

namespace brokerscope {
namespace {

constexpr std::size_t kTcpdumpProbeBytes = 65536;
constexpr std::size_t kMaxTcpdumpLine = 4096;       // the rest is ignored
constexpr std::size_t kMaxTcpdumpRows = 2'097'152;  // text of one packet; tcpdump's max snap length gives 1.2 MB
constexpr std::uint32_t kTcpdumpSnapLength = 1'048'576;
constexpr std::int64_t kTcpdumpSecondNs = 1'000'000'000;
constexpr std::int64_t kTcpdumpDayNs = 86'400 * kTcpdumpSecondNs;
constexpr std::uint16_t kTextIpv4 = 0x0800;
constexpr std::uint16_t kTextIpv6 = 0x86dd;
constexpr std::uint16_t kTextArp = 0x0806;
constexpr std::uint16_t kTextOtherType = 0x88b5;  // "local experimental": counted as skipped

// "0x0010:  c000 0214 …"
bool isTcpdumpRow(std::string_view line) {
    const std::size_t colon = line.find(':');
    return line.starts_with("0x") && (colon == 6 || colon == 7) && notation::isHexDigits(line.substr(2, colon - 2));
}

// Three numbers with a separator: a date or a time of day.
std::optional<std::array<std::uint16_t, 3>> readTriple(std::string_view word, std::string_view separator) {
    const auto parts = split(word, separator);
    std::array<std::uint16_t, 3> numbers{};
    for (std::size_t i = 0; i < numbers.size(); ++i) {
        const auto number = parts.size() == 3 ? parseInteger<std::uint16_t>(parts[i]) : std::nullopt;
        if (!number) {
            return std::nullopt;
        }
        numbers.at(i) = *number;
    }
    return numbers;
}

struct PrintedTime {
    std::int64_t ns = 0;
    bool hasDate = false;
};

// "22:13:20.003000", "2023-11-14 22:13:20.003000" or "1700000000.003000" at the start of a line.
std::optional<PrintedTime> readPrintedTime(std::string_view line) {
    auto words = split(line.substr(0, 64), " ");
    if (!words.empty() && parseInteger<std::uint64_t>(words[0])) {
        words.erase(words.begin());  // the packet number of -#
    }
    const auto date = words.size() > 1 ? readTriple(words[0], "-") : std::nullopt;
    const auto parts = split(words.size() > 1 ? words[date ? 1 : 0] : "", ".");
    if (parts.size() != 2 || (parts[1].size() != 6 && parts[1].size() != 9)) {
        return std::nullopt;
    }
    const auto fraction = parseInteger<std::uint32_t>(parts[1]);
    const auto clock = readTriple(parts[0], ":");
    const auto epoch = parseInteger<std::uint32_t>(parts[0]);
    if (!fraction || (!clock && !epoch)) {
        return std::nullopt;
    }
    std::int64_t seconds = epoch.value_or(0);
    if (clock) {
        seconds = ((std::int64_t{(*clock)[0]} * 60) + (*clock)[1]) * 60 + (*clock)[2];
    }
    if (date && clock) {
        using namespace std::chrono;
        const year_month_day printed{year(std::clamp<int>((*date)[0], 1970, 2105)), month((*date)[1]), day((*date)[2])};
        seconds += printed.ok() ? sys_seconds(sys_days(printed)).time_since_epoch().count() : 0;
    }
    return PrintedTime{seconds * kTcpdumpSecondNs + std::int64_t{*fraction} * (parts[1].size() == 6 ? 1000 : 1),
                       date || epoch};
}

// As its header declares; 0: the bytes start no IP packet.
std::size_t declaredIpSize(ByteView bytes) {
    constexpr std::size_t kFixedIpv6Bytes = 40;
    const EndianReader header(bytes, true);
    if (bytes.size() >= 6 && bytes[0] >= 0x45 && bytes[0] <= 0x4f) {
        return std::max<std::size_t>(header.u16(2), 1);  // 0 with segmentation offload
    }
    return bytes.size() >= 6 && bytes[0] >> 4 == 6 ? header.u16(4) + kFixedIpv6Bytes : 0;
}

// The text does not name its link type, so the IP header is the one whose length fits. A packet that is padded or cut
// needs a known link header.
std::size_t linkHeaderSize(ByteView bytes) {
    struct Link {
        std::size_t typeAt;
        std::size_t size;
    };
    // Ethernet, with a VLAN tag, Linux cooked v1 and v2.
    constexpr std::array kLinks{Link{12, 14}, Link{16, 18}, Link{14, 16}, Link{0, 20}};
    constexpr std::size_t kMaxLinkHeader = 128;
    const auto fitsExactly = [bytes](std::size_t at) { return declaredIpSize(bytes.subspan(at)) == bytes.size() - at; };
    if (fitsExactly(0)) {
        return 0;
    }
    for (const Link& link : kLinks) {
        const std::uint16_t type = bytes.size() > link.size ? EndianReader(bytes, true).u16(link.typeAt) : 0;
        if ((type == kTextIpv4 || type == kTextIpv6) && declaredIpSize(bytes.subspan(link.size)) != 0) {
            return link.size;
        }
    }
    for (std::size_t at = 2; at < std::min(bytes.size(), kMaxLinkHeader) && declaredIpSize(bytes) == 0; at += 2) {
        if (fitsExactly(at)) {
            return at;
        }
    }
    return 0;
}

void appendPcapWords(ByteBuffer& out, std::initializer_list<std::uint64_t> words) {
    for (const std::uint64_t word : words) {
        for (const int shift : {24, 16, 8, 0}) {
            out.push_back(static_cast<std::uint8_t>(word >> shift));
        }
    }
}

}  // namespace

std::size_t countTcpdumpPackets(std::string_view first) {
    TextDecoder decoder;
    std::string_view text = decoder.decode(first.substr(0, kTcpdumpProbeBytes), false);
    text = text.substr(0, text.find('\0'));
    std::size_t count = 0;
    bool hasSummary = false;
    for (const std::string_view line : split(text, "\n")) {
        hasSummary = hasSummary || (line.find(" > ") != std::string_view::npos && !isTcpdumpRow(trimmed(line)));
        count += hasSummary && trimmed(line).starts_with("0x0000:") ? 1 : 0;
    }
    return count;
}

ByteView TcpdumpText::feed(std::string_view bytes) {
    m_output.clear();
    if (!std::exchange(m_hasHeader, true)) {
        // Nanoseconds, version 2.4, Ethernet.
        appendPcapWords(m_output, {0xa1b23c4d, 0x00020004, 0, 0, kTcpdumpSnapLength, 1});
    }
    for (std::string_view text = m_decoder.decode(bytes, false); !text.empty();) {
        const std::size_t end = text.find('\n');
        m_line += text.substr(0, std::min(end, kMaxTcpdumpLine - m_line.size()));
        if (end == std::string_view::npos) {
            break;
        }
        takeLine(trimmed(m_line));
        m_line.clear();
        text.remove_prefix(end + 1);
    }
    return m_output;
}

ByteView TcpdumpText::finish() {
    feed({});
    m_line += m_decoder.decode({}, true);
    takeLine(trimmed(m_line));
    m_line.clear();
    endPacket();
    if (const auto error = std::exchange(m_decoder, {}).error()) {
        m_diagnostics.push_back({Severity::Error, error->id, error->arguments, {}, {}});
    }
    return m_output;
}

std::string_view TcpdumpText::timeCaveat() const {
    if (!m_firstTimeNs) {
        return "it has no times";
    }
    if (m_firstTimeNs == 0) {
        return "its times are relative, and wrong if they are the deltas of -ttt";
    }
    return m_hasDates ? "" : "it has no dates, so times start on 1970-01-01";
}

void TcpdumpText::takeLine(std::string_view line) {
    ++m_lineNumber;
    if (line.empty()) {
        return;
    }
    if (!isTcpdumpRow(line)) {
        endPacket();
        takeSummary(line);
        return;
    }
    if (line.starts_with("0x0000:")) {
        endPacket();
    }
    m_firstRowNumber = m_rows.empty() ? m_lineNumber : m_firstRowNumber;
    if (m_rows.size() < kMaxTcpdumpRows) {
        m_rows.append(line).push_back('\n');
    }
}

void TcpdumpText::takeSummary(std::string_view line) {
    // The protocol's name is a word of its own: "ARP, Request", or with -e "ethertype ARP (0x0806)".
    m_isArp = line.starts_with("ARP, ") || line.find(" ARP, ") != std::string_view::npos ||
              line.find("ethertype ARP ") != std::string_view::npos;
    const auto time = readPrintedTime(line);
    if (!time) {
        return;
    }
    m_firstTimeNs = m_firstTimeNs.value_or(time->ns);
    m_hasDates = m_hasDates || time->hasDate;
    constexpr std::int64_t kMaxDayNs = 36'500 * kTcpdumpDayNs;
    if (!m_hasDates && m_dayNs < kMaxDayNs && m_dayNs + time->ns < m_timeNs - kTcpdumpDayNs / 2) {
        m_dayNs += kTcpdumpDayNs;
    }
    m_timeNs = time->ns + (time->hasDate ? 0 : m_dayNs);
}

void TcpdumpText::endPacket() {
    if (m_rows.empty()) {
        return;
    }
    Limits limits;
    limits.frame = kTcpdumpSnapLength;
    const auto readings = m_rows.starts_with("0x0000:") ? readOffsetDump(m_rows, limits) : NotationReadings();
    m_rows.clear();
    if (readings && !readings->empty() && !readings->front().bytes.empty()) {
        writePacket(readings->front().bytes);
        return;
    }
    const std::string reason = readings ? "its first row is missing or invalid" : readings.error().text();
    m_diagnostics.push_back({Severity::Error,
                             MessageId::Other,
                             {fmt::format("the packet at line {} was skipped: {}", m_firstRowNumber, reason)},
                             {},
                             {}});
}

void TcpdumpText::writePacket(ByteView bytes) {
    constexpr std::size_t kEthernetAddresses = 12;
    constexpr std::size_t kEthernetHeader = 14;
    bytes = bytes.subspan(linkHeaderSize(bytes));
    const std::size_t declared = m_isArp ? 0 : declaredIpSize(bytes);
    const std::uint16_t ipType = bytes[0] >> 4 == 4 ? kTextIpv4 : kTextIpv6;
    const std::uint16_t type = m_isArp ? kTextArp : declared == 0 ? kTextOtherType : ipType;
    appendPcapWords(m_output, {static_cast<std::uint64_t>(m_timeNs / kTcpdumpSecondNs),
                               static_cast<std::uint64_t>(m_timeNs % kTcpdumpSecondNs), kEthernetHeader + bytes.size(),
                               kEthernetHeader + std::max(declared, bytes.size())});
    m_output.insert(m_output.end(), kEthernetAddresses, 0);
    m_output.insert(m_output.end(), {static_cast<std::uint8_t>(type >> 8), static_cast<std::uint8_t>(type)});
    m_output.insert(m_output.end(), bytes.begin(), bytes.end());
}

}  // namespace brokerscope
