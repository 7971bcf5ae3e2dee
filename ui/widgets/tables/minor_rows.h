#pragma once

#include <QAction>
#include <QTreeView>

#include <functional>

namespace brokerscope {

// Hides the rows of a tree for which a role is true, except those that lead to its current row, until its action is
// checked. It belongs to the view, whose model must be set. GUI thread.
class MinorRows : public QObject {
    Q_OBJECT

public:
    MinorRows(QTreeView& view, int role);

    QAction& showAll() { return m_showAll; }
    void update();  // after the role may have changed
    // Hides these rows too, from the next update() on; empty: no others.
    void hideAlso(std::function<bool(const QModelIndex&)> isMinor) { m_isAlsoMinor = std::move(isMinor); }

private:
    void updateBelow(const QModelIndex& parent);

    QTreeView& m_view;
    int m_role;
    std::function<bool(const QModelIndex&)> m_isAlsoMinor;
    QAction m_showAll;
};

}  // namespace brokerscope
