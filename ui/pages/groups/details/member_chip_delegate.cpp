#include "ui/pages/groups/details/member_chip_delegate.h"

#include "ui/parts/group_words.h"
#include "ui/style/metrics.h"

namespace brokerscope {

QSize MemberChipDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    QStyleOptionViewItem unlimited = option;
    unlimited.rect = {};
    const int chipRoom = index.data(kNamedMemberRole).isValid() ? Metrics::Spacing : 0;
    return LineDelegate::sizeHint(unlimited, index) + QSize(chipRoom, 0);
}

void MemberChipDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    constexpr QSize kChip(10, 10);
    QStyledItemDelegate::initStyleOption(option, index);
    const QVariant named = index.data(kNamedMemberRole);
    if (m_timeline != nullptr) {
        option->text = m_shortNames.shortened(*m_timeline, option->text);
    }
    if (option->rect.isValid()) {
        const int width =
            option->rect.width() - Metrics::CellRoom - (named.isValid() ? kChip.width() + Metrics::CellRoom : 0);
        option->text = m_names.of(m_timeline).elidedLine(option->text, option->fontMetrics, width);
    }
    if (m_timeline == nullptr || !named.isValid() || MemberIndex{named.toUInt()} == MemberIndex::None) {
        return;
    }
    QPixmap chip(kChip);
    chip.fill(m_tints.colourOf(m_timeline, MemberIndex{named.toUInt()}));
    option->icon = QIcon(chip);
    option->icon.addPixmap(chip, QIcon::Selected);
    option->decorationSize = kChip;
    option->features |= QStyleOptionViewItem::HasDecoration;
}

}  // namespace brokerscope
