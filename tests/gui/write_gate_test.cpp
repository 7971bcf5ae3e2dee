#include "tests/gui/typing_window.h"
#include "tests/unit/core/workbench/client/simulated_cluster.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_panel.h"

#include <QTemporaryDir>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class OneGate : public TypingWindow {
protected:
    QString otherAddress() const { return QString::fromStdString(m_other.settings().bootstrap.at(0).toString()); }

    void expectOtherClusterFirst(const PreviewPane& question) {
        ASSERT_TRUE(waitUntil([&] { return question.isAsking() && question.sendButton().isEnabled(); }));
        EXPECT_THAT(question.banner().cause().toStdString(),
                    ::testing::StartsWith(otherAddress().toStdString() + " belongs to another cluster (ID simulated)"));
        EXPECT_NE(question.window()->focusWidget(), &question.sendButton());
        EXPECT_EQ(m_other.state().requests["DeleteTopics"], 0);
    }

    testing::SimulatedCluster m_other{1};
};

TEST_F(OneGate, ComposeAndRepeatNameAnotherClusterFirstEvenAfterAWaiver) {
    open("DeleteTopics", 5);
    page().send();
    preview().waiver().setChecked(true);
    preview().sendButton().click();
    ASSERT_TRUE(waitUntil([this] { return !page().current()->responses.empty(); }));
    page().target().setValue(otherAddress());
    page().send();
    EXPECT_FALSE(preview().sendButton().isEnabled());
    expectOtherClusterFirst(preview());
    chooseEntry(page().tools(), "Repeat…");
    page().tools().repeat().times().setValue(2);
    page().tools().repeat().startOrStop();
    const PreviewPane& question = *page().tools().repeat().findChild<PreviewPane*>();
    expectOtherClusterFirst(question);
    question.sendButton().click();
    EXPECT_TRUE(waitUntil([this] { return m_other.state().requests["DeleteTopics"] == 2; }));
}

TEST_F(OneGate, AWriteThatLacksAFieldIsRefusedEvenAfterAWaiver) {
    open("UpdateFeatures", 1);
    page().request().setShowingJson(true);
    page().request().json().editor().setPlainText(QStringLiteral(R"({"validateOnly":true})"));
    page().setVersion(0);
    page().send();
    ASSERT_TRUE(waitUntil([this] { return preview().banner().cause() == u"Nothing can be sent."; }));
    EXPECT_THAT(preview().banner().nextStep().toStdString(), ::testing::HasSubstr("validateOnly does not exist"));
    EXPECT_FALSE(preview().sendButton().isEnabled());
    preview().waiver().setChecked(true);
    Q_EMIT preview().confirmed();
    ASSERT_TRUE(waitUntil([this] { return page().messages().cause().contains(u"the write is refused"); }));
    EXPECT_TRUE(page().current()->responses.empty());
}

TEST_F(OneGate, ATopicThatWasCreatedAgainGetsItsNewIdAndTheBytesKeepIt) {
    Workbench elsewhere;
    const auto view = elsewhere.connectToCluster(m_window.workbench().settings());
    ASSERT_TRUE(waitUntil([&] { return view.isFinished(); }));
    const auto sendElsewhere = [&](std::int16_t apiKey, const char* json) {
        SendRequest request;
        request.apiKey = apiKey;
        request.body = JsonBody{json};
        const auto sent = elsewhere.send(std::move(request));
        return waitUntil([&] { return sent.isFinished(); }) && sent.result().value().exchange->errors.isEmpty();
    };
    const auto createAgain = [&] {
        sendElsewhere(api_key::kDeleteTopics, R"({"topics":[{"name":"again"}],"timeoutMs":30000})");
        const char* metadata = R"({"topics":[{"name":"again"}],"allowAutoTopicCreation":false})";
        ASSERT_TRUE(waitUntil([&] { return !sendElsewhere(api_key::kMetadata, metadata); }));
        ASSERT_TRUE(sendElsewhere(
            api_key::kCreateTopics,
            R"({"topics":[{"name":"again","numPartitions":1,"replicationFactor":1}],"timeoutMs":30000})"));
        ASSERT_TRUE(waitUntil([&] {
            return sendElsewhere(api_key::kListOffsets,
                                 R"({"replicaId":-1,"topics":[{"name":"again","partitions":[{"timestamp":-1}]}]})");
        }));
    };
    const auto refresh = [this] {
        const auto refreshed = m_window.workbench().refresh();
        ASSERT_TRUE(waitUntil([&] {
            const auto& shown = page().current().cluster().snapshot;
            return refreshed.isFinished() && shown->topics == refreshed.result().value().snapshot->topics;
        }));
    };
    createAgain();
    refresh();
    open("Produce", 13);
    page().request().setShowingJson(true);
    page().request().json().editor().setPlainText(
        QStringLiteral(R"({"acks":1,"topicData":[{"name":"again","partitionData":[{"records":[{"value":"v"}]}]}]})"));
    createAgain();
    const auto sent = sendAndWait("Send Produce");
    ASSERT_NE(sent, nullptr);
    EXPECT_TRUE(sent->errors.isEmpty());
    EXPECT_TRUE(page().messages().isHidden()) << "the new id is no edit";
    createAgain();
    refresh();
    EXPECT_EQ(page().request().frame(), *sent->request);
}

TEST_F(OneGate, ACollectionListsEveryWrite) {
    const QTemporaryDir folder;
    std::ofstream(folder.filePath(QStringLiteral("1.request")).toStdString())
        << "api: CreateTopics\n\n{\"topics\":[{\"name\":\"gate\"}]}";
    std::ofstream(folder.filePath(QStringLiteral("2.request")).toStdString())
        << "api: DeleteTopics\ntarget: " << otherAddress().toStdString() << "\n\n{\"topics\":[{\"name\":\"t0\"}]}";
    CollectionPanel& panel = page().collection();
    m_window.showPage(Page::Compose);
    panel.open(folder.path());
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
    panel.runner().run();
    expectOtherClusterFirst(panel.question());
    const QAbstractItemModel& rows = *panel.question().table().model();
    ASSERT_EQ(rows.rowCount(), 2);
    EXPECT_EQ(rows.index(0, 0).data().toString().toStdString(), "topic gate");
    EXPECT_EQ(rows.index(1, 0).data().toString(), QStringLiteral("topic t0 at ") + otherAddress());
}

TEST_F(OneGate, AfterAChangeOfClusterATypedAddressAndAnOldResponseAreMarked) {
    open("ApiVersions", 3);
    page().target().setValue(fixtureBootstrap());
    ASSERT_NE(sendAndWait(), nullptr);
    m_window.connectTo(otherAddress());
    ASSERT_TRUE(
        waitUntil([this] { return page().messages().cause().contains(u"not a broker of the connected cluster"); }));
    EXPECT_TRUE(page().response().isOfEarlierRequest());
    EXPECT_TRUE(page().response().outcome().nextStep().contains(QStringLiteral("From ") + fixtureBootstrap()));
    ASSERT_TRUE(clickLast(page().messages(), QStringLiteral("Use this cluster")));
    EXPECT_EQ(page().target().value().toStdString(), "auto");
}

}  // namespace
}  // namespace brokerscope
