#pragma once

#include "core/value/node_ref.h"

#include <cstdint>
#include <optional>
#include <string_view>

namespace brokerscope {

// Why two values differ although nothing is wrong.
struct ExpectedDifference {
    enum class Kind : std::uint8_t { Size, Id, Time, Checksum, Address, Masked, Encoding };

    Kind kind = Kind::Size;
    std::string_view why;  // lives as long as the program
};

// For two unequal values of one field, of which one may be invalid. Expected are sizes and checksums that are right on
// both sides, and the values of resources/replay.json unless one of them stands for none.
std::optional<ExpectedDifference> expectedDifference(const NodeRef& left, const NodeRef& right);

// Whether the node is a size or a checksum that does not match the bytes that it covers.
bool isMismatch(const NodeRef& node);

// Whether the node is a record batch or a legacy message.
bool isBatchOrMessage(const NodeRef& node);
// Whether it is one whose contents were overwritten when it was recorded.
bool isMaskedBatch(const NodeRef& node);

}  // namespace brokerscope
