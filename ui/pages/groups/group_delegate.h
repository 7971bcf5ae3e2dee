#pragma once

#include "ui/widgets/behaviour/name_elider.h"

#include <QStyledItemDelegate>

namespace brokerscope {

// Draws the list of groups: a dot in the colour of the verdict, the name, and a second line with the summary.
class GroupDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void setNames(const QStringList& names) { m_names = NameElider(names); }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    NameElider m_names;
};

}  // namespace brokerscope
