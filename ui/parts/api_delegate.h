#pragma once

#include "ui/widgets/line_delegate.h"

namespace brokerscope {

// Paints rows of the API list: family headings bold and muted, what the broker does not support faint.
class ApiDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

    // By API key: whether its last response was a failure. Those that have one get a mark after their name.
    QHash<int, bool>& failures() { return m_failures; }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    QHash<int, bool> m_failures;
};

}  // namespace brokerscope
