#pragma once

#include "ui/widgets/tables/line_delegate.h"

namespace brokerscope {

// Paints rows of the API list: family headings bold and muted, what the broker does not support faint.
class ApiDelegate : public LineDelegate {
    Q_OBJECT

public:
    using LineDelegate::LineDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

    // The keys of the APIs whose last response was a failure. They get a mark after their name.
    QSet<int>& failures() { return m_failures; }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override;

private:
    QSet<int> m_failures;
};

}  // namespace brokerscope
