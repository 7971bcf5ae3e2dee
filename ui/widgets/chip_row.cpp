#include "ui/widgets/chip_row.h"

#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/badge.h"

#include <QPainter>

namespace brokerscope {

void ChipRow::setChips(const QStringList& chips) {
    if (chips != m_chips) {
        m_chips = chips;
        setToolTip(chips.join(u'\n'));
        setAccessibleName(chips.join(QStringLiteral(", ")));
        update();
    }
}

void ChipRow::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    QRect room = rect();
    for (const QString& chip : m_chips) {
        if (Badge::sizeFor(chip).width() <= room.width()) {
            const QRect used = Badge::paint(painter, room, chip, StatusKind::Neutral, Palette::of(palette()));
            room.setLeft(used.right() + Metrics::Spacing);
        }
    }
}

}  // namespace brokerscope
