#pragma once

#include "core/investigation/findings/finding_tallies.h"

#include <initializer_list>

namespace brokerscope {

// A field of one partition in an exchange. It is kept for every partition, so its path is written only when it is
// cited.
struct PartitionField {
    enum class Kind : std::uint8_t {
        None,
        Fetched,
        FetchedOfGroup,
        Committed,
        FetchOffset,
        Records,
        StableOffset,
        Topics
    };

    Kind kind = Kind::None;
    // Positions in their arrays.
    std::uint16_t group = 0;
    std::uint16_t topic = 0;
    std::uint16_t partition = 0;

    std::string path() const;  // empty for None
};

// An exchange, as evidence.
struct SeenAt {
    std::int64_t timeMs = -1;  // -1: never
    std::uint64_t number = 0;
    PartitionField field = {};
};

Occurrence occurrenceOf(std::int64_t timeMs, std::initializer_list<SeenAt> evidence, std::string detail,
                        std::int64_t value = 0);

}  // namespace brokerscope
