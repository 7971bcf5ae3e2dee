#pragma once

#include <QTableView>

namespace brokerscope {

// Who remembers the widths of columns that were dragged: KeptSizes, or the table's owner.
enum class DraggedWidths { Kept, OfOwner };

// A table in the manner of the window: rows of the common height, no grid, whole rows selected, the last column takes
// what is left. The model is not owned. GUI thread.
QTableView* makePlainTable(QAbstractItemModel& model, const QString& accessibleName, QWidget* parent,
                           DraggedWidths widths = DraggedWidths::Kept);
// Its columns begin as wide as their headings and grow, up to some 40 letters, with the rows in and near view. They
// never shrink, so that they stand still while rows change; one that the user has sized is left alone.
void growColumns(QTableView& table);

}  // namespace brokerscope
