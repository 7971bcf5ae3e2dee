#pragma once

#include <QAbstractTableModel>

#include <functional>
#include <vector>

namespace brokerscope {

// Everything about one column of a table of `Row`s. In a list, name this type or give `other`: g++ 12 crashes
// otherwise.
template <class Row>
struct TableColumn {
    QString title;
    std::function<QString(const Row&)> text;
    bool isNumber = false;                                     // aligned to the right
    QString help = {};                                         // the tooltip of the title
    std::function<QVariant(const Row&, int role)> other = {};  // any further role of a cell

    QVariant data(const Row& row, int role) const {
        if (role == Qt::DisplayRole) {
            return text(row);
        }
        if (role == Qt::TextAlignmentRole) {
            return alignment();
        }
        return other ? other(row, role) : QVariant();
    }

    QVariant headerData(int role) const {
        if (role == Qt::DisplayRole) {
            return title;
        }
        if (role == Qt::TextAlignmentRole) {
            return alignment();
        }
        return role == Qt::ToolTipRole && !help.isEmpty() ? help : QVariant();
    }

    int alignment() const { return ((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter).toInt(); }
};

// The base of a table model that declares its columns in one list. The subclass owns the rows. `Column` may extend
// TableColumn with what else a page needs to know of a column. GUI thread.
template <class Row, class Column = TableColumn<Row>>
class ColumnModel : public QAbstractTableModel {
public:
    ColumnModel(std::vector<Column> columns, QObject* parent)
        : QAbstractTableModel(parent), m_columns(std::move(columns)) {}

    const std::vector<Column>& columns() const { return m_columns; }

    int columnCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override {
        const bool exists = orientation == Qt::Horizontal && section >= 0 && section < columnCount();
        return exists ? m_columns[static_cast<std::size_t>(section)].headerData(role) : QVariant();
    }

    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override {
        if (!index.isValid() || index.row() >= rowCount({})) {
            return {};
        }
        const Row row = rowAt(index.row());
        const QVariant value = m_columns[static_cast<std::size_t>(index.column())].data(row, role);
        return value.isValid() ? value : rowData(row, role);
    }

protected:
    void appendColumn(Column column) {
        beginInsertColumns({}, columnCount(), columnCount());
        m_columns.push_back(std::move(column));
        endInsertColumns();
    }
    void eraseColumn(int column) {
        beginRemoveColumns({}, column, column);
        m_columns.erase(m_columns.begin() + column);
        endRemoveColumns();
    }

    // `row` is below rowCount(). A Row should be cheap to return: a pointer, or a few references.
    virtual Row rowAt(int row) const = 0;
    // The roles that are the same in every column.
    virtual QVariant rowData(const Row& /*row*/, int /*role*/) const { return {}; }

private:
    std::vector<Column> m_columns;
};

}  // namespace brokerscope
