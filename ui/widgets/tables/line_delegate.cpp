#include "ui/widgets/tables/line_delegate.h"

#include "ui/widgets/tables/exact_values.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>
#include <QtMath>

#include <utility>

namespace brokerscope {

void LineDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    cell.fontMetrics = QFontMetrics(cell.font);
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
    if (!fits && isExactValue(text)) {
        cell.textElideMode = Qt::ElideRight;
    }
    const QString shown = fits ? text : cell.fontMetrics.elidedText(text, cell.textElideMode, area.width());
    // Rounded as the style does, which may paint its neighbours.
    const QSize size(area.width(), qCeil(QFontMetricsF(cell.fontMetrics).height()));
    const QRect line = QStyle::alignedRect(Qt::LeftToRight, Qt::AlignVCenter, size, area);
    m_texts.paint(*painter, line, (cell.displayAlignment & Qt::AlignHorizontal_Mask) | Qt::AlignTop, shown, cell.font);
    painter->restore();
}

bool LineDelegate::helpEvent(QHelpEvent* event, QAbstractItemView* view, const QStyleOptionViewItem& option,
                             const QModelIndex& index) {
    if (event->type() == QEvent::ToolTip && index.data(Qt::ToolTipRole).toString().isEmpty() &&
        sizeHint(option, index).width() > option.rect.width()) {
        QToolTip::showText(event->globalPos(), index.data().toString(), view);
        return true;
    }
    return QStyledItemDelegate::helpEvent(event, view, option, index);
}

}  // namespace brokerscope
