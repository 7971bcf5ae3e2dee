#pragma once

#include "core/proxy/fault_rule.h"

namespace brokerscope {

// The actions set and remove of a fault rule.
struct PathEdit {
    FilterPath path;
    // JSON texts for the value, of which the first that fits the field is used. None: the elements are removed.
    std::vector<std::string> values;
    std::vector<ElementSelector> selectors = {};  // for the first element steps of the path
};

// The readings of a value that is not JSON, or not of the field's type: 5s, NOT_COORDINATOR, orders.
std::vector<std::string> jsonOfLiteral(const FilterLiteral& literal);
// The index after an array's last element appends one, as [+] does. Errors: Other, with the reason why nothing was
// changed.
Result<FrameBytes> applyPathEdit(const ValueTree& frame, const PathEdit& edit);
// Why it fits no API's request or response; nothing: it fits one.
std::optional<std::string> whyInvalidEdit(const SchemaRegistry& registry, const PathEdit& edit);

PathEdit pathEditOf(const FaultRule& action);

}  // namespace brokerscope
