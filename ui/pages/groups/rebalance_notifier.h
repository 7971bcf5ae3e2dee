#pragma once

#include <QDeadlineTimer>
#include <QObject>

class QSystemTrayIcon;
class QWidget;

namespace brokerscope {

// Tells somebody who is not looking that a group rebalances: by a notification of the desktop, or by a sound where
// that has none. Belongs to the window. GUI thread.
class RebalanceNotifier : public QObject {
    Q_OBJECT

public:
    explicit RebalanceNotifier(QWidget& window);

    // False: one was given just before, and a group that flaps is told once.
    bool notify(const QString& sentence);

private:
    QWidget& m_window;
    QSystemTrayIcon* m_tray = nullptr;  // null: not needed yet
    QDeadlineTimer m_quiet;
};

}  // namespace brokerscope
