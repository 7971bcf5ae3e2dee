#pragma once

#include "ui/models/draft/draft_model.h"

#include <QWidget>

class QTreeView;

namespace brokerscope {

class DraftTree;
class ElidedLabel;
class ProblemList;

// The form of a request: a tree whose cells are edited in place, and the list of problems below it. Keyboard first: F2,
// Return or typing edits, Space switches a bool, Insert adds an element, Ctrl+D
// duplicates, Delete removes, Alt+Up and Alt+Down move, Alt+N switches null, Ctrl+Backspace returns to the default,
// Ctrl+Z and Ctrl+Shift+Z undo and redo. GUI thread. The model is not owned and must outlive it.
class DraftForm : public QWidget {
    Q_OBJECT

public:
    explicit DraftForm(DraftModel& model, QWidget* parent = nullptr);

    QTreeView* view() const;
    DraftTree& tree() const { return *m_tree; }

    // Makes the row of a path, or of a node of the preview, current and visible.
    void goTo(const QString& path);
    void goTo(const NodeRef& previewNode);
    void scrollToLastOf(const QStringList& paths);  // selects nothing

Q_SIGNALS:
    // The preview's node of the row that is current or under the mouse; invalid where it has no bytes.
    void rowSelected(const brokerscope::NodeRef& node);
    void rowHovered(const brokerscope::NodeRef& node);
    void blobEditorRequested(const QModelIndex& cell);  // the larger editor, for a key or value

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void setUpProblems();
    void updateProblems();
    QString placeOfPath(const QString& path) const;

    DraftModel& m_model;
    DraftTree* m_tree;
    ProblemList* m_problems;
    ElidedLabel* m_refusal;
};

}  // namespace brokerscope
