#pragma once

#include "ui/widgets/tables/column_fitter.h"

#include <QTableView>

namespace brokerscope {

// A table in the manner of the window: rows of the common height, no grid, whole rows selected, the last column takes
// what is left. Dragged widths are stored under `id` (see keepColumnWidths()), unless it is null. The model is not
// owned. GUI thread.
QTableView* makePlainTable(QAbstractItemModel& model, const char* id, const QString& accessibleName, QWidget* parent);
// Lower rows, for a table whose use is to show many of them.
void useCompactRows(QTableView& table);
// Fits its columns to their cells and to the table's width from now on; see ColumnFitter. Every table calls this and
// sets no widths of its own. A further call returns the same fitter.
ColumnFitter& growColumns(QTableView& table);

}  // namespace brokerscope
