#pragma once

#include <QDeadlineTimer>
#include <QObject>

class QWidget;

namespace brokerscope {

// Tells whether the user may be about to click in a widget, whose rows must then hold still. A pointer that was left
// there does not count, or the rows would stay out of date. GUI thread.
class PointerWatch : public QObject {
public:
    explicit PointerWatch(QWidget& widget);  // which owns it

    bool isPointing() const { return !m_resting.hasExpired(); }

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    QDeadlineTimer m_resting;
};

}  // namespace brokerscope
