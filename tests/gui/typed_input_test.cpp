#include "core/codec/decoder.h"
#include "core/records/batch_header.h"
#include "core/value/json_reader.h"
#include "tests/gui/typing_window.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/open_document.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/parts/preview_pane.h"
#include <QAbstractSpinBox>
#include <QClipboard>
#include <QComboBox>
#include <QCompleter>
#include <QDateTime>
#include <QDir>
#include <QPlainTextEdit>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableView>
#include <QTemporaryDir>
#include <QUuid>
#include <gmock/gmock.h>

namespace brokerscope {

namespace {

class TypedInput : public TypingWindow {
protected:
    void expectBlockedBy(const char* name) { EXPECT_THAT(blocker(), ::testing::HasSubstr(name)); }

    // As another client would: the page does not learn of it.
    QString createTopic(const QString& name = QUuid::createUuid().toString(QUuid::Id128)) {
        SendRequest request;
        request.apiKey = api_key::kCreateTopics;
        request.body = JsonBody{R"({"topics":[{"numPartitions":1,"replicationFactor":1,"name":")" + name.toStdString() +
                                R"("}]})"};
        const auto created = m_window.workbench().send(std::move(request));
        EXPECT_TRUE(waitUntil([&] { return created.isFinished(); }) && created.result());
        return name;
    }

    // A new topic takes a moment to reach the metadata, and its partition to accept writes.
    void produceTo(const QString& topic) {
        typeIntoField("topicData[0].topicId", topic);
        ASSERT_TRUE(waitUntil([this] { return blocker().empty(); }));
        ASSERT_TRUE(waitUntil([this] {
            const auto sent = sendAndWait("Send Produce");
            return sent != nullptr && sent->errors.isEmpty();
        }));
    }

    static std::string copy(QAbstractItemView& view, const QModelIndex& cell) {
        view.window()->show();
        view.activateWindow();
        view.setFocus();
        EXPECT_TRUE(waitUntil([&] { return view.hasFocus(); }));
        view.setCurrentIndex(cell);
        QTest::keyClick(&view, Qt::Key_C, Qt::ControlModifier);
        return QGuiApplication::clipboard()->text().toStdString();
    }
};

TEST_F(TypedInput, ANewTopicIsNotTakenForItsPrefix) {
    open("Produce", 13);
    const QString known = createTopic();
    produceTo(known);
    const QString added = known + QStringLiteral("-test");
    typeIntoField("topicData[0].topicId", added);
    typeIntoField(kValuePath, QStringLiteral("paid"));
    expectBlockedBy("has no topic");
    produceTo(createTopic(added));
    EXPECT_EQ(shown("topicData[0].name"), added.toStdString());

    typeIntoField("topicData[0].topicId", QStringLiteral("a-name-of-22-character"));
    expectBlockedBy("no topic a-name-of-22-character");
    typeIntoField("topicData[0].topicId", QStringLiteral("payment-events-staging"));
    expectBlockedBy("no topic payment-events-staging");
    EXPECT_EQ(entered("topicData[0].name"), "payment-events-staging");
    typeIntoField("topicData[0].topicId", QStringLiteral("no name"));
    expectBlockedBy("Unknown topic");
    typeIntoField("topicData[0].name", QStringLiteral("no-such-topic"));
    EXPECT_THAT(shown("topicData[0].topicId"), ::testing::MatchesRegex("no-such-topic.*ID unknown"));
}

TEST_F(TypedInput, AHighlightedCompletionIsTheValue) {
    open("Fetch", 12);
    EntityOffers offers;
    offers.byEntity.insert(QStringLiteral("topicName"), {QStringLiteral("orders-test")});
    page().draft().setOffers(offers);
    page().request().form().goTo(QStringLiteral("topics[0].topic"));
    QTest::keyClick(&form(), Qt::Key_F2);
    EXPECT_FALSE(page().draft().canUndo());
    auto& editor = named<QComboBox>(form(), "Topic");
    QTest::keyClicks(&editor, QStringLiteral("orders"));
    QTest::keyClick(editor.completer()->popup(), Qt::Key_Down);
    ASSERT_EQ(editor.currentText(), QStringLiteral("orders-test"));
    EXPECT_EQ(shown("topics[0].topic"), "orders-test");
}

TEST_F(TypedInput, TabAndEnterCompleteOnlyAClosedList) {
    open("Fetch", 12);
    EntityOffers offers;
    offers.byEntity.insert(QStringLiteral("topicName"), {QStringLiteral("orders"), QStringLiteral("orders-test")});
    const auto complete = [&](const char* path, const char* text, Qt::Key key) {
        page().draft().setOffers(offers);
        page().request().form().goTo(QLatin1String(path));
        QTest::keyClick(&form(), Qt::Key_F2);
        auto& editor = *qobject_cast<QComboBox*>(form().indexWidget(form().currentIndex()));
        editor.lineEdit()->selectAll();
        QTest::keyClicks(&editor, QLatin1String(text));
        EXPECT_TRUE(editor.completer()->popup()->isVisible());
        QTest::keyClick(editor.completer()->popup(), key);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
        return entered(path);
    };
    EXPECT_EQ(complete("topics[0].topic", "tes", Qt::Key_Tab), "tes");
    EXPECT_EQ(complete("topics[0].topic", "ord", Qt::Key_Return), "ord");
    EXPECT_THAT(shown("topics[0].topic"), ::testing::EndsWith("unknown topic"));
    EXPECT_EQ(complete("topics[0].topic", "orders-", Qt::Key_Return), "orders-");
    EXPECT_EQ(complete("isolationLevel", "read_c", Qt::Key_Return), "1");
}

TEST_F(TypedInput, TheQuestionHasTheValueAndAConflictIsNeverWaived) {
    open("Produce", 13);
    const QString meant = createTopic();
    const QString named = createTopic();
    produceTo(named);
    produceTo(meant);
    typeIntoField(kValuePath, QStringLiteral("<b>paid"));
    page().send();
    ASSERT_TRUE(waitUntil([this] { return preview().banner().nextStep().contains(uR"(value "<b>paid")"); }));
    preview().findChild<QCheckBox*>()->setChecked(true);
    const QSignalSpy answered(&page(), &ComposePage::answered);
    ASSERT_TRUE(clickLast(preview(), QStringLiteral("Send Produce")));
    ASSERT_TRUE(waitUntil([&] { return !answered.isEmpty(); }));

    const std::string id = page().current().cluster().snapshot->topic(meant.toStdString())->id.toString();
    const std::string json = R"({"acks":1,"topicData":[{"name":")" + named.toStdString() + R"(","topicId":")" + id +
                             R"(","partitionData":[{}]}]})";
    ValueDraft body = std::move(draftFromJson(page().draft().body().spec, json).value().draft);
    page().draft().adopt(page().draft().writtenHeader().clone(), std::move(body), 13);
    page().send();
    EXPECT_TRUE(waitUntil([&] {
        const QString refusal = page().messages().cause();
        return refusal.contains(u"refused") && refusal.contains(named) && refusal.contains(meant);
    })) << page().messages().cause().toStdString();
    EXPECT_EQ(answered.size(), 1);
}

TEST_F(TypedInput, ALongLineOfJsonIsShownOnRequest) {
    open("Produce", 12);
    page().draft().setData(field(kValuePath), QByteArray(100'000, 'x'));
    page().request().setShowingJson(true);
    const auto& editor = *page().request().json().findChild<QPlainTextEdit*>();
    EXPECT_FALSE(editor.isVisible());
    ASSERT_TRUE(clickLast(page().request().json(), QStringLiteral("Show anyway")));
    EXPECT_TRUE(editor.isVisible() && editor.toPlainText().contains(QString(100'000, u'x')));
}

TEST_F(TypedInput, AReadStartsFromTheLastTopicAndAWriteDoesNot) {
    const QString topic = createTopic(QStringLiteral("z") + QUuid::createUuid().toString(QUuid::Id128));
    open("Produce", 13);
    produceTo(topic);
    open("ListOffsets", 7);
    EXPECT_EQ(entered("topics[0].name"), topic.toStdString());
    open("DeleteRecords", 2);
    EXPECT_THAT(entered("topics[0].name"), ::testing::StartsWith("brokerscope-"));
}

TEST_F(TypedInput, EscapeTakesBackWhatWasTypedInTheEditor) {
    open("Produce", 12);
    typeIntoField(kValuePath, QStringLiteral("kept"));
    typeIntoField(kValuePath, QStringLiteral("oops"), Qt::Key_Escape);
    EXPECT_EQ(entered(kValuePath), "kept");
    typeIntoField("timeoutMs", QStringLiteral("12x"), Qt::Key_Escape);
    EXPECT_EQ(entered("timeoutMs"), "5000");
    EXPECT_EQ(entered(kValuePath), "kept");
}

TEST_F(TypedInput, TheHistoryFindsATopicThatWasSentAsItsId) {
    const QTemporaryDir folder;
    page().history().open(folder.filePath(QStringLiteral("history.bsrec")));
    const QString topic = createTopic();
    open("Produce", 13);
    produceTo(topic);
    page().historyPanel().setFilterText(QStringLiteral("api:Produce && topic:") + topic);
    EXPECT_TRUE(waitUntil([this] {
        return !page().historyPanel().isSearching() && page().historyPanel().model().rowCount() > 0 &&
               page().historyPanel().model().index(0).data().toString() == u"Produce v13";
    }));
}

TEST_F(TypedInput, ARepeatedRecordHasARealTime) {
    const std::int64_t beginMs = QDateTime::currentMSecsSinceEpoch();
    open("Produce", 13);
    produceTo(createTopic());
    const auto store = m_window.workbench().exchanges();
    const auto before = ExchangeId{store->status().appended};
    page().tools().askToRepeat();
    RepeatWindow& repeat = page().tools().repeat();
    repeat.times().setValue(2);
    repeat.startOrStop();
    const auto buttons = repeat.findChild<PreviewPane*>()->findChildren<QPushButton*>();
    QPushButton* send = *std::ranges::find_if(buttons, &QPushButton::isDefault);
    ASSERT_TRUE(waitUntil([send] { return send->isVisible() && send->isEnabled(); }));
    send->click();
    std::vector<std::int64_t> times;
    ASSERT_TRUE(waitUntil([&] {
        times.clear();
        for (const auto& exchange : store->since(before)) {
            if (exchange->apiKey == api_key::kProduce) {
                const auto frame = decodeRequestFrame(m_window.registry(), exchange->request);
                times.push_back(BatchHeader::read(findPath(NodeRef::root(frame), kRecordsPath).content()).maxTimestamp);
            }
        }
        return times.size() == 2;
    }));
    EXPECT_THAT(times, ::testing::Each(::testing::AllOf(::testing::Ge(beginMs),
                                                        ::testing::Le(QDateTime::currentMSecsSinceEpoch()))));
}

TEST_F(TypedInput, InvalidTextFollowsItsField) {
    open("Fetch", 12);
    typeIntoField(kOffsetPath, QStringLiteral("1,067"));
    typeIntoField("minBytes", QStringLiteral("2"));
    page().draft().undo();
    page().setVersion(4);
    page().draft().setData(field("header"), 1);
    open("Metadata", 12);
    EXPECT_EQ(blocker(), "");
    open("Fetch", 12);
    page().request().setShowingJson(true);
    page().setEditingBytes(true);
    EXPECT_TRUE(form().isVisible());
    EXPECT_EQ(shown(kOffsetPath), "1,067");

    page().draft().editor().duplicate(field("topics[0]"));
    typeIntoField(kOffsetPath, QStringLiteral("1067"));
    expectBlockedBy("FetchOffset in topics[1]");
    page().draft().editor().move(field("topics[1]"), -1);
    expectBlockedBy("FetchOffset in topics[0]");
    page().draft().editor().removeElement(field("topics[0]"));
    EXPECT_EQ(blocker(), "");
    page().draft().undo();
    expectBlockedBy("FetchOffset");
}

TEST_F(TypedInput, EscapeRestoresThePreviousValueAndNotAPrefix) {
    open("Fetch", 12);
    typeIntoField(kOffsetPath, QStringLiteral("5"));
    typeIntoField(kOffsetPath, QStringLiteral("1,067"), Qt::Key_Escape);
    EXPECT_EQ(shown(kOffsetPath), "5");
    EXPECT_EQ(blocker(), "");
}

TEST_F(TypedInput, InvalidJsonStaysUntilItIsDiscarded) {
    open("Fetch", 12);
    page().request().setShowingJson(true);
    type(page().request().json().editor(), QStringLiteral("{} x"));
    page().setVersion(11);
    page().request().setShowingJson(false);
    expectBlockedBy("JSON");
    open("Metadata", 12);
    page().request().setShowingJson(false);
    open("Fetch", 12);
    EXPECT_EQ(page().request().json().editor().toPlainText(), QStringLiteral("{} x"));
    page().request().setShowingJson(false);
    ASSERT_TRUE(clickLast(page().request().json().messages(), QStringLiteral("Discard invalid input")));
    EXPECT_TRUE(page().request().json().editor().isReadable());
    EXPECT_EQ(blocker(), "");
}

TEST_F(TypedInput, InvalidTextFollowsItsRecord) {
    open("Produce", 9);
    DraftModel& draft = page().draft();
    const auto inBatch = [this](const char* path) { return field((kRecordsPath + std::string(path)).c_str()); };
    typeIntoField("topicData[0].partitionData[0].records[0].records[0].timestamp", QStringLiteral("1,067"));
    draft.editor().addElements(inBatch("[0].records"), 2);
    draft.editor().move(inBatch("[0].records[0]"), 1);
    draft.editor().duplicate(inBatch("[0]"));
    draft.editor().removeElement(inBatch("[0].records[1]"));
    expectBlockedBy("Timestamp in topicData[0].partitionData[0].records[1].records[1]");

    const QModelIndex cell = inBatch("[1].records[1].timestamp");
    EXPECT_EQ(cell.data().toString(), QStringLiteral("1,067"));
    QTest::keyClick(&form(), Qt::Key_Escape);
    EXPECT_EQ(cell.data().toString(), QStringLiteral("now"));
    EXPECT_EQ(blocker(), "");
}

TEST_F(TypedInput, EveryWayToSendOrSaveIsBlocked) {
    open("Fetch", 12);
    typeIntoField(kOffsetPath, QStringLiteral("1,067"));
    const QSignalSpy blocked(&page().notices(), &RequestNotices::notSent);
    page().findChild<QAbstractButton*>(QStringLiteral("send"))->click();
    for (const ActionId id : {ActionId::Send, ActionId::SendAtAllVersions, ActionId::RepeatRequest}) {
        trigger(m_window, id);
    }
    EXPECT_EQ(blocked.count(), 4);
    page().tools().malform(FrameFault::TrailingBytes);
    EXPECT_FALSE(page().isEditingBytes());
    const QTemporaryDir folder;
    page().collection().files().saveAs(folder.filePath(QStringLiteral("fetch")));
    EXPECT_TRUE(page().messages().cause().contains(u"not saved. Invalid value for FetchOffset"));
    EXPECT_TRUE(QDir(folder.path()).isEmpty());
}

TEST_F(TypedInput, RepeatSendsNeitherAnInvalidCountNorAnEarlierRequest) {
    open("ApiVersions", 3);
    page().tools().askToRepeat();
    RepeatWindow& repeat = page().tools().repeat();
    type(named<QAbstractSpinBox>(repeat, "Count"), QStringLiteral("1.5"));
    repeat.startOrStop();
    ASSERT_FALSE(repeat.isRunning());
    type(named<QAbstractSpinBox>(repeat, "Count"), QStringLiteral("2"));
    typeIntoField("clientSoftwareName", QStringLiteral("other"));
    repeat.startOrStop();
    ASSERT_FALSE(repeat.isRunning());
    ASSERT_TRUE(clickLast(repeat.messages(), QStringLiteral("Use the changed request")));
    repeat.startOrStop();
    EXPECT_TRUE(repeat.isRunning());
}

TEST_F(TypedInput, AHiddenRequestIsNotSent) {
    open("ApiVersions", 3);
    m_window.showPage(Page::Traffic);
    for (const ActionId id : {ActionId::Send, ActionId::SendAtAllVersions, ActionId::RepeatRequest}) {
        trigger(m_window, id);
    }
    EXPECT_EQ(page().findChild<QAbstractButton*>(QStringLiteral("send"))->text(), QStringLiteral("Send"));
    EXPECT_EQ(page().findChild<SeriesWindow*>(), nullptr);
}

TEST_F(TypedInput, ASelectedFieldIsCutAndPasted) {
    open("Fetch", 12);
    typeIntoField("maxWaitMs", QStringLiteral("30000"));
    EXPECT_EQ(copy(form(), field("maxWaitMs")), "30000");
    form().setCurrentIndex(field("rackId"));
    QTest::keyClick(&form(), Qt::Key_V, Qt::ControlModifier);
    EXPECT_EQ(m_window.page(), Page::Compose);
    EXPECT_EQ(shown("rackId"), "30000");

    const std::string clientId = shown("header.clientId");
    page().request().form().goTo(QStringLiteral("header.clientId"));
    chooseEntry(m_window, "Cut");
    EXPECT_EQ(shown("header.clientId"), "\"\"");
    form().setCurrentIndex(field("minBytes"));
    chooseEntry(m_window, "Paste");
    EXPECT_EQ(shown("minBytes"), clientId);
    expectBlockedBy("MinBytes");
}

TEST_F(TypedInput, ASecretStaysMaskedWhetherValidOrNot) {
    open("SaslAuthenticate", 2);
    for (const char* text : {"cafe", "cafe!"}) {
        typeIntoField("authBytes", QLatin1String(text));
        EXPECT_EQ(copy(form(), field("authBytes")), "***");
        EXPECT_EQ(shown("authBytes"), "***");
        EXPECT_EQ(blocker().find("cafe"), std::string::npos);
    }
}

TEST_F(TypedInput, ADecodedStructureIsCopiedWholeWithItsSecretsMasked) {
    open("AlterUserScramCredentials", 0);
    page().draft().setData(field("upsertions[0].saltedPassword"), QByteArray(300, '\xee'));
    page().setEditingBytes(true);
    auto& tree = *page().request().findChild<FieldTree*>();
    const QModelIndex element =
        tree.model()
            ->match(tree.model()->index(0, 0), PathRole, QStringLiteral("upsertions"), 1, Qt::MatchRecursive)
            .value(0);
    const QString copied = QString::fromStdString(copy(tree, element));
    EXPECT_GE(copied.count(u"2a"), 300);
    EXPECT_FALSE(copied.contains(u"ee"));
}

TEST_F(TypedInput, ALongValueIsSentAndCopiedWhole) {
    open("Produce", 13);
    const std::string value = std::string(40'000, 'x') + "\tend";
    page().request().form().goTo(QLatin1String(kValuePath));
    QGuiApplication::clipboard()->setText(QString::fromStdString(value));
    QTest::keyClick(&form(), Qt::Key_V, Qt::ControlModifier);
    const QString topic = createTopic();
    produceTo(topic);
    EXPECT_GT(copy(form(), field(kRecordsPath)).size(), 3 * value.size());
    EXPECT_TRUE(copy(form(), field(kValuePath)) == value);

    SelectionLink link;
    RecordsPane pane(link);
    pane.setDocument(
        std::make_shared<OpenDocument>(page().request().tree(), ReadingContext(m_window.registry(), {}).document()));
    auto& decoded = *pane.findChild<QTableView*>();
    QGuiApplication::clipboard()->clear();
    EXPECT_TRUE(
        waitUntil([&] { return copy(decoded, decoded.model()->index(0, RecordTableModel::ValueColumn)) == value; }));

    m_window.showPage(Page::Topics);
    ASSERT_TRUE(waitUntil([&] { return m_window.topics().links().chooseTopic(topic); }));
    trigger(m_window, ActionId::ReadTopic);
    auto& rows = named<QTableView>(m_window.topics(), "Records of the topic");
    ASSERT_TRUE(waitUntil([&] { return rows.model()->rowCount() == 1; }));
    EXPECT_THAT(copy(rows, rows.model()->index(0, TopicRowsModel::SizeColumn)), ::testing::MatchesRegex("400.."));
    EXPECT_TRUE(copy(rows, rows.model()->index(0, TopicRowsModel::SaysColumn)) == value);
}

}  // namespace

}  // namespace brokerscope
