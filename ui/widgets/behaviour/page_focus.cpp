#include "ui/widgets/behaviour/page_focus.h"

#include <QAbstractItemView>
#include <QLineEdit>

namespace brokerscope {
namespace {

bool takesKeys(const QWidget* widget, const QWidget& page) {
    return widget != nullptr && widget != &page && widget->isEnabledTo(&page) && widget->isVisibleTo(&page) &&
           (widget->focusPolicy() & Qt::TabFocus) != 0;
}

// The first of its kind in the order of the Tab key.
template <class Kind>
QWidget* firstOf(QWidget& page) {
    for (QWidget* next = page.nextInFocusChain(); next != nullptr && next != &page; next = next->nextInFocusChain()) {
        if (page.isAncestorOf(next) && qobject_cast<Kind*>(next) != nullptr && takesKeys(next, page)) {
            return next;
        }
    }
    return nullptr;
}

}  // namespace

void focusPage(QWidget& page, QWidget* before) {
    QWidget* target = before;
    if (!takesKeys(target, page)) {
        target = page.focusProxy();
    }
    if (!takesKeys(target, page)) {
        target = firstOf<QAbstractItemView>(page);
    }
    if (target == nullptr) {
        target = firstOf<QLineEdit>(page);
    }
    (target != nullptr ? *target : page).setFocus(Qt::OtherFocusReason);
}

}  // namespace brokerscope
