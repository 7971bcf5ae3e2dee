#pragma once

#include "ui/models/base/roles.h"

#include <QModelIndex>

namespace brokerscope {

// For Qt::AccessibleTextRole in a tree of fields: "Name: value", whichever of the two cells has the focus.
inline QVariant spokenField(const QModelIndex& index) {
    if (index.column() > TreeColumn::Value) {
        return {};
    }
    const QString name = index.siblingAtColumn(TreeColumn::Field).data().toString();
    const QString value = index.siblingAtColumn(TreeColumn::Value).data().toString().simplified();
    return value.isEmpty() ? name : QStringLiteral("%1: %2").arg(name, value);
}

}  // namespace brokerscope
