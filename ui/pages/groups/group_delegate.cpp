#include "ui/pages/groups/group_delegate.h"

#include "ui/pages/groups/models/group_list_model.h"
#include "ui/style/fonts.h"
#include "ui/style/icons.h"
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
constexpr int kStarInset = 2;

QRect nameRect(const QRect& row, const QModelIndex& index) {
    constexpr int kTop = 4;
    QRect name = row.adjusted(index.parent().isValid() ? kTextLeft : kLeft, kTop, -Metrics::Spacing, 0);
    name.setHeight(kLineRoom);
    return name;
}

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

QString GroupDelegate::shownName(const QRect& row, const QFont& font, const QModelIndex& index) const {
    const int starWidth = index.data(GroupListModel::StarredRole).toBool() ? kLineRoom : 0;
    return m_names.elided(index.data().toString(), QFontMetrics(font), nameRect(row, index).width() - starWidth);
}

QRect GroupDelegate::starRect(const QRect& row, const QFont& font, const QModelIndex& index) const {
    if (!index.data(GroupListModel::StarredRole).isValid()) {
        return {};
    }
    const QRect name = nameRect(row, index);
    const int left = name.left() + QFontMetrics(font).horizontalAdvance(shownName(row, font, index)) + kStarInset;
    return {std::min(left, row.right() - kLineRoom), name.top(), kLineRoom, kLineRoom};
}

void GroupDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const Palette& palette = Palette::of(option.palette);
    painter->save();
    const QString title = index.data().toString();
    if (!index.data(GroupListModel::SummaryRole).isValid()) {
        const bool isOpen = option.state.testFlag(QStyle::State_Open) &&
                            !m_partlyFolded.contains(index.data(GroupListModel::SectionRole).toInt());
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
    if (index.data(GroupListModel::StaleRole).toBool()) {
        painter->setOpacity(kStaleOpacity);
    }
    if (isGroup) {
        paintDot(*painter, option.rect, index, palette);
    }
    const QRect name = nameRect(option.rect, index);
    QFont font = option.font;
    font.setBold(!isGroup);
    painter->setFont(font);
    painter->setPen(palette.text);
    const QRect star = starRect(option.rect, font, index);
    const bool isStarred = index.data(GroupListModel::StarredRole).toBool();
    QRect text = name;
    if (!star.isEmpty() && (isStarred || option.state.testFlag(QStyle::State_MouseOver))) {
        text.setRight(star.left());
        (isStarred ? icon(QStringLiteral("star-filled")) : icon(QStringLiteral("star"), IconRole::Muted))
            .paint(painter, star.adjusted(kStarInset, kStarInset, -kStarInset, -kStarInset));
    }
    painter->drawText(text, Qt::AlignLeft | Qt::AlignVCenter, shownName(option.rect, font, index));
    const QRect summary = name.translated(0, kLineRoom - 1);
    painter->setFont(smallFont());
    painter->setPen(palette.muted);
    painter->drawText(
        summary, Qt::AlignLeft | Qt::AlignVCenter,
        QFontMetrics(smallFont())
            .elidedText(index.data(GroupListModel::SummaryRole).toString(), Qt::ElideRight, summary.width()));
    painter->restore();
}

// The list asks at each change of a row, and has no use for a width.
QSize GroupDelegate::sizeHint(const QStyleOptionViewItem& /*option*/, const QModelIndex& index) const {
    const bool isHeading = !index.parent().isValid() && index.row() > 0;
    return {0, isHeading ? rowHeight() + 2 : rowHeight() + kLineRoom};
}

}  // namespace brokerscope
