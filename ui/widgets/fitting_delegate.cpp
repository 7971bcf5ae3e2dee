#include "ui/widgets/fitting_delegate.h"

#include <QApplication>
#include <QPainter>
#include <QtMath>

#include <utility>

namespace brokerscope {

void FittingDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    cell.showDecorationSelected = true;  // the text has the whole cell beside an icon
    // A style would find its glyphs three times.
    const QString text = std::exchange(cell.text, {});
    const QStyle& style = *QApplication::style();
    style.drawControl(QStyle::CE_ItemViewItem, &cell, painter, cell.widget);
    const int margin = style.pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
    const QRect area =
        style.subElementRect(QStyle::SE_ItemViewItemText, &cell, cell.widget).adjusted(margin, 0, -margin, 0);
    const bool isSelected = cell.state.testFlag(QStyle::State_Selected);
    const bool fits = m_texts.width(text, cell.font) <= area.width();
    painter->save();
    painter->setClipRect(option.rect, Qt::IntersectClip);
    painter->setPen(cell.palette.color(isSelected ? QPalette::HighlightedText : QPalette::Text));
    if (!fits && isFitted(index)) {
        m_texts.fitted(area.size(), text, cell.font).paint(*painter, area);
    } else {
        const QString shown = fits ? text : cell.fontMetrics.elidedText(text, cell.textElideMode, area.width());
        // Rounded as the style does, which may paint its neighbours.
        const QSize size(area.width(), qCeil(QFontMetricsF(cell.fontMetrics).height()));
        const QRect line = QStyle::alignedRect(Qt::LeftToRight, Qt::AlignVCenter, size, area);
        m_texts.paint(*painter, line, (cell.displayAlignment & Qt::AlignHorizontal_Mask) | Qt::AlignTop, shown,
                      cell.font);
    }
    painter->restore();
}

}  // namespace brokerscope
