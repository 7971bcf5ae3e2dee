#include "ui/pages/groups/overview/event_delegate.h"

#include "ui/pages/groups/overview/compact_font.h"
#include "ui/pages/groups/overview/event_model.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QApplication>

namespace brokerscope {

int EventDelegate::indentOf(const QModelIndex& index) const {
    const int step = scaledToFont(Metrics::IconSize);
    if (index.column() == EventModel::WhatColumn) {
        const EventRow& row = m_model.rowAt(index.row());
        return (row.depth() + static_cast<int>(row.isEffect)) * step;
    }
    return index.column() == EventModel::StartedColumn ? step : 0;
}

void EventDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem margin = option;
    margin.rect.setWidth(indentOf(index));
    margin.state.setFlag(QStyle::State_HasFocus, false);
    const QStyle& style = *QApplication::style();
    if (!margin.rect.isEmpty()) {
        style.drawPrimitive(QStyle::PE_PanelItemViewItem, &margin, painter, option.widget);
    }
    // The arrow of a rebalance stands in its indentation.
    const EventRow& row = m_model.rowAt(index.row());
    if (row.canOpen && index.column() == (row.depth() == 0 ? EventModel::StartedColumn : EventModel::WhatColumn)) {
        margin.state |= QStyle::State_Children;
        margin.state.setFlag(QStyle::State_Open, row.isOpen);
        style.drawPrimitive(QStyle::PE_IndicatorBranch, &margin, painter, option.widget);
    }
    QStyleOptionViewItem cell = option;
    cell.rect.setLeft(option.rect.left() + indentOf(index));
    LineDelegate::paint(painter, cell, index);
}

QSize EventDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    // ColumnFitter adds spacing to each cell, which the description needs more than a time does.
    const int saved = index.column() == EventModel::StartedColumn ? Metrics::Spacing / 2 : 0;
    return LineDelegate::sizeHint(option, index) + QSize(indentOf(index) - saved, 0);
}

void EventDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    LineDelegate::initStyleOption(option, index);
    if (!index.isValid()) {
        return;  // a tooltip below the last row
    }
    option->font = compactFont();
    option->fontMetrics = QFontMetrics(option->font);
    const Palette& colours = Palette::of(option->palette);
    QColor colour = colours.text;
    if (index.data(EventModel::kWarningRole).toBool()) {
        colour = colours.error;
    } else if (index.column() == EventModel::StartedColumn || m_model.rowAt(index.row()).depth() > 0) {
        colour = colours.muted;
    }
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
}

}  // namespace brokerscope
