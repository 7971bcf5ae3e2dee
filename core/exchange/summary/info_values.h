#pragma once

#include "core/value/node_ref.h"

#include <limits>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

class NodeCursor;

inline constexpr std::size_t kMaxInfoItems = 3;
inline constexpr std::string_view kInfoRelations = "=!<>";

// Empty for a secret, and for what is neither a number nor a string.
std::string infoText(const NodeRef& node);

// The values at one path of an `info` template.
struct InfoValues {
    void add(const NodeCursor& value);
    std::vector<std::string> texts(std::string (*text)(const NodeRef&) = infoText) const;
    // `relation` is one of kInfoRelations. An empty `literal` stands for no values.
    bool holds(char relation, std::string_view literal) const;
    bool holds(char relation, const InfoValues& other) const;
    bool hasNumbers() const { return min <= max; }

    std::vector<NodeRef> first;  // up to kMaxInfoItems
    std::size_t count = 0;
    std::int64_t min = std::numeric_limits<std::int64_t>::max();
    std::int64_t max = std::numeric_limits<std::int64_t>::min();
    std::int64_t sum = 0;
    bool isFound = false;
};

}  // namespace brokerscope
