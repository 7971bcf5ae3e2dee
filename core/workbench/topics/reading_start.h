#pragma once

#include "core/net/cluster/fetch_options.h"

#include <cstdint>
#include <optional>

namespace brokerscope {

// Each partition ends before an offset, or before its first record at or after a time.
struct ReadingEnd {
    enum class Kind : std::uint8_t { None, Offset, Timestamp };

    Kind kind = Kind::None;
    std::int64_t value = 0;  // an offset, or ms since 1970

    bool isSet() const { return kind != Kind::None; }
    std::optional<std::int64_t> offset() const { return kind == Kind::Offset ? std::optional(value) : std::nullopt; }
    // Only an offset can be compared with an offset, and a time with a time.
    bool isBefore(FetchFrom from, std::int64_t start) const {
        return isSet() && from == (kind == Kind::Offset ? FetchFrom::Offset : FetchFrom::Timestamp) && value < start;
    }
};

// Where the reading of a topic begins and ends.
struct ReadingStart {
    std::optional<std::int32_t> partition;  // nothing: all
    FetchFrom from = FetchFrom::Beginning;
    std::int64_t value = 0;  // an offset, or ms since 1970
    bool follow = false;     // go on with records that come
    ReadingEnd until = {};
    bool isLatest = false;                                   // only the latest record of each key
    std::map<std::int32_t, std::int64_t> startOffsets = {};  // of a cluster: as in FetchOptions

    bool isNarrowed() const { return until.isSet() || isLatest; }
};

}  // namespace brokerscope
