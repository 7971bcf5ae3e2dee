#include "ui/pages/groups/group_delegate.h"

#include "ui/pages/groups/models/group_list_model.h"
#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QApplication>
#include <QPainter>

namespace brokerscope {
namespace {

constexpr int kDot = 8;
constexpr int kLeft = 9;
constexpr int kTextLeft = kLeft + kDot + 6;
constexpr int kLineRoom = 18;

void paintHeading(QPainter& painter, const QStyleOptionViewItem& option, const QString& text, const Palette& palette) {
    QFont font = smallFont();
    font.setWeight(QFont::DemiBold);
    painter.setFont(font);
    painter.setPen(palette.muted);
    painter.drawText(option.rect.adjusted(kLeft, 0, 0, -3), Qt::AlignLeft | Qt::AlignBottom, text);
}

// Hollow where there is no verdict, or the problem is over.
void paintDot(QPainter& painter, const QRect& row, const QModelIndex& group, const Palette& palette) {
    const auto section = static_cast<GroupHealth::Section>(group.data(GroupListModel::SectionRole).toInt());
    QColor colour = section == GroupHealth::Section::Healthy ? palette.ok : palette.muted;
    if (group.data(GroupListModel::NoticeRole).toBool()) {
        colour = palette.accent;
    } else if (section <= GroupHealth::Section::Earlier) {
        colour = group.data(GroupListModel::UrgentRole).toBool() ? palette.error : palette.warning;
    }
    const QRectF dot(row.left() + kLeft + 0.5, row.top() + 9.5, kDot - 1, kDot - 1);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colour);
    const bool isFilled = section == GroupHealth::Section::Now || section == GroupHealth::Section::Healthy;
    painter.setBrush(isFilled ? QBrush(colour) : QBrush(Qt::NoBrush));
    painter.drawEllipse(dot);
    painter.setRenderHint(QPainter::Antialiasing, false);
}

}  // namespace

void GroupDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const Palette& palette = Palette::of(option.palette);
    painter->save();
    const QString title = index.data().toString();
    if (!index.data(GroupListModel::SummaryRole).isValid()) {
        const bool isOpen = option.state.testFlag(QStyle::State_Open);
        if (option.state.testFlag(QStyle::State_HasFocus)) {
            painter->fillRect(option.rect, palette.alternate);
        }
        paintHeading(*painter, option,
                     isOpen ? title : tr("%1 (%L2)  ▸").arg(title).arg(index.model()->rowCount(index)), palette);
        painter->restore();
        return;
    }
    const QStyle* style = option.widget != nullptr ? option.widget->style() : QApplication::style();
    style->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
    const bool isGroup = index.parent().isValid();
    if (isGroup) {
        paintDot(*painter, option.rect, index, palette);
    }
    QRect name = option.rect.adjusted(isGroup ? kTextLeft : kLeft, 4, -Metrics::Spacing, 0);
    name.setHeight(kLineRoom);
    QFont font = option.font;
    font.setBold(!isGroup);
    painter->setFont(font);
    painter->setPen(palette.text);
    painter->drawText(name, Qt::AlignLeft | Qt::AlignVCenter, m_names.elided(title, QFontMetrics(font), name.width()));
    const QRect summary = name.translated(0, kLineRoom - 1);
    painter->setFont(smallFont());
    painter->setPen(palette.muted);
    painter->drawText(
        summary, Qt::AlignLeft | Qt::AlignVCenter,
        QFontMetrics(smallFont())
            .elidedText(index.data(GroupListModel::SummaryRole).toString(), Qt::ElideRight, summary.width()));
    painter->restore();
}

QSize GroupDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const bool isHeading = !index.parent().isValid() && index.row() > 0;
    return {QStyledItemDelegate::sizeHint(option, index).width(),
            isHeading ? rowHeight() + 2 : rowHeight() + kLineRoom};
}

}  // namespace brokerscope
