#pragma once

#include <QStyledItemDelegate>

namespace brokerscope {

// Paints the cells that say so as FittedText: names in rows that all have one height. GUI thread.
class FittingDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    virtual bool isFitted(const QModelIndex& index) const = 0;
};

}  // namespace brokerscope
