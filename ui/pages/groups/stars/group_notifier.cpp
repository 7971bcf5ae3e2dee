#include "ui/pages/groups/stars/group_notifier.h"

#include "ui/style/icons.h"

#include <QApplication>
#include <QWidget>

#ifdef __linux__
#include <QDBusAbstractInterface>
#include <QDBusConnection>
#include <QDBusPendingCallWatcher>
#include <QDBusPendingReply>
#else
#include <QSystemTrayIcon>
#endif

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kQuietAfterRebalance{10};

}  // namespace

#ifdef __linux__
// As in the Desktop Notifications Specification 1.2. Qt relays the service's signals by their names.
class NotificationService : public QDBusAbstractInterface {
    Q_OBJECT

public:
    static constexpr const char* kName = "org.freedesktop.Notifications";  // of its interface too
    static constexpr uint kReplacesNone = 0;
    static constexpr int kDefaultTimeout = -1;

    explicit NotificationService(QObject* parent)
        : QDBusAbstractInterface(QLatin1String(kName), QStringLiteral("/org/freedesktop/Notifications"), kName,
                                 QDBusConnection(GroupNotifier::kBusConnection), parent) {}

Q_SIGNALS:
    void ActionInvoked(uint id, const QString& action);  // NOLINT(readability-identifier-naming)
    void NotificationClosed(uint id, uint reason);       // NOLINT(readability-identifier-naming)
};

void GroupNotifier::connectToDesktop() {
    QDBusConnection::connectToBus(QDBusConnection::SessionBus, kBusConnection);
}

GroupNotifier::GroupNotifier(QWidget& window, QObject* parent) : QObject(parent), m_window(window) {
    const auto* service = new NotificationService(this);
    connect(service, &NotificationService::ActionInvoked, this, &GroupNotifier::openNotification);
    connect(service, &NotificationService::NotificationClosed, this, [this](uint id) { m_groups.remove(id); });
}

void GroupNotifier::showOnDesktop(const QString& message, const QString& group) {
    const QString program = QStringLiteral("Brokerscope");
    const QString iconName = QStringLiteral("brokerscope");
    const QStringList actions{QStringLiteral("default"), tr("Show")};
    const QVariantMap hints{{QStringLiteral("desktop-entry"), QGuiApplication::desktopFileName()}};
    // The summary is plain text, but the body is markup.
    const QDBusPendingCall call = findChild<NotificationService*>()->asyncCallWithArgumentList(
        QStringLiteral("Notify"), {program, NotificationService::kReplacesNone, iconName, m_window.windowTitle(),
                                   message.toHtmlEscaped(), actions, hints, NotificationService::kDefaultTimeout});
    auto* pending = new QDBusPendingCallWatcher(call, this);
    connect(pending, &QDBusPendingCallWatcher::finished, this, [this, pending, group] {
        if (const QDBusPendingReply<uint> id = *pending; id.isValid()) {
            m_groups.insert(id.value(), group);
        }
        pending->deleteLater();
    });
}
#else
void GroupNotifier::connectToDesktop() {}

GroupNotifier::GroupNotifier(QWidget& window, QObject* parent) : QObject(parent), m_window(window) {}

void GroupNotifier::showOnDesktop(const QString& message, const QString& group) {
    constexpr uint kLatestId = 0;  // a tray icon does not report which message was clicked
    auto* tray = findChild<QSystemTrayIcon*>();
    if (tray == nullptr) {
        tray = new QSystemTrayIcon(icon(QStringLiteral("groups")), this);
        connect(tray, &QSystemTrayIcon::messageClicked, this, [this] { openNotification(kLatestId); });
        tray->show();
    }
    m_groups[kLatestId] = group;
    tray->showMessage(m_window.windowTitle(), message);
}
#endif

void GroupNotifier::notifyOfRebalance(const QString& message, const QString& group) {
    if (m_quiet.hasExpired()) {
        m_quiet.setRemainingTime(kQuietAfterRebalance);
        notify(message, group);
    }
}

void GroupNotifier::notify(const QString& message, const QString& group) {
    QApplication::alert(&m_window);
    Q_EMIT notified(message);
    showOnDesktop(message, group);
}

void GroupNotifier::openNotification(uint id) {
    if (m_groups.contains(id)) {
        m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
        m_window.activateWindow();
        Q_EMIT clicked(m_groups.value(id));
    }
}

}  // namespace brokerscope

#ifdef __linux__
#include "group_notifier.moc"
#endif
