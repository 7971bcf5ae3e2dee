#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/pages/groups/models/short_names.h"
#include "ui/pages/groups/timeline/group_names.h"
#include "ui/pages/groups/timeline/member_tints.h"
#include "ui/widgets/tables/line_delegate.h"

namespace brokerscope {

// Puts a member's colour before the cells that name one (kNamedMemberRole), and shortens long names. GUI thread.
class MemberChipDelegate : public LineDelegate {
public:
    // `timeline` is the variable that holds what the table shows; it must outlive the painting.
    MemberChipDelegate(const SharedTimeline& timeline, QObject* parent) : LineDelegate(parent), m_timeline(timeline) {}

    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    const SharedTimeline& m_timeline;
    mutable MemberTintCache m_tints;
    mutable GroupNames m_names;
    mutable ShortNames m_shortNames;
};

}  // namespace brokerscope
