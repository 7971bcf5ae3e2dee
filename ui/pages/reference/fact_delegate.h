#pragma once

#include "ui/widgets/tables/wrapping_delegate.h"

namespace brokerscope {

// Paints rows of a FactTable: those that are no longer, or not yet, faint.
class FactDelegate : public WrappingDelegate {
    Q_OBJECT

public:
    using WrappingDelegate::WrappingDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
