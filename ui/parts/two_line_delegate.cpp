#include "ui/parts/two_line_delegate.h"

#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/status_kind.h"

#include <QApplication>
#include <QPainter>

namespace brokerscope {
namespace {

constexpr int kAboveLines = 4;

// The text at the right is whole, the other gives way.
void paintRowLine(QPainter& painter, QRect line, const QString& left, const QColor& leftColour, const QFont& leftFont,
                  const QString& right, const QColor& rightColour) {
    const QFontMetrics small(smallFont());
    const QString shown = small.elidedText(right, Qt::ElideRight, line.width() * 2 / 3);
    painter.setFont(smallFont());
    painter.setPen(rightColour);
    painter.drawText(line, Qt::AlignRight | Qt::AlignVCenter, shown);
    line.setRight(line.right() - small.horizontalAdvance(shown) - Metrics::Spacing);
    painter.setFont(leftFont);
    painter.setPen(leftColour);
    painter.drawText(line, Qt::AlignLeft | Qt::AlignVCenter,
                     QFontMetrics(leftFont).elidedText(left, Qt::ElideRight, line.width()));
}

void paintRowHeading(QPainter& painter, const QStyleOptionViewItem& option, const QString& text,
                     const Palette& palette) {
    QFont font = smallFont();
    font.setWeight(QFont::DemiBold);
    const QRect line = option.rect.adjusted(Metrics::Margin, 0, -Metrics::Margin, -kAboveLines);
    painter.save();
    painter.setFont(font);
    painter.setPen(palette.muted);
    painter.drawText(line, Qt::AlignLeft | Qt::AlignBottom,
                     QFontMetrics(font).elidedText(text, Qt::ElideMiddle, line.width()));
    painter.restore();
}

int rowLineHeight() {
    return QFontMetrics(QApplication::font()).height() + 1;
}

}  // namespace

void TwoLineDelegate::paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const Palette& palette = Palette::of(option.palette);
    if (!index.data(m_roles.details).isValid()) {
        paintRowHeading(*painter, option, index.data().toString(), palette);
        return;
    }
    const QStyle* style = option.widget != nullptr ? option.widget->style() : QApplication::style();
    style->drawPrimitive(QStyle::PE_PanelItemViewItem, &option, painter, option.widget);
    painter->save();
    QRect line = option.rect.adjusted(Metrics::Margin, kAboveLines, -Metrics::Margin, 0);
    line.setHeight(rowLineHeight());
    paintRowLine(*painter, line, index.data().toString(), palette.text, option.font,
                 index.data(m_roles.corner).toString(), palette.muted);
    line.translate(0, rowLineHeight());
    const auto kind = static_cast<StatusKind>(index.data(m_roles.outcomeKind).toInt());
    paintRowLine(*painter, line, index.data(m_roles.details).toString(), palette.muted, smallFont(),
                 index.data(m_roles.outcome).toString(),
                 kind == StatusKind::Neutral ? palette.muted : statusColour(palette, kind));
    painter->restore();
}

QSize TwoLineDelegate::sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const {
    const bool isHeading = !index.data(m_roles.details).isValid();
    return {QStyledItemDelegate::sizeHint(option, index).width(),
            isHeading ? rowHeight() + kAboveLines : 2 * rowLineHeight() + 2 * kAboveLines};
}

}  // namespace brokerscope
