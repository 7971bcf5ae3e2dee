#pragma once

#include <QObject>

namespace brokerscope {

// The object that `part` belongs to in the end: the main window, also of the windows that it opened.
inline const QObject& topmostOf(const QObject& part) {
    const QObject* top = &part;
    while (top->parent() != nullptr) {
        top = top->parent();
    }
    return *top;
}

}  // namespace brokerscope
