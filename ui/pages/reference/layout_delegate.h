#pragma once

#include "ui/widgets/tables/wrapping_delegate.h"

namespace brokerscope {

// Paints rows of a LayoutTreeModel: messages bold on a ground of their own, changed fields on a coloured one, and all
// but names, types and changes muted.
class LayoutDelegate : public WrappingDelegate {
    Q_OBJECT

public:
    using WrappingDelegate::WrappingDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
