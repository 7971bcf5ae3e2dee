#include "ui/pages/topics/topic_list_delegate.h"

#include "ui/pages/topics/models/topic_list_model.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QApplication>
#include <QPainter>

namespace brokerscope {
namespace {

int topicTextMargin() {
    return QApplication::style()->pixelMetric(QStyle::PM_FocusFrameHMargin) + 1;
}

}  // namespace

bool TopicListDelegate::startsSection(const QModelIndex& index) {
    return index.row() == 0 || index.data(TopicListModel::InternalRole) !=
                                   index.siblingAtRow(index.row() - 1).data(TopicListModel::InternalRole);
}

void TopicListDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem cell = option;
    if (startsSection(index)) {
        const QRect heading = option.rect.adjusted(0, 0, 0, -rowHeight());
        cell.rect.setTop(heading.bottom() + 1);
        painter->fillRect(heading, option.palette.base());
        if (index.column() == TopicListModel::NameColumn) {
            QFont bold = option.font;
            bold.setBold(true);
            painter->save();
            painter->setFont(bold);
            painter->setPen(Palette::of(option.palette).muted);
            painter->drawText(heading.adjusted(topicTextMargin(), 0, 0, 0), Qt::AlignVCenter,
                              index.data(TopicListModel::InternalRole).toBool() ? tr("Internal") : tr("Topics"));
            painter->restore();
        }
    }
    LineDelegate::paint(painter, cell, index);
}

void TopicListDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    LineDelegate::initStyleOption(option, index);
    if (index.column() != TopicListModel::NameColumn) {
        option->palette.setColor(QPalette::Text, Palette::of(option->palette).muted);
    } else if (option->rect.isValid()) {
        option->text =
            m_elider.elided(option->text, option->fontMetrics, option->rect.width() - (2 * topicTextMargin()) - 1);
    }
}

}  // namespace brokerscope
