#pragma once

#include <cstdint>
#include <functional>
#include <string_view>
#include <variant>

namespace brokerscope {

// In the order of Kleene's logic: "and" gives the lowest of its parts, and "or" the highest.
enum class FilterOutcome : std::uint8_t { Miss, Unknown, Match };

// One value that a field source hands out; texts are borrowed for the call.
struct FilterValue {
    using Structure = std::monostate;  // equals nothing; what is in it follows
    struct Array {};                   // stands for its elements, which follow
    struct Decimal {                   // any number, as it is written
        std::string_view text;
    };
    struct Unreadable {  // in the place of values that may be there
        std::string_view reason;
    };
    struct NoValue {                   // the record has fields, and none at the path
        std::string_view schemaError;  // why the schema cannot have the path; empty: it can
    };

    std::variant<Structure, std::nullptr_t, bool, std::int64_t, double, std::string_view, Array, Decimal, Unreadable,
                 NoValue>
        value;
    std::string_view label;  // what a number or text is called: NOT_COORDINATOR, read_committed; empty: nothing
    // It is a field's, not a column's. So a text may hold a number or a time, and a number has no known unit.
    bool isOfField = false;
    bool isInside = false;  // a name or value within the structure that was asked for: only "~" looks at it

    // Whether it is a value of the field itself, which a cell would show.
    bool isLeaf() const {
        return !isInside && !std::holds_alternative<Structure>(value) && !std::holds_alternative<Array>(value) &&
               !std::holds_alternative<Unreadable>(value) && !std::holds_alternative<NoValue>(value);
    }
};

// Gets the values of a field one by one; true: enough.
using FieldVisitor = std::function<bool(const FilterValue&)>;

// Hands out what a node of visitPathBelow() stands for, and returns whether that was enough. The Node also has
// `bool visitValue(const FieldVisitor&) const`, for itself alone.
template <class Node>
bool visitNodeValues(const Node& node, const FieldVisitor& visit) {
    const auto visitInside = [&visit](FilterValue value) {
        value.isInside = true;
        return visit(value);
    };
    return node.visitValue(visit) || node.anyChild([&](std::string_view name, const Node& child) -> bool {
        if (node.isArray()) {
            return visitNodeValues(child, visit);
        }
        return visitInside({name, {}}) || visitNodeValues(child, visitInside);
    });
}

}  // namespace brokerscope
