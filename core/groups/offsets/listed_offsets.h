#pragma once

#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"

#include <map>
#include <string>

namespace brokerscope {

// Which offsets a ListOffsets asks for: a timestamp in ms since 1970, or one of these.
inline constexpr std::int64_t kLatestOffset = -1;
inline constexpr std::int64_t kEarliestOffset = -2;
inline constexpr std::int64_t kEarliestLocalOffset = -4;  // earlier records are only in remote storage (KIP-405)

// On a tiered topic, each look-up by time is a task of the broker's remote reader, which all consumers share. Its queue
// holds 100 by default, and a look-up that does not fit gets UNKNOWN_SERVER_ERROR. A broker handles one request of a
// connection at a time, so it is enough to limit each request.
inline constexpr std::size_t kMaxLookupsByTime = 32;
inline constexpr std::int16_t kRejectedLookupCode = -1;

struct ListedOffset {
    std::int16_t errorCode = 0;
    std::int64_t offset = -1;  // -1: no record is that late
};

// The answer to a ListOffsets (one that decodes, as failureOf says), by topic and partition. Version 0 knows no
// timestamps but those of segments: the offset is that of the last segment that begins before the time.
std::map<std::string, std::map<std::int32_t, ListedOffset>> listedOffsets(const SchemaRegistry& registry,
                                                                          const Exchange& exchange,
                                                                          const SchemaChoice& choice,
                                                                          const Limits& limits);
// The same of one topic.
std::map<std::int32_t, ListedOffset> listedOffsets(const SchemaRegistry& registry, const Exchange& exchange,
                                                   const SchemaChoice& choice, const Limits& limits,
                                                   const std::string& topic);

}  // namespace brokerscope
