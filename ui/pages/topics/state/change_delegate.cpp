#include "ui/pages/topics/state/change_delegate.h"

#include "ui/style/metrics.h"
#include "ui/widgets/behaviour/name_elider.h"
#include "ui/widgets/tables/exact_values.h"

namespace brokerscope {

void ChangeDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    QStyledItemDelegate::initStyleOption(option, index);
    option->font.setBold(index.data(m_changedRole).toBool());
    constexpr int kComparedRows = 25;  // in each direction
    const QFontMetrics metrics(option->font);
    const int width = option->rect.width() - Metrics::CellRoom;
    if (width <= 0 || metrics.horizontalAdvance(option->text) <= width) {
        return;
    }
    const bool isName = !option->text.contains(u' ') && !option->text.contains(u'"') && !isExactValue(option->text);
    if (!isName) {
        option->text = elidedAroundOffsets(option->text, metrics, width);
        return;
    }
    QStringList names;
    for (int row = index.row() - kComparedRows; row <= index.row() + kComparedRows; ++row) {
        names.append(index.siblingAtRow(row).data().toString());
    }
    option->text = NameElider(std::move(names)).elided(option->text, metrics, width);
}

}  // namespace brokerscope
