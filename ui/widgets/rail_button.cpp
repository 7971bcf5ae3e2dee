#include "ui/widgets/rail_button.h"

#include "ui/style/fonts.h"
#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QFontMetrics>
#include <QPainter>

#include <algorithm>
#include <utility>

namespace brokerscope {

namespace {

constexpr int TopRoom = 9;
constexpr int BetweenIconAndText = 3;
constexpr int BottomRoom = 8;
constexpr int kRailBarWidth = 3;

void paintRailCount(QPainter& painter, const QRect& iconRect, int count, const Palette& palette) {
    constexpr int kMaxCount = 99;
    constexpr int kPadding = 8;
    constexpr int kOverlap = 5;  // of the icon
    const QString text = count > kMaxCount ? QStringLiteral("%1+").arg(kMaxCount) : QString::number(count);
    QFont font = smallFont();
    font.setBold(true);
    const QFontMetrics metrics(font);
    const int height = metrics.height();
    const QRect badge(iconRect.right() - kOverlap, iconRect.top() - kOverlap,
                      std::max(height, metrics.horizontalAdvance(text) + kPadding), height);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(palette.error);
    painter.drawRoundedRect(badge, height / 2.0, height / 2.0);
    painter.setFont(font);
    painter.setPen(palette.onStatus);
    painter.drawText(badge, Qt::AlignCenter, text);
    painter.restore();
}

}  // namespace

RailButton::RailButton(const QString& iconName, const QString& title, QWidget* parent)
    : QAbstractButton(parent), m_iconName(iconName) {
    setText(title);
    setAccessibleName(title);
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
}

void RailButton::setCount(int count) {
    if (std::exchange(m_count, count) == count) {
        return;
    }
    const QString meaning = count == 1 ? tr("1 needs attention") : tr("%L1 need attention").arg(count);
    setAccessibleName(count > 0 ? tr("%1, %2").arg(text(), meaning) : text());
    setToolTip(count > 0 ? meaning : QString());
    update();
}

QSize RailButton::sizeHint() const {
    const int textHeight = QFontMetrics(smallFont()).height();
    return {railWidth(), TopRoom + Metrics::RailIconSize + BetweenIconAndText + textHeight + BottomRoom};
}

void RailButton::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    const Palette& palette = Palette::of(this->palette());
    painter.fillRect(rect(), isChecked() || isDown() || underMouse() ? palette.alternate : palette.surface);
    if (isChecked()) {
        painter.fillRect(QRect(0, 0, kRailBarWidth, height()), palette.accent);
    }
    const IconRole role = isChecked() ? IconRole::Accent : underMouse() ? IconRole::Text : IconRole::Muted;
    const QRect iconRect((width() - Metrics::RailIconSize) / 2, TopRoom, Metrics::RailIconSize, Metrics::RailIconSize);
    brokerscope::icon(m_iconName, role)
        .paint(&painter, iconRect, Qt::AlignCenter, isEnabled() ? QIcon::Normal : QIcon::Disabled);
    if (m_count > 0) {
        paintRailCount(painter, iconRect, m_count, palette);
    }

    const QFont font = smallFont();
    painter.setFont(font);
    painter.setPen(!isEnabled()   ? palette.disabled
                   : isChecked()  ? palette.accent
                   : underMouse() ? palette.text
                                  : palette.muted);
    const int textTop = iconRect.bottom() + 1 + BetweenIconAndText;
    const QRect textRect(kRailBarWidth, textTop, width() - 2 * kRailBarWidth, QFontMetrics(font).height());
    painter.drawText(textRect, Qt::AlignHCenter | Qt::AlignTop,
                     QFontMetrics(font).elidedText(text(), Qt::ElideRight, textRect.width()));
    if (hasFocus()) {
        painter.setPen(palette.accent);
        painter.drawRect(rect().adjusted(kRailBarWidth + 1, 1, -3, -2));
    }
}

}  // namespace brokerscope
