#include "tests/gui/connected_window.h"

#include "core/base/hex.h"
#include "core/requests/tabs/tab_file.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/draft_json.h"
#include "ui/charts/histogram_chart.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/draft_tree.h"
#include "ui/forms/field_editors.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/fields_and_bytes.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/comparison_model.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/compose/all_versions_window.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/parts/exchanges/latency_panel.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"
#include "ui/workspace/status_line.h"

#include <QApplication>
#include <QCheckBox>
#include <QClipboard>
#include <QComboBox>
#include <QDir>
#include <QHelpEvent>
#include <QLabel>
#include <QMenu>
#include <QSignalSpy>
#include <QTableView>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>
#include <QToolTip>
#include <QTreeView>

#include "ui/pages/compose/request/tab_controller.h"
#include <QLineEdit>
#include <QThreadPool>
#include <fstream>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ToolsOfARequest : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        compose(api_key::kMetadata, 12);
    }
    void choose(const char* entry) { chooseEntry(m_tools, entry); }
    auto exchangesBeside(const Exchange& one) {
        auto all = m_window.workbench().exchanges()->since({});
        std::erase_if(all, [&one](const auto& other) { return other->connection != one.connection; });
        return all;
    }

    ComposePage& m_page = m_window.compose();
    RequestTools& m_tools = m_page.tools();
};

TEST_F(ToolsOfARequest, WhatIsCopiedInAnyShapeIsPastedAsTheSameForm) {
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("header.clientId")), QStringLiteral("{\"b'"));
    const ByteBuffer frame = m_page.request().frame();
    for (const char* entry :
         {"Hex", "Hex dump", "Base64", "Go", "Java", "Python", "Rust", "C", "Test vector of the message"}) {
        choose(entry);
        m_page.setVersion(4);
        m_page.chooseApi(api_key::kHeartbeat);
        QTest::keyClick(&m_window, Qt::Key_V, Qt::ControlModifier | Qt::ShiftModifier);
        ASSERT_TRUE(waitUntil([&] { return m_page.request().frame() == frame; }))
            << entry << m_page.messages().cause().toStdString();
        EXPECT_FALSE(m_page.isEditingBytes()) << entry;
    }
}

TEST_F(ToolsOfARequest, JsonIsCompletedAndSent) {
    QTest::keyClick(&m_window, Qt::Key_B, Qt::ControlModifier | Qt::ShiftModifier);
    JsonEditor& editor = m_page.request().json().editor();
    editor.selectAll();
    QTest::keyClicks(&editor, QStringLiteral("{al"));
    ASSERT_NE(QApplication::activePopupWidget(), nullptr);
    QTest::keyClick(QApplication::activePopupWidget(), Qt::Key_Return);
    QTest::keyClicks(&editor, QStringLiteral(R"(false, "topics": [{"name": "nobody-has-it"}]})"));
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    EXPECT_EQ(sent->errors.findings, (std::vector<ErrorFinding>{{"topics[0].errorCode", 3}}))
        << editor.toPlainText().toStdString();
}

TEST_F(ToolsOfARequest, ATruncatedProduceIsClosedOnAndUndone) {
    compose(api_key::kProduce, 9);
    const std::size_t whole = m_page.request().frame().size();
    choose("Truncate body");
    std::shared_ptr<const Exchange> sent;
    QObject::connect(&m_page, &ComposePage::answered, &m_page,
                     [&sent](const SendResult& result) { sent = result.exchange; });
    m_page.send();
    ASSERT_TRUE(clickLast(preview(), QStringLiteral("Send Produce")));
    ASSERT_TRUE(waitUntil([&] { return sent != nullptr; }));
    ASSERT_TRUE(sent->failure && sent->failure->cause);
    EXPECT_EQ(sent->failure->error.id, MessageId::ConnectionClosed);
    EXPECT_LT(sent->requestBytes(), whole);
    hexOf(m_page.request()).setFocus();
    QTest::keyClick(&m_window, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(m_page.request().frame().size(), whole);
}

TEST_F(ToolsOfARequest, TwoFramesInPiecesWithoutApiVersionsAreTwoAnsweredExchanges) {
    choose("Send twice in one write, same correlation ID");
    m_tools.delivery().showDelivery({{7, std::chrono::milliseconds(1)}, true});
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    const auto all = exchangesBeside(*sent);
    ASSERT_EQ(all.size(), 2U);
    for (const auto& exchange : all) {
        EXPECT_EQ(*exchange->request, *sent->request);
        EXPECT_NE(exchange->response, nullptr);
    }
    EXPECT_TRUE(m_page.response().outcome().nextStep().startsWith(u"Sent 2 frames in one write."));
}

TEST_F(ToolsOfARequest, AChangeBehindAHarmlessFrameIsAskedAbout) {
    ByteBuffer frames = m_page.request().frame();
    compose(api_key::kLeaveGroup, 0);
    std::ranges::copy(m_page.request().frame(), std::back_inserter(frames));
    m_page.request().editFrame(frames);
    m_page.send();
    EXPECT_EQ(preview().banner().cause(),
              QStringLiteral("These bytes contain LeaveGroup, which modifies the cluster."));
    EXPECT_TRUE(preview().waiver().isHidden()) << "no waiver covers several frames";
}

TEST_F(ToolsOfARequest, MetadataThatWouldCreateATopicIsAskedAbout) {
    m_page.request().editFrame(*fromHex("00000014 0003 0001 00000001 ffff 00000001 0004 7479706f"));
    m_page.send();
    EXPECT_EQ(preview().banner().cause(), QStringLiteral("Auto-create topic typo if missing?"));
    for (const auto& exchange : m_window.workbench().exchanges()->since({})) {
        EXPECT_TRUE(exchange->internal);
    }
}

TEST_F(ToolsOfARequest, AllVersionsAreSentAndCompared) {
    choose("Send at all versions");
    AllVersionsWindow& window = m_tools.allVersions();
    ASSERT_TRUE(waitUntil([&] { return !window.isRunning(); }));
    ASSERT_EQ(window.table().model()->rowCount(), 14) << window.messages().cause().toStdString();
    window.table().selectRow(3);
    ASSERT_TRUE(waitUntil([&] { return !window.comparison().isComparing(); }));
    QString differences;
    const ComparisonModel& model = window.comparison().model();
    for (const QModelIndex& row : model.leaves()) {
        differences += row.data().toString();
    }
    EXPECT_THAT(differences.toStdString(), ::testing::HasSubstr("ThrottleTimeMs"));
}

TEST_F(ToolsOfARequest, RepeatsAreDrawnAndEndWithTheirCluster) {
    choose("Repeat…");
    RepeatWindow& window = m_tools.repeat();
    window.atOnce().setValue(8);
    window.startOrStop();
    EXPECT_TRUE(waitUntil([&] { return !window.isRunning() && window.latencies().chart().total() == 100; }));
    window.times().setValue(window.times().maximum());
    window.startOrStop();
    ASSERT_TRUE(waitUntil([&] { return window.latencies().chart().total() > 0; }));
    m_window.connectTo(QStringLiteral("127.0.0.1:1"));
    EXPECT_FALSE(window.isRunning());
}

TEST_F(ToolsOfARequest, AnOldVersionThatWouldCreateATopicIsSkipped) {
    m_page.request().setShowingJson(true);
    m_page.request().json().editor().setPlainText(
        QStringLiteral(R"({"topics":[{"name":"unwanted"}],"allowAutoTopicCreation":false})"));
    choose("Send at all versions");
    const AllVersionsWindow& window = m_tools.allVersions();
    ASSERT_TRUE(waitUntil([&] { return !window.isRunning(); }));
    EXPECT_EQ(window.table().model()->rowCount(), 10);
    EXPECT_EQ(window.table().model()->index(0, 0).data().toString().toStdString(), "v4");
    EXPECT_EQ(window.messages().cause().toStdString(), "Skipped: v0, v1, v2, v3.");
    EXPECT_THAT(window.messages().nextStep().toStdString(),
                ::testing::HasSubstr("allowAutoTopicCreation does not exist in version 3"));
}

TEST_F(ToolsOfARequest, AllVersionsOfAWriteAreNotSentUnasked) {
    m_page.request().setShowingJson(true);
    m_page.request().json().editor().setPlainText(QStringLiteral(R"({"topics":[{"name":"unwanted"}]})"));
    choose("Send at all versions");
    ASSERT_TRUE(waitUntil([&] { return !m_tools.allVersions().isRunning(); }));
    EXPECT_EQ(m_tools.allVersions().table().model()->rowCount(), 0);
    const PreviewPane& question = *m_tools.allVersions().findChild<PreviewPane*>();
    ASSERT_TRUE(waitUntil([&] { return question.sendButton().isEnabled(); }));
    ASSERT_EQ(question.previews().size(), 14U);
    EXPECT_EQ(question.previews().back().onlyResource(), "topic unwanted");
}

TEST(WindowWithoutCluster, ADraftIsInItsFileWithoutTheWindowBeingClosed) {
    const QTemporaryDir folder;
    WindowSettings settings;
    settings.dataFolder = folder.path();
    MainWindow today(nullptr, settings);
    today.compose().chooseApi(api_key::kHeartbeat);
    DraftModel& draft = today.compose().draft();
    draft.setData(draft.indexOfPath(QStringLiteral("groupId")), QStringLiteral("unfinished"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return QFile::exists(folder.filePath(QStringLiteral("tabs.jsonl"))); }, 20'000));
    MainWindow tomorrow(nullptr, settings);
    ASSERT_TRUE(QSignalSpy(&tomorrow.compose().tabs().store(), &TabStore::loaded).wait());
    EXPECT_EQ(tomorrow.compose().request().frame(), today.compose().request().frame());
}

TEST(WindowWithoutCluster, UnfinishedJsonSurvivesARestart) {
    const QTemporaryDir folder;
    WindowSettings settings;
    settings.dataFolder = folder.path();
    const QString unfinished = QStringLiteral(R"({"groupId":"billing","generationId":)");
    MainWindow today(nullptr, settings);
    today.show();
    today.showPage(Page::Compose);
    today.compose().chooseApi(api_key::kHeartbeat);
    today.compose().request().setShowingJson(true);
    today.compose().request().json().editor().setPlainText(unfinished);
    ASSERT_TRUE(QTest::qWaitFor(
        [&] {
            QFile file(folder.filePath(QStringLiteral("tabs.jsonl")));
            return file.open(QIODevice::ReadOnly) && file.readAll().contains("billing");
        },
        20'000));
    MainWindow tomorrow(nullptr, settings);
    ASSERT_TRUE(QSignalSpy(&tomorrow.compose().tabs().store(), &TabStore::loaded).wait());
    tomorrow.show();
    tomorrow.showPage(Page::Compose);
    const JsonEditor& editor = tomorrow.compose().request().json().editor();
    EXPECT_TRUE(QTest::qWaitFor([&] { return editor.isVisible() && editor.toPlainText() == unfinished; }));
}

TEST_F(ToolsOfARequest, AClientInstanceIdIsSentKeptAndRun) {
    DraftModel& draft = m_page.draft();
    QTreeView& form = *m_page.request().form().findChild<QTreeView*>();
    form.edit(draft.index(0, TreeColumn::Value));
    ASSERT_NE(form.findChild<QComboBox*>(), nullptr);
    QTest::keyClick(form.findChild<QComboBox*>(), Qt::Key_End);
    ASSERT_TRUE(draft.setData(draft.indexOfPath(QStringLiteral("header.clientInstanceId")),
                              QStringLiteral("11111111-2222-3333-4444-555555555555")));
    const auto hasTheTag = ::testing::HasSubstr("01001011111111222233334444555555555555");
    const auto sent = sendAndWait();
    ASSERT_TRUE(sent && sent->response);
    EXPECT_THAT(toHex(*sent->request), hasTheTag);

    const QTemporaryDir folder;
    const std::string kept = folder.filePath(QStringLiteral("drafts")).toStdString();
    StoredTabs stored;
    stored.tabs.emplace_back().request = std::make_shared<ComposedRequest>(*m_page.composed());
    ASSERT_TRUE(TabFile(kept, m_window.registry()).save(stored));
    EXPECT_EQ(TabFile(kept, m_window.registry()).load({}).tabs.at(0).request->header->headerVersion, 3);

    CollectionPanel& collection = m_page.collection();
    const QString file = folder.filePath(QStringLiteral("a.request"));
    collection.files().saveAs(file);
    ASSERT_TRUE(waitUntil([&] { return !collection.isReading(); }));
    collection.runner().run();
    ASSERT_TRUE(waitUntil([&] { return collection.model().outcome(file.toStdString()) != nullptr; }));
    EXPECT_THAT(toHex(*collection.model().outcome(file.toStdString())->sent.value().exchange->request), hasTheTag);
}

TEST_F(ToolsOfARequest, AHeaderOfAnotherFormIsAProblemAndIsSent) {
    DraftModel& draft = m_page.draft();
    draft.setData(draft.index(0, TreeColumn::Value), 0);
    EXPECT_FALSE(draft.problems().empty());
    const ByteBuffer shown = m_page.request().frame();
    const auto sent = sendAndWait("Send Metadata");
    ASSERT_TRUE(sent && sent->failure);
    EXPECT_EQ(*sent->request, shown);
    draft.undo();
    EXPECT_TRUE(draft.problems().empty());
}

TEST_F(ToolsOfARequest, APreviewIsNeverTheFirstChoiceAndCanBeSent) {
    m_page.chooseApi(m_window.registry().apiByName("GetTelemetrySubscriptions")->key);
    EXPECT_EQ(m_page.version(), 0);
    m_page.stepVersion(1);
    EXPECT_EQ(m_page.draft().index(0, TreeColumn::Value).data().toString(), QStringLiteral("v3"));
    const auto answer = m_window.workbench().send(m_page.makeRequest().value());
    ASSERT_TRUE(waitUntil([&] { return answer.isFinished(); }));
    EXPECT_EQ(answer.result().value().exchange->apiVersion, 1);
}

TEST_F(ToolsOfARequest, TheBytesAboveAnAnswerAreThoseThatWereSent) {
    const auto first = sendAndWait();
    const auto second = sendAndWait();
    ASSERT_TRUE(first && second);
    EXPECT_NE(first->correlationId, second->correlationId);
    EXPECT_EQ(m_page.request().frame(), *second->request);
}

TEST_F(ToolsOfARequest, AnExchangeOfTrafficIsSentAgain) {
    const auto first = sendAndWait();
    m_page.setVersion(4);
    m_page.chooseApi(api_key::kHeartbeat);
    m_window.showPage(Page::Traffic);
    m_window.traffic().takeNew();
    m_window.traffic().choose(first->id);
    std::shared_ptr<const Exchange> again;
    QObject::connect(&m_page, &ComposePage::answered, &m_page,
                     [&again](const SendResult& result) { again = result.exchange; });
    trigger(m_window, ActionId::SendAgain);
    ASSERT_TRUE(waitUntil([&] { return again != nullptr; }));
    EXPECT_EQ(again->apiKey, api_key::kMetadata);
    auto masked = std::make_shared<Exchange>(*first);
    masked->isRequestMasked = true;
    m_page.opener().sendAgain(masked, false);
    EXPECT_TRUE(QSignalSpy(&m_page.notices(), &RequestNotices::notSent).wait());
    EXPECT_EQ(again->apiVersion, 12);
}

TEST(WindowWithoutCluster, AToolTipHasTheKeysThatWereChosen) {
    WindowSettings settings;
    settings.shortcuts.insert(QStringLiteral("send"), QStringLiteral("F9"));
    MainWindow window(nullptr, settings);
    window.show();
    QHelpEvent event(QEvent::ToolTip, {}, {});
    QApplication::sendEvent(window.findChild<QPushButton*>(QStringLiteral("send")), &event);
    EXPECT_EQ(QToolTip::text(), QStringLiteral("Send the request (F9)"));
}

TEST_F(ToolsOfARequest, UndoInJsonGoesOnWithTheStepsOfTheForm) {
    const ByteBuffer before = m_page.request().frame();
    m_page.draft().editor().addElement(m_page.draft().indexOfPath(QStringLiteral("topics")));
    QTest::keyClick(&m_window, Qt::Key_B, Qt::ControlModifier | Qt::ShiftModifier);
    ASSERT_NE(m_page.request().frame(), before);
    QTest::keyClick(&m_page.request().json().editor(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(m_page.request().frame(), before);
}

TEST_F(ToolsOfARequest, AChangeUnderTheNameOfAHarmlessApiIsAskedAbout) {
    compose(api_key::kDescribeGroups, 0);
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("header.requestApiKey")), qlonglong{42});
    m_page.send();
    EXPECT_TRUE(preview().banner().cause().startsWith(u"Delete group "));
}

TEST_F(ToolsOfARequest, ATopicHasItsNameOrItsIdAsTyped) {
    compose(api_key::kFetch, 13);
    DraftModel& draft = m_page.draft();
    const QString id = QStringLiteral("WCqeRKHYQt6clRnzpC7j9w");
    draft.setNames({{{id, QStringLiteral("orders")}}});
    const auto cell = [&](const char* field) {
        return draft.indexOfPath(QStringLiteral("topics[0].") + QLatin1String(field))
            .siblingAtColumn(TreeColumn::Value);
    };
    const auto stored = [&draft] { return draftToJson(draft.storedBody(), -1).text; };
    draft.setData(cell("topicId"), QStringLiteral("orders"));
    EXPECT_THAT(stored(), ::testing::HasSubstr(R"("topic":"orders","partitions")"));
    draft.setData(cell("topicId"), id);
    EXPECT_THAT(stored(), ::testing::HasSubstr(R"([{"topicId":"WCqeRKHYQt6clRnzpC7j9w","partitions")"));
    draft.setData(cell("topic"), QStringLiteral("other"));
    EXPECT_THAT(stored(), ::testing::HasSubstr(R"("topic":"other","partitions")"));
}

TEST_F(ToolsOfARequest, AVariableThatIsTypedGetsTheValueOfTheEnvironment) {
    const QTemporaryDir folder;
    QDir(folder.path()).mkdir(QStringLiteral("environments"));
    std::ofstream(folder.path().toStdString() + "/environments/local.json") << R"({"name":"of-the-file"})";
    std::ofstream(folder.path().toStdString() + "/a.request") << "api: Metadata\n";
    m_page.collection().preferEnvironment(QStringLiteral("local"));
    m_page.collection().open(folder.path());
    ASSERT_TRUE(waitUntil([&] { return !m_page.collection().isReading(); }));
    compose(api_key::kApiVersions, 3);
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("clientSoftwareName")),
                           QStringLiteral("{{name}}"));
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("header.clientId")),
                           QStringLiteral("id-{{name}}"));
    m_page.send();
    ASSERT_TRUE(clickLast(m_page.messages(), QStringLiteral("Substitute and send")));
    ASSERT_TRUE(QSignalSpy(&m_page, &ComposePage::answered).wait());
    EXPECT_THAT(std::string(asText(m_page.request().frame())),
                ::testing::AllOf(::testing::HasSubstr("id-of-the-file"), ::testing::HasSubstr("\x0cof-the-file")));
}

TEST_F(ToolsOfARequest, ARepeatIsCancelledFromTheStatusLine) {
    choose("Repeat…");
    RepeatWindow& window = m_tools.repeat();
    window.times().setValue(window.times().maximum());
    window.startOrStop();
    QToolButton* job = m_window.findChild<StatusLine*>()->findChildren<QToolButton*>().constLast();
    EXPECT_TRUE(job->isVisible() && job->text().startsWith(u"sending"));
    job->click();
    EXPECT_FALSE(window.isRunning() || job->isVisible());
}

TEST(WindowWithoutCluster, ADividerThatWasMovedIsThereTomorrow) {
    MainWindow today(nullptr, {});
    auto& moved = *today.traffic().findChild<FieldsAndBytes*>();
    moved.setSizes({700, 300});
    Q_EMIT moved.splitterMoved(700, 1);
    const MainWindow tomorrow(nullptr, today.settings());
    EXPECT_EQ(tomorrow.traffic().findChild<FieldsAndBytes*>()->handState(), moved.saveState());
    EXPECT_TRUE(tomorrow.compose().findChild<FieldsAndBytes*>()->handState().isEmpty());
}

TEST_F(ToolsOfARequest, ADeliveryGoesWithItsRequest) {
    ComposedRequest request = *m_page.composed();
    request.delivery = {{7, std::chrono::milliseconds(1)}, true};
    m_page.openComposed(request, {});
    choose("bscope command");
    EXPECT_TRUE(QApplication::clipboard()->text().contains(u"--pieces '7 every 1ms' --no-negotiation"));
    request.delivery = {};
    m_page.openComposed(request, {});
    EXPECT_TRUE(m_tools.delivery().isHidden());
}

TEST_F(ToolsOfARequest, ACommandHasTheBytesWhereJsonWouldGiveOthers) {
    const auto copied = [this] {
        choose("bscope command");
        return QApplication::clipboard()->text().toStdString();
    };
    DraftModel& draft = m_page.draft();
    const auto raw = [this] { return ::testing::EndsWith("--raw " + toHex(m_page.request().frame())); };
    EXPECT_THAT(copied(), ::testing::HasSubstr("--body"));
    ASSERT_TRUE(draft.editor().setWrittenLength(draft.indexOfPath(QStringLiteral("topics")).siblingAtColumn(0), 9));
    EXPECT_THAT(copied(), raw());
    draft.undo();
    ASSERT_TRUE(draft.setData(draft.indexOfPath(QStringLiteral("header.correlationId")), 77));
    EXPECT_THAT(copied(), raw());
}

TEST_F(ToolsOfARequest, AnEditorTakesAChoiceByItsNameAndATextOfAnyLength) {
    compose(api_key::kFindCoordinator, 3);
    const auto valueOf = [this](const char* path, const QString& typed) {
        const std::unique_ptr<QWidget> editor(
            makeFieldEditor(nullptr, m_page.draft().indexOfPath(QLatin1String(path)), [] {}));
        auto* line = qobject_cast<QLineEdit*>(editor.get());
        (line != nullptr ? line : editor->findChild<QLineEdit*>())->setText(typed);
        return fieldEditorValue(editor.get());
    };
    EXPECT_EQ(valueOf("keyType", QStringLiteral("transaction")).toInt(), 1);
    EXPECT_EQ(valueOf("keyType", QStringLiteral("trans")).toString(), QStringLiteral("trans"));
    EXPECT_EQ(valueOf("key", QString(40'000, u'x')).toString().size(), 40'000);
}

TEST_F(ToolsOfARequest, EditedBytesAreToldAsWhatTheyAre) {
    const auto says = [this](const char16_t* words) {
        return m_page.findChild<ComposeHeader*>()->toolTip().contains(QStringView(words));
    };
    m_tools.malform(FrameFault::Twice);
    EXPECT_TRUE(m_page.request().messages().cause().startsWith(u"These bytes contain 2 complete frames"));
    m_page.request().editFrame(*fromHex("0000000e 0003 0001 00000007 0000 ffffffff"));
    EXPECT_TRUE(m_page.request().messages().isHidden());
    EXPECT_TRUE(says(u"v1: "));
    EXPECT_FALSE(says(u"v12: "));
}

TEST_F(ToolsOfARequest, AFrameThatLacksBytesIsSaidToBeWaitedFor) {
    m_tools.delivery().findChild<WholeNumberBox*>()->setValue(1);
    m_page.request().editFrame(*fromHex("00000015 0003 0004 00000007 0000 ffffffff"));
    m_page.send();
    clickLast(m_page, QStringLiteral("Send Metadata"));
    EXPECT_TRUE(waitUntil([this] {
        return m_page.response().outcome().accessibleDescription().contains(u"7 bytes more");
    })) << m_page.messages().cause().toStdString();
}

TEST_F(ToolsOfARequest, TheChosenBytesGoWithAnElementThatIsMovedOrTakesAnothersPlace) {
    compose(m_window.registry().apiByName("DeleteGroups")->key, 2);
    DraftModel& draft = m_page.draft();
    const QPersistentModelIndex groups = draft.indexOfPath(QStringLiteral("groupsNames")).siblingAtColumn(0);
    ASSERT_TRUE(draft.editor().addLines(groups, QStringLiteral("a\nb\nc")));
    auto* form = m_page.request().findChild<DraftTree*>();
    m_window.activateWindow();
    form->setFocus();
    ASSERT_TRUE(waitUntil([form] { return form->hasFocus(); }));
    const auto isChosen = [this](const std::string& text) {
        RequestPane& pane = m_page.request();
        return waitUntil([&] {
            const NodeRef node = pane.bytes().document()->nodeOf(pane.link().selection());
            return node.isValid() && node.kind() == NodeKind::String && node.text() == text;
        });
    };
    form->goTo(draft.index(draft.rowCount(groups) - 3, 0, groups));
    QTest::keyClick(form, Qt::Key_Down, Qt::AltModifier);
    EXPECT_TRUE(isChosen("a"));
    QTest::keyClick(form, Qt::Key_Delete);
    EXPECT_TRUE(isChosen("c"));
}

TEST_F(ToolsOfARequest, WhatCameOfBytesWithoutAVersionIsNoEarlierResponse) {
    m_page.request().editFrame(*fromHex("00000001 00"));
    m_page.send();
    clickLast(m_page, QStringLiteral("Send Metadata"));
    const TitleBar& title = m_page.response().inspector().titleBar();
    QSignalSpy answered(&m_page, &ComposePage::answered);
    ASSERT_TRUE(answered.wait());
    EXPECT_EQ(title.heading(), QStringLiteral("Response"));
}

TEST_F(ToolsOfARequest, AnotherDraftIsNoChangeOfVersion) {
    ComposedRequest request = *m_page.composed();
    request.version = 9;
    m_page.openComposed(request, {});
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    for (const ElidedLabel* label : m_page.request().findChildren<ElidedLabel*>()) {
        EXPECT_FALSE(label->text().startsWith(u"highlighted"));
    }
}

TEST_F(ToolsOfARequest, AnAnswerThatComesAfterAChangeSaysSo) {
    QSignalSpy answered(&m_page, &ComposePage::answered);
    m_page.send();
    choose("Add trailing bytes");
    ASSERT_TRUE(waitUntil([&] { return !answered.isEmpty(); }));
    EXPECT_TRUE(m_page.messages().cause().contains(u"was edited after it was sent"));
}

TEST_F(ToolsOfARequest, ASecretThatTrafficHidesDoesNotComeOutInCompose) {
    const std::int16_t apiKey = m_window.registry().apiByName("SaslAuthenticate")->key;
    SendRequest request;
    request.apiKey = apiKey;
    request.body = JsonBody{R"({"authBytes":"aHVudGVyMjI="})"};
    const auto sending = m_window.workbench().send(std::move(request));
    ASSERT_TRUE(waitUntil([&] { return sending.isFinished(); }));
    TrafficPage& traffic = m_window.traffic();
    m_window.showPage(Page::Traffic);
    traffic.setFilterText(QStringLiteral("api:SaslAuthenticate"));
    ASSERT_TRUE(waitUntil([&] { return traffic.table().model()->rowCount() == 1; }));
    traffic.table().selectRow(0);
    traffic.openInCompose();
    ASSERT_TRUE(waitUntil([&] { return m_page.apiKey() == apiKey; }));
    EXPECT_THAT(std::string(asText(m_page.request().frame())), ::testing::HasSubstr("********"));
}

TEST_F(ToolsOfARequest, TheQuestionNamesATopicThatIsGivenByItsId) {
    compose(m_window.registry().apiByName("DeleteTopics")->key, 6);
    DraftModel& draft = m_page.draft();
    ASSERT_TRUE(draft.editor().addLines(draft.indexOfPath(QStringLiteral("topics")),
                                        QStringLiteral("x\tAAAAAAAAAAAAAAAAAAAAAg")));
    m_page.send();
    EXPECT_THAT(preview().banner().cause().toStdString(), ::testing::HasSubstr("AAAAAAAAAAAAAAAAAAAAAg"));
}

TEST_F(ToolsOfARequest, TheQuestionFollowsWhatIsTypedWhileItIsOpen) {
    compose(m_window.registry().apiByName("DeleteGroups")->key, 2);
    m_page.send();
    DraftModel& draft = m_page.draft();
    ASSERT_TRUE(draft.editor().addLines(draft.indexOfPath(QStringLiteral("groupsNames")), QStringLiteral("payments")));
    EXPECT_THAT(preview().banner().cause().toStdString(), ::testing::HasSubstr("payments"));
}

TEST_F(ToolsOfARequest, TypingIntoTheBytesBesideTheFormEditsThem) {
    compose(api_key::kApiVersions, 3);
    auto* hex = &hexOf(m_page.request());
    hex->goTo(10);
    QTest::keyClicks(hex, QStringLiteral("z"));
    EXPECT_FALSE(m_page.isEditingBytes());
    QTest::keyClicks(hex, QStringLiteral("abcd"));
    EXPECT_TRUE(m_page.isEditingBytes());
    EXPECT_EQ(m_page.request().frame().at(10), 0xab);
    EXPECT_EQ(m_page.request().frame().at(11), 0xcd);
}

TEST_F(ToolsOfARequest, TheQuestionNamesTheBrokerThatIsLookedUp) {
    constexpr int kCreateTopics = 19;
    compose(kCreateTopics, 7);
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("validateOnly")), false);
    m_page.send();
    EXPECT_TRUE(waitUntil([&] {
        return preview().destination().text().contains(QStringLiteral("Target: ") + fixtureBootstrap());
    })) << preview().destination().text().toStdString();
    EXPECT_THAT(preview().destination().text().toStdString(), ::testing::HasSubstr("broker 1"));
    for (const auto& exchange : m_window.workbench().exchanges()->since({})) {
        EXPECT_NE(exchange->apiKey, kCreateTopics) << "nobody has said yes";
    }
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("topics[0].name")),
                           QStringLiteral("made-in-the-window"));
    QSignalSpy refreshed(&m_window.workbench(), &Workbench::clusterChanged);
    m_page.send();
    ASSERT_TRUE(clickLast(preview(), QStringLiteral("Send CreateTopics")));
    EXPECT_TRUE(waitUntil([&] { return !refreshed.isEmpty(); })) << "the window asks what the topics are now";
}

TEST_F(ToolsOfARequest, AnAnswerOfTheWrongLeaderOffersToSendAgain) {
    const auto typeJson = [this](const char* json) {
        m_page.request().setShowingJson(true);
        m_page.request().json().editor().setPlainText(QLatin1String(json));
    };
    typeJson(R"({"topics":[{"name":"led-by-another"}],"allowAutoTopicCreation":true})");
    ASSERT_TRUE(waitUntil([&] { return sendAndWait("Send Metadata")->errors.isEmpty(); }));
    compose(api_key::kListOffsets, 7);
    typeJson(R"({"topics":[{"name":"led-by-another","partitions":[{"currentLeaderEpoch":99,"timestamp":-1}]}]})");
    m_page.target().setValue(QStringLiteral("any"));
    constexpr std::int16_t kUnknownLeaderEpoch = 75;
    ASSERT_TRUE(waitUntil([&] { return sendAndWait()->errors.findings.at(0).code == kUnknownLeaderEpoch; }));
    QSignalSpy answers(&m_page, &ComposePage::answered);
    EXPECT_TRUE(m_page.messages().isHidden());
    ASSERT_TRUE(clickLast(m_page.response(), QStringLiteral("Send to the right broker")));
    ASSERT_TRUE(answers.wait());
    EXPECT_EQ(m_page.target().value(), QStringLiteral("auto"));
    ASSERT_TRUE(clickLast(m_page.response(), QStringLiteral("Refresh and send again")));
    ASSERT_TRUE(answers.wait());
    EXPECT_THAT(answers.last().first().value<SendResult>().routing, ::testing::HasSubstr("led-by-another"));
}

TEST_F(ToolsOfARequest, ABrokerThatCannotBeReachedMakesTheWindowLookAtTheCluster) {
    QSignalSpy states(&m_window.workbench(), &Workbench::stateChanged);
    m_page.target().setValue(QStringLiteral("127.0.0.1:1"));
    EXPECT_EQ(sendAndWait(), nullptr);
    EXPECT_TRUE(m_page.messages().nextStep().startsWith(u"Send it again when the broker is reachable"));
    EXPECT_TRUE(waitUntil([&] { return !states.isEmpty(); }));
}

TEST_F(ToolsOfARequest, AConnectionThatIsLostWhileSendingLeavesTheDraft) {
    // Passes ApiVersions on to the broker, and goes away at the request that follows.
    QTcpServer relay;
    QTcpSocket broker;
    ASSERT_TRUE(relay.listen(QHostAddress::LocalHost));
    broker.connectToHost(QHostAddress::LocalHost, fixtureBootstrap().section(u':', -1).toUShort());
    QObject::connect(&relay, &QTcpServer::newConnection, &relay, [&] {
        QTcpSocket* client = relay.nextPendingConnection();
        QObject::connect(&broker, &QIODevice::readyRead, client,
                         [&broker, client] { client->write(broker.readAll()); });
        QObject::connect(client, &QIODevice::readyRead, client, [&broker, client] {
            const QByteArray bytes = client->readAll();
            bytes.contains("worth-keeping") ? client->abort() : static_cast<void>(broker.write(bytes));
        });
    });
    m_page.draft().setData(m_page.draft().indexOfPath(QStringLiteral("header.clientId")),
                           QStringLiteral("worth-keeping"));
    m_page.target().setValue(QStringLiteral("127.0.0.1:%1").arg(relay.serverPort()));
    const auto sent = sendAndWait();
    ASSERT_TRUE(sent != nullptr && sent->failure);
    EXPECT_EQ(m_page.request().frame(), *sent->request);
    EXPECT_TRUE(m_page.response().inspector().emptyPage().text().contains(u"The request is kept"));
    EXPECT_TRUE(m_page.draft().canUndo());
    const EmptyPage& said = m_page.response().inspector().emptyPage();
    EXPECT_TRUE(said.isVisible());
    EXPECT_TRUE(std::ranges::any_of(said.findChildren<QLabel*>(), [](const QLabel* label) {
        return label->text().contains(u"closed the connection");
    }));
}

}  // namespace

}  // namespace brokerscope
