#include "tests/gui/connected_window.h"

#include "core/exchange/brokers/node_values.h"
#include "core/records/batch_header.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_form.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/input_guard.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"

#include <QCheckBox>
#include <QDateTime>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTest>
#include <QTreeView>
#include <QUuid>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ComposeExamples : public ConnectedWindow {
protected:
    void open(int apiKey) {
        m_window.showPage(Page::Compose);
        m_page.chooseApi(apiKey);
    }
    void set(const char* path, const QVariant& value) {
        ASSERT_TRUE(m_page.draft().setData(m_page.draft().indexOfPath(QLatin1String(path)), value)) << path;
    }
    std::string summary() { return m_page.response().outcome().cause().toStdString(); }
    bool confirm(const char* button) {
        QSignalSpy answered(&m_page, &ComposePage::answered);
        return clickLast(preview(), QLatin1String(button)) && waitUntil([&] { return answered.count() == 1; });
    }
    // The example of CreateTopics, under a new name; the window learns of the topic by itself.
    void createTopic() {
        open(api_key::kCreateTopics);
        set("topics[0].name", m_topic);
        ASSERT_NE(sendAndWait("Send CreateTopics"), nullptr);
        EXPECT_EQ(summary(), m_topic.toStdString() + ": 1 topic created, 1 partition, replication factor 1");
        m_window.showPage(Page::Topics);
        ASSERT_TRUE(QTest::qWaitFor([this] { return m_window.topics().links().chooseTopic(m_topic); }, 60'000));
    }
    std::int64_t recordTime() {
        const DraftModel& draft = m_page.draft();
        const NodeRef records = draft.node(draft.indexOfPath(QStringLiteral("topicData[0].partitionData[0].records")));
        return BatchHeader::read(records.content()).baseTimestamp;
    }

    ComposePage& m_page = m_window.compose();
    QString m_topic = QStringLiteral("example-") + QUuid::createUuid().toString(QUuid::Id128);
};

TEST_F(ComposeExamples, NoExampleHasAProblemAtAnyVersion) {
    for (const ApiInfo& api : m_window.registry().apis()) {
        for (int version = api.request.min; version <= api.request.max; ++version) {
            compose(api.key, version);
            for (const Diagnostic& problem : m_page.draft().problems()) {
                // The cluster may lack the topic of the example; Send then asks for one.
                EXPECT_THAT(problem.id, ::testing::AnyOf(MessageId::FieldDropped, MessageId::TopicIdUnknown))
                    << api.name << " v" << version << ": " << problem.text();
            }
        }
    }
}

TEST_F(ComposeExamples, MetadataCreatesNothingAndItsResponseLeavesWithIt) {
    open(api_key::kMetadata);
    EXPECT_FALSE(boolField(bodyOf(m_page.request().tree()), "allowAutoTopicCreation", true));
    ASSERT_NE(sendAndWait(), nullptr);
    EXPECT_THAT(summary(), ::testing::StartsWith("1 broker, "));
    open(api_key::kListGroups);
    EXPECT_EQ(m_page.response().inspector().document(), nullptr);
    EXPECT_EQ(summary(), "");
}

TEST_F(ComposeExamples, ProduceWritesItsRecordStampedAtSendTime) {
    createTopic();
    open(api_key::kProduce);
    const QTreeView& form = *m_page.request().form().view();
    EXPECT_FALSE(form.isExpanded(m_page.draft().index(0, 0))) << "the header";
    EXPECT_TRUE(form.isExpanded(
        m_page.draft().indexOfPath(QStringLiteral("topicData[0].partitionData[0].records[0].records"))));
    set("topicData[0].topicId", m_topic);
    set("topicData[0].partitionData[0].records[0].records[0].value", QByteArray("Hello, Kafka!"));
    const std::int64_t opened = recordTime();
    ASSERT_TRUE(waitUntil([opened] { return QDateTime::currentMSecsSinceEpoch() > opened; }));
    // A new partition rejects writes until its leader is ready.
    std::shared_ptr<const Exchange> sent;
    ASSERT_TRUE(waitUntil([&] { return (sent = sendAndWait("Send Produce")) != nullptr && sent->errors.isEmpty(); }));
    EXPECT_EQ(summary(), m_topic.toStdString() + "-0 @ 0, 1 record");
    EXPECT_NE(asText(*sent->request).find("Hello, Kafka!"), std::string_view::npos);
    EXPECT_EQ(*sent->request, m_page.request().frame());
    EXPECT_GT(recordTime(), opened);

    m_page.send();
    const QString question = QStringLiteral("Write 1 record to %1-0 on broker 1?").arg(m_topic);
    EXPECT_TRUE(waitUntil([&] { return preview().banner().cause() == question; }))
        << preview().banner().cause().toStdString();
}

TEST_F(ComposeExamples, ATimestampThatTheUserEnteredIsSent) {
    createTopic();
    open(api_key::kProduce);
    set("topicData[0].topicId", m_topic);
    set("topicData[0].partitionData[0].records[0].records[0].timestamp", 1234);
    set("topicData[0].partitionData[0].index", 99);
    m_page.sendNow(true);
    EXPECT_EQ(recordTime(), 1234);
}

TEST_F(ComposeExamples, TheQuestionFollowsAnEditAndTheFirstClickSends) {
    open(m_window.registry().apiByName("DeleteGroups")->key);
    m_page.send();
    EXPECT_EQ(preview().banner().cause().toStdString(), "Delete group brokerscope-example?");
    set("groupsNames[0]", QStringLiteral("other"));
    EXPECT_EQ(preview().banner().cause().toStdString(), "Delete group other?");
    ASSERT_TRUE(confirm("Send DeleteGroups"));

    m_page.send();
    ASSERT_TRUE(preview().isVisible()) << "each send is asked about";
    QTest::keyClick(&preview(), Qt::Key_Escape);
    EXPECT_FALSE(preview().isVisible());
}

TEST_F(ComposeExamples, AWaiverHoldsForOneApiAndOneConnection) {
    const int deleteGroups = m_window.registry().apiByName("DeleteGroups")->key;
    open(deleteGroups);
    m_page.send();
    preview().findChild<QCheckBox*>()->click();
    ASSERT_TRUE(confirm("Send DeleteGroups"));
    EXPECT_NE(sendAndWait(), nullptr);
    open(api_key::kDeleteTopics);
    m_page.send();
    EXPECT_EQ(preview().banner().cause().toStdString(), "Permanently delete topic brokerscope-example?");

    QSignalSpy connected(&m_window, &MainWindow::connected);
    m_window.connectTo(fixtureBootstrap());
    ASSERT_TRUE(waitUntil([&] { return connected.count() == 1; }));
    EXPECT_FALSE(preview().isVisible()) << "the question was about the previous connection";
    open(deleteGroups);
    m_page.send();
    EXPECT_TRUE(preview().isVisible());
}

TEST_F(ComposeExamples, InvalidInputIsNotReplacedByThePreviousValueUnnoticed) {
    createTopic();
    open(api_key::kProduce);
    DraftForm& form = m_page.request().form();
    form.goTo(QStringLiteral("topicData[0].topicId"));
    QTest::keyClick(form.view(), Qt::Key_F2);
    auto* editor = form.view()->findChild<QLineEdit*>();
    ASSERT_NE(editor, nullptr);
    editor->selectAll();
    QTest::keyClicks(editor, QStringLiteral("no such topic"));
    const QSignalSpy refused(&m_page.notices(), &RequestNotices::notSent);
    m_page.send();
    m_page.sendNow(true);
    EXPECT_EQ(refused.count(), 2);
    EXPECT_THAT(m_page.messages().cause().toStdString(), ::testing::HasSubstr("Invalid value for TopicId"));
    QTest::keyClick(editor, Qt::Key_Escape);
    EXPECT_TRUE(m_page.draft().invalidFields().isEmpty());
    EXPECT_EQ(m_page.inputGuard().problem(), QString());
}

TEST_F(ComposeExamples, TheFilterOfOneTopicDoesNotFollowToTheNext) {
    createTopic();
    m_window.topics().rows().setFilterText(QStringLiteral("key:a"));
    m_topic += u'2';
    createTopic();
    EXPECT_EQ(m_window.topics().rows().findChild<QLineEdit*>()->text(), QString());
}

}  // namespace
}  // namespace brokerscope
