#pragma once

#include <QAbstractTableModel>

#include <cstdint>
#include <functional>
#include <utility>
#include <vector>

namespace brokerscope {

// Of a header: TableColumn::id. keepColumnWidths() reads it.
inline constexpr int kColumnIdRole = Qt::UserRole;

// Everything about one column of a table of `Row`s.
template <class Row>
struct TableColumn {
    using Text = std::function<QString(const Row&)>;
    using Roles = std::function<QVariant(const Row&, int role)>;

    const char* id = nullptr;  // its width is stored under it, so it never changes; null: under its title
    QString title;
    Text text;
    bool isNumber = false;  // aligned to the right
    QString help = {};      // the tooltip of the title
    Roles other = {};       // any further role of a cell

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
        if (role == kColumnIdRole && id != nullptr) {
            return QString::fromLatin1(id);
        }
        return role == Qt::ToolTipRole && !help.isEmpty() ? help : QVariant();
    }

    int alignment() const { return ((isNumber ? Qt::AlignRight : Qt::AlignLeft) | Qt::AlignVCenter).toInt(); }
};

// The base of every table model whose cells follow from a list of columns. The subclass owns the rows. `Row` should be
// cheap to return: a reference, a pointer, or a few of them. `Column` may extend TableColumn with what else a page
// needs to know of a column. GUI thread.
template <class Row, class Column = TableColumn<Row>>
class ColumnModel : public QAbstractTableModel {
public:
    // What a cell has as its tooltip if neither its column nor rowData() provides one.
    enum class ToolTips : std::uint8_t { None, CellText };

    explicit ColumnModel(QObject* parent, ToolTips tips = ToolTips::None, std::vector<Column> columns = {})
        : QAbstractTableModel(parent), m_columns(std::move(columns)), m_toolTips(tips) {}
    ColumnModel(std::vector<Column> columns, QObject* parent)
        : ColumnModel(parent, ToolTips::None, std::move(columns)) {}

    const std::vector<Column>& columns() const { return m_columns; }

    int rowCount(const QModelIndex& parent = {}) const final {
        return parent.isValid() ? 0 : static_cast<int>(rowTotal());
    }

    int columnCount(const QModelIndex& parent = {}) const final {
        return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
    }

    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override {
        const bool exists = orientation == Qt::Horizontal && section >= 0 && section < columnCount();
        return exists ? m_columns[static_cast<std::size_t>(section)].headerData(role) : QVariant();
    }

    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override {
        if (!hasRow(index)) {
            return {};
        }
        const Row& row = rowAt(index.row());
        const Column& column = m_columns[static_cast<std::size_t>(index.column())];
        QVariant value = column.data(row, role);
        if (!value.isValid()) {
            value = rowData(row, role);
        }
        if (!value.isValid() && role == Qt::ToolTipRole && m_toolTips == ToolTips::CellText) {
            value = column.text(row);
        }
        return value;
    }

protected:
    using Text = typename Column::Text;
    using Roles = typename Column::Roles;

    // These four notify no view: they are for the constructor, or for a reset of the model.
    void addColumn(Column column) { m_columns.push_back(std::move(column)); }
    void addTextColumn(const char* id, const QString& title, Text text, Roles other = {}) {
        addColumn({.id = id, .title = title, .text = std::move(text), .other = std::move(other)});
    }
    void addNumberColumn(const char* id, const QString& title, Text text, Roles other = {}) {
        addColumn({.id = id, .title = title, .text = std::move(text), .isNumber = true, .other = std::move(other)});
    }
    void clearColumns() { m_columns.clear(); }

    void renameColumn(int column, const char* id, const QString& title) {
        Column& renamed = m_columns.at(static_cast<std::size_t>(column));
        renamed.id = id;
        if (std::exchange(renamed.title, title) != title) {
            Q_EMIT headerDataChanged(Qt::Horizontal, column, column);
        }
    }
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

    bool hasRow(const QModelIndex& index) const { return index.isValid() && index.row() < rowCount(); }
    virtual std::size_t rowTotal() const = 0;
    virtual Row rowAt(int row) const = 0;  // `row` is below rowTotal()
    // The roles that are the same in every column.
    virtual QVariant rowData(const Row& /*row*/, int /*role*/) const { return {}; }

private:
    std::vector<Column> m_columns;
    ToolTips m_toolTips;
};

}  // namespace brokerscope
