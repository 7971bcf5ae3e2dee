#include "ui/widgets/legend.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include <QPainter>

namespace brokerscope {

void Legend::setEntries(Entries entries) {
    m_entries = std::move(entries);
    QStringList names;
    for (const auto& [name, tint] : std::as_const(m_entries)) {
        names.append(name);
    }
    setAccessibleName(names.join(QStringLiteral(", ")));
    update();
}

void Legend::paintEvent(QPaintEvent* /*event*/) {
    const Palette& colours = Palette::of(palette());
    const QFontMetrics metrics = fontMetrics();
    const int side = metrics.capHeight();
    const int frame = side + Metrics::Spacing + Metrics::Margin;
    QPainter painter(this);
    painter.setPen(colours.muted);
    int right = width();
    for (auto left = static_cast<int>(m_entries.size()); left > 0; --left) {
        const auto& [name, tint] = m_entries.at(left - 1);
        const QString text = metrics.elidedText(name, Qt::ElideMiddle, right / left - frame);
        right -= metrics.horizontalAdvance(text) + frame;
        painter.fillRect(right, (height() - side) / 2, side, side,
                         tint == kErrorTint ? colours.error : colours.tintFor(tint));
        painter.drawText(QRect(right + side + Metrics::Spacing, 0, width(), height()),
                         Qt::AlignVCenter | Qt::TextSingleLine, text);
    }
}

}  // namespace brokerscope
