#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"
#include "core/value/json_writer.h"
#include "tests/unit/core/net/stub_server.h"
#include "ui/forms/draft_form.h"
#include "ui/models/message/comparison_model.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/compose_panes.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/compose/send_command.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"
#include "ui/workspace/cluster_session.h"

#include <QDir>
#include <QFile>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QTreeView>

#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

constexpr int kOwnListGroupsVersion = 5;
constexpr const char* kOwnTopicId = "EREREREREREREREREREREQ";
constexpr const char* kSecondTopicId = "IiIiIiIiIiIiIiIiIiIiIg";

// One broker with the topic "orders". It responds to ApiVersions, Metadata, Produce and ListGroups, and notes the
// requests of the last two.
class ScriptedCluster {
public:
    ScriptedCluster(int brokerId, std::string topicId, int maxListGroups)
        : m_brokerId(brokerId), m_topicId(std::move(topicId)), m_maxListGroups(maxListGroups) {}

    QString address() const { return QStringLiteral("127.0.0.1:%1").arg(m_server.port()); }
    // "API vN BODY", each.
    const std::vector<std::string>& requests() const { return m_requests; }
    void omitTagsOfGroups() { m_omitsTagsOfGroups = true; }

private:
    std::string bodyFor(int apiKey) const {
        if (apiKey == api_key::kApiVersions) {
            return fmt::format(R"({{"apiKeys":[{{"apiKey":0,"minVersion":3,"maxVersion":13}},
                {{"apiKey":3,"minVersion":0,"maxVersion":12}},{{"apiKey":16,"minVersion":0,"maxVersion":{}}},
                {{"apiKey":18,"minVersion":0,"maxVersion":5}},{{"apiKey":36,"minVersion":0,"maxVersion":2}}]}})",
                               m_maxListGroups);
        }
        if (apiKey == api_key::kMetadata) {
            return fmt::format(R"({{"brokers":[{{"nodeId":{0},"host":"127.0.0.1","port":{1}}}],"clusterId":"c{0}",
                "controllerId":{0},"topics":[{{"name":"orders","topicId":"{2}","partitions":[{{"leaderId":{0},
                "replicaNodes":[{0}],"isrNodes":[{0}]}}]}}]}})",
                               m_brokerId, m_server.port(), m_topicId);
        }
        return apiKey == api_key::kListGroups ? fmt::format(R"({{"groups":[{{"groupId":"g{}"}}]}})", m_brokerId) : "{}";
    }

    void respond(QTcpSocket& socket, const ByteBuffer& frame) {
        const SchemaRegistry& registry = SchemaRegistry::embedded();
        const int apiKey = frame[5];
        const int version = frame[7];
        const auto request = decodeRequestFrame(registry, std::make_shared<const ByteBuffer>(frame));
        if (apiKey == api_key::kListGroups && version > m_maxListGroups) {
            socket.disconnectFromHost();
            return;
        }
        // The window lists the groups by itself, at a version that the second cluster lacks.
        const bool isBackground = apiKey == api_key::kListGroups && version == kOwnListGroupsVersion;
        if (apiKey != api_key::kApiVersions && apiKey != api_key::kMetadata && !isBackground) {
            m_requests.push_back(
                fmt::format("{} v{} {}", registry.api(apiKey)->name, version, toJson(bodyOf(request))));
        }
        const auto layout = *registry.response(apiKey, version);
        const bool hasTags = apiKey != api_key::kApiVersions && version >= registry.api(apiKey)->flexibleSince;
        ByteBuffer bytes(hasTags ? 9 : 8);
        std::copy_n(frame.begin() + 8, 4, bytes.begin() + 4);
        const auto body = encodeMessage(layout, draftFromJson(layout->spec, bodyFor(apiKey))->draft);
        bytes.insert(bytes.end(), body->bytes->begin(), body->bytes->end());
        if (m_omitsTagsOfGroups && apiKey == api_key::kListGroups) {
            bytes.pop_back();
        }
        bytes[3] = static_cast<std::uint8_t>(bytes.size() - 4);
        socket.write(asText(bytes).data(), std::ssize(bytes));
    }

    int m_brokerId;
    std::string m_topicId;
    int m_maxListGroups;
    bool m_omitsTagsOfGroups = false;
    std::vector<std::string> m_requests;
    StubServer m_server{std::bind_front(&ScriptedCluster::respond, this)};
};

class TwoClusters : public ::testing::Test {
protected:
    TwoClusters() {
        m_profiles[0].name = m_profiles[0].id = QStringLiteral("new");
        m_profiles[0].bootstrap = m_own.address();
        m_profiles[1].name = QStringLiteral("old");
        m_profiles[1].id = QStringLiteral("id-2");
        m_profiles[1].bootstrap = m_second.address();
        saveTheProfiles();
        startTheProgram();
    }

    void saveTheProfiles() { ASSERT_TRUE(saveProfiles(m_folder.filePath(QStringLiteral("p.json")), m_profiles)); }

    // With the profile "new" shown, and not connected.
    void startTheProgram() {
        m_windows.reset();
        WindowSettings settings;
        settings.lastProfile = m_profiles[0].id;
        settings.dataFolder = m_folder.path();
        settings.starsStartWatch = false;
        m_windows = std::make_unique<WindowSet>(settings, QStringList(), m_folder.filePath(QStringLiteral("p.json")));
        m_window = *m_windows->openLast();
        m_window->showPage(Page::Compose);
    }

    ComposePage& page() const { return m_window->compose(); }
    PreviewPane& question() const { return page().panes().preview(); }
    std::string message() const { return (page().messages().cause() + page().messages().nextStep()).toStdString(); }
    void addSecond() const { page().sendCommand().setSecondCluster(m_profiles[1].id); }
    template <typename Condition>
    void sendUntil(Condition condition) const {
        page().send();
        ASSERT_TRUE(QTest::qWaitFor(condition)) << message();
    }
    void sendToBoth() const {
        const std::size_t before = page().tab().responses.size();
        sendUntil([&] { return page().tab().responses.size() == before + 2; });
    }
    void sendUntilAsked() const {
        sendUntil([this] { return question().isAsking() && question().sendButton().isEnabled(); });
    }
    void confirmUntil(std::size_t responses) const {
        question().sendButton().click();
        ASSERT_TRUE(QTest::qWaitFor([&] { return page().tab().responses.size() == responses; })) << message();
    }
    void open(int apiKey, int version, const std::string& json) const {
        const auto layout = *m_window->registry().request(apiKey, version);
        page().openComposed({static_cast<std::int16_t>(apiKey),
                             static_cast<std::int16_t>(version),
                             "auto",
                             {},
                             std::move(draftFromJson(layout->spec, json)->draft),
                             {}},
                            {});
    }
    void openProduce(const std::string& topic = R"("name":"orders")") const {
        open(api_key::kProduce, 13, R"({"acks":1,"topicData":[{)" + topic + R"(,"partitionData":[{"index":0}]}]})");
    }
    const ComparisonModel& differences() const {
        const auto shown = [this] {
            const auto* view = page().response().findChild<ComparisonView*>();
            return view != nullptr && view->model().rows() != nullptr;
        };
        EXPECT_TRUE(QTest::qWaitFor(shown));
        return page().response().findChild<ComparisonView*>()->model();
    }
    void writeRequest(const QString& name, const QByteArray& text) const {
        QDir().mkpath(m_folder.filePath(QStringLiteral("requests")));
        QFile file(m_folder.filePath(QStringLiteral("requests/%1.request").arg(name)));
        ASSERT_TRUE(file.open(QIODevice::WriteOnly));
        file.write(text);
    }
    CollectionPanel& runOnBoth() const {
        CollectionPanel& panel = page().collection();
        panel.open(m_folder.filePath(QStringLiteral("requests")));
        EXPECT_TRUE(QTest::qWaitFor([&] { return panel.hasRequests(); }));
        panel.secondCluster().select(m_profiles[1].id);
        panel.runner().run();
        return panel;
    }

    ScriptedCluster m_own{1, kOwnTopicId, kOwnListGroupsVersion};
    ScriptedCluster m_second{7, kSecondTopicId, 3};
    QTemporaryDir m_folder;
    QList<Profile> m_profiles = QList<Profile>(2);
    std::unique_ptr<WindowSet> m_windows;
    MainWindow* m_window = nullptr;
};

TEST_F(TwoClusters, SendConnectsTheProfileThatIsShown) {
    page().chooseApi(api_key::kListGroups);
    sendUntil([this] { return page().tab().responses.size() == 1; });
    EXPECT_EQ(m_window->page(), Page::Compose);
    EXPECT_TRUE(page().response().inspector().titleBar().facts().endsWith(u"s · broker 1"))
        << "the broker gives way before the latency";
    EXPECT_TRUE(m_second.requests().empty());
}

TEST_F(TwoClusters, ANewProduceAsksForATopic) {
    page().chooseApi(api_key::kProduce);
    sendUntil([this] { return message().starts_with("Enter a topic"); });
    EXPECT_THAT(message(), HasSubstr("brokerscope-example"));
    EXPECT_FALSE(question().isAsking());
    page().setVersion(9);
    page().send();
    EXPECT_FALSE(question().isAsking()) << "also where the name is sent";
    openProduce(R"("topicId":"AAAAAAAAAAAAAAAAAAAAAA")");
    sendUntilAsked();
}

TEST_F(TwoClusters, TheListOfTargetsEndsWithTheOtherProfile) {
    TargetBox& target = page().target();
    target.setValue(QStringLiteral("controller"));
    EXPECT_EQ(target.itemText(target.count() - 1), u"Also send to old");
    QTest::keyClick(&target, Qt::Key_Down);
    EXPECT_EQ(page().tab().stored.alsoSendTo, "") << "only the open list offers it";
    target.showPopup();
    target.setCurrentIndex(target.count() - 1);
    Q_EMIT target.activated(target.count() - 1);
    target.hidePopup();
    EXPECT_EQ(page().tab().stored.alsoSendTo, "id-2");
    EXPECT_EQ(target.value(), u"controller");
}

TEST_F(TwoClusters, AddressesAndIdsAreExpectedToDiffer) {
    addSecond();
    sendToBoth();
    EXPECT_EQ(differences().rows()->differenceCount, 0U);
    EXPECT_EQ(differences().headerData(ComparisonModel::LeftColumn, Qt::Horizontal).toString(), u"new");
    EXPECT_EQ(differences().headerData(ComparisonModel::RightColumn, Qt::Horizontal).toString(), u"old");
}

TEST_F(TwoClusters, TheCommonVersionIsUsedUnlessOneWasChosenAlsoAfterARestart) {
    page().chooseApi(api_key::kListGroups);
    addSecond();
    sendToBoth();
    EXPECT_THAT(m_own.requests().back(), HasSubstr("ListGroups v3"));
    EXPECT_THAT(m_second.requests().back(), HasSubstr("ListGroups v3"));
    EXPECT_EQ(differences().rows()->differenceCount, 1U);
    page().setVersion(1);
    page().tabs().duplicate();
    m_profiles[1].name = QStringLiteral("renamed");
    saveTheProfiles();
    startTheProgram();
    ASSERT_TRUE(QTest::qWaitFor([this] { return page().tab().stored.alsoSendTo == "id-2"; }));
    sendUntil([this] { return m_second.requests().size() == 2; });
    EXPECT_THAT(m_second.requests().back(), HasSubstr("ListGroups v1"));
}

TEST_F(TwoClusters, NothingIsSentWithoutACommonVersion) {
    page().chooseApi(api_key::kListOffsets);
    addSecond();
    sendUntil([this] { return message().find("no version of ListOffsets in common") != std::string::npos; });
    EXPECT_THAT(message(), HasSubstr("old does not support it"));
    EXPECT_TRUE(m_own.requests().empty());
}

TEST_F(TwoClusters, AWriteGoesOnlyToTheOwnClusterAndTheTabSaysSo) {
    const auto buttonText = [this] { return page().findChild<QToolButton*>(QStringLiteral("alsoSendTo"))->text(); };
    openProduce();
    addSecond();
    EXPECT_EQ(buttonText(), u"Not to old");
    sendUntilAsked();
    EXPECT_THAT(question().banner().nextStep().toStdString(), HasSubstr("not sent to the second cluster"));
    confirmUntil(1);
    EXPECT_THAT(m_own.requests(), ::testing::ElementsAre(HasSubstr(kOwnTopicId)));
    EXPECT_TRUE(m_second.requests().empty());
    EXPECT_EQ(page().tab().stored.alsoSendTo, "id-2");
    page().chooseApi(api_key::kListGroups);
    addSecond();
    EXPECT_EQ(buttonText(), u"+ old");
}

TEST_F(TwoClusters, NoRequestThatJoinsAGroupOrBeginsATransactionHasASecondCluster) {
    for (const char* name : {"JoinGroup", "ConsumerGroupHeartbeat", "ShareGroupHeartbeat", "StreamsGroupHeartbeat",
                             "InitProducerId", "AddPartitionsToTxn"}) {
        page().chooseApi(m_window->registry().apiByName(name)->key);
        addSecond();
        EXPECT_EQ(page().current().secondClusterId(), u"") << name;
    }
}

TEST_F(TwoClusters, ALockedWindowWritesNowhere) {
    m_profiles[0].readOnly = true;
    saveTheProfiles();
    startTheProgram();
    openProduce();
    addSecond();
    sendUntil([this] { return message().contains("read-only"); });
    EXPECT_FALSE(question().isAsking());
    EXPECT_TRUE(m_own.requests().empty());
    EXPECT_TRUE(m_second.requests().empty());
}

TEST_F(TwoClusters, ASecretDoesNotReachTheSecondCluster) {
    open(m_window->registry().apiByName("SaslAuthenticate")->key, 2, R"({"authBytes":"AGFsaWNlAHNlY3JldA=="})");
    addSecond();
    sendUntil([this] { return message().starts_with("old: "); });
    EXPECT_THAT(message(), HasSubstr("secret"));
    EXPECT_TRUE(m_second.requests().empty());
}

TEST_F(TwoClusters, AFailureNamesItsClusterAndLeavesTheOtherResponse) {
    page().chooseApi(api_key::kListGroups);
    addSecond();
    m_profiles.removeLast();
    saveTheProfiles();
    sendUntil([this] { return message().find("deleted") != std::string::npos; });
    EXPECT_NE(page().response().inspector().document(), nullptr);
}

TEST_F(TwoClusters, TheSecondClusterRespondsWhileTheOwnOneIsDown) {
    m_profiles[0].bootstrap = ScriptedCluster(1, kOwnTopicId, 0).address();  // which no longer listens
    saveTheProfiles();
    startTheProgram();
    page().chooseApi(api_key::kListGroups);
    addSecond();
    sendUntil([this] { return message().starts_with("new: "); });
    EXPECT_TRUE(page().response().isOfSecondCluster());
}

TEST_F(TwoClusters, ASeriesSaysThatItLeavesTheSecondClusterOut) {
    addSecond();
    page().tools().askToRepeat();
    EXPECT_THAT(message(), HasSubstr("leaves out old"));
}

TEST_F(TwoClusters, RunAllListsWhatDiffersAndCapturesPerCluster) {
    writeRequest(QStringLiteral("1-metadata"),
                 "api: Metadata\nset: id = response.topics[0].topicId\n\n{\"topics\":null}");
    writeRequest(QStringLiteral("2-groups"), "api: ListGroups\ntarget: " + m_own.address().toUtf8() + "\n\n{}");
    writeRequest(QStringLiteral("3-produce"),
                 "api: Produce\n\n"
                 R"({"acks":1,"topicData":[{"topicId":"{{id}}","partitionData":[{"index":0}]}]})");
    const CollectionPanel& panel = runOnBoth();
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return panel.question().isAsking() && panel.question().sendButton().isEnabled(); }));
    panel.question().sendButton().click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().contains(u"passed"); }));
    EXPECT_EQ(panel.messages().cause().toStdString(), "new: 3 of 3 passed. old: 2 of 2 passed.");
    EXPECT_EQ(panel.messages().nextStep().toStdString(),
              "Responses that differ (1 of 2): 2-groups.\n"
              "Not compared, because a cluster did not get them or did not respond: 3-produce.\n"
              "old did not get 1 request: it gets no write, and nothing that follows one in a folder.");
    EXPECT_THAT(m_own.requests(), ::testing::ElementsAre(HasSubstr("ListGroups v3"), HasSubstr(kOwnTopicId)));
    EXPECT_THAT(m_second.requests(), ::testing::ElementsAre(HasSubstr("ListGroups v3")));
}

TEST_F(TwoClusters, ANewTabOfTheSameApiStartsOnItsSubject) {
    page().chooseApi(api_key::kListOffsets);
    page().request().form().goTo(QStringLiteral("isolationLevel"));
    page().tabs().addNew();
    QTreeView& form = *page().request().form().view();
    QTest::keyClick(&form, Qt::Key_L);
    EXPECT_EQ(page()
                  .draft()
                  .indexOfPath(QStringLiteral("topics[0].name"))
                  .siblingAtColumn(TreeColumn::Value)
                  .data(Qt::EditRole)
                  .toString(),
              u"l");
}

TEST_F(TwoClusters, OnlyARestoredReadMissesTheSecondResponse) {
    const auto restoredNote = [this] {
        startTheProgram();
        EXPECT_TRUE(QTest::qWaitFor([this] { return page().tab().response() != nullptr; }));
        return page().tab().responses.empty() ? std::string()
                                              : page().tab().responses.front().restoredNote.toStdString();
    };
    openProduce();
    addSecond();
    sendUntilAsked();
    confirmUntil(1);
    EXPECT_THAT(restoredNote(), ::testing::AllOf(HasSubstr("Sent on"), ::testing::Not(HasSubstr("second cluster"))));
    page().chooseApi(api_key::kListGroups);
    addSecond();
    sendToBoth();
    EXPECT_THAT(restoredNote(), HasSubstr("second cluster's response is not stored"));
}

TEST_F(TwoClusters, OnlyARequestThatCanBeSentOffersToSendAnyway) {
    const QPushButton& send = page().header().sendButton();
    open(api_key::kMetadata, 3, R"({"topics":null,"allowAutoTopicCreation":false})");
    EXPECT_EQ(send.text(), u"Send anyway") << "a read with a field that its version lacks";
    open(api_key::kCreateTopics, 0, R"({"topics":[{"name":"t"}],"validateOnly":true})");
    ASSERT_FALSE(page().draft().problems().empty());
    EXPECT_EQ(send.text(), u"Send") << "a write with such a field";

    open(api_key::kProduce, 9, R"({"acks":1,"topicData":[{"name":"orders"}]})");
    page().draft().editor().setWrittenLength(page().draft().indexOfPath(QStringLiteral("topicData[0].name")), 1);
    EXPECT_EQ(send.text(), u"Send anyway");
    m_window->session().setReadOnly(true);
    EXPECT_EQ(send.text(), u"Send");
    m_window->session().setReadOnly(false);
    EXPECT_EQ(send.text(), u"Send anyway");
}

TEST_F(TwoClusters, ASavedRequestRunsAtTheCommonVersion) {
    page().chooseApi(api_key::kListGroups);
    sendUntil([this] { return page().tab().responses.size() == 1; });
    const auto sent = page().tab().responses.front().result.exchange;
    ASSERT_EQ(sent->apiVersion, kOwnListGroupsVersion);
    QDir().mkpath(m_folder.filePath(QStringLiteral("requests")));
    CollectionPanel& panel = page().collection();
    panel.open(m_folder.filePath(QStringLiteral("requests")));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !panel.path().isEmpty(); }));
    panel.addExchanges({QStringLiteral("history"), 1, [sent](std::size_t /*position*/) { return sent; }, true});
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.hasRequests(); }));
    runOnBoth();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().contains(u"passed"); }));
    EXPECT_EQ(panel.messages().cause().toStdString(), "new: 1 of 1 passed. old: 1 of 1 passed.");
    EXPECT_THAT(m_second.requests(), ::testing::ElementsAre(HasSubstr("ListGroups v3")));
}

TEST_F(TwoClusters, ARunNamesTheVersionsThatTheSecondClusterSupports) {
    writeRequest(QStringLiteral("1-groups"), "api: ListGroups\nversion: 4\n\n{}");
    const CollectionPanel& panel = runOnBoth();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().contains(u"passed"); }));
    EXPECT_THAT(panel.messages().nextStep().toStdString(),
                HasSubstr("1-groups on old: It was sent as v4. new supports v0–5. old supports v0–3."));
}

TEST_F(TwoClusters, TheMistakeOfTheSecondClusterIsNamed) {
    m_second.omitTagsOfGroups();
    page().chooseApi(api_key::kListGroups);
    addSecond();
    sendToBoth();
    const auto namesMistake = [](const MessageBar* bar) {
        return bar->nextStep().startsWith(u"old: Malformed response: ") && bar->nextStep().contains(u"tagged fields");
    };
    EXPECT_TRUE(QTest::qWaitFor(
        [&] { return std::ranges::any_of(page().response().findChildren<MessageBar*>(), namesMistake); }));
}

}  // namespace
}  // namespace brokerscope
