#include "ui/forms/cell_keys.h"

#include "ui/models/base/copied_text.h"
#include "ui/models/base/roles.h"
#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>

namespace brokerscope {

namespace {

void replaceCellText(QAbstractItemView& view, const QModelIndex& cell, const QString& text) {
    if (!cell.flags().testFlag(Qt::ItemIsEditable)) {
        return;
    }
    view.setCurrentIndex(cell);
    view.edit(cell);
    QWidget* editor = view.indexWidget(cell);
    auto* line = qobject_cast<QLineEdit*>(editor);
    line = line != nullptr || editor == nullptr ? line : editor->findChild<QLineEdit*>();
    if (line != nullptr && !line->isReadOnly()) {
        line->selectAll();
        line->insert(text);
    }
}

void pasteIntoCell(QAbstractItemView& view, const QModelIndex& cell) {
    QString text = QGuiApplication::clipboard()->text();
    // Terminals and spreadsheets end a copied line with a line break, which the editor would not show.
    if (text.endsWith(u'\n') && text.count(u'\n') == 1) {
        text.chop(text.endsWith(u"\r\n") ? 2 : 1);
    }
    if (text.isEmpty()) {
        return;
    }
    // A bool field has a value but no editor.
    if (cell.data(Qt::EditRole).typeId() == QMetaType::Bool) {
        view.model()->setData(cell, text);
    } else {
        replaceCellText(view, cell, text);
    }
}

}  // namespace

bool discardInvalidInput(const QModelIndex& cell) {
    return cell.data(InvalidInputRole).isValid() &&
           const_cast<QAbstractItemModel*>(cell.model())->setData(cell, {}, InvalidInputRole);
}

bool handleCellKey(QAbstractItemView& view, const QModelIndex& cell, const QKeyEvent& key) {
    if (!cell.isValid()) {
        return false;
    }
    if (key.matches(QKeySequence::Paste)) {
        pasteIntoCell(view, cell);
        return true;
    }
    if (key.matches(QKeySequence::Copy) || key.matches(QKeySequence::Cut)) {
        QGuiApplication::clipboard()->setText(copiedText(cell));
        if (key.matches(QKeySequence::Cut)) {
            replaceCellText(view, cell, {});
        }
        return true;
    }
    return key.matches(QKeySequence::Cancel) && discardInvalidInput(cell);
}

}  // namespace brokerscope
