#pragma once

#include "core/groups/timeline_snapshot.h"

#include <QStyledItemDelegate>

namespace brokerscope {

// Puts a member's colour before the cells that name one (kNamedMemberRole). GUI thread.
class MemberChipDelegate : public QStyledItemDelegate {
public:
    // `timeline` is the variable that holds what the table shows; it must outlive the painting.
    MemberChipDelegate(const SharedTimeline& timeline, QObject* parent)
        : QStyledItemDelegate(parent), m_timeline(timeline) {}

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    const SharedTimeline& m_timeline;
};

}  // namespace brokerscope
