#pragma once

#include <QDeadlineTimer>
#include <QObject>

class QSystemTrayIcon;
class QWidget;

namespace brokerscope {

// Reports news of groups to somebody who is not looking: by a notification of the desktop, or by a sound where that has
// none. The window must outlive it. GUI thread.
class GroupNotifier : public QObject {
    Q_OBJECT

public:
    GroupNotifier(QWidget& window, QObject* parent);

    // `group` is empty if the message is about several.
    void notify(const QString& message, const QString& group);
    // Does nothing just after another rebalance, so that a group that flaps is reported once.
    void notifyOfRebalance(const QString& message, const QString& group);

Q_SIGNALS:
    void notified(const QString& message);
    void clicked(const QString& group);  // of the latest notification

private:
    QWidget& m_window;
    QSystemTrayIcon* m_tray = nullptr;  // null: not needed yet
    QDeadlineTimer m_quiet;
    QString m_group;
};

}  // namespace brokerscope
