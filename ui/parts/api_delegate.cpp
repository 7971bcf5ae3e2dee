#include "ui/parts/api_delegate.h"

#include "ui/models/base/roles.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QApplication>

namespace brokerscope {

namespace {

constexpr int kInset = Metrics::Spacing / 2;  // beside the padding of a cell

bool isFamily(const QModelIndex& index) {
    return !index.parent().isValid();
}

QColor colourOf(const QModelIndex& index, const Palette& palette) {
    if (isFamily(index)) {
        return palette.muted;
    }
    switch (static_cast<Support>(index.data(Role::SupportRole).toInt())) {
        case Support::NotSupported:
            return palette.disabled;
        case Support::UnknownHere:
            return palette.warning;
        default:
            return index.column() == 0 ? palette.text : palette.muted;
    }
}

}  // namespace

void ApiDelegate::initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const {
    LineDelegate::initStyleOption(option, index);
    const QColor colour = colourOf(index, Palette::of(option->palette));
    option->palette.setColor(QPalette::Text, colour);
    option->palette.setColor(QPalette::HighlightedText, colour);
    if (isFamily(index)) {
        option->font.setWeight(QFont::DemiBold);
    } else if (index.column() == 1) {
        option->displayAlignment = Qt::AlignRight | Qt::AlignVCenter;
    }
}

QSize ApiDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    return {option.fontMetrics.horizontalAdvance(index.data().toString()) + Metrics::CellRoom, rowHeight()};
}

void ApiDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    // The ground is as wide as the list, its text is set in.
    const QStyle* style = option.widget != nullptr ? option.widget->style() : QApplication::style();
    QStyleOptionViewItem ground = option;
    initStyleOption(&ground, index);
    style->drawPrimitive(QStyle::PE_PanelItemViewItem, &ground, painter, option.widget);
    QStyleOptionViewItem text = ground;
    text.state &= ~(QStyle::State_Selected | QStyle::State_MouseOver | QStyle::State_HasFocus);
    text.backgroundBrush = Qt::NoBrush;
    text.rect.adjust(index.column() == 0 ? kInset : 0, 0, index.column() == 0 ? 0 : -kInset, 0);
    if (!isFamily(index) && m_failures.contains(index.data(ApiKeyRole).toInt())) {
        icon(QStringLiteral("error"), IconRole::Error)
            .paint(painter, text.rect.adjusted(text.rect.width() - kInset - Metrics::IconSize, 4, -kInset, -4));
        text.rect.adjust(0, 0, -Metrics::IconSize, 0);
    }
    style->drawControl(QStyle::CE_ItemViewItem, &text, painter, option.widget);
}

}  // namespace brokerscope
