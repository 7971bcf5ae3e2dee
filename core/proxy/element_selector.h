#pragma once

#include "core/base/error.h"
#include "core/value/draft/value_draft.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// What the brackets of a set or remove action hold beside a position (docs/reference/languages.md has the grammar):
//   responses[topic:"orders"|topicId:"gGqr7cyrRnOjpE0IkRa2gg"].partitions[partitionIndex:1,records.baseOffset:3]
// Any thread.
struct ElementSelector {
    static constexpr std::string_view kAppend = "+";
    static constexpr std::string_view kBaseOffset = ".baseOffset";  // after the name of a records field

    struct Test {
        std::string field;
        std::string value;
        bool isOfBaseOffset = false;
    };

    std::string text;                      // between the brackets, as written
    std::vector<std::vector<Test>> terms;  // each must have a test that holds

    bool appends() const { return text == kAppend; }
    // Whether each term names a field of the elements. Null: they are not structures.
    bool fits(const StructSpec* structure) const;
    // A test of a field that the version lacks does not hold.
    bool matches(const DraftValue& element, int version) const;
};

struct SelectorPath {
    std::string plain;                       // for FilterPath: its brackets have only the positions
    std::vector<ElementSelector> selectors;  // one for each pair of brackets
};

// Errors: Other, with what was expected.
Result<SelectorPath> splitSelectors(std::string_view path);

// The offset of the first batch or message of a record set. Nothing: it has no whole one.
std::optional<std::int64_t> baseOffsetOf(ByteView records);

}  // namespace brokerscope
