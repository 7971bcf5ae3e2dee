#include "ui/style/cluster_label.h"

#include "ui/style/palette.h"

#include <QGuiApplication>
#include <QPainter>
#include <QPalette>
#include <QPixmap>

namespace brokerscope {

QIcon clusterIcon(const ClusterLabel& cluster) {
    constexpr int kSide = 32;
    constexpr int kInset = 5;
    constexpr int kRadius = 4;
    if (!cluster.tint) {
        return {};
    }
    QPixmap square(kSide, kSide);
    square.fill(Qt::transparent);
    QPainter painter(&square);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(Palette::of(QGuiApplication::palette()).tintFor(*cluster.tint));
    painter.drawRoundedRect(square.rect().adjusted(kInset, kInset, -kInset, -kInset), kRadius, kRadius);
    painter.end();
    return {square};
}

}  // namespace brokerscope
