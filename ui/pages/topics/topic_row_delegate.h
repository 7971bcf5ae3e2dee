#pragma once

#include "ui/widgets/fitting_delegate.h"

namespace brokerscope {

// Colours of records: what brokers wrote for themselves is muted, what is broken stands out, and the fate of a
// transaction has its colour.
class TopicRowDelegate : public FittingDelegate {
    Q_OBJECT

public:
    using FittingDelegate::FittingDelegate;

protected:
    bool isFitted(const QModelIndex& index) const override;
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
