#include "core/text/exchanges/message_table.h"

#include "core/schema/overlays/field_meaning.h"
#include "core/schema/overlays/struct_rules.h"

#include <algorithm>
#include <fmt/format.h>
#include <fmt/ranges.h>

namespace brokerscope {

namespace {

using TableSteps = std::vector<const FieldLayout*>;

void collectTableSteps(const StructLayout& structure, TableSteps& above, std::vector<TableSteps>& all) {
    for (const auto* fields : {&structure.fields, &structure.tagged}) {
        for (const FieldLayout& field : *fields) {
            if (field.structure == nullptr || std::ranges::count(above, &field) > 0) {
                continue;
            }
            above.push_back(&field);
            if (field.isArray) {
                all.push_back(above);
            }
            collectTableSteps(*field.structure, above, all);
            above.pop_back();
        }
    }
}

std::vector<TableSteps> allTableSteps(const MessageLayout& layout) {
    TableSteps above;
    std::vector<TableSteps> all;
    collectTableSteps(*layout.root, above, all);
    return all;
}

std::string pathOfTableSteps(const TableSteps& steps) {
    std::string path;
    for (const FieldLayout* step : steps) {
        path += step->spec->jsonName;
        if (step != steps.back()) {
            path += step->isArray ? "[]." : ".";
        }
    }
    return path;
}

std::string withoutBrackets(std::string path) {
    std::erase_if(path, [](char letter) { return letter == '[' || letter == ']'; });
    return path;
}

// What a partition or a setting contains is a detail of it, and so is a tagged field.
bool suitsAsDefaultRows(const TableSteps& steps) {
    return std::ranges::all_of(steps, [&steps](const FieldLayout* step) {
        const StructSpec& structure = *step->structure->spec;
        const bool isLeaf = fieldOfEntity(structure, "partition") != nullptr || !ruleOfStruct(structure).value.empty();
        return step->isArray && step->spec->taggedVersions.isEmpty() && (!isLeaf || step == steps.back());
    });
}

std::string columnTitle(const FieldSpec& field, bool isTopicKey) {
    if (isTopicKey) {
        return "Topic";
    }
    return !field.isArray && fieldEntity(field) == "partition" ? "Partition" : field.name;
}

}  // namespace

std::vector<std::string> tableRowPaths(const MessageLayout& layout) {
    std::vector<std::string> paths;
    std::ranges::transform(allTableSteps(layout), std::back_inserter(paths), pathOfTableSteps);
    return paths;
}

Result<MessageTable> MessageTable::of(const NodeRef& body, std::string_view path) {
    const MessageLayout& layout = *body.tree().layouts.back();
    const std::string wanted = withoutBrackets(path.empty() ? ruleOfStruct(layout.spec->root).rows : std::string(path));
    TableSteps selected;
    for (const TableSteps& steps : allTableSteps(layout)) {
        if (withoutBrackets(pathOfTableSteps(steps)) == wanted) {
            selected = steps;
            break;
        }
        if (path.empty() && steps.size() > selected.size() && suitsAsDefaultRows(steps)) {
            selected = steps;
        }
    }
    if (selected.empty() && !path.empty()) {
        return failure(MessageId::InvalidValue, {"rows", std::string(path),
                                                 fmt::format("an array of {} v{} ({})", layout.spec->name,
                                                             layout.version, fmt::join(tableRowPaths(layout), ", "))});
    }
    MessageTable table;
    table.m_body = body;
    table.m_path = pathOfTableSteps(selected);
    table.m_levels.push_back({layout.root, nullptr});
    for (const FieldLayout* step : selected) {
        table.m_levels.push_back({step->structure, step->spec});
    }
    Row parents{body};
    table.addRows(parents);
    for (std::size_t level = 0; level < table.m_levels.size(); ++level) {
        table.addColumns(level);
    }
    // An empty response has a row only to show its error.
    const bool showsBody = !table.m_columns.empty() && table.m_columns.front().level == 0;
    if (!showsBody && table.m_rows.front().size() == 1) {
        table.m_rows.clear();
    }
    return table;
}

void MessageTable::addRows(Row& parents) {
    const std::size_t before = m_rows.size();
    const FieldSpec* step = parents.size() < m_levels.size() ? m_levels[parents.size()].field : nullptr;
    const auto below = step != nullptr ? parents.back().findField(step->jsonName) : std::nullopt;
    if (below) {
        const bool isArray = below->kind() == NodeKind::Array;
        const std::size_t count = isArray ? below->childCount() : 1;
        for (std::size_t i = 0; i < count; ++i) {
            parents.push_back(isArray ? below->child(i) : *below);
            if (parents.back().isValid() && parents.back().kind() == NodeKind::Struct) {
                addRows(parents);
            }
            parents.pop_back();
        }
    }
    if (m_rows.size() == before) {
        m_rows.push_back(parents);
    }
}

bool MessageTable::hasError(const FieldSpec& code, std::size_t level) const {
    return std::ranges::any_of(m_rows, [&](const Row& row) {
        const auto node = level < row.size() ? row[level].findField(code.jsonName) : std::nullopt;
        return node && node->node().integer != 0;
    });
}

void MessageTable::addColumns(std::size_t level) {
    const StructLayout& structure = *m_levels[level].structure;
    const bool isInnermost = level + 1 == m_levels.size();
    const bool hasTopicName = std::ranges::any_of(
        structure.fields, [](const FieldLayout& field) { return fieldEntity(*field.spec) == "topicName"; });
    std::vector<const FieldSpec*> others;
    for (const auto* fields : {&structure.fields, &structure.tagged}) {
        for (const FieldLayout& field : *fields) {
            const bool isRedundantId = hasTopicName && fieldEntity(*field.spec) == "topicId";
            if (level > 0 && !isRedundantId && isKeyField(*structure.spec, *field.spec)) {
                addColumn(*field.spec, level, fieldEntity(*field.spec).starts_with("topic"));
            } else {
                others.push_back(field.spec);
            }
        }
    }
    std::string errorText;
    for (const FieldSpec* field : others) {
        const bool isError =
            !isInnermost && field->meaning != nullptr && field->meaning->isErrorCode && hasError(*field, level);
        if (isError) {
            errorText = field->meaning->errorText;
        }
        if (isInnermost || isError || field->jsonName == errorText) {
            addColumn(*field, level, false);
        }
    }
}

void MessageTable::addColumn(const FieldSpec& field, std::size_t level, bool isTopicKey) {
    const std::string name = columnTitle(field, isTopicKey);
    // The inner column keeps the plain name.
    if (const auto same = std::ranges::find(m_columns, name, &Column::name); same != m_columns.end()) {
        const FieldSpec* owner = m_levels[same->level].field;
        same->name.insert(0, owner != nullptr ? owner->name : "Response");
    }
    m_columns.push_back({name, &field, level});
}

NodeRef MessageTable::cell(std::size_t row, std::size_t column) const {
    const Column& place = m_columns[column];
    if (place.level >= m_rows[row].size()) {
        return {};
    }
    return m_rows[row][place.level].findField(place.field->jsonName).value_or(NodeRef());
}

}  // namespace brokerscope
