#include "ui/pages/groups/stars/group_notifier.h"

#include "ui/style/icons.h"

#include <QApplication>
#include <QSystemTrayIcon>
#include <QWidget>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kQuietAfterRebalance{10};

}  // namespace

GroupNotifier::GroupNotifier(QWidget& window, QObject* parent) : QObject(parent), m_window(window) {}

void GroupNotifier::notifyOfRebalance(const QString& message, const QString& group) {
    if (m_quiet.hasExpired()) {
        m_quiet.setRemainingTime(kQuietAfterRebalance);
        notify(message, group);
    }
}

void GroupNotifier::notify(const QString& message, const QString& group) {
    m_group = group;
    QApplication::alert(&m_window);
    Q_EMIT notified(message);
    if (!QSystemTrayIcon::isSystemTrayAvailable() || !QSystemTrayIcon::supportsMessages()) {
        QApplication::beep();
        return;
    }
    if (m_tray == nullptr) {
        m_tray = new QSystemTrayIcon(icon(QStringLiteral("groups")), this);
        connect(m_tray, &QSystemTrayIcon::messageClicked, this, [this] {
            m_window.setWindowState(m_window.windowState() & ~Qt::WindowMinimized);
            m_window.activateWindow();
            Q_EMIT clicked(m_group);
        });
        m_tray->show();
    }
    // Some desktops render markup in a notification and others would show its entities.
    m_tray->showMessage(m_window.windowTitle(), QString(message).replace(u'<', u'‹'));
}

}  // namespace brokerscope
