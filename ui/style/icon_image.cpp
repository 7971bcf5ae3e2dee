#include "ui/style/icon_image.h"

#include <QPainter>
#ifndef BROKERSCOPE_NO_SVG
#include <QSvgRenderer>
#endif

namespace brokerscope {

QImage iconImage(const QString& path, QSize size) {
    QImage image(size, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::transparent);
    QPainter painter(&image);
#ifdef BROKERSCOPE_NO_SVG
    const QImage scaled = QImage(path, "PNG").scaled(size, Qt::KeepAspectRatio, Qt::SmoothTransformation);
    painter.drawImage((size.width() - scaled.width()) / 2, (size.height() - scaled.height()) / 2, scaled);
#else
    QSvgRenderer renderer(path);
    renderer.setAspectRatioMode(Qt::KeepAspectRatio);
    renderer.render(&painter, QRectF(QPointF(), QSizeF(size)));
#endif
    painter.end();
    return image;
}

}  // namespace brokerscope
