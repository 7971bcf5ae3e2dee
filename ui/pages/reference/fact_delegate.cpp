#include "ui/pages/reference/fact_delegate.h"

#include "ui/pages/reference/fact_table_model.h"
#include "ui/style/palette.h"

namespace brokerscope {

void FactDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    WrappingDelegate::initStyleOption(option, index);
    if (index.data(FactTableModel::FaintRole).toBool()) {
        const QColor& colour = Palette::of(option->palette).muted;
        option->palette.setColor(QPalette::Text, colour);
        option->palette.setColor(QPalette::HighlightedText, colour);
    }
}

}  // namespace brokerscope
