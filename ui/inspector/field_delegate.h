#pragma once

#include "ui/widgets/tables/shaped_texts.h"

#include <QPersistentModelIndex>
#include <QStyledItemDelegate>

namespace brokerscope {

// Paints the rows of a ValueTreeModel: tints, error names, remark counts, and remarks on the whole message as sentences
// over all columns. Knows the row that something else hovers over.
class FieldDelegate : public QStyledItemDelegate {
    Q_OBJECT

public:
    using QStyledItemDelegate::QStyledItemDelegate;

    // A note at the right of a value, such as whether it was expected.
    struct Mark {
        QString text;
        bool isGood = false;
    };
    using Marks = QHash<QString, Mark>;  // by PathRole
    void setMarks(Marks marks) { m_marks = std::move(marks); }
    const Marks& marks() const { return m_marks; }

    void setHovered(const QModelIndex& index) { m_hovered = index; }
    const QPersistentModelIndex& hovered() const { return m_hovered; }

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    QPersistentModelIndex m_hovered;
    Marks m_marks;
    mutable ShapedTexts m_texts;
};

}  // namespace brokerscope
