#include "ui/widgets/tables/wrapping_delegate.h"

#include "ui/style/metrics.h"

#include <QApplication>
#include <QHeaderView>
#include <QTableView>
#include <QTimer>

namespace brokerscope {

WrappingDelegate::WrappingDelegate(QAbstractItemView& view, const QHeaderView& columns)
    : QStyledItemDelegate(&view), m_columns(columns) {
    auto* const table = qobject_cast<QTableView*>(&view);
    if (table != nullptr) {
        table->verticalHeader()->setSectionResizeMode(QHeaderView::ResizeToContents);
    }
    auto* const measuring = new QTimer(this);
    measuring->setSingleShot(true);
    measuring->callOnTimeout(this, [&view, table] {
        table != nullptr ? table->resizeRowsToContents() : view.doItemsLayout();
        view.scrollTo(view.currentIndex());
    });
    connect(&columns, &QHeaderView::sectionResized, measuring, qOverload<>(&QTimer::start));
}

QSize WrappingDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QFontMetrics metrics(cell.font);
    const int margins = 2 * (QApplication::style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1);
    const QRect room(0, 0, std::max(1, m_columns.sectionSize(index.column()) - margins), 0);
    const int width = metrics.horizontalAdvance(cell.text);
    const int height =
        width < room.width() ? metrics.height() : metrics.boundingRect(room, Qt::TextWordWrap, cell.text).height();
    return {width + margins, rowHeight() + height - metrics.height()};
}

void WrappingDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    option->features |= QStyleOptionViewItem::WrapText;
}

}  // namespace brokerscope
