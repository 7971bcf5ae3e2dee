#include "ui/pages/reference/fact_table_model.h"

#include <algorithm>

namespace brokerscope {

FactTableModel::FactTableModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {}

void FactTableModel::setTable(FactTable table) {
    beginResetModel();
    m_table = std::move(table);
    clearColumns();
    for (const ColumnName& name : m_table.columns) {
        const auto cell = [column = columnCount()](const FactTable::Row& row) { return row.cells.value(column); };
        const bool isNumber = m_table.numberColumns.contains(columnCount());
        const auto sortKey = [cell, isNumber](const FactTable::Row& row, int role) -> QVariant {
            if (role != SortRole) {
                return {};
            }
            return isNumber ? QVariant(cell(row).toLongLong()) : cell(row);
        };
        addColumn({.id = name.id, .title = name.title, .text = cell, .isNumber = isNumber, .other = sortKey});
    }
    endResetModel();
}

int FactTableModel::rowOf(int number) const {
    const auto found = std::ranges::find(m_table.rows, number, &FactTable::Row::number);
    return found == m_table.rows.end() ? -1 : static_cast<int>(found - m_table.rows.begin());
}

QVariant FactTableModel::rowData(const FactTable::Row& row, int role) const {
    switch (role) {
        case TargetRole:
            return row.target;
        case FaintRole:
            return row.isFaint;
        default:
            return {};
    }
}

FactFilterModel::FactFilterModel(QObject* parent) : WordFilterModel(parent) {
    setSortRole(FactTableModel::SortRole);
    setSortCaseSensitivity(Qt::CaseInsensitive);
}

QString FactFilterModel::searchedText(const QModelIndex& row) const {
    QStringList cells;
    for (int column = 0; column < sourceModel()->columnCount(); ++column) {
        cells.append(row.siblingAtColumn(column).data().toString());
    }
    return cells.join(QLatin1Char('\n')).toLower();
}

}  // namespace brokerscope
