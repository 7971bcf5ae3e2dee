#include "ui/pages/reference/layout_delegate.h"

#include "ui/models/base/roles.h"
#include "ui/pages/reference/layout_tree_model.h"
#include "ui/style/palette.h"

namespace brokerscope {
namespace {

constexpr qreal kChangeFill = 0.16;

}  // namespace

void LayoutDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    WrappingDelegate::initStyleOption(option, index);
    const Palette& palette = Palette::of(option->palette);
    const int column = index.column();
    if (index.data(RowKindRole).toInt() == static_cast<int>(RowKind::Section)) {
        option->backgroundBrush = palette.alternate;
        option->font.setBold(column == LayoutTreeModel::FieldColumn);
    }
    using Change = LayoutTreeModel::Change;
    const Change change = static_cast<const LayoutTreeModel*>(index.model())->change(index);
    if (change == Change::Added) {
        option->backgroundBrush = palette.blend(palette.ok, kChangeFill);
    } else if (change == Change::Removed) {
        option->backgroundBrush = palette.blend(palette.error, kChangeFill);
        option->font.setStrikeOut(column == LayoutTreeModel::TypeColumn);
    } else if (change == Change::Changed) {
        option->backgroundBrush = palette.blend(palette.warning, kChangeFill);
    }
    const bool isMuted = column != LayoutTreeModel::FieldColumn && column != LayoutTreeModel::TypeColumn &&
                         column != LayoutTreeModel::ChangeColumn;
    const QColor& colour = isMuted ? palette.muted : palette.text;
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
}

}  // namespace brokerscope
