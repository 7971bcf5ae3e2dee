#pragma once

#include "ui/forms/draft_commands.h"
#include "ui/widgets/tables/tree_view_state.h"

#include <QTreeView>

namespace brokerscope {

class FieldColumns;
class MinorRows;

// The tree of a form: keys and buttons that change a draft's arrays, nulls, defaults and tags. GUI thread; the model
// outlives it.
class DraftTree : public QTreeView {
    Q_OBJECT

public:
    explicit DraftTree(DraftModel& model, QWidget* parent = nullptr);

    void goTo(const QModelIndex& index);
    void selectFirstField();
    void showOnly(const QString& path);  // that row and those below it
    void editCell(const QModelIndex& row);
    void openNew(const QModelIndex& index);  // expands a row that was just added, and goes to its first field
    using QTreeView::edit;
    bool isEditing() const { return state() == EditingState; }
    DraftDelegate& delegate() const { return *m_delegate; }

Q_SIGNALS:
    void rowSelected(const brokerscope::NodeRef& node);
    void rowHovered(const brokerscope::NodeRef& node);
    void blobEditorRequested(const QModelIndex& cell);

protected:
    bool edit(const QModelIndex& index, EditTrigger trigger, QEvent* event) override;
    void dataChanged(const QModelIndex& first, const QModelIndex& last, const QList<int>& roles) override;
    void currentChanged(const QModelIndex& current, const QModelIndex& previous) override;
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    bool focusNextPrevChild(bool isNext) override;
    void focusInEvent(QFocusEvent* event) override;
    bool event(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void setUpReset();
    void scrollToMainField();
    void prepareTyping();
    QModelIndex nextField(bool isForward);
    void openFirstRows(const QModelIndex& top = {});
    void setHoveredRow(const QModelIndex& index);

    DraftModel& m_model;
    DraftCommands m_commands;
    DraftDelegate* m_delegate;
    FieldColumns* m_columns;
    MinorRows* m_minor = nullptr;
    TreeViewState m_beforeReset;
    const MessageSpec* m_shown = nullptr;  // the message whose rows were open
};

}  // namespace brokerscope
