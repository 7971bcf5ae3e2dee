#include "core/text/exchanges/table_rows.h"

#include "core/base/strings/parse_integer.h"
#include "core/schema/definitions/default_value.h"
#include "core/text/formats/csv_text.h"
#include "core/value/named_numbers.h"

#include <algorithm>
#include <cmath>

namespace brokerscope {

namespace {

class TableRowSource : public FieldSource {
public:
    TableRowSource(const MessageTable& table, const CellText& text, std::size_t row)
        : m_table(table), m_text(text), m_row(row) {}

    void visitColumn(std::size_t column, const FieldVisitor& visit) const override {
        visitCell(m_table.cell(m_row, column), *m_table.columns()[column].field, visit);
    }
    void visitPath(const FilterPath& /*path*/, const FieldVisitor& /*visit*/) const override {}

private:
    bool visitCell(const NodeRef& cell, const FieldSpec& field, const FieldVisitor& visit) const {
        if (!cell.isValid()) {
            return false;
        }
        if (cell.kind() == NodeKind::Array) {
            for (std::size_t i = 0; i < cell.childCount(); ++i) {
                if (visitCell(cell.child(i), field, visit)) {
                    return true;
                }
            }
            return false;
        }
        if (field.type == FieldType::Float64) {
            return visit({cell.node().real, {}});
        }
        if (filterKindOfColumn(field) != FilterKind::Text) {
            return visit({cell.node().integer, {}});
        }
        const std::string text = m_text.value(cell);
        return visit({std::string_view(text), {}});
    }

    const MessageTable& m_table;
    const CellText& m_text;
    std::size_t m_row;
};

using RowSortKey = std::variant<std::int64_t, double, std::string>;

RowSortKey rowSortKey(const NodeRef& cell, const CellText& text) {
    if (cell.isValid() && cell.kind() == NodeKind::Scalar && cell.field()->type == FieldType::Float64 &&
        !std::isnan(cell.node().real)) {
        return cell.node().real;
    }
    std::string value = text.value(cell);
    if (const auto number = parseInteger<std::int64_t>(value)) {
        return *number;
    }
    return value;
}

}  // namespace

FilterKind filterKindOfColumn(const FieldSpec& field) {
    if (isTimeField(field)) {
        return FilterKind::Time;
    }
    const bool isInteger = field.type != FieldType::Bool && integerLimits(field.type) && !hasNamedValues(field);
    return isInteger || field.type == FieldType::Float64 ? FilterKind::Integer : FilterKind::Text;
}

FilterVocabulary tableVocabulary(const MessageTable& table) {
    FilterVocabulary vocabulary;
    for (const MessageTable::Column& column : table.columns()) {
        vocabulary.columns.push_back({column.name, filterKindOfColumn(*column.field), {}});
    }
    return vocabulary;
}

std::vector<std::size_t> queryRows(const MessageTable& table, const CellText& text, const RowQuery& query,
                                   const CancelToken& cancel) {
    std::vector<std::size_t> rows;
    std::vector<RowSortKey> keys(query.sortColumn ? table.rowCount() : 0);
    for (std::size_t row = 0; row < table.rowCount() && !cancel.isCancelled(); ++row) {
        if (query.filter.matches(TableRowSource(table, text, row))) {
            rows.push_back(row);
            if (query.sortColumn) {
                keys[row] = rowSortKey(table.cell(row, *query.sortColumn), text);
            }
        }
    }
    if (query.sortColumn) {
        std::ranges::stable_sort(rows, [&](std::size_t left, std::size_t right) {
            return query.isDescending ? keys[right] < keys[left] : keys[left] < keys[right];
        });
    }
    return rows;
}

std::string delimitedRows(const MessageTable& table, const CellText& text, std::span<const std::size_t> rows,
                          char separator) {
    std::string out;
    const std::size_t columns = table.columns().size();
    const auto append = [&](const std::string& cell, std::size_t column) {
        // A negative number is no formula, and must stay a number.
        if (parseInteger<std::int64_t>(cell)) {
            out += cell;
        } else {
            appendCsv(out, cell);
        }
        out += column + 1 < columns ? separator : '\n';
    };
    for (std::size_t column = 0; column < columns; ++column) {
        append(table.columns()[column].name, column);
    }
    for (const std::size_t row : rows) {
        for (std::size_t column = 0; column < columns; ++column) {
            append(text.value(table.cell(row, column)), column);
        }
    }
    return out;
}

}  // namespace brokerscope
