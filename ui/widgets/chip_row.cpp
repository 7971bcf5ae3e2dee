#include "ui/widgets/chip_row.h"

#include "ui/style/fonts.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"
#include "ui/widgets/badge.h"

#include <QPainter>

namespace brokerscope {
namespace {

constexpr int kChipGap = 6;
constexpr int kMinChipLetters = 12;

}  // namespace

void ChipRow::setChips(const QStringList& chips) {
    if (chips != m_chips) {
        m_chips = chips;
        setToolTip(chips.join(u'\n'));
        setAccessibleName(chips.join(QStringLiteral(", ")));
        updateGeometry();
        update();
    }
}

QSize ChipRow::sizeHint() const {
    QSize size(0, Badge::sizeFor({}).height());
    for (const QString& chip : m_chips) {
        size.rwidth() += Badge::sizeFor(chip).width() + kChipGap;
    }
    return size;
}

void ChipRow::paintEvent(QPaintEvent* /*event*/) {
    QPainter painter(this);
    const QFontMetrics metrics(smallFont());
    QRect room = rect();
    for (const QString& chip : m_chips) {
        const QString shown = metrics.elidedText(chip, Qt::ElideRight, room.width() - Badge::sizeFor({}).width() + 1);
        if (shown != chip && shown.size() < kMinChipLetters) {
            break;
        }
        room.setLeft(Badge::paint(painter, room, shown, StatusKind::Neutral, Palette::of(palette())).right() +
                     kChipGap);
    }
}

}  // namespace brokerscope
