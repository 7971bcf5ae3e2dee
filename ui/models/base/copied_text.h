#pragma once

#include "core/base/bytes.h"
#include <QModelIndex>
#include <QString>

namespace brokerscope {

// QString: the whole value of a cell whose displayed text is shortened, escaped or annotated; secrets are masked as
// they are on screen. It may be expensive. Any model may have it, so it lies above the roles that models number
// themselves.
inline constexpr int kCopyRole = Qt::UserRole + 1000;

// What Copy puts on the clipboard: kCopyRole, or else the displayed text without digit grouping.
QString copiedText(const QModelIndex& cell);

QString withoutGrouping(QString text);  // undoes grouped() for the numbers in it
QString copiedHex(ByteView bytes);
QString copiedContent(ByteView bytes);  // of a record's key or value: as text if it is text, else as hex

}  // namespace brokerscope
