#pragma once

#include "ui/widgets/tables/shaped_texts.h"

#include <QStyledItemDelegate>

namespace brokerscope {

// Paints a cell as one line, from cached glyphs. An exact value is elided at its end in any elide mode. Its tooltip is
// the whole text where that is elided and the model offers none. GUI thread.
class LineDelegate : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    bool helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                   const QModelIndex& index) override;

private:
    mutable ShapedTexts m_texts;
};

}  // namespace brokerscope
