#include "core/groups/events/event_evidence.h"

#include <array>

namespace brokerscope {
namespace {

// No store counts so far, and no packet holds so many requests.
constexpr std::uint64_t kIsInPacket = std::uint64_t{1} << 63U;
constexpr std::uint32_t kPlaceBits = 20;
constexpr std::uint64_t kIsInOrder = std::uint64_t{1} << 62U;
constexpr std::uint32_t kPacketBits = 32;
constexpr std::uint64_t kPacketMask = (std::uint64_t{1} << kPacketBits) - 1;
constexpr std::uint64_t kSerialMask = (std::uint64_t{1} << 29U) - 1;  // bit 61 is left to the findings

}  // namespace

ExchangeId exchangeInPacket(std::uint64_t packet, std::uint32_t place) {
    return ExchangeId{kIsInPacket | ((packet << kPlaceBits) + place)};
}

ExchangeId exchangeInOrder(std::uint64_t serial, std::uint64_t packet) {
    return ExchangeId{kIsInOrder | (serial & kSerialMask) << kPacketBits | (packet & kPacketMask)};
}

std::uint64_t exchangeNumber(ExchangeId id) {
    const auto number = static_cast<std::uint64_t>(id);
    if ((number & (kIsInPacket | kIsInOrder)) == kIsInOrder) {
        return number & kPacketMask;
    }
    return (number & kIsInPacket) != 0 ? (number & ~kIsInPacket) >> kPlaceBits : number;
}

ExchangeId storedExchangeId(ExchangeId cited) {
    const auto number = static_cast<std::uint64_t>(cited);
    return (number & (kIsInPacket | kIsInOrder)) == kIsInOrder ? ExchangeId{(number >> kPacketBits) & kSerialMask}
                                                               : cited;
}

std::string_view eventSourceName(EventSource source) {
    static constexpr std::array<std::string_view, kEventSourceCount> kNames = {
        "offsets", "exchange", "describe", "metadata", "timeline", "brokerLog", "clientLog"};
    return kNames.at(static_cast<std::size_t>(source));
}

std::string_view certaintyName(Certainty certainty) {
    static constexpr std::array<std::string_view, 4> kNames = {"observed", "inferred", "blind", "thinned"};
    return kNames.at(static_cast<std::size_t>(certainty));
}

}  // namespace brokerscope
