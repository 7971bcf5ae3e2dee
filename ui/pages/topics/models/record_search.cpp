#include "ui/pages/topics/models/record_search.h"

#include "core/workbench/topics/topic_row_fields.h"

namespace brokerscope {
namespace {

// Empty: the node is no test for one group.
QString testedGroup(const FilterNode& node) {
    const FilterTest& test = node.test;
    const bool isOfGroup = node.kind == FilterNode::Kind::Test && test.column && test.op == FilterOperator::Equal &&
                           topicRowVocabulary().columns.at(*test.column).name == "group";
    const QString text = QString::fromStdString(test.literal.text);
    return isOfGroup && (test.literal.isQuoted || !text.contains(u'*')) ? text : QString();
}

QString requiredGroup(const FilterNode& node) {
    if (node.kind != FilterNode::Kind::And) {
        return testedGroup(node);
    }
    for (const FilterNode& child : node.children) {
        if (QString group = requiredGroup(child); !group.isEmpty()) {
            return group;
        }
    }
    return {};
}

}  // namespace

RecordSearch RecordSearch::ofText(const Filter& filter, const QString& text) {
    RecordSearch search;
    search.text = filter.isEmpty() ? QString() : text.trimmed();
    search.filter = filter;
    return search;
}

RecordSearch RecordSearch::ofOffsets(const Filter& filter, const QString& text, const QString& selectedGroup) {
    RecordSearch search;
    search.group = selectedGroup;
    if (filter.isEmpty()) {
        return search;
    }
    if (const QString typed = requiredGroup(*filter.root()); !typed.isEmpty()) {
        search.group = typed;
        search.isGroupTyped = true;
    }
    if (testedGroup(*filter.root()).isEmpty()) {
        search.text = text.trimmed();
    }
    search.filter = filter;
    return search;
}

}  // namespace brokerscope
