#pragma once

#include "ui/widgets/wrapping_delegate.h"

namespace brokerscope {

// Paints rows of the API list: family headings small and muted, what the broker does not support faint, keys and
// versions in the second column small.
class ApiDelegate : public WrappingDelegate {
    Q_OBJECT

public:
    using WrappingDelegate::WrappingDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;

protected:
    int inset() const override;
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
