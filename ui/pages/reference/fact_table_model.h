#pragma once

#include "ui/models/base/column_model.h"
#include "ui/models/base/word_filter_model.h"
#include "ui/widgets/tables/text_table.h"

#include <QSet>
#include <QStringList>

#include <vector>

namespace brokerscope {

// Facts in rows and columns, made once: what tables of the Reference page show.
struct FactTable {
    struct Row {
        QStringList cells;     // as many as columns
        QString target;        // where the row leads (ReferenceTarget::toText); empty: nowhere
        int number = -1;       // by which a row is found; -1 is a number too where codes are
        bool isFaint = false;  // what is no longer, or not yet
    };

    std::vector<ColumnName> columns;
    QSet<int> numberColumns;  // right-aligned, sorted as numbers
    QSet<int> detailColumns;  // searched, and shown of the chosen row alone
    std::vector<Row> rows;
};

// A FactTable as a model. GUI thread.
class FactTableModel : public ColumnModel<const FactTable::Row&> {
    Q_OBJECT

public:
    enum Role : int {
        TargetRole = Qt::UserRole + 1,  // QString
        FaintRole,                      // bool
        SortRole                        // a number or the text of the cell
    };

    explicit FactTableModel(QObject* parent = nullptr);

    void setTable(FactTable table);
    const FactTable& table() const { return m_table; }
    // The first row with that number; -1: none.
    int rowOf(int number) const;

private:
    std::size_t rowTotal() const override { return m_table.rows.size(); }
    const FactTable::Row& rowAt(int row) const override { return m_table.rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const FactTable::Row& row, int role) const override;

    FactTable m_table;
};

// The rows that have every word of a text in one of their cells, sorted by a column. GUI thread.
class FactFilterModel : public WordFilterModel {
    Q_OBJECT

public:
    explicit FactFilterModel(QObject* parent = nullptr);

protected:
    QString searchedText(const QModelIndex& row) const override;
};

}  // namespace brokerscope
