#pragma once

#include <QStyledItemDelegate>

class QHeaderView;

namespace brokerscope {

// Wraps the texts of a table or tree, whose rows then follow the widths of its columns. Every row is measured, so it
// suits hundreds of rows, not thousands. Belongs to the view. GUI thread.
class WrappingDelegate : public QStyledItemDelegate {
public:
    WrappingDelegate(QAbstractItemView& view, const QHeaderView& columns);

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    const QHeaderView& m_columns;
};

}  // namespace brokerscope
