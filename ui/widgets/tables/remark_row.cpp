#include "ui/widgets/tables/remark_row.h"

#include "ui/style/icons.h"
#include "ui/style/metrics.h"
#include "ui/style/palette.h"

#include <QPainter>
#include <QStyleOptionViewItem>

namespace brokerscope {

void paintRemarkRow(QPainter& painter, const QStyleOptionViewItem& option, const RemarkRow& row) {
    FieldCell ground;
    ground.ground = row.ground;
    paintFieldGround(painter, option, ground);
    constexpr int kIconGap = 6;
    const QRect sign(option.rect.left() + kIconGap, option.rect.top(), Metrics::IconSize, option.rect.height());
    icon(statusIconName(row.kind), statusIconRole(row.kind)).paint(&painter, sign);
    const QRect line = option.rect.adjusted(sign.width() + 2 * kIconGap, 0, -kIconGap, 0);
    painter.save();
    painter.setFont(option.font);
    painter.setPen(Palette::of(option.palette).text);
    painter.drawText(line, Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(row.sentence, Qt::ElideRight, line.width()));
    painter.restore();
}

}  // namespace brokerscope
