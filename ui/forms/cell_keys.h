#pragma once

#include <QAbstractItemView>
#include <QKeyEvent>

namespace brokerscope {

// Returns a cell to its previous value. False: it has no invalid input.
bool discardInvalidInput(const QModelIndex& cell);

// Keys on a selected cell of a form whose editor is not open: Cut, Copy, Paste, and Escape for invalid input. Pasted
// text goes through the cell's editor, as typed text does. False: the key is none of these.
bool handleCellKey(QAbstractItemView& view, const QModelIndex& cell, const QKeyEvent& key);

}  // namespace brokerscope
