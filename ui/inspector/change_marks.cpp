#include "ui/inspector/change_marks.h"

#include "core/exchange/comparison/message_comparison.h"

#include <algorithm>

namespace brokerscope {

std::vector<ByteSpan> changedBytes(const std::shared_ptr<const ValueTree>& before,
                                   const std::shared_ptr<const ValueTree>& after, const CancelToken& cancel) {
    DocumentPart left;
    DocumentPart right;
    left.tree = before;
    right.tree = after;
    const MessageComparison comparison = compareMessages({.message = &left}, {.message = &right}, {.cancel = cancel});
    std::vector<ByteSpan> spans;
    for (const ComparedField& field : comparison.fields) {
        if (field.verdict != ComparedField::Verdict::Equal && field.sides[1].bytes.length > 0) {
            spans.push_back(field.sides[1].bytes);
        }
    }
    std::ranges::sort(spans, {}, &ByteSpan::offset);
    std::vector<ByteSpan> joined;
    for (const ByteSpan& span : spans) {
        if (!joined.empty() && span.offset <= joined.back().end()) {
            joined.back().length = std::max(joined.back().end(), span.end()) - joined.back().offset;
        } else {
            joined.push_back(span);
        }
    }
    return joined;
}

std::vector<ByteSpan> editedBytes(ByteView before, ByteView after) {
    const std::size_t common = std::min(before.size(), after.size());
    const auto differsFromStart = [&](std::size_t at) { return before[at] != after[at]; };
    const auto differsFromEnd = [&](std::size_t at) { return before.last(common)[at] != after.last(common)[at]; };
    // The size changed at the place that leaves the fewest differences; of equal ones, the last.
    std::size_t split = 0;
    std::int64_t cost = 0;
    std::int64_t lowestCost = 0;
    for (std::size_t at = 0; at < common; ++at) {
        cost += int{differsFromStart(at)} - int{differsFromEnd(at)};
        if (cost <= lowestCost) {
            lowestCost = cost;
            split = at + 1;
        }
    }
    const std::size_t inserted = after.size() - common;
    std::vector<ByteSpan> spans;
    for (std::size_t at = 0; at < after.size(); ++at) {
        const bool isEdited =
            at < split ? differsFromStart(at) : at < split + inserted || differsFromEnd(at - inserted);
        if (isEdited && !spans.empty() && spans.back().end() == at) {
            ++spans.back().length;
        } else if (isEdited) {
            spans.push_back({BufferId::Main, at, 1});
        }
    }
    return spans;
}

}  // namespace brokerscope
