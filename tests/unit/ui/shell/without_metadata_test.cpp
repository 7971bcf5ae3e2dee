#include "core/base/hex.h"
#include "core/schema/definitions/api_keys.h"
#include "tests/unit/core/net/stub_server.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/shell/connection_message_bar.h"
#include "ui/shell/main_window.h"

#include <QPointer>
#include <QSignalSpy>
#include <QTest>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// Advertises ApiVersions v0 and Metadata v9. Until it is fixed, its Metadata response lacks the last tagged fields.
struct HalfFinishedBroker {
    void respond(QTcpSocket& socket, const ByteBuffer& request) {
        const bool isMetadata = request[5] == api_key::kMetadata;
        const char* versions = request[7] == 0 ? "0000 00000002 0012 0000 0000 0003 0009 0009" : "0023 00000000";
        if (request[7] == 0 && lacksMaxVersion) {
            versions = "0000 00000002 0012 0000 0000 0003 0009";
        }
        const std::string brokers =
            listsItself ? fmt::format("02 00000001 0a 3132372e302e302e31 {:08x} 00 00", server.port()) : "01";
        const std::string metadata = "00 00000000 " + brokers + " 05 6d696e65 00000001 01 00000000";
        ByteBuffer frame = *fromHex("00000000 00000000 " + (isMetadata ? metadata : versions));
        if (isMetadata && isFixed) {
            frame.push_back(0);
        }
        frame[3] = static_cast<std::uint8_t>(frame.size() - 4);
        std::copy_n(request.begin() + 8, 4, frame.begin() + 4);
        socket.write(asText(frame).data(), std::ssize(frame));
        metadataRequests += isMetadata ? 1 : 0;
        connection = &socket;
    }

    bool isFixed = false;
    bool listsItself = false;
    bool lacksMaxVersion = false;  // in its ApiVersions response
    int metadataRequests = 0;
    QPointer<QTcpSocket> connection;
    StubServer server{std::bind_front(&HalfFinishedBroker::respond, this)};
};

TEST(WithoutMetadata, TheWindowShowsTheHintAndRecoversAfterARestart) {
    HalfFinishedBroker broker;
    MainWindow window(nullptr, WindowSettings{});
    const QSignalSpy connected(&window, &MainWindow::connected);
    window.connectTo(QStringLiteral("127.0.0.1:%1").arg(broker.server.port()));
    const ConnectionMessageBar& bar = *window.findChild<ConnectionMessageBar*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return !bar.cause().isEmpty(); }));
    EXPECT_THAT(bar.cause().toStdString(), ::testing::StartsWith("Metadata v9: malformed response"));
    EXPECT_THAT(bar.nextStep().toStdString(), ::testing::HasSubstr("tagged fields"));
    window.compose().chooseApi(api_key::kMetadata);
    EXPECT_EQ(window.compose().version(), 9);

    const auto poll = [&window] {
        const auto view = window.workbench().refreshIfReconnected();
        return QTest::qWaitFor([&view] { return view.isFinished(); });
    };
    ASSERT_TRUE(poll());
    EXPECT_EQ(broker.metadataRequests, 1) << "the same broker is not asked again";
    broker.isFixed = true;
    broker.connection->abort();
    ASSERT_TRUE(QTest::qWaitFor([&] { return poll() && !connected.isEmpty(); }));
    EXPECT_TRUE(bar.cause().isEmpty() || bar.isHidden());
}

TEST(WithoutMetadata, ABrokerThatComesBackWithAMistakeIsNeitherHealthyNorUnreachable) {
    HalfFinishedBroker broker;
    broker.isFixed = true;
    broker.listsItself = true;
    MainWindow window(nullptr, WindowSettings{});
    const QSignalSpy connected(&window, &MainWindow::connected);
    window.connectTo(QStringLiteral("127.0.0.1:%1").arg(broker.server.port()));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !connected.isEmpty(); }));
    const ConnectionMessageBar& bar = *window.findChild<ConnectionMessageBar*>();
    const auto poll = [&window] {
        const auto view = window.workbench().refresh();
        return QTest::qWaitFor([&view] { return view.isFinished(); });
    };

    broker.isFixed = false;
    broker.connection->abort();
    ASSERT_TRUE(QTest::qWaitFor([&] { return poll() && bar.nextStep().contains(u"tagged fields"); }));
    ASSERT_TRUE(poll());
    EXPECT_THAT(bar.cause().toStdString(), ::testing::HasSubstr("cannot be verified"));
    broker.isFixed = true;
    EXPECT_TRUE(QTest::qWaitFor([&] { return poll() && bar.isHidden(); }));
}

TEST(WithoutMetadata, MalformedVersionsGetTheirHintInsteadOfAdviceOnTls) {
    HalfFinishedBroker broker;
    broker.lacksMaxVersion = true;
    MainWindow window(nullptr, WindowSettings{});
    window.connectTo(QStringLiteral("127.0.0.1:%1").arg(broker.server.port()));
    EXPECT_TRUE(QTest::qWaitFor([&] {
        return std::ranges::any_of(window.findChildren<MessageBar*>(), [](const MessageBar* bar) {
            return bar->nextStep().startsWith(u"Check the encoding: apiKeys[");
        });
    }));
}

}  // namespace
}  // namespace brokerscope
