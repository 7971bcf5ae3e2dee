#include "tests/gui/connected_window.h"

#include "ui/forms/draft_form.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/roles.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/widgets/message_bar.h"

#include "core/exchange/brokers/node_values.h"
#include "core/records/record_reader.h"
#include "core/schema/definitions/api_keys.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/inspector/field_delegate.h"
#include "ui/inspector/field_tree.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/exchange_opener.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/response/assertion_list.h"

#include <QDateTime>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include <QMenu>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr int kByName = 12;  // the newest version of Produce and Fetch that names topics
constexpr int kCorruptMessage = 2;
constexpr const char* kRecords = "topicData[0].partitionData[0].records";

// A topic of its own for each test, made by asking for it.
class ProducingWindow : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        m_topic = QStringLiteral("composed-%1").arg(QDateTime::currentMSecsSinceEpoch());
        ASSERT_TRUE(waitUntil([this] { return makeTopic(); }));
    }

    bool makeTopic() {
        compose(api_key::kMetadata, kByName);
        if (!at("topics[0].name").isValid()) {
            draft().editor().setNull(at("topics"), false);
            draft().editor().addElement(at("topics"));
        }
        set("topics[0].name", m_topic);
        set("allowAutoTopicCreation", true);
        return sendAndWait("Send Metadata") != nullptr && answer("topics[0].errorCode") == 0;
    }

    // A Produce request for the topic, with one new batch.
    void beginProduce() {
        compose(api_key::kProduce, kByName);
        set("acks", -1);
        set("timeoutMs", 5000);
        set("topicData[0].name", m_topic);
        set(kRecords, QByteArray());
        press("", Qt::Key_Insert);
    }
    std::string inBatch(const char* path) { return kRecords + std::string(path); }
    void press(const char* path, Qt::Key key, Qt::KeyboardModifiers modifiers = {}) {
        m_window.compose().request().form().goTo(QString::fromStdString(inBatch(path)));
        QTest::keyClick(m_window.compose().request().form().view(), key, modifiers);
    }
    void type(const char* path, const char* text) {
        press(path, Qt::Key_F2);
        const QTreeView& form = *m_window.compose().request().form().view();
        QWidget* editor = form.indexWidget(form.currentIndex());
        ASSERT_NE(editor, nullptr) << path;
        QWidget* line = editor->focusProxy() != nullptr ? editor->focusProxy() : editor;
        QTest::keyClick(line, Qt::Key_A, Qt::ControlModifier);
        QTest::keyClicks(line, QString::fromLatin1(text));
        QTest::keyClick(editor, Qt::Key_Return);
        QCoreApplication::sendPostedEvents(nullptr, QEvent::MetaCall);
    }
    std::string shown(const char* path) {
        return at(inBatch(path).c_str()).siblingAtColumn(TreeColumn::Value).data().toString().toStdString();
    }
    // Producing changes the cluster: the page asks each time.
    std::shared_ptr<const Exchange> produce() { return sendAndWait("Send Produce"); }

    // "key=value" of each record, and " name:value" of its headers.
    std::vector<std::string> fetched() {
        compose(api_key::kFetch, kByName);
        set("maxWaitMs", 0);
        set("minBytes", 0);
        if (!at("topics[0].partitions[0]").isValid()) {
            draft().editor().addElement(at("topics"));
            draft().editor().addElement(at("topics[0].partitions"));
        }
        set("topics[0].topic", m_topic);
        set("topics[0].partitions[0].partition", 0);
        set("topics[0].partitions[0].fetchOffset", 0);
        set("topics[0].partitions[0].partitionMaxBytes", 1'000'000);
        if (sendAndWait() == nullptr) {
            return {};
        }
        const auto node =
            NodeRef::root(m_window.compose().response().inspector().tree()).find("responses[0].partitions[0].records");
        std::vector<std::string> records;
        RecordReader reader;
        BatchIterator batches(node ? node->content() : ByteView());
        for (BatchEntry entry; batches.next(entry);) {
            for (reader.open(entry); reader.next();) {
                const RecordView& record = reader.record();
                records.push_back(std::string(record.key.isNull ? "null" : asText(record.key.bytes)) + '=' +
                                  std::string(asText(record.value.bytes)));
                RecordHeaders headers(record);
                for (RecordHeaderView header; headers.next(header);) {
                    records.back() += ' ' + std::string(header.key) + ':' + std::string(asText(header.value.bytes));
                }
            }
        }
        return records;
    }

    std::int64_t answer(const char* path) {
        const auto tree = m_window.compose().response().inspector().tree();
        const auto node = tree ? NodeRef::root(tree).find(path) : std::nullopt;
        return node ? node->node().integer : -1;
    }
    DraftModel& draft() { return m_window.compose().draft(); }
    QModelIndex at(const char* path) { return draft().indexOfPath(QLatin1String(path)); }
    void set(const char* path, const QVariant& value) {
        EXPECT_TRUE(draft().setData(at(path).siblingAtColumn(TreeColumn::Value), value)) << path;
    }
    QString m_topic;
};

TEST_F(ProducingWindow, ComposedRecordsArriveAtTheBroker) {
    beginProduce();
    type("[0].records[0].key", "first");
    type("[0].records[0].value", "hello");
    press("[0].records[0].value", Qt::Key_Insert);
    press("[0].records[1].key", Qt::Key_N, Qt::AltModifier);
    type("[0].records[1].value", "second record");
    press("[0].records[1].headers", Qt::Key_Insert);
    type("[0].records[1].headers[0].key", "trace");
    type("[0].records[1].headers[0]", "ab");
    EXPECT_THAT(std::string(asText(*hexOf(m_window.compose().request()).bytes())),
                ::testing::HasSubstr("second record"));
    ASSERT_TRUE(produce());
    EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), 0);
    EXPECT_THAT(fetched(), ::testing::ElementsAre("first=hello", "null=second record trace:ab"));
}

TEST_F(ProducingWindow, EveryCodecArrivesAtTheBroker) {
    beginProduce();
    type("[0].records[0].value", "packed");
    for (int codec = 0; codec < 5; ++codec) {
        set(inBatch("[0].compression").c_str(), codec);
        ASSERT_TRUE(produce());
        EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), 0) << codec;
    }
    EXPECT_EQ(fetched(), std::vector<std::string>(5, "null=packed"));
}

TEST_F(ProducingWindow, AWrongChecksumIsRefusedByTheBroker) {
    beginProduce();
    type("[0].records[0].value", "damaged");
    type("[0].crc", "0x12345678");
    ASSERT_EQ(draft().problems().size(), 1U);
    EXPECT_THAT(draft().problems().front().text(), ::testing::HasSubstr("stored 0x12345678"));
    const auto& overrides = *m_window.compose().header().findChild<QPushButton*>(QStringLiteral("overrides"));
    EXPECT_EQ(overrides.text().toStdString(), "1 override");
    EXPECT_EQ(m_window.compose().header().sendButton().text().toStdString(), "Send anyway");
    ASSERT_TRUE(produce());
    EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), kCorruptMessage);
    EXPECT_TRUE(fetched().empty());

    // Computed again, the same batch is taken.
    compose(api_key::kProduce, kByName);
    press("[0].crc", Qt::Key_Backspace, Qt::ControlModifier);
    EXPECT_TRUE(overrides.isHidden());
    ASSERT_TRUE(produce());
    EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), 0);
}

TEST_F(ProducingWindow, EditedBytesBecomeTheFormAndAreSent) {
    beginProduce();
    type("[0].records[0].value", "hello");
    ComposePage& page = m_window.compose();
    page.setEditingBytes(true);
    HexView& hex = hexOf(page.request());
    const std::string frame(asText(page.request().frame()));
    typeAt(hex, frame.find("hello"), "4a");
    page.setEditingBytes(false);
    ASSERT_FALSE(page.isEditingBytes()) << page.request().messages().cause().toStdString();
    // The checksum that was right is wrong now, and kept: nothing was dropped.
    EXPECT_EQ(shown("[0].records[0].value"), "Jello");
    EXPECT_THAT(shown("[0].crc"), ::testing::EndsWith("overridden"));
    ASSERT_TRUE(produce());
    EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), kCorruptMessage);
    draft().undo();
    EXPECT_EQ(shown("[0].records[0].value"), "hello");
}

TEST_F(ProducingWindow, ARequestFromTrafficBecomesATestThatPassesAndThenFails) {
    beginProduce();
    ComposePage& page = m_window.compose();
    const auto captured = produce();
    ASSERT_NE(captured, nullptr);
    const SharedTab first = page.tabs().current();
    page.opener().openExchange(captured);
    ASSERT_TRUE(waitUntil([&] { return page.tabs().current() != first; }));
    Inspector& response = page.response().inspector();
    const auto expect = [&](const char* path) {
        QWidget owner;
        QMenu menu(&owner);
        Q_EMIT response.fieldTree().menuOpening(menu, *NodeRef::root(response.tree()).find(path));
        chooseEntry(owner, "Expect this value");
    };
    const auto row = [&](int at) { return page.assertions().model()->index(at, 0).data().toString().toStdString(); };
    const auto mark = [&](const char* path) {
        return response.fieldTree().delegate().marks().value(QLatin1String(path)).text.toStdString();
    };
    constexpr const char* kError = "responses[0].partitionResponses[0].errorCode";
    constexpr const char* kOffset = "responses[0].partitionResponses[0].baseOffset";
    ASSERT_NE(response.tree(), nullptr) << "the captured response";
    expect(kError);
    expect(kOffset);
    EXPECT_EQ(row(0), "2 of 2 assertions met");

    ASSERT_TRUE(produce());
    EXPECT_EQ(row(0), "1 of 2 assertions met");
    EXPECT_EQ(row(1), "BaseOffset is 1, expected 0");
    EXPECT_EQ(page.response().outcome().kind(), StatusKind::Error);
    EXPECT_THAT(page.response().outcome().cause().toStdString(), ::testing::StartsWith("1 assertion failed · "));
    EXPECT_EQ(mark(kError), "✓ expected");
    EXPECT_EQ(mark(kOffset), "✗ expected 0");

    const QTemporaryDir folder;
    CollectionPanel& panel = page.collection();
    triggerAndNameFile(m_window, ActionId::SaveRequest, folder.filePath(QStringLiteral("produce.request")));
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading() && !panel.path().isEmpty(); }));
    EXPECT_THAT(page.tab().link->file->text(),
                ::testing::HasSubstr(std::string("expect: response.") + kError + " == NONE\n"));
    panel.runner().run();
    ASSERT_TRUE(waitUntil([&] { return panel.question().isAsking() && panel.question().sendButton().isEnabled(); }));
    panel.question().sendButton().click();
    ASSERT_TRUE(waitUntil([&] { return panel.messages().cause() == u"0 of 1 request passed."; }));
    EXPECT_EQ(row(0), "Run: failed · 1 of 2 assertions met");
    EXPECT_EQ(row(1), "BaseOffset is 2, expected 0");
}

TEST_F(ProducingWindow, ABodyThatNamesItsTopicIsSentAtAVersionWithIds) {
    m_window.workbench().refresh();
    compose(api_key::kProduce, kByName + 1);
    ComposePage& page = m_window.compose();
    page.request().setShowingJson(true);
    page.request().json().editor().setPlainText(
        QStringLiteral(
            R"({"acks":1,"timeoutMs":5000,"topicData":[{"name":"%1","partitionData":[{"records":[{"value":"x"}]}]}]})")
            .arg(m_topic));
    ASSERT_TRUE(waitUntil([&] { return draft().problems().empty(); }));
    ASSERT_TRUE(produce());
    EXPECT_EQ(answer("responses[0].partitionResponses[0].errorCode"), 0);
}

TEST_F(ProducingWindow, EditedBytesOutliveALookAtAnotherApi) {
    compose(api_key::kMetadata, 1);
    ComposePage& page = m_window.compose();
    page.setEditingBytes(true);
    typeAt(hexOf(page.request()), 0, "ff");
    const ByteBuffer edited = page.request().frame();
    page.chooseApi(api_key::kApiVersions);
    EXPECT_FALSE(page.isEditingBytes());
    page.chooseApi(api_key::kMetadata);
    EXPECT_TRUE(page.isEditingBytes());
    EXPECT_EQ(page.request().frame(), edited);
}

TEST_F(ProducingWindow, EditedBytesMayAskForAnotherApi) {
    compose(api_key::kMetadata, 1);
    ComposePage& page = m_window.compose();
    page.request().editFrame({0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, 7, 0xff, 0xff});
    page.setEditingBytes(false);
    EXPECT_FALSE(page.isEditingBytes());
    EXPECT_EQ(page.apiKey(), api_key::kApiVersions);
    EXPECT_EQ(page.version(), 0);
}

}  // namespace
}  // namespace brokerscope
