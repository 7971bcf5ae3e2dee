#pragma once

#include <QDeadlineTimer>
#include <QHash>
#include <QObject>

class QWidget;

namespace brokerscope {

// Reports news of groups to somebody who is not looking, by a notification of the desktop: through
// org.freedesktop.Notifications on Linux, and through a tray icon elsewhere. The window must outlive it. GUI thread.
class GroupNotifier : public QObject {
    Q_OBJECT

public:
    static constexpr QLatin1String kBusConnection{"notifications"};  // the name of its QDBusConnection

    // On Linux, connects the notifiers that are created afterwards to the session bus. Without it, they use no bus.
    static void connectToDesktop();

    GroupNotifier(QWidget& window, QObject* parent);

    // `message` is plain text. `group` is empty if it is about several.
    void notify(const QString& message, const QString& group);
    // Does nothing just after another rebalance, so that a group that flaps is reported once.
    void notifyOfRebalance(const QString& message, const QString& group);

Q_SIGNALS:
    void notified(const QString& message);
    void clicked(const QString& group);

private:
    void showOnDesktop(const QString& message, const QString& group);
    void openNotification(uint id);  // the desktop reports the clicks on those of other programs too

    QWidget& m_window;
    QDeadlineTimer m_quiet;
    QHash<uint, QString> m_groups;  // by the id of an open notification
};

}  // namespace brokerscope
