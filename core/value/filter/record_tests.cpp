#include "core/value/filter/record_tests.h"

#include <algorithm>

namespace brokerscope {
namespace {

bool testsOnlyRecords(const FilterNode& node, const FilterVocabulary& vocabulary) {
    if (node.kind != FilterNode::Kind::Test) {
        const auto isOfRecords = [&](const FilterNode& child) { return testsOnlyRecords(child, vocabulary); };
        return node.kind != FilterNode::Kind::Unknown && !node.children.empty() &&
               std::ranges::all_of(node.children, isOfRecords);
    }
    if (node.test.column) {
        return vocabulary.columns[*node.test.column].recordColumn.has_value();
    }
    return node.test.path.scope == PathScope::Message;
}

// False: it also holds where there are no records.
bool needsSomeRecord(const FilterNode& node) {
    if (node.kind == FilterNode::Kind::And) {
        return std::ranges::any_of(node.children, needsSomeRecord);
    }
    return node.kind != FilterNode::Kind::Not && std::ranges::all_of(node.children, needsSomeRecord);
}

void useRecordColumns(FilterNode& node, const FilterVocabulary& vocabulary) {
    if (node.test.column) {
        node.test.column = vocabulary.columns[*node.test.column].recordColumn;
    }
    for (FilterNode& child : node.children) {
        useRecordColumns(child, vocabulary);
    }
}

FilterNode anyRecordNode(FilterNode tests, const FilterVocabulary& vocabulary) {
    useRecordColumns(tests, vocabulary);
    FilterNode node{FilterNode::Kind::AnyRecord, {}, {}};
    node.children.push_back(std::move(tests));
    return node;
}

}  // namespace

FilterNode withRecordTests(FilterNode node, const FilterVocabulary& vocabulary) {
    if (testsOnlyRecords(node, vocabulary) && needsSomeRecord(node)) {
        return anyRecordNode(std::move(node), vocabulary);
    }
    const auto ofRecords = std::ranges::stable_partition(
        node.children, [&](const FilterNode& child) { return !testsOnlyRecords(child, vocabulary); });
    FilterNode sameRecord{FilterNode::Kind::And, {}, {}};
    if (node.kind == FilterNode::Kind::And && std::ranges::any_of(ofRecords, needsSomeRecord)) {
        std::ranges::move(ofRecords, std::back_inserter(sameRecord.children));
        node.children.erase(ofRecords.begin(), ofRecords.end());
    }
    for (FilterNode& child : node.children) {
        child = withRecordTests(std::move(child), vocabulary);
    }
    if (!sameRecord.children.empty()) {
        node.children.push_back(anyRecordNode(std::move(sameRecord), vocabulary));
    }
    return node;
}

}  // namespace brokerscope
