#pragma once

#include "ui/widgets/line_delegate.h"

namespace brokerscope {

// Paints rows of a FactTable: those that are no longer, or not yet, faint.
class FactDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
