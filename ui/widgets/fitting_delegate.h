#pragma once

#include "ui/widgets/shaped_texts.h"

#include <QStyledItemDelegate>

namespace brokerscope {

// Paints cells of one line, in rows that all have one height. A text that is too long is a FittedText in the cells that
// say so, and elided in the others. GUI thread.
class FittingDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    virtual bool isFitted(const QModelIndex& index) const = 0;

private:
    mutable ShapedTexts m_texts;
};

}  // namespace brokerscope
