#include "core/schema/definitions/version_range.h"

#include "core/base/strings/parse_integer.h"

#include <algorithm>

namespace brokerscope {

std::optional<VersionRange> VersionRange::parse(std::string_view text) {
    if (text == "none") {
        return none();
    }
    const std::size_t dash = text.find('-');
    const bool open = !text.empty() && text.back() == '+';
    const auto first = parseDigits<std::int16_t>(open ? text.substr(0, text.size() - 1) : text.substr(0, dash));
    const auto last = open                ? std::optional(kOpenEnd)
                      : dash == text.npos ? first
                                          : parseDigits<std::int16_t>(text.substr(dash + 1));
    if (!first || !last || *first > *last) {
        return std::nullopt;
    }
    return VersionRange{*first, *last};
}

VersionRange VersionRange::intersect(const VersionRange& other) const {
    const VersionRange both{std::max(min, other.min), std::min(max, other.max)};
    return both.isEmpty() ? none() : both;
}

VersionRange VersionRange::hull(const VersionRange& other) const {
    if (isEmpty() || other.isEmpty()) {
        return isEmpty() ? other : *this;
    }
    return {std::min(min, other.min), std::max(max, other.max)};
}

bool VersionRange::isWithin(const VersionRange& other) const {
    return isEmpty() || (min >= other.min && max <= other.max);
}

std::string VersionRange::toString() const {
    if (isEmpty()) {
        return "none";
    }
    if (max == kOpenEnd) {
        return std::to_string(min) + "+";
    }
    return min == max ? std::to_string(min) : std::to_string(min) + "-" + std::to_string(max);
}

}  // namespace brokerscope
