#include "ui/pages/groups/rebalance_notifier.h"

#include "ui/style/icons.h"

#include <QApplication>
#include <QSystemTrayIcon>
#include <QWidget>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kQuietAfterNotifying{10};

}  // namespace

RebalanceNotifier::RebalanceNotifier(QWidget& window) : QObject(&window), m_window(window) {}

bool RebalanceNotifier::notify(const QString& sentence) {
    if (!m_quiet.hasExpired()) {
        return false;
    }
    m_quiet.setRemainingTime(kQuietAfterNotifying);
    if (!QSystemTrayIcon::isSystemTrayAvailable() || !QSystemTrayIcon::supportsMessages()) {
        QApplication::beep();
        return true;
    }
    if (m_tray == nullptr) {
        m_tray = new QSystemTrayIcon(icon(QStringLiteral("groups")), this);
        connect(m_tray, &QSystemTrayIcon::messageClicked, &m_window, &QWidget::activateWindow);
        m_tray->show();
    }
    // Some desktops render markup in a notification and others would show its entities.
    m_tray->showMessage(m_window.windowTitle(), QString(sentence).replace(u'<', u'‹'));
    return true;
}

}  // namespace brokerscope
