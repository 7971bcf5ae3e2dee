#include "tests/gui/connected_window.h"

#include "core/proxy/proxy.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/client/write_outcome.h"
#include "ui/pages/groups/reset_dialog.h"
#include "ui/widgets/message_bar.h"

#include <QLabel>
#include <QLineEdit>
#include <QPointer>
#include <QPushButton>
#include <QTest>
#include <QUuid>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

// The dialog resets a group from offset 1 to 0, through a proxy that disturbs the commit.
class ResetInTheWindow : public ConnectedWindow {
protected:
    void SetUp() override {
        ASSERT_NO_FATAL_FAILURE(ConnectedWindow::SetUp());
        send(api_key::kCreateTopics, 5,
             R"({"topics": [{"name": "@", "numPartitions": 1, "replicationFactor": 1}], "timeoutMs": 20000})");
        send(api_key::kOffsetCommit, 8,
             R"({"groupId": "@", "topics": [{"name": "@", "partitions": [{"committedOffset": 1}]}]})");
        ProxySettings settings;
        settings.upstream = m_window.workbench().settings();
        settings.listen.port = 0;
        auto proxy = Proxy::start(settings, std::make_shared<ExchangeStore>());
        ASSERT_TRUE(proxy);
        m_proxy = std::move(*proxy);
        ClusterSettings proxied = settings.upstream;
        proxied.bootstrap = {m_proxy->status().bootstrap};
        ASSERT_TRUE(m_proxied.connectToCluster(proxied).result());
    }
    void TearDown() override { QThreadPool::globalInstance()->waitForDone(); }

    static bool waitLong(const std::function<bool()>& condition) { return QTest::qWaitFor(condition, 90'000); }

    void send(std::int16_t apiKey, std::int16_t version, const char* body) {
        bool isDone = false;
        ASSERT_TRUE(waitLong([&] {
            SendRequest request;
            request.apiKey = apiKey;
            request.version = version;
            request.body = JsonBody{QString::fromUtf8(body).replace(u'@', m_name).toStdString()};
            if (!isDone) {
                const auto result = m_window.workbench().send(std::move(request)).result();
                isDone = result && result->response && result->exchange->errors.isEmpty();
            }
            return isDone;
        }));
    }

    std::int64_t committed() {
        const auto offsets = ClusterClient(m_window.workbench()).lag({{m_name.toStdString()}, {}, {}}).result();
        return offsets && !offsets->front().partitions.empty() ? offsets->front().partitions.front().committed : -1;
    }

    void resetWith(const std::string& rule) {
        m_proxy->setRules(parseFaultRules("api:OffsetCommit => " + rule, m_window.registry()).value());
        m_dialog = new ResetDialog(m_proxied, m_window.registry(), m_name, {m_name.toStdString()}, m_bar);
        m_dialog->open();
        ASSERT_TRUE(waitLong([this] {
            return m_dialog == nullptr || message().starts_with("Resetting") || message().starts_with("Nothing") ||
                   clickLast(*m_dialog, QStringLiteral("Reset 1 partition"));
        }));
    }

    std::string message() { return m_dialog->findChild<MessageBar*>()->cause().toStdString(); }

    const QString m_name = QUuid::createUuid().toString(QUuid::Id128);
    std::unique_ptr<Proxy> m_proxy;
    Workbench m_proxied;
    QWidget m_page;
    MessageBar m_bar{&m_page};
    QPointer<ResetDialog> m_dialog;
};

TEST_F(ResetInTheWindow, ARejectedResetLeavesTheDialogOpen) {
    ASSERT_NO_FATAL_FAILURE(resetWith("error GROUP_AUTHORIZATION_FAILED"));
    EXPECT_TRUE(waitLong([this] { return message().starts_with("Nothing was reset"); }));
    EXPECT_EQ(committed(), 1);
}

TEST_F(ResetInTheWindow, AnUnknownOutcomeIsAWarningAndCanBeUndone) {
    ASSERT_NO_FATAL_FAILURE(resetWith("set response.topics[].partitions[].errorCode=-1 count=1"));
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Warning; }));
    EXPECT_THAT(m_bar.cause().toStdString(), HasSubstr("may have been applied"));
    EXPECT_EQ(committed(), 0);
    ASSERT_TRUE(clickLast(m_bar, QStringLiteral("Undo")));
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Ok; }));
    EXPECT_EQ(committed(), 1);
}

TEST_F(ResetInTheWindow, ARefusedUndoIsAWarning) {
    ASSERT_NO_FATAL_FAILURE(resetWith("delay 1ms"));
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Ok; }));
    send(api_key::kOffsetCommit, 8,
         R"({"groupId": "@", "topics": [{"name": "@", "partitions": [{"committedOffset": 7}]}]})");
    ASSERT_TRUE(clickLast(m_bar, QStringLiteral("Undo")));
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Warning; }));
    EXPECT_THAT(m_bar.cause().toStdString(), HasSubstr("Nothing was undone"));
    EXPECT_EQ(committed(), 7);
}

TEST_F(ResetInTheWindow, ATypedTimeIsShownAsReadAndANumberIsNoTime) {
    m_dialog =
        new ResetDialog(m_proxied, m_window.registry(), m_name, {m_name.toStdString(), ResetTarget::Time}, m_bar);
    const auto fields = m_dialog->findChildren<QLineEdit*>();
    QLineEdit* time = *std::ranges::find(fields, QStringLiteral("Local time"), &QLineEdit::accessibleName);
    time->clear();
    QTest::keyClicks(time, QStringLiteral("2026-12-30 09:05:07+01:00"));
    EXPECT_EQ(std::ranges::count(m_dialog->findChildren<QLabel*>(), QStringLiteral("= 2026-12-30T08:05:07.000Z"),
                                 &QLabel::text),
              1);
    time->setText(QStringLiteral("1798624800"));
    EXPECT_THAT(message(), HasSubstr("Enter a time"));
}

TEST_F(ResetInTheWindow, CancelDuringTheCommitShowsTheOutcome) {
    ASSERT_NO_FATAL_FAILURE(resetWith("drop response"));
    ASSERT_TRUE(waitLong([this] { return committed() == 0; }));
    m_dialog->reject();
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Warning; }));
    EXPECT_EQ(std::ranges::count(m_bar.findChildren<QPushButton*>(), QStringLiteral("Undo"), &QPushButton::text), 1);
    EXPECT_THAT(m_bar.cause().toStdString(), HasSubstr("may have been applied"));
}

TEST_F(ResetInTheWindow, DisconnectingDuringTheCommitStillShowsTheOutcome) {
    ASSERT_NO_FATAL_FAILURE(resetWith("drop response"));
    ASSERT_TRUE(waitLong([this] { return committed() == 0; }));
    EXPECT_THAT(disconnectAndListUnknownWrites(m_proxied, m_window.registry()),
                ::testing::ElementsAre(::testing::ContainsRegex("^OffsetCommit to .*Outcome unknown")));
    ASSERT_TRUE(waitLong([this] { return m_bar.kind() == StatusKind::Warning; }));
    EXPECT_THAT(m_bar.cause().toStdString(), HasSubstr("may have been applied"));
}

}  // namespace
}  // namespace brokerscope
