#pragma once

#include <QImage>

namespace brokerscope {

// An SVG resource at a size, centred and with its aspect ratio. In a build without Qt SVG the resource holds a PNG
// image of it instead.
QImage iconImage(const QString& path, QSize size);

}  // namespace brokerscope
