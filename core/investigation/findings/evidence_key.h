#pragma once

#include "core/groups/events/event_evidence.h"
#include "core/investigation/findings/finding.h"

// Detectors name an exchange by one number. Beside a live cluster, which is feed 0, files count their exchanges anew.
namespace brokerscope {

inline constexpr std::uint64_t kOfLaterFeed = std::uint64_t{1} << 61U;

inline std::uint64_t evidenceKey(std::uint32_t feed, ExchangeId id) {
    const bool isInPacket = id >= exchangeInPacket(0, 0);
    const std::uint64_t key = isInPacket ? exchangeNumber(id) : static_cast<std::uint64_t>(id);
    return feed > 0 && key != 0 ? key | kOfLaterFeed : key;
}

inline EventEvidence evidenceOfKey(std::uint64_t key) {
    return {EventSource::Exchange, (key & kOfLaterFeed) != 0 ? 1U : 0U, ExchangeId{key & ~kOfLaterFeed}, {}};
}

inline std::uint64_t citedKey(const Citation& citation) {
    return evidenceKey(citation.place.feed, citation.place.exchange);
}

}  // namespace brokerscope
