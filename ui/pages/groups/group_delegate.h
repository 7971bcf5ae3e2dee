#pragma once

#include "ui/widgets/behaviour/name_elider.h"

#include <QStyledItemDelegate>

#include <set>

namespace brokerscope {

// Draws the list of groups: a dot in the colour of the verdict, the name with its star, and a second line with the
// summary.
class GroupDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void setNames(const QStringList& names) { m_names = NameElider(names); }

    // These headings are drawn as folded, although their starred groups are shown.
    void setPartlyFolded(std::set<int> sections) { m_partlyFolded = std::move(sections); }
    // Beside the name in `row`. Empty: the group cannot be starred, or it is no group.
    QRect starRect(const QRect& row, const QFont& font, const QModelIndex& index) const;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    QString shownName(const QRect& row, const QFont& font, const QModelIndex& index) const;

    NameElider m_names;
    std::set<int> m_partlyFolded;
};

}  // namespace brokerscope
