#pragma once

#include "ui/widgets/tables/wrapping_delegate.h"

namespace brokerscope {

// Paints rows of a LayoutTreeModel: messages bold on a ground of their own, all but names and types muted.
class LayoutDelegate : public WrappingDelegate {
    Q_OBJECT

public:
    using WrappingDelegate::WrappingDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
