#pragma once

#include "core/exchange/exchange.h"
#include "core/storage/consumer_offsets/group_record.h"

#include <compare>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

namespace brokerscope {

// Where something about a group was learnt.
// Stored files depend on these numbers.
enum class EventSource : std::uint8_t {
    Offsets = 0,    // records of __consumer_offsets
    Exchange = 1,   // a member's own requests and their answers, seen on the wire
    Describe = 2,   // answers to list and describe requests
    Metadata = 3,   // answers about the cluster
    Timeline = 4,   // concluded from others
    BrokerLog = 5,  // a coordinator's text log
    ClientLog = 6   // a member's text log
};
inline constexpr std::size_t kEventSourceCount = 7;

std::string_view eventSourceName(EventSource source);  // "offsets", "brokerLog"

constexpr bool isTextLog(EventSource source) {
    return source == EventSource::BrokerLog || source == EventSource::ClientLog;
}

// A line of a text log, counted from 1. Its text stays in the file, because logs hold secrets.
struct LogPlace {
    std::string file;
    std::uint64_t number = 0;
    std::size_t hash = 0;  // of its text, to notice a file that was rotated meanwhile

    bool operator==(const LogPlace&) const = default;
    std::string toString() const { return file + ':' + std::to_string(number); }
};

// The id of an exchange of a capture: several may begin in one packet, and evidence must differ. Such ids ascend by
// packet and place; no store gives them.
ExchangeId exchangeInPacket(std::uint64_t packet, std::uint32_t place);
// The same for ids that ascend as a store's do: `serial` counts the exchanges as they finish.
ExchangeId exchangeInOrder(std::uint64_t serial, std::uint64_t packet);
// The id under which a store has the exchange that evidence cites: the serial of an exchangeInOrder(), else `cited`.
ExchangeId storedExchangeId(ExchangeId cited);
// What an exchange is called: the number of that packet, or the id itself.
std::uint64_t exchangeNumber(ExchangeId id);

// The raw thing that says it, as an id and not a pointer: it may be evicted meanwhile. Two events with equal evidence
// are the same event, so exchanges need ids: of captures exchangeInPacket(). Order: of one source, the order in which
// things were said.
struct EventEvidence {
    EventSource source = EventSource::Timeline;
    std::uint32_t feed = 0;  // which of several cluster connections, captures, recordings: ids count within one
    ExchangeId exchange = ExchangeId::None;     // of Exchange, Describe, Metadata
    RecordPlace record;                         // of Offsets: the first record of the operation
    std::uint32_t index = 0;                    // of the events that one exchange or operation gives
    std::shared_ptr<const LogPlace> line = {};  // of text logs, whose events differ by `index`

    auto operator<=>(const EventEvidence&) const = default;
};

// How sure a fact is.
// Stored files depend on these numbers.
enum class Certainty : std::uint8_t {
    Observed = 0,  // a source said it for that moment
    Inferred = 1,  // it follows from what was said before and after
    Blind = 2,     // nobody could say: drawn as unknown
    Thinned = 3    // it was known in more detail, which was given up for memory
};
std::string_view certaintyName(Certainty certainty);  // "observed", "inferred", "blind", "thinned"

}  // namespace brokerscope
