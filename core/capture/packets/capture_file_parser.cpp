#include "core/capture/packets/capture_file_parser.h"

#include "core/base/hex.h"
#include "core/base/strings/text_scan.h"
#include "core/capture/packets/endian_reader.h"
#include "core/capture/packets/ip_address.h"

#include <algorithm>
#include <array>
#include <limits>

namespace brokerscope {

namespace {

constexpr std::size_t kPcapHeader = 24;
constexpr std::size_t kRecordHeader = 16;
constexpr std::uint32_t kMicroseconds = 0xa1b2c3d4;
constexpr std::uint32_t kNanoseconds = 0xa1b23c4d;
// The upper bits of a pcap link type tell the length of frame check sequences.
constexpr std::uint32_t kLinkTypeBits = 0x03ffffff;
// Once that much is behind, the buffer is moved up.
constexpr std::size_t kCompactAt = 1048576;

constexpr std::size_t kLeastBlock = 12;
constexpr std::size_t kBlockHead = 8;
constexpr std::uint32_t kByteOrderMagic = 0x1a2b3c4d;
enum BlockType : std::uint32_t {
    kInterface = 1,
    kOldPacket = 2,
    kSimplePacket = 3,
    kNameResolution = 4,
    kStatistics = 5,
    kEnhancedPacket = 6,
    kDecryptionSecrets = 10,
    kSection = 0x0a0d0d0a
};
enum OptionCode : std::uint16_t { kEndOfOptions = 0, kInterfaceName = 2, kTimeResolution = 9, kTimeOffset = 14 };
enum NameRecord : std::uint16_t { kEndOfNames = 0, kIpv4Name = 1, kIpv6Name = 2 };

// Bytes of the shortest block of each type, by which blocks are known where one before is broken.
constexpr std::array kLeastSizes{std::pair(kInterface, 20U),         std::pair(kOldPacket, 32U),
                                 std::pair(kSimplePacket, 16U),      std::pair(kNameResolution, 16U),
                                 std::pair(kStatistics, 24U),        std::pair(kEnhancedPacket, 32U),
                                 std::pair(kDecryptionSecrets, 20U), std::pair(kSection, 28U)};
constexpr std::uint32_t kUndescribedLink = UINT32_MAX;
constexpr std::uint64_t kMostDamages = 1000;  // that are told
constexpr std::size_t kMostFaults = 100;      // reasons that are told of blocks

constexpr std::uint64_t kNsPerSecond = 1'000'000'000;
constexpr int kMostDecimals = 19;
constexpr int kMostBits = 63;
constexpr int kExactBits = 30;

std::size_t padded(std::size_t size) {
    return (size + 3) / 4 * 4;
}

// ns of a part of a second.
std::uint64_t partNs(std::uint64_t part, std::uint64_t ticksPerSecond) {
    if (ticksPerSecond <= kNsPerSecond && kNsPerSecond % ticksPerSecond == 0) {
        return part * (kNsPerSecond / ticksPerSecond);
    }
    if (ticksPerSecond % kNsPerSecond == 0) {
        return part / (ticksPerSecond / kNsPerSecond);
    }
    // Powers of two; the lowest bits of a very fine clock are below a nanosecond.
    while (ticksPerSecond > std::uint64_t{1} << kExactBits) {
        part >>= 1;
        ticksPerSecond >>= 1;
    }
    return part * kNsPerSecond / ticksPerSecond;
}

// if_tsresol: 10^-n, or 2^-n with the highest bit set. 0: no clock is that fine.
std::uint64_t ticksOf(std::uint8_t resolution) {
    const int exponent = resolution & 0x7f;
    if ((resolution & 0x80) != 0) {
        return exponent <= kMostBits ? std::uint64_t{1} << exponent : 0;
    }
    if (exponent > kMostDecimals) {
        return 0;
    }
    std::uint64_t ticks = 1;
    for (int i = 0; i < exponent; ++i) {
        ticks *= 10;
    }
    return ticks;
}

// Visits options until the end, or until one is cut off: code:u16 length:u16 value (padded to 4).
template <typename Visit>
void visitOptions(ByteView options, bool isBig, const Visit& visit) {
    while (options.size() >= 4) {
        const EndianReader head(options, isBig);
        const std::size_t length = head.u16(2);
        if (head.u16(0) == 0 || length > options.size() - 4) {
            return;
        }
        visit(head.u16(0), options.subspan(4, length));
        options = options.subspan(std::min(options.size(), 4 + padded(length)));
    }
}

}  // namespace

std::int64_t captureTimeNs(const CaptureInterface& interface, std::uint64_t ticks) {
    constexpr auto kMost = static_cast<std::int64_t>(std::numeric_limits<std::int64_t>::max() / kNsPerSecond) - 1;
    const std::uint64_t whole = std::min<std::uint64_t>(ticks / interface.ticksPerSecond, kMost);
    const std::int64_t offset = std::clamp(interface.offsetSeconds, -kMost, kMost);
    const std::int64_t seconds = std::clamp(static_cast<std::int64_t>(whole) + offset, -kMost, kMost);
    const std::uint64_t part = partNs(ticks % interface.ticksPerSecond, interface.ticksPerSecond);
    return seconds * static_cast<std::int64_t>(kNsPerSecond) + static_cast<std::int64_t>(part);
}

void CaptureFileParser::feed(ByteView bytes) {
    if (m_error || bytes.empty()) {
        return;
    }
    if (m_at >= m_buffer.size() - m_at || m_at > kCompactAt) {
        m_buffer.erase(m_buffer.begin(), m_buffer.begin() + static_cast<std::ptrdiff_t>(m_at));
        m_at = 0;
    }
    m_buffer.insert(m_buffer.end(), bytes.begin(), bytes.end());
}

void CaptureFileParser::advance(std::size_t bytes) {
    m_at += bytes;
    m_position += bytes;
}

std::nullopt_t CaptureFileParser::stop(MessageId id, std::vector<std::string> arguments) {
    m_error = Error{id, std::move(arguments), ByteSpan{BufferId::Main, m_position, 0}, {}};
    return std::nullopt;
}

std::nullopt_t CaptureFileParser::unreadable(std::string reason) {
    return stop(MessageId::CaptureUnreadable, {std::to_string(m_position), std::move(reason)});
}

// Where the next block begins is not known.
void CaptureFileParser::damaged(std::string reason, bool isCut) {
    m_damage = Damage{m_position, std::move(reason), isCut};
    advance(1);
}

// The present block has a fault; the next one is behind it.
std::nullopt_t CaptureFileParser::meaningless(std::string reason) {
    m_fault = std::move(reason);
    return std::nullopt;
}

std::nullopt_t CaptureFileParser::unreadablePacket(std::string reason) {
    ++m_packets;
    ++m_unreadablePackets;
    return meaningless(std::move(reason));
}

void CaptureFileParser::sayFault(std::uint64_t size) {
    const std::string fault = std::exchange(m_fault, {});
    if (!fault.empty() && m_saidFaults.size() < kMostFaults && m_saidFaults.insert(fault).second) {
        sayDamage(m_position, size, fault);
    }
}

void CaptureFileParser::sayDamage(std::uint64_t position, std::uint64_t size, const std::string& reason) {
    if (++m_damages > kMostDamages) {
        if (m_damages == kMostDamages + 1) {
            remark(MessageId::Other, {"further corruption is not reported"});
        }
        return;
    }
    m_diagnostics.push_back({Severity::Error,
                             MessageId::CaptureDamaged,
                             {std::to_string(size), std::to_string(position), reason},
                             {BufferId::Main, position, size},
                             {}});
}

void CaptureFileParser::remark(MessageId id, std::vector<std::string> arguments) {
    m_diagnostics.push_back({Severity::Warning, id, std::move(arguments), {BufferId::Main, m_position, 0}, {}});
}

std::vector<Diagnostic> CaptureFileParser::takeDiagnostics() {
    return std::exchange(m_diagnostics, {});
}

// True once the format is known.
bool CaptureFileParser::recognize() {
    const ByteView bytes = rest();
    if (bytes.size() < 4) {
        return false;
    }
    for (const bool isBig : {false, true}) {
        const std::uint32_t magic = EndianReader(bytes, isBig).u32(0);
        if (magic == kSection) {
            m_format = Format::Pcapng;
            return true;
        }
        if (magic != kMicroseconds && magic != kNanoseconds) {
            continue;
        }
        if (bytes.size() < kPcapHeader) {
            return false;
        }
        m_isBig = isBig;
        const EndianReader header(bytes, isBig);
        CaptureInterface interface;
        interface.snapLength = header.u32(16);
        interface.linkType = header.u32(20) & kLinkTypeBits;
        interface.ticksPerSecond = magic == kNanoseconds ? kNsPerSecond : interface.ticksPerSecond;
        m_interfaces.push_back(interface);
        m_format = Format::Pcap;
        advance(kPcapHeader);
        return true;
    }
    const ByteView first = bytes.first(std::min<std::size_t>(bytes.size(), 16));
    if (isPlainText(first)) {
        stop(MessageId::TextNotKnown, {});
        return false;
    }
    stop(MessageId::CaptureNotKnown, {toHex(first)});
    return false;
}

std::optional<CapturedPacket> CaptureFileParser::next() {
    if (m_error || (m_format == Format::Unknown && !recognize())) {
        return std::nullopt;
    }
    return m_format == Format::Pcap ? nextRecord() : nextBlock();
}

std::optional<Diagnostic> CaptureFileParser::finish() {
    const std::uint64_t begin = m_damage ? m_damage->position : m_position;
    const std::uint64_t left = m_position + rest().size() - begin;
    if (m_error || (left == 0 && m_format != Format::Unknown)) {
        return std::nullopt;
    }
    const ByteSpan span{BufferId::Main, begin, left};
    if (m_damage && !m_damage->isCut) {
        return Diagnostic{
            Severity::Error, MessageId::CaptureUnreadable, {std::to_string(begin), m_damage->reason}, span, {}};
    }
    return Diagnostic{Severity::Warning, MessageId::CaptureTruncated, {std::to_string(left)}, span, {}};
}

void CaptureFileParser::nextFile() {
    m_format = Format::Unknown;
    m_buffer.clear();
    m_at = 0;
    m_position = 0;
    m_isWhole = false;
    m_damage.reset();
    m_interfaces.clear();
}

std::optional<CapturedPacket> CaptureFileParser::nextRecord() {
    const ByteView bytes = rest();
    if (bytes.size() < kRecordHeader) {
        return std::nullopt;
    }
    const EndianReader header(bytes, m_isBig);
    const std::uint32_t captured = header.u32(8);
    if (captured > m_limits.block) {
        return unreadable("a packet of " + std::to_string(captured) + " bytes exceeds the limit of " +
                          std::to_string(m_limits.block));
    }
    if (bytes.size() < kRecordHeader + captured) {
        return std::nullopt;
    }
    const CaptureInterface& interface = m_interfaces.front();
    // Seconds and their fraction, whatever the fraction's size.
    const std::uint64_t ticks = std::uint64_t{header.u32(0)} * interface.ticksPerSecond + header.u32(4);
    auto found = packet(0, ticks, bytes.subspan(kRecordHeader), captured, header.u32(12));
    advance(kRecordHeader + captured);
    return found;
}

std::optional<CapturedPacket> CaptureFileParser::nextBlock() {
    for (;;) {
        if (m_damage && !findBlock()) {
            return std::nullopt;
        }
        const ByteView bytes = rest();
        if (bytes.size() < kLeastBlock || m_error) {
            return std::nullopt;
        }
        if (EndianReader(bytes, m_isBig).u32(0) == kSection && !beginSection()) {
            continue;
        }
        const EndianReader head(bytes, m_isBig);
        const std::uint32_t size = head.u32(4);
        if (size < kLeastBlock || size % 4 != 0) {
            damaged("invalid block length of " + std::to_string(size) + " bytes");
        } else if (size > m_limits.block) {
            damaged("a block of " + std::to_string(size) + " bytes exceeds the limit of " +
                    std::to_string(m_limits.block));
        } else if (bytes.size() < size && !m_isWhole) {
            return std::nullopt;
        } else if (bytes.size() < size) {
            damaged("a block of " + std::to_string(size) + " bytes is truncated", true);
        } else if (head.u32(size - 4) != size) {
            damaged("a block of " + std::to_string(size) + " bytes has the trailing length " +
                    std::to_string(head.u32(size - 4)));
        } else {
            auto found = readBlock(head.u32(0), bytes.subspan(kBlockHead, size - kLeastBlock));
            sayFault(size);
            advance(size);
            if (found) {
                return found;
            }
        }
    }
}

// True once a block begins here. What is passed over stays so: each byte is looked at once.
bool CaptureFileParser::findBlock() {
    while (rest().size() >= kLeastBlock) {
        const auto found = isBlock(rest());
        if (!found) {
            return false;
        }
        if (*found) {
            sayDamage(m_damage->position, m_position - m_damage->position, m_damage->reason);
            m_damage.reset();
            return true;
        }
        advance(1);
    }
    return false;
}

// Nothing: more bytes will tell.
std::optional<bool> CaptureFileParser::isBlock(ByteView bytes) const {
    EndianReader head(bytes, m_isBig);
    const std::uint32_t type = head.u32(0);
    const auto least =
        std::find_if(kLeastSizes.begin(), kLeastSizes.end(), [type](const auto& known) { return known.first == type; });
    if (least == kLeastSizes.end()) {
        return false;
    }
    if (type == kSection) {
        head = EndianReader(bytes, EndianReader(bytes, true).u32(8) == kByteOrderMagic);
        if (head.u32(8) != kByteOrderMagic) {
            return false;
        }
    }
    const std::uint32_t size = head.u32(4);
    if (size < least->second || size % 4 != 0 || size > m_limits.block) {
        return false;
    }
    if (bytes.size() < size) {
        return m_isWhole ? std::optional(false) : std::nullopt;
    }
    return head.u32(size - 4) == size;
}

// A section has its own byte order and interfaces.
bool CaptureFileParser::beginSection() {
    const ByteView bytes = rest();
    const std::uint32_t magic = EndianReader(bytes, true).u32(8);
    const bool isLittle = EndianReader(bytes, false).u32(8) == kByteOrderMagic;
    if (magic != kByteOrderMagic && !isLittle) {
        const char* const reason = "a section has no byte-order magic";
        // Without a first one it is no capture.
        if (m_position == 0) {
            unreadable(reason);
        } else {
            damaged(reason);
        }
        return false;
    }
    m_isBig = !isLittle;
    m_interfaces.clear();
    return true;
}

std::optional<CapturedPacket> CaptureFileParser::readBlock(std::uint32_t type, ByteView body) {
    switch (type) {
        case kInterface:
            readInterface(body);
            break;
        case kEnhancedPacket:
            return readEnhancedPacket(body);
        case kOldPacket:
            return readOldPacket(body);
        case kSimplePacket:
            return readSimplePacket(body);
        case kNameResolution:
            readNames(body);
            break;
        case kDecryptionSecrets:
            readSecrets(body);
            break;
        default:
            break;
    }
    return std::nullopt;
}

void CaptureFileParser::readInterface(ByteView body) {
    constexpr std::size_t kHead = 8;
    // Its number is taken all the same.
    if (body.size() < kHead) {
        meaningless("an interface block is too short");
        if (mayKeep(sizeof(CaptureInterface))) {
            m_interfaces.push_back({{}, kUndescribedLink});
        }
        return;
    }
    const EndianReader head(body, m_isBig);
    CaptureInterface interface;
    interface.linkType = head.u16(0);
    interface.snapLength = head.u32(4);
    visitOptions(body.subspan(kHead), m_isBig,
                 [&](std::uint16_t code, ByteView value) { readInterfaceOption(interface, code, value); });
    // Packets of one that is not kept are of an interface that is not described.
    if (mayKeep(sizeof(CaptureInterface) + interface.name.size())) {
        m_interfaces.push_back(std::move(interface));
    }
}

void CaptureFileParser::readInterfaceOption(CaptureInterface& interface, std::uint16_t code, ByteView value) {
    if (code == kInterfaceName) {
        interface.name = asText(value);
    } else if (code == kTimeResolution && !value.empty()) {
        const std::uint64_t ticks = ticksOf(value[0]);
        if (ticks == 0) {
            remark(MessageId::Other, {"interface timestamp resolution " + std::to_string(value[0]) +
                                      " is invalid; assuming microseconds"});
        }
        interface.ticksPerSecond = ticks == 0 ? interface.ticksPerSecond : ticks;
    } else if (code == kTimeOffset && value.size() >= 8) {
        interface.offsetSeconds = static_cast<std::int64_t>(EndianReader(value, m_isBig).u64(0));
    }
}

std::optional<CapturedPacket> CaptureFileParser::readEnhancedPacket(ByteView body) {
    constexpr std::size_t kHead = 20;
    if (body.size() < kHead) {
        return unreadablePacket("a packet block is too short");
    }
    const EndianReader head(body, m_isBig);
    const std::uint64_t ticks = std::uint64_t{head.u32(4)} << 32 | head.u32(8);
    return packet(head.u32(0), ticks, body.subspan(kHead), head.u32(12), head.u32(16));
}

std::optional<CapturedPacket> CaptureFileParser::readOldPacket(ByteView body) {
    constexpr std::size_t kHead = 20;
    if (body.size() < kHead) {
        return unreadablePacket("a packet block is too short");
    }
    const EndianReader head(body, m_isBig);
    const std::uint64_t ticks = std::uint64_t{head.u32(4)} << 32 | head.u32(8);
    return packet(head.u16(0), ticks, body.subspan(kHead), head.u32(12), head.u32(16));
}

std::optional<CapturedPacket> CaptureFileParser::readSimplePacket(ByteView body) {
    if (body.size() < 4) {
        return unreadablePacket("a packet block is too short");
    }
    const std::uint64_t original = EndianReader(body, m_isBig).u32(0);
    const std::uint64_t snap = m_interfaces.empty() ? 0 : m_interfaces.front().snapLength;
    const std::uint64_t whole = snap == 0 ? original : std::min(original, snap);
    auto found = packet(0, 0, body.subspan(4), std::min<std::uint64_t>(whole, body.size() - 4), original);
    if (found) {
        found->timeNs = 0;
    }
    return found;
}

std::optional<CapturedPacket> CaptureFileParser::packet(std::uint32_t interface, std::uint64_t ticks, ByteView body,
                                                        std::uint64_t captured, std::uint64_t original) {
    if (interface >= m_interfaces.size()) {
        return unreadablePacket("a packet refers to interface " + std::to_string(interface) + ", which is not defined");
    }
    if (captured > body.size()) {
        return unreadablePacket("a packet is longer than its block");
    }
    const CaptureInterface& from = m_interfaces[interface];
    return CapturedPacket{++m_packets,
                          interface,
                          from.linkType,
                          captureTimeNs(from, ticks),
                          std::max(original, captured),
                          body.first(static_cast<std::size_t>(captured))};
}

bool CaptureFileParser::mayKeep(std::uint64_t bytes) {
    if (m_kept + bytes > m_limits.keptBlocks) {
        if (!std::exchange(m_saidTooMuch, true)) {
            remark(MessageId::Other, {"interface, name and secrets blocks beyond " +
                                      std::to_string(m_limits.keptBlocks) + " bytes are dropped"});
        }
        return false;
    }
    m_kept += bytes;
    return true;
}

// record = type:u16 length:u16 address *(name NUL) (padded to 4)
void CaptureFileParser::readNames(ByteView body) {
    if (!mayKeep(body.size())) {
        return;
    }
    visitOptions(body, m_isBig, [this](std::uint16_t type, ByteView value) {
        const std::size_t size = type == kIpv4Name ? 4 : type == kIpv6Name ? 16 : 0;
        if (size == 0 || value.size() <= size) {
            return;
        }
        std::vector<std::string>& names = m_names[IpAddress::fromBytes(value.first(size)).toString()];
        std::string_view text = asText(value.subspan(size));
        while (!text.empty()) {
            const std::size_t length = std::min(text.find('\0'), text.size());
            if (length > 0) {
                names.emplace_back(text.substr(0, length));
            }
            text.remove_prefix(std::min(length + 1, text.size()));
        }
    });
}

void CaptureFileParser::readSecrets(ByteView body) {
    constexpr std::size_t kHead = 8;
    if (body.size() < kHead || !mayKeep(body.size())) {
        return;
    }
    const EndianReader head(body, m_isBig);
    const std::size_t length = std::min<std::size_t>(head.u32(4), body.size() - kHead);
    const ByteView bytes = body.subspan(kHead, length);
    m_secrets.push_back({head.u32(0), ByteBuffer(bytes.begin(), bytes.end())});
}

}  // namespace brokerscope
