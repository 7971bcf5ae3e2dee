#include "ui/pages/traffic/filter_chip.h"

#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QPainter>

namespace brokerscope {
namespace {

constexpr int kFilterChipPadding = 12;
constexpr int kFilterChipSaving = 4;  // it is so much lower than a button

}  // namespace

FilterChip::FilterChip(QWidget* parent) : QAbstractButton(parent) {
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
}

void FilterChip::setLabel(const QString& label, bool hasErrors) {
    m_label = label;
    m_hasErrors = hasErrors;
    setAccessibleName(label);
    update();
}

int FilterChip::widthFor(const QString& label) {
    return QFontMetrics(smallFont()).horizontalAdvance(label) + 2 * kFilterChipPadding;
}

QSize FilterChip::sizeHint() const {
    return {widthFor(m_label), controlHeight() - kFilterChipSaving};
}

void FilterChip::paintEvent(QPaintEvent* /*event*/) {
    const Palette& colours = Palette::of(palette());
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus() || isChecked() ? colours.accent : colours.frame);
    if (isChecked()) {
        painter.setBrush(colours.selection);
    } else {
        painter.setBrush(underMouse() ? colours.alternate : colours.surface);
    }
    constexpr qreal kHalfPixel = 0.5;
    const QRectF outline = QRectF(rect()).adjusted(kHalfPixel, kHalfPixel, -kHalfPixel, -kHalfPixel);
    painter.drawRoundedRect(outline, outline.height() / 2, outline.height() / 2);
    QFont font = smallFont();
    font.setUnderline(hasFocus());
    painter.setFont(font);
    painter.setPen(m_hasErrors ? colours.error : colours.text);
    painter.drawText(rect(), Qt::AlignCenter, m_label);
}

}  // namespace brokerscope
