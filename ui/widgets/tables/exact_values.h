#pragma once

#include <QFontMetrics>
#include <QString>

namespace brokerscope {

// Whether a cell is a number, an offset, a time or an error name: a value that misleads without its middle.
bool isExactValue(const QString& text);

// A line such as "orders-3: 120 → 134 · consumer-1", at most `width` pixels wide. What follows the offsets is cut
// first, then the middle of the name before them. Any other line is cut at its end. GUI thread.
QString elidedAroundOffsets(const QString& line, const QFontMetrics& metrics, int width);

}  // namespace brokerscope
