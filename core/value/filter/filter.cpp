#include "core/value/filter/filter.h"

#include "core/value/filter/filter_parser.h"
#include "core/value/filter/record_tests.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool passes(const FilterTest& test, const FieldSource& source) {
    bool holds = false;
    const auto visit = [&](const FilterValue& value) {
        // A source may hand out more than was enough.
        holds = holds || !test.op || compares(value, *test.op, test.literal);
        return holds;
    };
    if (test.column) {
        source.visitColumn(*test.column, visit);
    } else if (source.mayPass(test)) {
        source.visitPath(test.path, visit);
    }
    return holds;
}

bool someTextHas(const FilterLiteral& literal, const std::vector<std::size_t>& columns, const FieldSource& source) {
    bool holds = false;
    const auto visit = [&](const FilterValue& value) {
        holds = holds || compares(value, FilterOperator::Contains, literal);
        return holds;
    };
    source.visitTexts(columns, literal.text, visit);
    return holds;
}

// As deep as the parser allows.
bool holdsFor(const FilterNode& node, const std::vector<std::size_t>& textColumns, const FieldSource& source) {
    const auto holds = [&](const FilterNode& child) { return holdsFor(child, textColumns, source); };
    switch (node.kind) {
        case FilterNode::Kind::And:
            return std::ranges::all_of(node.children, holds);
        case FilterNode::Kind::Or:
            return std::ranges::any_of(node.children, holds);
        case FilterNode::Kind::Not:
            return !holds(node.children.front());
        case FilterNode::Kind::AnyText:
            return someTextHas(node.test.literal, textColumns, source);
        case FilterNode::Kind::AnyRecord:
            return source.hasRecord(
                [&node](const FieldSource& record) { return holdsFor(node.children.front(), {}, record); });
        case FilterNode::Kind::Test:
            break;
    }
    return passes(node.test, source);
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

bool Filter::matches(const FieldSource& source) const {
    return !m_root || holdsFor(*m_root, m_textColumns, source);
}

}  // namespace brokerscope
