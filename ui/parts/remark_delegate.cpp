#include "ui/parts/remark_delegate.h"

#include "ui/style/palette.h"

namespace brokerscope {

void RemarkDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    const Palette& palette = Palette::of(option->palette);
    const QColor colour = !isRemark(index) ? palette.text : index.data(m_role).toBool() ? palette.error : palette.muted;
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
}

bool RemarkDelegate::isRemark(const QModelIndex& index) const {
    return index.column() == (m_column < 0 ? index.model()->columnCount() - 1 : m_column);
}

}  // namespace brokerscope
