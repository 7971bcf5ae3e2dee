#pragma once

#include <algorithm>
#include <cctype>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

// What a path means, for messages, payloads and their schemas alike.
namespace brokerscope {

// One step of a path: a field, or an element of the array that the steps before it name.
struct PathStep {
    static constexpr std::int64_t kAny = -1;

    std::string name;  // Kafka's JSON spelling; empty for an element
    std::int64_t element = kAny;
    bool isElement = false;

    bool accepts(std::int64_t index) const { return isElement && (element == kAny || element == index); }
    bool operator==(const PathStep&) const = default;
};

using PathSteps = std::span<const PathStep>;

// The steps that are left within a field. Nothing: the path does not lead there. "_" stands for any punctuation in a
// name, and "[]" for any name, as it does for the values of a map.
inline std::optional<PathSteps> stepsInField(PathSteps steps, std::string_view name) {
    const auto isWrittenAs = [](char own, char written) {
        return own == written || (written == '_' && std::ispunct(static_cast<unsigned char>(own)) != 0);
    };
    if (steps.empty()) {
        return std::nullopt;
    }
    const PathStep& step = steps.front();
    const bool isAnyName = step.isElement && step.element == PathStep::kAny;
    if (isAnyName || (!step.isElement && std::ranges::equal(name, step.name, isWrittenAs))) {
        return steps.subspan(1);
    }
    return std::nullopt;
}

// The same within an element. An array without an index stands for its elements.
inline std::optional<PathSteps> stepsInElement(PathSteps steps, std::int64_t index) {
    if (!steps.empty() && !steps.front().isElement) {
        return steps;
    }
    if (!steps.empty() && steps.front().accepts(index)) {
        return steps.subspan(1);
    }
    return std::nullopt;
}

// Calls `visit` with each node at the steps below `node`, until it returns true, and returns whether it did. A Node has
//
//   bool isArray() const
//   bool isOpaque() const       what is below it is not known, so it stands for every path that leads into it
//   bool anyChild(take) const   calls take(name, child) until that returns true. An opaque child without a name
//                               stands for all that were not read
template <class Node, class Visit>
bool visitPathBelow(const Node& node, PathSteps steps, const Visit& visit) {
    if (steps.empty() || node.isOpaque()) {
        return visit(node);
    }
    if (!node.isArray()) {
        return node.anyChild([&](std::string_view name, const Node& child) -> bool {
            const auto rest = stepsInField(steps, name);
            if (!rest && name.empty() && child.isOpaque()) {
                return visit(child);
            }
            return rest && visitPathBelow(child, *rest, visit);
        });
    }
    bool hasEnough = false;
    std::int64_t index = 0;
    node.anyChild([&](std::string_view /*name*/, const Node& child) -> bool {
        const auto rest = stepsInElement(steps, index);
        hasEnough = (rest || child.isOpaque()) && visitPathBelow(child, rest.value_or(steps), visit);
        return hasEnough || steps.front().element == index++;
    });
    return hasEnough;
}

}  // namespace brokerscope
