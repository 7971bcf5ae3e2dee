#include "tests/gui/connected_window.h"

#include "core/exchange/brokers/node_values.h"
#include "core/proxy/proxy.h"
#include "core/records/writing/editable_body.h"
#include "core/records/writing/record_json.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/draft_json.h"
#include "ui/forms/draft_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/compose/api_panel.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/conversation/conversation_panel.h"
#include "ui/pages/compose/conversation/holding_bar.h"
#include "ui/pages/compose/conversation/join_bar.h"
#include "ui/pages/compose/conversation/produce_dialog.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/reset_dialog.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"

#include <QApplication>
#include <QCheckBox>
#include <QDir>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QUuid>

#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/step_row.h"
#include "ui/pages/compose/request/tab_controller.h"
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::EndsWith;
using ::testing::HasSubstr;
using ::testing::Key;
using ::testing::Not;
using ::testing::Pair;
using ::testing::StartsWith;

// Each test has a topic with two records. Its group or transactional id has the topic's name.
class ComposeConversation : public ConnectedWindow {
protected:
    void SetUp() override {
        ASSERT_NO_FATAL_FAILURE(ConnectedWindow::SetUp());
        m_window.resize(1366, 768);
        m_window.showPage(Page::Compose);
        m_other.connectToCluster(m_window.workbench().settings()).waitForFinished();
        ask(api_key::kCreateTopics, 5,
            R"({"topics": [{"name": "@", "numPartitions": 1, "replicationFactor": 1}], "timeoutMs": 20000})");
        ask(api_key::kProduce, 9,
            R"({"acks": -1, "timeoutMs": 5000, "topicData": [{"name": "@", "partitionData": [{"index": 0, "records": [{"value": "a"}, {"value": "b"}]}]}]})");
        ask(api_key::kOffsetFetch, 3, R"({"groupId": "@", "topics": null})");
        QObject::connect(&m_window.workbench(), &Workbench::clusterChanged, &m_other,
                         [this](const ClusterView& view) { m_view = view; });
        m_window.workbench().refresh();
        ASSERT_TRUE(
            waitUntil([this] { return m_view.snapshot != nullptr && m_view.snapshot->topic(m_name) != nullptr; }));
    }

    // As another client, until the response has no error.
    NodeRef ask(std::int16_t apiKey, std::int16_t version, const char* body) {
        NodeRef response;
        EXPECT_TRUE(QTest::qWaitFor(
            [&] {
                if (!response.isValid()) {
                    SendRequest request;
                    request.apiKey = apiKey;
                    request.version = version;
                    request.body = JsonBody{QString::fromUtf8(body).replace(u'@', name()).toStdString()};
                    const auto result = m_other.send(std::move(request)).result();
                    response = result && result->response && result->exchange->errors.isEmpty()
                                   ? bodyOf(result->response)
                                   : NodeRef();
                }
                return response.isValid();
            },
            60'000))
            << body;
        return response;
    }
    std::string askFor(const char* path, std::int16_t apiKey, std::int16_t version, const char* body) {
        const auto node = ask(apiKey, version, body).find(path);
        return !node ? "" : node->kind() == NodeKind::String ? node->text() : std::to_string(node->node().integer);
    }
    std::string consumerGroupState() {
        return askFor("groups[0].groupState", api_key::kConsumerGroupDescribe, 0, R"({"groupIds": ["@"]})");
    }
    bool transactionBecomes(const std::string& state) {
        return waitUntil([&] { return ofTransaction("transactionState") == state; });
    }

    std::int16_t key(const char* api) {
        return m_window.registry().spec(std::string(api) + "Request").value()->apiKey.value_or(-1);
    }
    QString name() const { return QString::fromStdString(m_name); }
    QModelIndex at(const char* path) { return m_page.draft().indexOfPath(QLatin1String(path)); }
    void set(const char* path, const QVariant& value) { EXPECT_TRUE(m_page.draft().setData(at(path), value)) << path; }
    bool isInSight(const char* path) {
        const auto* tree = m_page.request().findChild<DraftTree*>();
        return waitUntil([&] { return tree->viewport()->rect().contains(tree->visualRect(at(path))); });
    }
    std::string outcome() { return m_page.response().outcome().cause().toStdString(); }
    std::string advice() { return m_page.response().outcome().nextStep().toStdString(); }
    std::string formJson() { return draftToJson(m_page.draft().storedBody(), -1).text; }
    std::string ofTransaction(const std::string& field) {
        return askFor(("transactionStates[0]." + field).c_str(), api_key::kDescribeTransactions, 0,
                      R"({"transactionalIds": ["@"]})");
    }
    // As the user's own draft.
    void openProduce(const std::string& fields, const std::string& records) {
        constexpr std::int16_t kVersion = 9;
        auto body = bodyFromJson(m_window.registry().request(api_key::kProduce, kVersion).value()->spec,
                                 "{" + fields + R"(, "timeoutMs": 5000, "topicData": [{"name": ")" + m_name +
                                     R"(", "partitionData": [{"index": 0, "records": )" + records + "}]}]}");
        m_page.openComposed({api_key::kProduce, kVersion, "auto", {}, std::move(body.value().draft), {}}, {});
    }
    void connectThroughProxy(const char* rules) {
        ProxySettings settings;
        settings.upstream.bootstrap = m_other.settings().bootstrap;
        settings.listen.port = 0;
        m_proxy = Proxy::start(settings, std::make_shared<ExchangeStore>(),
                               parseFaultRules(rules, m_window.registry()).value())
                      .value();
        m_view = {};
        m_window.connectTo(QString::fromStdString(m_proxy->status().bootstrap.toString()));
        EXPECT_TRUE(waitUntil([this] {
            return m_view.snapshot != nullptr && m_view.snapshot->answeredBy == m_proxy->status().bootstrap;
        }));
    }
    std::string send(const char* confirmation = nullptr) {
        return sendAndWait(confirmation) != nullptr ? outcome() : "not sent";
    }
    void open(const char* step) {
        EXPECT_TRUE(clickLast(m_page.response().outcome(), QLatin1String(step))) << step << " after " << outcome();
        EXPECT_TRUE(waitUntil([this] { return outcome().empty(); }));
    }
    std::string next(const char* step, const char* confirmation = nullptr) {
        open(step);
        return send(confirmation);
    }
    HoldingBar* bar() { return m_page.findChild<HoldingBar*>(); }
    bool end(const char* button) {
        return bar() != nullptr && clickLast(*bar(), QLatin1String(button)) &&
               waitUntil([this] { return bar() == nullptr; });
    }

    void enterGroupAndTopic() {
        for (QLineEdit* field : m_page.conversation().joinBar().findChildren<QLineEdit*>()) {
            field->setText(name());
        }
    }
    void joinByHeartbeats(int apiKey, const char* confirmation) {
        m_page.chooseApi(apiKey);
        enterGroupAndTopic();
        EXPECT_THAT(send(confirmation), HasSubstr(": join, epoch "));
        ASSERT_NE(bar(), nullptr);
        bar()->findChild<QCheckBox*>()->setChecked(true);
        ASSERT_TRUE(QTest::qWaitFor(
            [this] { return bar() != nullptr && bar()->cause().endsWith(name() + QLatin1String(" 0")); }, 60'000));
        // Until a heartbeat has acknowledged the assignment, that is the next step.
        ASSERT_TRUE(waitUntil([this] {
            return std::ranges::any_of(m_page.response().outcome().findChildren<QPushButton*>(),
                                       [](const QPushButton* step) {
                                           return step->text().startsWith(u"Next: ") && step->text().endsWith(u"Fetch");
                                       });
        }));
    }
    void fetchAndCommit() {
        EXPECT_THAT(next("Next: OffsetFetch"), EndsWith("-0 no offset"));
        EXPECT_THAT(next("Next: ListOffsets"), EndsWith("-0 earliest @ 0"));
        EXPECT_THAT(next("Next: Fetch"), HasSubstr("-0 @ 0, 2 records"));
        EXPECT_TRUE(isInSight("topics[0].partitions[0].fetchOffset"));
        open("Next: OffsetCommit");
        EXPECT_TRUE(isInSight("topics[0].partitions[0].committedOffset"));
        EXPECT_THAT(at("topics[0].partitions[0].committedOffset").siblingAtColumn(1).data().toString().toStdString(),
                    EndsWith("from Fetch"));
        m_page.send();
        EXPECT_TRUE(waitUntil([this] { return preview().table().model()->index(0, 3).data() == QStringLiteral("2"); }));
        EXPECT_THAT(send("Send OffsetCommit"), EndsWith("-0 → 2"));
        EXPECT_EQ(askFor("topics[0].partitions[0].committedOffset", api_key::kOffsetFetch, 3,
                         R"({"groupId": "@", "topics": null})"),
                  "2");
    }
    void initTransactionalProducer() {
        ask(key("InitProducerId"), 1, R"({"transactionalId": "@", "transactionTimeoutMs": 60000})");
        m_page.chooseApi(key("InitProducerId"));
        set("transactionalId", name());
        send("Send InitProducerId");
    }
    bool hasTransactionV2() {
        const BrokerFeature* feature = m_view.versions->feature("transaction.version");
        return feature != nullptr && feature->finalized >= 2;
    }
    void beginTransaction() {
        initTransactionalProducer();
        open(hasTransactionV2() ? "AddPartitionsToTxn" : "Next: AddPartitionsToTxn");
        set("v3AndBelowTopics[0].name", name());
        // It is unedited if the topic happens to be the cluster's first.
        send(m_page.current().isRoutineStep() ? nullptr : "Send AddPartitionsToTxn");
        EXPECT_THAT(next("Next: Produce", "Send Produce"), EndsWith("-0 @ 2, 1 record"));
    }
    std::string replay() {
        CollectionPanel& panel = m_page.collection();
        panel.open(m_folder.path());
        EXPECT_TRUE(waitUntil([&] { return !panel.isReading(); }));
        chooseEntry(m_page, "Save conversation as collection…");
        EXPECT_TRUE(waitUntil([&] { return !panel.isReading(); }));
        panel.runner().run();
        EXPECT_TRUE(
            waitUntil([&] { return panel.question().isAsking() && panel.question().sendButton().isEnabled(); }));
        panel.question().sendButton().click();
        EXPECT_TRUE(QTest::qWaitFor([&] { return panel.messages().cause().contains(u"passed"); }, 60'000));
        return panel.messages().cause().toStdString();
    }

    ComposePage& m_page = m_window.compose();
    Workbench m_other;
    std::unique_ptr<Proxy> m_proxy;
    QTemporaryDir m_folder;
    std::string m_name = "talk-" + QUuid::createUuid().toString(QUuid::Id128).left(10).toStdString();
};

TEST_F(ComposeConversation, AClassicMemberJoinsCommitsLeavesAndIsReplayed) {
    m_page.chooseApi(api_key::kJoinGroup);
    enterGroupAndTopic();
    EXPECT_THAT(send("Send JoinGroup"), StartsWith("MEMBER_ID_REQUIRED"));
    EXPECT_EQ(m_page.response().outcome().kind(), StatusKind::Info);
    EXPECT_EQ(next("Next: JoinGroup"), m_name + ": generation 1, leader, 1 member");
    EXPECT_THAT(next("Next: SyncGroup"), EndsWith("assigned " + m_name + "-0"));
    EXPECT_TRUE(
        at("assignments[0].assignment").siblingAtColumn(1).data().toString().startsWith(name() + QLatin1String("-0")));
    fetchAndCommit();
    ASSERT_TRUE(end("Leave group"));
    EXPECT_EQ(askFor("groups[0].groupState", api_key::kDescribeGroups, 1, R"({"groups": ["@"]})"), "Empty");
    m_page.chooseApi(api_key::kJoinGroup);
    EXPECT_THAT(outcome(), StartsWith("MEMBER_ID_REQUIRED")) << "the user's own tab";
    EXPECT_EQ(replay(), "8 of 8 requests passed.");
}

class ComposeByMouse : public ComposeConversation {
protected:
    void SetUp() override {
        ASSERT_NO_FATAL_FAILURE(ComposeConversation::SetUp());
        m_window.activateWindow();
        ASSERT_TRUE(waitUntil([this] { return m_window.isActiveWindow(); }));
    }
    void click(QWidget& widget, QPoint at) {
        m_clicked = &widget;
        m_clickedArea = areaOf(widget);
        ++m_clicks;
        QTest::mouseClick(&widget, Qt::LeftButton, {}, at);
    }
    QRect areaOf(const QWidget& widget) { return {widget.mapTo(&m_window, QPoint()), widget.size()}; }
    // Waits for it to get the focus. By then no other button may be where the previous click was.
    bool clickFocused(const char* text) {
        const bool hasFocus = waitUntil([&] {
            return m_window.focusWidget() != nullptr && m_window.focusWidget()->property("text") == QLatin1String(text);
        });
        if (hasFocus) {
            QCoreApplication::processEvents();
            for (const QPushButton* button : m_page.findChildren<QPushButton*>()) {
                EXPECT_FALSE(button != m_clicked && button->isVisible() && areaOf(*button).intersects(m_clickedArea))
                    << button->text().toStdString();
            }
            click(*m_window.focusWidget(), {});
        }
        return hasFocus;
    }

    int m_clicks = 0;
    QPointer<QWidget> m_clicked;
    QRect m_clickedArea;
};

TEST_F(ComposeByMouse, JoiningOnesOwnGroupAndTopicUpToTheCommitTakesFifteenClicks) {
    auto* apis = m_page.findChild<ApiPanel*>()->findChild<QTreeView*>();
    const QModelIndex join =
        apis->model()
            ->match(apis->model()->index(0, 0), Qt::DisplayRole, QStringLiteral("JoinGroup"), 1, Qt::MatchRecursive)
            .value(0);
    apis->scrollTo(join);
    click(*apis->viewport(), apis->visualRect(join).center());
    QTest::keyClicks(m_window.focusWidget(), name());
    QTest::keyClick(m_window.focusWidget(), Qt::Key_Tab);
    QTest::keyClicks(m_window.focusWidget(), name());
    // On a desktop, the completions never become the active window, and the next click closes them.
    QCoreApplication::processEvents();
    ASSERT_NE(QApplication::activePopupWidget(), nullptr);
    QApplication::activePopupWidget()->close();
    m_window.activateWindow();
    ASSERT_TRUE(waitUntil([this] { return QApplication::activeWindow() == &m_window; }));
    click(*m_page.findChild<QPushButton*>(QStringLiteral("send")), {});
    for (const char* button :
         {"Send JoinGroup", "Next: JoinGroup", "Send", "Next: SyncGroup", "Send", "Next: OffsetFetch", "Send",
          "Next: ListOffsets", "Send", "Next: Fetch", "Send", "Next: OffsetCommit", "Send OffsetCommit"}) {
        ASSERT_TRUE(clickFocused(button)) << button << " after " << outcome();
    }
    EXPECT_TRUE(waitUntil([this] { return outcome() == m_name + ": " + m_name + "-0 → 2"; })) << outcome();
    EXPECT_EQ(m_clicks, 15);
}

TEST_F(ComposeByMouse, TheShortcutOfNextLeadsToAFetchThatShowsItsValues) {
    m_page.chooseApi(api_key::kListOffsets);
    set("topics[0].name", name());
    set("topics[0].partitions[0].timestamp", -2);
    send();
    QTest::keyClick(&m_window, Qt::Key_Return, Qt::AltModifier);
    ASSERT_TRUE(clickFocused("Send"));
    Inspector& inspector = m_page.response().inspector();
    const QTableView& records = inspector.recordsPane().table();
    ASSERT_TRUE(waitUntil([&] { return records.isVisible() && records.model()->rowCount() == 2; }));
    const QModelIndex value = records.model()->index(1, RecordTableModel::ValueColumn);
    EXPECT_EQ(value.data().toString().toStdString(), "b");
    EXPECT_TRUE(waitUntil(
        [&] { return (records.visualRect(value) & records.viewport()->rect()).width() > records.width() / 2; }));
    inspector.setView(Inspector::View::TreeAndHex);
    send();
    EXPECT_EQ(inspector.view(), Inspector::View::TreeAndHex);
}

TEST_F(ComposeByMouse, AResentRecordIsConfirmedWrittenAndShown) {
    openProduce(R"("acks": 0)", R"([{"value": "mine"}])");
    set("acks", 1);
    const std::string own = formJson();
    const auto isSelected = [this](std::int64_t offset, std::string_view value) {
        return waitUntil([&] {
            TopicRowsView& rows = m_window.topics().rows();
            const auto place = rows.model().place(rows.table().currentIndex());
            return place.isValid() && place.row->offset == offset &&
                   place.piece->text(place.row->says).find(value) != std::string_view::npos;
        });
    };
    m_window.workspace().go({Page::Topics, {.topic = name(), .partition = 0, .offset = 1}});
    ASSERT_TRUE(isSelected(1, "b"));
    trigger(m_window, ActionId::ResendRecord);
    auto* dialog = m_window.findChild<ProduceDialog*>();
    ASSERT_NE(dialog, nullptr);
    const auto editors = dialog->findChildren<QPlainTextEdit*>();
    ASSERT_TRUE(waitUntil([&] { return std::ranges::all_of(editors, &QWidget::isEnabled); }));
    editors.last()->insertPlainText(QStringLiteral("edited "));
    dialog->accept();
    ASSERT_TRUE(waitUntil(
        [this] { return preview().banner().cause().startsWith(QStringLiteral("Write 1 record to ") + name()); }));
    ASSERT_TRUE(clickFocused("Send Produce"));
    ASSERT_TRUE(waitUntil([this] { return outcome().ends_with("-0 @ 2, 1 record"); })) << outcome();
    ASSERT_TRUE(clickLast(m_page.response(), QStringLiteral("Show record")));
    EXPECT_TRUE(isSelected(2, "edited b"));
    m_page.tabs().step(-1);
    EXPECT_EQ(formJson(), own);
}

TEST_F(ComposeConversation, ARefusedCommitNamesItsErrorOnce) {
    m_page.chooseApi(api_key::kOffsetCommit);
    m_page.setVersion(8);
    set("groupId", name());
    set("topics[0].name", name());
    set("topics[0].partitions[0].partitionIndex", 1);
    m_page.draft().editor().duplicate(at("topics[0].partitions[0]"));
    set("topics[0].partitions[1].partitionIndex", 2);
    EXPECT_EQ(send("Send OffsetCommit"),
              "UNKNOWN_TOPIC_OR_PARTITION for " + m_name + "-1, " + m_name + "-2 · " + m_name);
    EXPECT_TRUE(m_page.messages().isHidden());
}

TEST_F(ComposeConversation, AFailedHeartbeatLeavesOneNextButton) {
    connectThroughProxy("api:Heartbeat => error REBALANCE_IN_PROGRESS");
    m_page.chooseApi(api_key::kJoinGroup);
    enterGroupAndTopic();
    send("Send JoinGroup");
    next("Next: JoinGroup");
    bar()->findChild<QCheckBox*>()->setChecked(true);
    const auto offersJoin = [](const MessageBar& message) {
        return std::ranges::any_of(message.findChildren<QPushButton*>(), [](const QPushButton* button) {
            return button->isVisible() && button->text() == u"Next: JoinGroup";
        });
    };
    ASSERT_TRUE(waitUntil([&] { return offersJoin(m_page.messages()); }));
    EXPECT_FALSE(offersJoin(m_page.response().outcome()));
    m_page.messages().clear();
    EXPECT_TRUE(waitUntil([&] { return offersJoin(m_page.response().outcome()); }));
}

TEST_F(ComposeConversation, AConsumerMemberCommitsAndLeavesOnDisconnect) {
    ASSERT_NO_FATAL_FAILURE(joinByHeartbeats(api_key::kConsumerGroupHeartbeat, "Send ConsumerGroupHeartbeat"));
    ASSERT_TRUE(waitUntil([this] {
        return m_page.response().outcome().findChildren<QPushButton*>().value(0)->text() == u"Next: OffsetFetch";
    }));
    fetchAndCommit();
    m_window.workbench().disconnectFromCluster();
    EXPECT_EQ(bar(), nullptr);
    EXPECT_EQ(consumerGroupState(), "Empty");
}

TEST_F(ComposeConversation, AShareMemberAcknowledgesWhatItAcquired) {
    ask(key("IncrementalAlterConfigs"), 1,
        R"({"resources": [{"resourceType": 32, "resourceName": "@", "configs": [{"name": "share.auto.offset.reset", "value": "earliest"}]}]})");
    ASSERT_NO_FATAL_FAILURE(joinByHeartbeats(api_key::kShareGroupHeartbeat, "Send ShareGroupHeartbeat"));
    // A share partition has no records while it loads.
    ASSERT_TRUE(waitUntil([this] {
        return outcome().find("2 records") != std::string::npos ||
               next("Next: ShareFetch").find("2 records") != std::string::npos;
    })) << outcome();
    EXPECT_THAT(next("Next: ShareAcknowledge", "Send ShareAcknowledge"), EndsWith("-0 up to 1"));
    EXPECT_TRUE(end("Leave group"));
}

TEST_F(ComposeConversation, JoiningOtherMembersWarns) {
    ask(api_key::kConsumerGroupHeartbeat, 1,
        R"({"groupId": "@", "memberId": "other", "rebalanceTimeoutMs": 60000, "subscribedTopicNames": ["@"], "topicPartitions": []})");
    m_page.chooseApi(api_key::kJoinGroup);
    set("groupId", name());
    m_page.send();
    EXPECT_TRUE(waitUntil([this] { return preview().banner().nextStep().contains(u"you take partitions"); }));
}

TEST_F(ComposeConversation, ATransactionCommitsAndIsReplayed) {
    beginTransaction();
    EXPECT_THAT(next("Produce", "Send Produce"), EndsWith("-0 @ 3, 1 record"));
    EXPECT_THAT(next("Next: EndTxn (commit)", "Send EndTxn"), HasSubstr(": committed, producer "));
    EXPECT_EQ(bar(), nullptr);
    EXPECT_TRUE(transactionBecomes("CompleteCommit"));
    EXPECT_EQ(replay(), "5 of 5 requests passed.");
}

TEST_F(ComposeConversation, TransactionVersion2StartsWithProduceAndIsSavedWithoutTimes) {
    if (!hasTransactionV2()) {
        GTEST_SKIP() << "the broker has no transaction.version 2";
    }
    initTransactionalProducer();
    open("Next: Produce");
    EXPECT_GE(m_page.version(), 12);
    const QTreeView* form = m_page.request().findChild<DraftTree*>();
    EXPECT_EQ(m_window.focusWidget(), form);
    EXPECT_EQ(form->currentIndex().siblingAtColumn(0), at("topicData[0]"));  // which stands for its topic
    set("topicData[0].topicId", name());
    EXPECT_THAT(editableBodyToJson(m_page.draft().storedBody()).text, Not(HasSubstr("timestamp")));
    EXPECT_THAT(send("Send Produce"), EndsWith("-0 @ 2, 1 record"));
    EXPECT_THAT(next("Next: EndTxn (commit)", "Send EndTxn"), HasSubstr(": committed, producer "));
    EXPECT_GE(m_page.version(), 5);
    EXPECT_EQ(replay(), "3 of 3 requests passed.");
    const QDir saved(QDir(m_folder.path()).entryInfoList(QDir::Dirs | QDir::NoDotAndDotDot).value(0).filePath());
    EXPECT_THAT(readCollectionFile(saved.filePath(QStringLiteral("2-Produce.request")).toStdString()).value(),
                AllOf(HasSubstr(R"("value": "Hello, Kafka")"), HasSubstr("{{producerId}}"),
                      HasSubstr(R"("name": "talk-)"), Not(HasSubstr("timestamp"))));
}

TEST_F(ComposeConversation, ATransactionIsAborted) {
    beginTransaction();
    const qsizetype tabs = m_page.tabs().bar().tabs().size();
    EXPECT_TRUE(end("Abort"));
    EXPECT_EQ(m_page.apiKey(), key("EndTxn"));
    EXPECT_THAT(outcome(), HasSubstr(": aborted, producer "));
    EXPECT_EQ(m_page.tabs().bar().tabs().size(), tabs);
    EXPECT_THAT(m_page.tabs().bar().title(m_page.tab()).toStdString(), StartsWith("Transaction · talk-"));
    QStringList steps;
    for (const SharedTab& step : stepsOfTab(m_page.tabs().current())) {
        steps.append(QString::fromStdString(m_window.registry().api(step->apiKey)->name));
    }
    EXPECT_EQ(steps.join(u' ').toStdString(), "InitProducerId AddPartitionsToTxn Produce EndTxn");
    Q_EMIT m_page.header().steps().selected(2);
    EXPECT_THAT(outcome(), EndsWith("-0 @ 2, 1 record"));
    EXPECT_EQ(m_page.tabs().bar().tabs().size(), tabs);
    EXPECT_TRUE(transactionBecomes("CompleteAbort"));
}

TEST_F(ComposeConversation, ARepeatedSequenceIsReportedAsNotWritten) {
    beginTransaction();
    const std::string producer =
        R"("producerId": )" + ofTransaction("producerId") + R"(, "producerEpoch": )" + ofTransaction("producerEpoch");
    openProduce(R"("acks": -1, "transactionalId": ")" + m_name + '"',
                "{" + producer + R"(, "baseSequence": 0, "transactional": true, "batch": [{"value": "second"}]})");
    send("Send Produce");
    EXPECT_THAT(outcome(), StartsWith("Not written: "));
    EXPECT_EQ(m_page.response().outcome().kind(), StatusKind::Warning);
    next("Next: Produce", "Send Produce");
    EXPECT_THAT(outcome(), EndsWith("-0 @ 3, 1 record"));
    EXPECT_THAT(std::string(asText(*m_page.request().tree()->bytes)), HasSubstr("second"));
    EXPECT_EQ(m_page.response().outcome().kind(), StatusKind::Ok);
}

TEST_F(ComposeConversation, TheUsersDraftReturnsAfterACommitAndIsTheOneThatIsSaved) {
    const QString file = m_folder.filePath(QStringLiteral("tabs.jsonl"));
    m_page.tabs().store().open(m_folder.path());
    openProduce(R"("acks": 0)", R"([{"value": "mine"}])");
    set("acks", 1);
    const std::string own = formJson();
    beginTransaction();
    m_page.chooseApi(api_key::kMetadata);
    m_page.chooseApi(api_key::kProduce);
    EXPECT_EQ(textField(bodyOf(m_page.request().tree()), "transactionalId"), m_name);

    // What a crash would leave at this moment.
    std::map<int, std::string> saved;
    std::vector<int> steps;
    ASSERT_TRUE(waitUntil([&] {
        m_page.tabs().store().flush();
        saved.clear();
        steps.clear();
        for (const StoredTab& tab : TabFile(file.toStdString(), m_window.registry()).load({}).tabs) {
            if (tab.step > 0) {
                steps.push_back(tab.request->apiKey);
            } else if (!tab.isExample) {
                saved[tab.request->apiKey] = draftToJson(*tab.request->body, -1).text;
            }
        }
        return std::ranges::count(steps, api_key::kProduce) > 0;
    }));
    EXPECT_THAT(saved, ElementsAre(Pair(api_key::kProduce, own)));
    EXPECT_THAT(steps, ElementsAre(key("InitProducerId"), key("AddPartitionsToTxn"), api_key::kProduce));

    next("Next: EndTxn (commit)", "Send EndTxn");
    EXPECT_EQ(advice(), "The transaction is committed.");
    m_page.chooseApi(api_key::kProduce);
    EXPECT_EQ(formJson(), own);
    EXPECT_TRUE(m_page.tab().responses.empty());
    ASSERT_TRUE(transactionBecomes("CompleteCommit"));
    EXPECT_THAT(send("Send Produce"), EndsWith("-0 @ 4, 1 record"));
    EXPECT_EQ(bar(), nullptr);
}

TEST_F(ComposeConversation, ADuplicateAfterTheCommitDoesNotReopenTheTransaction) {
    beginTransaction();
    const auto transactional = m_page.composed();
    next("Next: EndTxn (commit)", "Send EndTxn");
    m_page.openComposed(*transactional, {});
    ASSERT_TRUE(m_page.draft().editor().setNull(at("transactionalId"), true));
    EXPECT_THAT(send("Send Produce"), HasSubstr("TRANSACTIONAL_ID_AUTHORIZATION_FAILED"));
    EXPECT_THAT(advice(), StartsWith("The batch is transactional, but TransactionalId is null."));

    ASSERT_TRUE(transactionBecomes("CompleteCommit"));
    openProduce(R"("acks": -1)", R"({"producerId": )" + ofTransaction("producerId") + R"(, "producerEpoch": )" +
                                     ofTransaction("producerEpoch") +
                                     R"(, "baseSequence": 0, "batch": [{"value": "again"}]})");
    EXPECT_THAT(send("Send Produce"), StartsWith("Not written: "));
    EXPECT_EQ(bar(), nullptr);

    // As after a restart, no conversation knows the sequence.
    connectThroughProxy("");
    send("Send Produce");
    EXPECT_EQ(m_page.response().outcome().kind(), StatusKind::Warning);
    EXPECT_THAT(advice(), StartsWith("Possibly not written"));
}

TEST_F(ComposeConversation, ALostCommitIsUnknownUntilTheCoordinatorReportsIt) {
    connectThroughProxy("api:EndTxn => close response\napi:DescribeTransactions => error NOT_COORDINATOR");
    beginTransaction();
    next("Next: EndTxn (commit)", "Send EndTxn");
    EXPECT_EQ(outcome(), "Outcome unknown: the request was sent and may have been applied.");
    ASSERT_NE(bar(), nullptr);
    EXPECT_THAT(bar()->cause().toStdString(), HasSubstr("may be committed or still open"));
    m_proxy->setRules({});
    ASSERT_TRUE(waitUntil([this] { return bar() == nullptr; }));
    EXPECT_EQ(m_page.messages().cause().toStdString(), "Transaction " + m_name + " is committed.");
}

TEST_F(ComposeConversation, ACancelledCommitIsUnknown) {
    connectThroughProxy("api:EndTxn => drop response\napi:DescribeTransactions => error NOT_COORDINATOR");
    beginTransaction();
    open("Next: EndTxn (commit)");
    m_page.sendNow(true);
    ASSERT_TRUE(transactionBecomes("CompleteCommit"));
    m_page.send();  // cancels
    ASSERT_TRUE(waitUntil([this] { return bar()->kind() == StatusKind::Warning; }));
    EXPECT_EQ(outcome(), "Outcome unknown: the request was sent and may have been applied.");
    m_proxy->setRules({});
    ASSERT_TRUE(end("Abort"));
    EXPECT_THAT(m_page.messages().cause().toStdString(), Not(HasSubstr("is aborted")));
}

TEST_F(ComposeConversation, ATransactionThatAnotherClientAbortsIsNoLongerShownAsOpen) {
    beginTransaction();
    const std::string abort = R"({"transactionalId": "@", "committed": false, "producerId": )" +
                              ofTransaction("producerId") + R"(, "producerEpoch": )" + ofTransaction("producerEpoch") +
                              "}";
    ask(key("EndTxn"), 3, abort.c_str());
    ASSERT_TRUE(waitUntil([this] { return bar() == nullptr; }));
    EXPECT_EQ(m_page.messages().cause().toStdString(), "Transaction " + m_name + " is aborted.");
    EXPECT_FALSE(m_page.tab().step->isHeld());
}

TEST_F(ComposeConversation, AWriteInFlightIsUnknownAfterADisconnect) {
    connectThroughProxy("api:Produce => drop response");
    openProduce(R"("acks": -1)", R"([{"value": "c"}])");
    m_page.sendNow(true);
    ASSERT_TRUE(waitUntil([this] {
        return askFor("topics[0].partitions[0].offset", api_key::kListOffsets, 1,
                      R"({"replicaId": -1, "topics": [{"name": "@", "partitions": [{"timestamp": -1}]}]})") == "3";
    }));
    m_window.workbench().disconnectFromCluster();
    EXPECT_TRUE(waitUntil([this] { return outcome().starts_with("Outcome unknown"); }));
}

TEST_F(ComposeConversation, ResetToExampleCanBeUndone) {
    openProduce(R"("acks": -1, "transactionalId": "left-over")", R"([{"value": "mine"}])");
    const std::string own = formJson();
    trigger(m_window, ActionId::ResetToExample);
    EXPECT_EQ(textField(bodyOf(m_page.request().tree()), "transactionalId"), std::nullopt);
    EXPECT_EQ(integerField(bodyOf(m_page.request().tree()), "acks", 0), 1);
    ASSERT_TRUE(clickLast(m_page.messages(), QStringLiteral("Undo")));
    EXPECT_EQ(formJson(), own);
    EXPECT_EQ(m_page.version(), 9);
}

TEST_F(ComposeConversation, AdviceStaysWithItsResponseAndClaimsNoRebalance) {
    m_page.chooseApi(api_key::kJoinGroup);
    set("groupId", name());
    const std::string own = formJson();
    send("Send JoinGroup");
    next("Next: JoinGroup");
    open("Next: SyncGroup");
    set("generationId", 7);
    EXPECT_THAT(send("Send SyncGroup"), HasSubstr("ILLEGAL_GENERATION"));
    EXPECT_THAT(advice(), AllOf(HasSubstr("generation"), Not(HasSubstr("rebalanc"))));
    m_page.chooseApi(api_key::kJoinGroup);
    EXPECT_EQ(advice(), "");
    EXPECT_NE(formJson(), own);
    Q_EMIT m_page.header().steps().selected(0);
    EXPECT_EQ(formJson(), own);
}

TEST_F(ComposeConversation, ItsCommitIsResetLabelledAndUndone) {
    ASSERT_NO_FATAL_FAILURE(joinByHeartbeats(api_key::kConsumerGroupHeartbeat, "Send ConsumerGroupHeartbeat"));
    fetchAndCommit();
    ASSERT_TRUE(end("Leave group"));
    GroupsPage& groups = m_window.groups();
    const auto committedAfter = [&](const char* message) {
        EXPECT_TRUE(waitUntil([&] { return groups.messages().cause().startsWith(QLatin1String(message)); }));
        return askFor("topics[0].partitions[0].committedOffset", api_key::kOffsetFetch, 3,
                      R"({"groupId": "@", "topics": null})");
    };
    m_window.workspace().go({Page::Groups, {name()}, -1, {{QStringLiteral("reset"), true}}});
    ASSERT_TRUE(waitUntil([&] {
        const auto* dialog = groups.findChild<ResetDialog*>();
        return dialog == nullptr || clickLast(*dialog, QStringLiteral("Reset 1 partition"));
    }));
    EXPECT_EQ(committedAfter("Reset 1 partition"), "0");
    EXPECT_TRUE(waitUntil([&] {
        const SharedTimeline timeline = groups.timeline().shown();
        return timeline && std::ranges::count(timeline->lanes.marks, LaneMark::Kind::OffsetReset, &LaneMark::kind) == 1;
    }));
    ASSERT_TRUE(clickLast(groups.messages(), QStringLiteral("Undo")));
    EXPECT_EQ(committedAfter("Restored"), "2");
}

TEST_F(ComposeConversation, TheNextFetchContinuesItsSession) {
    m_page.chooseApi(api_key::kListOffsets);
    set("topics[0].name", name());
    set("topics[0].partitions[0].timestamp", -2);
    send();
    next("Next: Fetch");
    EXPECT_THAT(next("Next: Fetch"), HasSubstr("-0 @ 2"));
    EXPECT_EQ(integerField(bodyOf(m_page.request().tree()), "sessionEpoch", 0), 1);
    EXPECT_EQ(m_page.response().outcome().kind(), StatusKind::Ok);
}

}  // namespace
}  // namespace brokerscope
