#pragma once

#include "core/exchange/exchange.h"
#include "core/schema/schema_registry.h"

#include <map>
#include <string>

namespace brokerscope {

// Which offsets a ListOffsets asks for: a timestamp in ms since 1970, or one of these.
inline constexpr std::int64_t kLatestOffset = -1;
inline constexpr std::int64_t kEarliestOffset = -2;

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
