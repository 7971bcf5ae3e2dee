#pragma once

#include "ui/widgets/tables/column_widths.h"

#include <QElapsedTimer>
#include <QObject>
#include <QTimer>

#include <map>

class QTableView;

namespace brokerscope {

// Sets the widths of a table's columns from their cells, by shareColumnWidths(); growColumns() creates it. Cells that
// are aligned to the right or are exact values (isExactValue) are never cut. A cell needs what its delegate's
// sizeHint() returns for an option without a rectangle.
//
// It measures a bounded number of rows in and below the view, and only while the table is visible. A column does not
// shrink when its rows change, unless another is cut. A column that was resized by anything else, such as the user,
// keeps that width. Belongs to the table, whose model must not be replaced. GUI thread.
class ColumnFitter : public QObject {
    Q_OBJECT

public:
    explicit ColumnFitter(QTableView& table);

    // The column that takes the room that none needs. By default, the last that is not aligned to the right.
    void setStretchedColumn(int column) { m_stretched = column; }
    // Forgets the cells measured so far, when the table turns to another subject.
    void restart();
    // Changes of the model are followed from the event loop, and at intervals while they go on. This does not wait.
    void fitIfDue();

    // The width that a column, shown or hidden, has in a table that scrolls sideways.
    int preferredWidth(int column) const;
    // Pixels by column, of those that were resized by something else.
    std::map<int, int> draggedWidths() const;
    void setDraggedWidths(const std::map<int, int>& widths);

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    struct Column {
        QString title;
        ColumnDemand current;  // of the rows that the model has, as far as they were measured
        ColumnDemand held;     // of earlier rows too
        int draggedWidth = 0;  // 0: none
    };

    void followModel();
    void fit();
    void fitSoon();
    void fitAfterInterval();
    void followResize(int column, int before, int width);
    void updateTitles();
    ColumnDemand measure(int column, int firstRow, int endRow) const;
    void measureRows();
    std::vector<int> flexibleColumns() const;
    int stretchedColumn(const std::vector<int>& flexible) const;
    void applyWidths();
    Column& columnAt(int column) { return m_columns.at(static_cast<std::size_t>(column)); }

    QTableView& m_table;
    std::vector<Column> m_columns;
    int m_stretched = -1;
    bool m_hasNewRows = true;  // none of the present rows was measured
    bool m_isQueued = false;
    bool m_isApplying = false;
    QElapsedTimer m_sinceFit;
    QTimer m_interval;
};

}  // namespace brokerscope
