#include "core/exchange/summary/info_values.h"

#include "core/base/saturated.h"
#include "core/base/strings/parse_integer.h"
#include "core/exchange/summary/message_entities.h"
#include "core/exchange/summary/node_cursor.h"
#include "core/value/overlay_values.h"

#include <algorithm>
#include <bit>
#include <fmt/format.h>

namespace brokerscope {

std::string infoText(const NodeRef& node) {
    if (node.kind() == NodeKind::String) {
        return isHidden(node) ? std::string() : node.text();
    }
    if (node.kind() != NodeKind::Scalar) {
        return {};
    }
    if (node.field() != nullptr && node.field()->type == FieldType::Float64) {
        return fmt::format("{}", std::bit_cast<double>(node.node().integer));
    }
    return std::to_string(node.node().integer);
}

void InfoValues::add(const NodeCursor& value) {
    isFound = true;
    const NodeKind kind = value.kind();
    if (kind == NodeKind::Bytes && value.content().empty()) {
        return;
    }
    count += kind == NodeKind::Records ? static_cast<std::size_t>(recordSetExtent(value.content()).records) : 1;
    if (first.size() < kMaxInfoItems) {
        first.push_back(value.ref());
    }
    if (kind == NodeKind::Scalar) {
        const std::int64_t number = value.node().integer;
        min = std::min(min, number);
        max = std::max(max, number);
        sum = saturatedSum(sum, number);
    }
}

std::vector<std::string> InfoValues::texts(std::string (*text)(const NodeRef&)) const {
    std::vector<std::string> all;
    std::ranges::transform(first, std::back_inserter(all), text);
    return all;
}

bool InfoValues::holds(char relation, std::string_view literal) const {
    if (relation == '>' || relation == '<') {
        const auto limit = leadingInteger<std::int64_t>(literal).value_or(0);
        return relation == '>' ? max > limit : min < limit;
    }
    const bool isEqual = literal.empty() ? count == 0 : first.size() == 1 && infoText(first.front()) == literal;
    return isEqual == (relation == '=');
}

bool InfoValues::holds(char relation, const InfoValues& other) const {
    if (relation == '>' || relation == '<') {
        return other.hasNumbers() && (relation == '>' ? max > other.max : min < other.min);
    }
    return (!first.empty() && texts() == other.texts()) == (relation == '=');
}

}  // namespace brokerscope
