#pragma once

#include <QAccessible>
#include <QWidget>

#include <string>

namespace brokerscope::testing {

// The name of a painted view's current item in the accessible tree; empty: it has none.
inline std::string spokenStep(QWidget& view) {
    const QAccessibleInterface* step = QAccessible::queryAccessibleInterface(&view)->child(0);
    return step != nullptr && step->role() == QAccessible::ListItem ? step->text(QAccessible::Name).toStdString() : "";
}

}  // namespace brokerscope::testing
