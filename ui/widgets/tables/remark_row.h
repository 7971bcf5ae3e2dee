#pragma once

#include "ui/widgets/status_kind.h"
#include "ui/widgets/tables/field_cell.h"

#include <QFontMetrics>
#include <QRect>
#include <QString>

namespace brokerscope {

// A row of a tree of fields that is one diagnostic: an icon and the message, across all columns. Pure data.
struct RemarkRow {
    StatusKind kind = StatusKind::Info;
    QString sentence;
    FieldCell::Ground ground = FieldCell::Ground::Plain;
};

void paintRemarkRow(QPainter& painter, const QStyleOptionViewItem& option, const RemarkRow& row);

}  // namespace brokerscope
