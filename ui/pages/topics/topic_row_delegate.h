#pragma once

#include "ui/widgets/line_delegate.h"

namespace brokerscope {

// Colours of records: what brokers wrote for themselves is muted, what is broken stands out, and the fate of a
// transaction has its colour.
class TopicRowDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;
};

}  // namespace brokerscope
