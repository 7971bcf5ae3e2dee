#pragma once

#include "ui/widgets/behaviour/name_elider.h"
#include "ui/widgets/tables/line_delegate.h"

namespace brokerscope {

// Shortens the names of topics and files so that those with the same parent stay distinct. GUI thread.
class FileNameDelegate : public LineDelegate {
public:
    FileNameDelegate(const QAbstractItemModel& model, QObject* parent);

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    const NameElider& eliderOf(const QModelIndex& index) const;

    mutable QHash<QModelIndex, NameElider> m_eliders;  // by parent, until the rows change
    mutable bool m_isPainting = false;                 // sizes and tooltips need the whole name
};

}  // namespace brokerscope
