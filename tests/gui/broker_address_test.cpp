#include "core/schema/definitions/api_keys.h"
#include "tests/gui/connected_window.h"
#include "tests/unit/core/workbench/stub_broker.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/shell/connection_message_bar.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/workspace/connection_monitor.h"

#include <QLineEdit>
#include <QSignalSpy>
#include <QTemporaryDir>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class BrokerAddress : public ConnectedWindow {
protected:
    // Connects to the fixture's broker, whose advertised address then leads to `port`.
    void expectOneClickFixes(std::uint16_t port, const std::string& explanation) {
        const QString broker = fixtureBootstrap();
        Profile profile;
        profile.bootstrap = QStringLiteral("forward.invalid:1");
        profile.resolve = {profile.bootstrap + u'=' + broker, broker + QStringLiteral("=127.0.0.1:%1").arg(port)};
        m_window.connectAs(profile);
        const auto* bar = m_window.findChild<ConnectionMessageBar*>();
        const auto* monitor = m_window.findChild<ConnectionMonitor*>();
        ASSERT_TRUE(waitUntil([&] { return bar->isVisible(); }));
        EXPECT_THAT(bar->cause().toStdString(), ::testing::HasSubstr(explanation));
        EXPECT_EQ(monitor->health(), StatusKind::Error);
        EXPECT_FALSE(listGroups());
        m_window.showPage(Page::Groups);
        const MessageBar& groups = m_window.groups().messages();
        ASSERT_TRUE(waitUntil([&] { return groups.cause().contains(QString::fromStdString(explanation)); }));
        EXPECT_TRUE(groups.isHidden()) << "the window reports the cause";

        const QSignalSpy connected(&m_window, &MainWindow::connected);
        ASSERT_TRUE(clickLast(*bar, QStringLiteral("Use the bootstrap address")));
        ASSERT_TRUE(waitUntil([&] { return !connected.isEmpty(); }));
        EXPECT_NE(listGroups().value().response, nullptr);
        EXPECT_EQ(monitor->health(), StatusKind::Ok);
        EXPECT_EQ(m_window.unsavedMappings(), QStringList{broker + u'=' + broker});
        EXPECT_TRUE(waitUntil([&] { return groups.cause().isEmpty(); }));
    }

    Result<SendResult> listGroups() {
        SendRequest request;
        request.apiKey = api_key::kListGroups;
        request.target.kind = TargetKind::Controller;
        return m_window.workbench().send(std::move(request)).result();
    }
};

TEST_F(BrokerAddress, OfAnotherClusterIsReplacedInOneClick) {
    const testing::StubPeer other([](QTcpSocket& socket, const ByteBuffer& frame) {
        if (frame[5] == api_key::kApiVersions) {
            // UNSUPPORTED_VERSION, then Metadata v2 alone.
            testing::answer(socket, frame,
                            frame[7] > 0 ? "0000000a 00000000 0023 00000000"
                                         : "00000010 00000000 0000 00000001 0003 0002 0002");
        } else {
            EXPECT_EQ(frame[5], api_key::kMetadata);
            testing::answer(socket, frame, "00000017 00000000 00000000 0005 6f74686572 00000001 00000000");
        }
    });
    expectOneClickFixes(other.port(), "leads to cluster other");
}

TEST_F(BrokerAddress, ThatIsUnreachableIsReplacedInOneClick) {
    QTcpSocket reserved;
    ASSERT_TRUE(reserved.bind(QHostAddress(QHostAddress::LocalHost)));
    expectOneClickFixes(reserved.localPort(), "is reachable, but broker 1 advertises");
}

TEST_F(BrokerAddress, AProfileStoresItsSocks5ProxyWithoutThePassword) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("profiles.json"));
    ProfilesDialog dialog(file, QStringLiteral("broker.invalid:9092"));
    for (QLineEdit* edit : dialog.findChildren<QLineEdit*>()) {
        if (edit->accessibleName() == u"Name" || edit->accessibleName() == u"SOCKS5 proxy") {
            edit->setText(QStringLiteral("me@bastion.invalid:1080"));
        }
    }
    ASSERT_TRUE(clickLast(dialog, QStringLiteral("Save")));
    Profile saved = loadProfiles(file).value().at(0);
    EXPECT_EQ(saved.secrets, QStringList{kSocks5PasswordKey});
    saved.secretValues.insert(kSocks5PasswordKey, QStringLiteral("made-up"));
    const Socks5Proxy proxy = saved.clusterSettings().value().socks5.value();
    EXPECT_EQ(proxy.toString(), "me@bastion.invalid:1080");
    EXPECT_EQ(proxy.password, "made-up");
}

}  // namespace
}  // namespace brokerscope
