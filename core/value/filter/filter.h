#pragma once

#include "core/value/filter/field_source.h"
#include "core/value/filter/filter_literal.h"
#include "core/value/filter/filter_vocabulary.h"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// One test of a filter: a column or a path, compared with a value, or asked whether it is there (no operator).
struct FilterTest {
    std::optional<std::size_t> column;  // index in the vocabulary; nothing: `path`
    FilterPath path;
    std::optional<FilterOperator> op;
    FilterLiteral literal;
    std::string name;                  // of the column or path, for messages; empty for a word
    std::size_t number = 0;            // among the filter's tests of columns and paths
    const FieldSpec* field = nullptr;  // at the path, in the first definition that has it; null: not known
    bool isOfNames = false;            // FilterColumn::hasNames
};

// A node of a filter's tree.
struct FilterNode {
    enum class Kind : std::uint8_t { And, Or, Not, Unknown, Test, AnyText, AnyRecord };

    Kind kind = Kind::Test;
    std::vector<FilterNode> children;  // And, Or: two or more; AnyRecord: one, with a record's columns; others: one
    FilterTest test;                   // of Test; AnyText: its literal alone
};

struct FilterResult {
    FilterOutcome outcome = FilterOutcome::Miss;
    std::string reason;  // of Unknown: the first test that could not be evaluated, and why
};

// Gets the values that the tests of paths and of columns with names are compared with.
using TestObserver = std::function<void(const FilterTest&, const FilterValue&)>;

// A filter over rows (docs/reference/languages.md has the grammar):
//   api:Fetch version>=12 error!=NONE latency>100ms -(topic:orders or topic:test-*)
// Tests that stand side by side must all hold. A test over several values holds when some value passes it, also with
// "!="; negation asks that none does. Tests of a row's records that stand side by side must hold for the same record.
// A test that cannot be evaluated is neither a match nor a miss, and neither is its negation. Its const functions are
// thread safe.
class Filter {
public:
    static constexpr std::size_t kLongest = 10'000;  // bytes
    static constexpr std::size_t kDeepest = 64;      // parentheses and negations within each other

    // Holds for everything.
    Filter() = default;

    // Errors, all with `where` as a span of bytes of `text`: FilterExpected, FilterOperator (the column has no order),
    // UnknownField (with the nearest name), InvalidValue (not a value of the column).
    static Result<Filter> parse(std::string_view text, const FilterVocabulary& vocabulary);

    // Puts cheap tests first, which changes no result. `costOf` gets the nodes without children.
    using TestCost = std::function<int(const FilterNode&)>;
    void orderTests(const TestCost& costOf);

    bool isEmpty() const { return !m_root.has_value(); }
    const FilterNode* root() const { return m_root ? &*m_root : nullptr; }  // null: holds for everything
    // Whether anything but columns is asked for.
    bool usesPaths() const;
    bool usesRecords() const;

    // The filter that matches the rows for which this one is Unknown.
    std::string textOfUnknown() const { return "unknown(" + m_text + ')'; }
    // Its tests of columns and paths.
    std::vector<const FilterTest*> tests() const;

    // An empty `observe` is not called.
    FilterResult evaluate(const FieldSource& source, const TestObserver& observe = {}) const;
    bool matches(const FieldSource& source) const { return evaluate(source).outcome == FilterOutcome::Match; }

private:
    std::string m_text;
    std::optional<FilterNode> m_root;
    std::vector<std::size_t> m_textColumns;  // those that AnyText looks into
};

}  // namespace brokerscope
