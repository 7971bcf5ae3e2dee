#include "ui/widgets/behaviour/pointer_watch.h"

#include <QEvent>
#include <QWidget>

namespace brokerscope {

PointerWatch::PointerWatch(QWidget& widget) : QObject(&widget) {
    widget.setMouseTracking(true);
    widget.installEventFilter(this);
}

bool PointerWatch::eventFilter(QObject* watched, QEvent* event) {
    constexpr std::chrono::seconds kMaxRest{10};
    if (event->type() == QEvent::MouseMove || event->type() == QEvent::Wheel) {
        m_resting.setRemainingTime(kMaxRest);
    } else if (event->type() == QEvent::Leave || event->type() == QEvent::Hide) {
        m_resting = {};
    }
    return QObject::eventFilter(watched, event);
}

}  // namespace brokerscope
