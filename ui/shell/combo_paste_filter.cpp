#include "ui/shell/combo_paste_filter.h"

#include <QApplication>
#include <QComboBox>
#include <QKeyEvent>

namespace brokerscope {

ComboPasteFilter::ComboPasteFilter(QWidget& window) : QObject(&window) {
    connect(qApp, &QApplication::focusChanged, this, [this](QWidget* /*before*/, QWidget* focused) {
        auto* box = qobject_cast<QComboBox*>(focused);
        if (box != nullptr && !box->isEditable() && box->window() == parent()) {
            box->installEventFilter(this);
        }
    });
}

bool ComboPasteFilter::eventFilter(QObject* /*watched*/, QEvent* event) {
    if (event->type() != QEvent::KeyPress || !static_cast<QKeyEvent*>(event)->matches(QKeySequence::Paste)) {
        return false;
    }
    event->ignore();
    return true;
}

}  // namespace brokerscope
