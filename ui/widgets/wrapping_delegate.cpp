#include "ui/widgets/wrapping_delegate.h"

#include "ui/style/metrics.h"
#include "ui/widgets/fitted_text.h"
#include "ui/widgets/font_follower.h"

#include <QHeaderView>
#include <QStyle>
#include <QTableView>
#include <QTimer>
#include <QTreeView>

#include <limits>

namespace brokerscope {

WrappingDelegate::WrappingDelegate(QTreeView& tree)
    : QStyledItemDelegate(&tree), m_columns(*tree.header()), m_tree(&tree) {
    tree.setItemDelegate(this);
    tree.setWordWrap(true);
    tree.setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    auto* measuring = new QTimer(this);
    measuring->setSingleShot(true);
    connect(measuring, &QTimer::timeout, &tree, &QTreeView::doItemsLayout);
    connect(&m_columns, &QHeaderView::sectionResized, measuring, qOverload<>(&QTimer::start));
}

WrappingDelegate::WrappingDelegate(QTableView& table)
    : QStyledItemDelegate(&table), m_columns(*table.horizontalHeader()) {
    table.setItemDelegate(this);
    table.setWordWrap(true);
    auto* measuring = new QTimer(this);
    measuring->setSingleShot(true);
    connect(measuring, &QTimer::timeout, &table, [&table] {
        const bool wasSeen = table.visualRect(table.currentIndex()).intersects(table.viewport()->rect());
        table.resizeRowsToContents();
        if (wasSeen) {
            table.scrollTo(table.currentIndex());
        }
    });
    const auto measureSoon = [measuring] { measuring->start(); };
    connect(&m_columns, &QHeaderView::sectionResized, this, measureSoon);
    connect(table.model(), &QAbstractItemModel::modelReset, this, measureSoon);
    connect(table.model(), &QAbstractItemModel::layoutChanged, this, measureSoon);
    connect(table.model(), &QAbstractItemModel::rowsInserted, this, measureSoon);
    followFont(table, measureSoon);
}

int WrappingDelegate::textWidth(const QModelIndex& index) const {
    const int margin = m_columns.style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
    int width = m_columns.sectionSize(index.column()) - 2 * margin - inset();
    for (QModelIndex level = index; m_tree != nullptr && index.column() == 0 && level.isValid();
         level = level.parent()) {
        width -= m_tree->indentation();
    }
    return width;
}

void WrappingDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    option->text = breakableText(option->text, option->fontMetrics, textWidth(index));
}

QSize WrappingDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem cell = option;
    initStyleOption(&cell, index);
    const QFontMetrics metrics(cell.font);
    const int whole = metrics.horizontalAdvance(cell.text);
    const qsizetype lines =
        whole < textWidth(index)
            ? 1
            : wrappedLines(cell.text, cell.font, textWidth(index), std::numeric_limits<int>::max()).size();
    return {whole + Metrics::CellRoom, rowHeight() + static_cast<int>(lines - 1) * (metrics.height() + 1)};
}

}  // namespace brokerscope
