#pragma once

#include <QStyledItemDelegate>

namespace brokerscope {

// Paints rows of two lines for narrow lists: what the row is and when at the top, small print below, how it went at the
// right end of it in its colour. A row without small print is the heading of those below it. GUI thread.
class TwoLineDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    // Roles of the model: text, text, text, int (StatusKind).
    struct Roles {
        int corner;
        int details;
        int outcome;
        int outcomeKind;
    };
    explicit TwoLineDelegate(const Roles& roles, QObject* parent = nullptr)
        : QStyledItemDelegate(parent), m_roles(roles) {}

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    Roles m_roles;
};

}  // namespace brokerscope
