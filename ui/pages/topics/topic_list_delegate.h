#pragma once

#include "ui/widgets/behaviour/name_elider.h"
#include "ui/widgets/tables/line_delegate.h"

namespace brokerscope {

// Paints the list of topics: shortened names that stay distinct, and the heading of a section in the upper half of its
// first row, which the view makes twice as high. GUI thread.
class TopicListDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

    static bool startsSection(const QModelIndex& index);
    void setNames(QStringList names) { m_elider = NameElider(std::move(names)); }
    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    NameElider m_elider;
};

}  // namespace brokerscope
