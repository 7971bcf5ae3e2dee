#include "ui/pages/files/file_name_delegate.h"

#include <QApplication>
#include <QScopedValueRollback>

namespace brokerscope {

FileNameDelegate::FileNameDelegate(const QAbstractItemModel& model, QObject* parent) : LineDelegate(parent) {
    const auto forget = [this] { m_eliders.clear(); };
    connect(&model, &QAbstractItemModel::modelReset, this, forget);
    connect(&model, &QAbstractItemModel::layoutChanged, this, forget);
    connect(&model, &QAbstractItemModel::rowsInserted, this, forget);
    connect(&model, &QAbstractItemModel::rowsRemoved, this, forget);
}

void FileNameDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const QScopedValueRollback<bool> painting(m_isPainting, true);
    LineDelegate::paint(painter, option, index);
}

void FileNameDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    LineDelegate::initStyleOption(option, index);
    const int margins = 2 * (QApplication::style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 2);
    const int icon = option->icon.isNull() ? 0 : option->decorationSize.width() + margins;
    const int width = option->rect.width() - icon - margins;
    if (m_isPainting && option->fontMetrics.horizontalAdvance(option->text) > width) {
        option->text = eliderOf(index).elided(option->text, option->fontMetrics, width);
    }
}

const NameElider& FileNameDelegate::eliderOf(const QModelIndex& index) const {
    const QModelIndex parent = index.parent();
    if (!m_eliders.contains(parent)) {
        QStringList names;
        for (int row = 0; row < index.model()->rowCount(parent); ++row) {
            names.append(index.siblingAtRow(row).data().toString());
        }
        m_eliders.insert(parent, NameElider(names));
    }
    return m_eliders[parent];
}

}  // namespace brokerscope
