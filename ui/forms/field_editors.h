#pragma once

#include "ui/models/base/roles.h"
#include <QModelIndex>
#include <QWidget>
#include <functional>

namespace brokerscope {

// The editors that the cells of a DraftModel open, one kind for each EditorKind, in a table.

// The editor for a cell; null for a cell that has none. `edited` is called when its value changes, also by filling it.
QWidget* makeFieldEditor(QWidget* parent, const QModelIndex& index, const std::function<void()>& edited);
BlobFormat blobFormatOfCell(const QModelIndex& index);
bool isChoiceCell(const QModelIndex& index);  // a number that is only selected by its name, such as a codec

// Between the editor and the model's edit value.
QVariant inputOfCell(const QModelIndex& index);  // what its editor is filled with
void fillFieldEditor(QWidget* editor, const QModelIndex& index);
// Text as it was typed, for the model to judge; the number of a choice; bytes, or an InvalidInput in their place.
QVariant fieldEditorValue(const QWidget* editor);

// Outlines the editor while its cell has invalid input.
void markFieldEditor(QWidget* editor, const QModelIndex& index);

}  // namespace brokerscope
