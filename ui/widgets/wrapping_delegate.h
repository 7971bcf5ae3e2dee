#pragma once

#include <QStyledItemDelegate>

class QHeaderView;
class QTableView;
class QTreeView;

namespace brokerscope {

// Gives each row of a view as many lines as its cells need at the widths of their columns. Every row is measured: for
// hundreds of them. Belongs to the view, whose model must be set, and becomes its delegate. GUI thread.
class WrappingDelegate : public QStyledItemDelegate {
public:
    explicit WrappingDelegate(QTreeView& tree);
    explicit WrappingDelegate(QTableView& table);

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    virtual int inset() const { return 0; }  // pixels that a subclass takes from a cell's text
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    int textWidth(const QModelIndex& index) const;

    const QHeaderView& m_columns;
    const QTreeView* m_tree = nullptr;
};

}  // namespace brokerscope
