#include "ui/pages/groups/stars/group_notifier.h"

#include <QSignalSpy>
#include <QWidget>

#include <gtest/gtest.h>

#ifdef Q_OS_LINUX
#include <QDBusConnection>
#include <QDBusMessage>
#include <QDBusVirtualObject>
#include <QProcess>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>

#include <mutex>
#endif

namespace brokerscope {
namespace {

TEST(GroupNotifier, RebalancesInARowAreReportedOnceAndHideNoProblem) {
    QWidget window;
    GroupNotifier notifier(window, nullptr);
    const QSignalSpy notified(&notifier, &GroupNotifier::notified);
    notifier.notifyOfRebalance(QStringLiteral("g is rebalancing: a joined"), QStringLiteral("g"));
    notifier.notifyOfRebalance(QStringLiteral("g is rebalancing: a left"), QStringLiteral("g"));
    EXPECT_EQ(notified.count(), 1);
    notifier.notify(QStringLiteral("g needs attention: stopped"), QStringLiteral("g"));
    EXPECT_EQ(notified.count(), 2);
}

#ifdef Q_OS_LINUX
constexpr QLatin1String kStubServiceName{"org.freedesktop.Notifications"};
constexpr QLatin1String kStubServicePath{"/org/freedesktop/Notifications"};
constexpr QLatin1String kStubConnection{"stub-desktop"};

// Numbers the notifications from 1.
class StubNotificationService : public QDBusVirtualObject {
public:
    QString introspect(const QString& /*path*/) const override { return {}; }
    bool handleMessage(const QDBusMessage& message, const QDBusConnection& connection) override {
        const std::lock_guard lock(m_mutex);
        m_calls.append(message);
        return connection.send(message.createReply(static_cast<uint>(m_calls.size())));
    }
    QList<QDBusMessage> calls() const {
        const std::lock_guard lock(m_mutex);
        return m_calls;
    }

private:
    mutable std::mutex m_mutex;
    QList<QDBusMessage> m_calls;
};

// A bus of the test's own, on which no other service can be started.
class DesktopNotifications : public ::testing::Test {
protected:
    void SetUp() override {
        const QString daemon = QStandardPaths::findExecutable(QStringLiteral("dbus-daemon"));
        if (daemon.isEmpty()) {
            GTEST_SKIP() << "dbus-daemon is not installed";
        }
        QFile config(m_folder.filePath(QStringLiteral("bus.conf")));
        ASSERT_TRUE(config.open(QIODevice::WriteOnly));
        config.write("<busconfig><listen>unix:dir=" + m_folder.path().toUtf8() +
                     "</listen><policy context='default'><allow own='*'/><allow send_destination='*'/>"
                     "<allow receive_sender='*'/></policy></busconfig>");
        config.close();
        m_daemon.start(daemon, {QStringLiteral("--config-file"), config.fileName(), QStringLiteral("--print-address")});
        ASSERT_TRUE(QTest::qWaitFor([this] { return m_daemon.canReadLine(); }));
        const QString address = QString::fromUtf8(m_daemon.readLine().trimmed());
        QDBusConnection desktop = QDBusConnection::connectToBus(address, kStubConnection);
        ASSERT_TRUE(desktop.registerVirtualObject(kStubServicePath, &m_service));
        ASSERT_TRUE(desktop.registerService(kStubServiceName));
        ASSERT_TRUE(QDBusConnection::connectToBus(address, GroupNotifier::kBusConnection).isConnected());
    }
    void TearDown() override {
        QDBusConnection(kStubConnection).unregisterObject(kStubServicePath);
        QDBusConnection::disconnectFromBus(kStubConnection);
        QDBusConnection::disconnectFromBus(GroupNotifier::kBusConnection);
        m_daemon.kill();
        m_daemon.waitForFinished();
    }

    QList<QDBusMessage> waitForCalls(qsizetype count) const {
        EXPECT_TRUE(QTest::qWaitFor([&] { return m_service.calls().size() >= count; }));
        return m_service.calls();
    }
    static void broadcast(const char* signal, uint id, const QVariant& detail) {
        auto message = QDBusMessage::createSignal(kStubServicePath, kStubServiceName, QLatin1String(signal));
        EXPECT_TRUE(QDBusConnection(kStubConnection).send(message << id << detail));
    }
    static void click(uint id) { broadcast("ActionInvoked", id, QStringLiteral("default")); }

private:
    QTemporaryDir m_folder;
    QProcess m_daemon;
    StubNotificationService m_service;
};

TEST_F(DesktopNotifications, TheServiceGetsAPeersTextAsText) {
    QWidget window;
    window.setWindowTitle(QStringLiteral("staging"));
    GroupNotifier notifier(window, nullptr);
    notifier.notify(QStringLiteral("<a href=\"x\">R&amp;D</a> needs attention"), {});
    const QList<QDBusMessage> calls = waitForCalls(1);
    ASSERT_EQ(calls.size(), 1);
    EXPECT_EQ(calls[0].interface(), kStubServiceName);
    EXPECT_EQ(calls[0].member().toStdString(), "Notify");
    ASSERT_EQ(calls[0].signature().toStdString(), "susssasa{sv}i");
    EXPECT_EQ(calls[0].arguments().at(3).toString().toStdString(), "staging");
    EXPECT_EQ(calls[0].arguments().at(4).toString().toStdString(),
              "&lt;a href=&quot;x&quot;&gt;R&amp;amp;D&lt;/a&gt; needs attention");
}

TEST_F(DesktopNotifications, AClickShowsTheGroupOfThatNotification) {
    constexpr uint kOfAnotherProgram = 77;
    constexpr uint kDismissed = 2;
    QWidget window;
    GroupNotifier notifier(window, nullptr);
    const QSignalSpy clicked(&notifier, &GroupNotifier::clicked);
    notifier.notify(QStringLiteral("billing needs attention"), QStringLiteral("billing"));
    notifier.notify(QStringLiteral("mail needs attention"), QStringLiteral("mail"));
    ASSERT_EQ(waitForCalls(2).size(), 2);
    broadcast("NotificationClosed", 2, kDismissed);
    click(2);
    click(kOfAnotherProgram);
    click(1);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !clicked.isEmpty(); }));
    ASSERT_EQ(clicked.size(), 1);
    EXPECT_EQ(clicked[0][0].toString().toStdString(), "billing");
}
#endif

}  // namespace
}  // namespace brokerscope
