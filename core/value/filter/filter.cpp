#include "core/value/filter/filter.h"

#include "core/value/filter/filter_parser.h"
#include "core/value/filter/record_tests.h"

#include <algorithm>
#include <utility>

namespace brokerscope {
namespace {

// Evaluates a filter for one row. It recurses as deep as the parser allows.
class FilterEvaluation {
public:
    FilterEvaluation(std::span<const std::size_t> textColumns, const TestObserver& observe, std::string& reason)
        : m_textColumns(textColumns), m_observe(observe), m_reason(reason) {}

    FilterOutcome of(const FilterNode& node, const FieldSource& source, bool isNegated) {
        switch (node.kind) {
            case FilterNode::Kind::And:
                return ofChildren(node, source, isNegated, FilterOutcome::Miss);
            case FilterNode::Kind::Or:
                return ofChildren(node, source, isNegated, FilterOutcome::Match);
            case FilterNode::Kind::Not:
                return opposite(of(node.children.front(), source, !isNegated));
            case FilterNode::Kind::Unknown:
                if (of(node.children.front(), source, false) == FilterOutcome::Unknown) {
                    return FilterOutcome::Match;
                }
                return FilterOutcome::Miss;
            case FilterNode::Kind::AnyRecord:
                return ofRecords(node, source, isNegated);
            case FilterNode::Kind::AnyText:
            case FilterNode::Kind::Test:
                break;
        }
        return ofTest(node, source, isNegated);
    }

private:
    static FilterOutcome opposite(FilterOutcome outcome) {
        return static_cast<FilterOutcome>(std::to_underlying(FilterOutcome::Match) - std::to_underlying(outcome));
    }

    // One child with the outcome `decisive` gives it to all.
    FilterOutcome ofChildren(const FilterNode& node, const FieldSource& source, bool isNegated,
                             FilterOutcome decisive) {
        FilterOutcome outcome = opposite(decisive);
        for (const FilterNode& child : node.children) {
            const FilterOutcome own = of(child, source, isNegated);
            if (own == decisive) {
                return own;
            }
            if (own == FilterOutcome::Unknown) {
                outcome = own;
            }
        }
        return outcome;
    }

    FilterOutcome ofRecords(const FilterNode& node, const FieldSource& source, bool isNegated) {
        FilterOutcome outcome = FilterOutcome::Miss;
        const auto passes = [&](const FieldSource& record) {
            outcome = std::max(outcome, of(node.children.front(), record, isNegated));
            return outcome == FilterOutcome::Match;
        };
        source.visitRecords(passes, [&](const FilterValue& unreadable) {
            m_reason.clear();  // that of a batch also explains its last record
            outcome = std::max(outcome, ofValue(node, unreadable));
            return false;
        });
        return outcome;
    }

    FilterOutcome ofTest(const FilterNode& node, const FieldSource& source, bool isNegated) {
        FilterOutcome outcome = FilterOutcome::Miss;
        // A source may hand out more than was enough.
        const auto take = [&](const FilterValue& value) {
            outcome = std::max(outcome, ofValue(node, value));
            return outcome == FilterOutcome::Match;
        };
        const FieldVisitor visit = std::cref(take);
        const FilterTest& test = node.test;
        if (node.kind == FilterNode::Kind::AnyText) {
            source.visitTexts(m_textColumns, test.literal, visit);
        } else if (test.column) {
            source.visitColumn(*test.column, visit);
        } else if (isNegated || source.mayPass(test)) {
            // The shortcut does not see that a value is malformed, so its miss must not become a match.
            source.visitPath(test.path, visit);
        } else if (m_observe) {
            m_observe(test, {FilterValue::NoValue{}, {}});
        }
        return outcome;
    }

    FilterOutcome ofValue(const FilterNode& node, const FilterValue& value) {
        const FilterTest& test = node.test;
        if (m_observe && (test.isOfNames || !test.path.steps.empty())) {
            m_observe(test, value);
        }
        const bool isValue = !std::holds_alternative<FilterValue::Unreadable>(value.value) &&
                             !std::holds_alternative<FilterValue::NoValue>(value.value);
        if (node.kind == FilterNode::Kind::Test && !test.op && isValue) {
            return FilterOutcome::Match;
        }
        const FilterOutcome outcome = compareValue(value, test.op.value_or(FilterOperator::Contains), test.literal);
        if (outcome == FilterOutcome::Unknown && m_reason.empty()) {
            m_reason = incomparableReason(value, test.literal);
            if (!test.name.empty()) {
                m_reason.insert(0, test.name + ": ");
            }
        }
        return outcome;
    }

    std::span<const std::size_t> m_textColumns;
    const TestObserver& m_observe;
    std::string& m_reason;
};

void addTestsOf(const FilterNode& node, std::vector<const FilterTest*>& tests) {
    if (node.kind == FilterNode::Kind::Test) {
        tests.push_back(&node.test);
    }
    for (const FilterNode& child : node.children) {
        addTestsOf(child, tests);
    }
}

bool asksForPaths(const FilterNode& node) {
    return (node.kind == FilterNode::Kind::Test && !node.test.column) || node.kind == FilterNode::Kind::AnyRecord ||
           std::ranges::any_of(node.children, asksForPaths);
}

bool asksForRecords(const FilterNode& node) {
    return node.kind == FilterNode::Kind::AnyRecord || std::ranges::any_of(node.children, asksForRecords);
}

// That of its most expensive test.
int nodeCost(const FilterNode& node, const Filter::TestCost& costOf) {
    int cost = node.children.empty() ? costOf(node) : 0;
    for (const FilterNode& child : node.children) {
        cost = std::max(cost, nodeCost(child, costOf));
    }
    return cost;
}

void orderChildren(FilterNode& node, const Filter::TestCost& costOf) {
    for (FilterNode& child : node.children) {
        orderChildren(child, costOf);
    }
    std::ranges::stable_sort(node.children, {}, [&costOf](const FilterNode& child) { return nodeCost(child, costOf); });
}

}  // namespace

Result<Filter> Filter::parse(std::string_view text, const FilterVocabulary& vocabulary) {
    FilterParser parser(text, vocabulary);
    auto root = parser.parse();
    if (!root) {
        return std::unexpected(root.error());
    }
    Filter filter;
    filter.m_text = text;
    filter.m_root = std::move(*root);
    if (filter.m_root && vocabulary.hasRecordColumns()) {
        filter.m_root = withRecordTests(std::move(*filter.m_root), vocabulary);
    }
    for (std::size_t i = 0; i < vocabulary.columns.size(); ++i) {
        const FilterKind kind = vocabulary.columns[i].kind;
        const bool hasText = kind == FilterKind::Text || kind == FilterKind::Api || kind == FilterKind::ErrorCode;
        if (hasText && !vocabulary.columns[i].recordColumn) {
            filter.m_textColumns.push_back(i);
        }
    }
    return filter;
}

void Filter::orderTests(const TestCost& costOf) {
    if (m_root) {
        orderChildren(*m_root, costOf);
    }
}

bool Filter::usesPaths() const {
    return m_root && asksForPaths(*m_root);
}

bool Filter::usesRecords() const {
    return m_root && asksForRecords(*m_root);
}

std::vector<const FilterTest*> Filter::tests() const {
    std::vector<const FilterTest*> all;
    if (m_root) {
        addTestsOf(*m_root, all);
    }
    return all;
}

FilterResult Filter::evaluate(const FieldSource& source, const TestObserver& observe) const {
    FilterResult result{FilterOutcome::Match, {}};
    if (m_root) {
        result.outcome = FilterEvaluation(m_textColumns, observe, result.reason).of(*m_root, source, false);
    }
    return result;
}

}  // namespace brokerscope
