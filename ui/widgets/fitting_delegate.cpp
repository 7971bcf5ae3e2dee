#include "ui/widgets/fitting_delegate.h"

#include "ui/widgets/fitted_text.h"

#include <QApplication>
#include <QPainter>

#include <utility>

namespace brokerscope {

void FittingDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    if (!isFitted(index)) {
        QStyledItemDelegate::paint(painter, option, index);
        return;
    }
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    cell.showDecorationSelected = true;  // the text has the whole cell beside an icon
    const QStyle& style = *QApplication::style();
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
    const QRect area =
        style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).adjusted(margin, 0, -margin, 0);
    if (cell.fontMetrics.horizontalAdvance(cell.text) < area.width()) {
        style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);  // on the line of its neighbours
        return;
    }
    const FittedText text = FittedText::in(area.size(), std::exchange(cell.text, {}), cell.font);
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
    painter->save();
    painter->setPen(cell.palette.color(QPalette::Text));
    text.paint(*painter, area);
    painter->restore();
}

}  // namespace brokerscope
