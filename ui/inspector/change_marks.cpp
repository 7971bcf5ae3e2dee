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

}  // namespace brokerscope
