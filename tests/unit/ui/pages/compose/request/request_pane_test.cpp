#include "ui/pages/compose/request/request_pane.h"

#include "core/base/hex.h"
#include "core/records/writing/record_json.h"
#include "tests/support/decoding.h"
#include "tests/unit/ui/models/model_text.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/forms/draft_form.h"
#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/search/find_bar.h"
#include "ui/models/base/copied_text.h"
#include "ui/models/base/roles.h"
#include "ui/models/draft/draft_model.h"
#include "ui/models/message/hidden_bytes.h"
#include "ui/models/message/open_document.h"
#include "ui/parts/request_draft.h"
#include "ui/widgets/message_bar.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLineEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTest>
#include <QToolButton>
#include <QTreeView>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

class RequestPaneTest : public ::testing::Test {
protected:
    RequestPaneTest() {
        model.setAutomatic(QStringLiteral("me"), 7);
        model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("MetadataRequest").value()), 12);
        model.editor().addElement(at("topics"));
        model.setData(value("topics[0].name"), QStringLiteral("orders"));
        pane.resize(1000, 500);
        pane.show();
    }
    QModelIndex at(const char* path) const { return model.indexOfPath(QString::fromLatin1(path)); }
    QModelIndex value(const char* path) const { return at(path).siblingAtColumn(TreeColumn::Value); }
    QString text(const char* path) const { return value(path).data().toString(); }
    std::uint64_t offsetOf(const char* path) const { return at(path).data(OffsetRole).toULongLong(); }
    void click(const char* name) {
        for (QPushButton* button : pane.messages().findChildren<QPushButton*>()) {
            if (button->text() == QLatin1String(name)) {
                button->click();
                return;
            }
        }
        FAIL() << "no button " << name;
    }

    DraftModel model{FieldTexts(SchemaRegistry::embedded())};
    RequestPane pane{testing::reading(), model};
};

TEST_F(RequestPaneTest, editedBytesBecomeTheForm) {
    const std::uint64_t name = offsetOf("topics[0].name");
    pane.setEditingBytes(true);
    pane.replaceByte(name + 1, 'O');
    const ByteBuffer edited = pane.frame();
    pane.setEditingBytes(false);
    EXPECT_FALSE(pane.isEditingBytes());
    EXPECT_FALSE(pane.messages().isVisible());
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("Orders"));
    EXPECT_EQ(pane.frame(), edited);
    model.undo();
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("orders"));
    model.redo();
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("Orders"));
}

TEST_F(RequestPaneTest, theHeaderStaysAutomaticWhereNobodyEditedIt) {
    pane.setEditingBytes(true);
    pane.replaceByte(offsetOf("topics[0].name") + 1, 'O');
    pane.setEditingBytes(false);
    model.setAutomatic(QStringLiteral("me"), 8);
    EXPECT_EQ(text("header.correlationId"), QStringLiteral("8"));
    constexpr std::uint64_t kLastCorrelationByte = 11;
    pane.setEditingBytes(true);
    pane.replaceByte(kLastCorrelationByte, 99);
    pane.setEditingBytes(false);
    model.setAutomatic(QStringLiteral("me"), 9);
    EXPECT_EQ(text("header.correlationId"), QStringLiteral("99"));
}

TEST_F(RequestPaneTest, bytesOfAnotherVersionTakeTheVersionAlong) {
    constexpr std::uint64_t kVersionByte = 7;
    QSignalSpy versions(&model, &DraftModel::versionChanged);
    pane.setEditingBytes(true);
    pane.replaceByte(kVersionByte, 11);
    const ByteBuffer edited = pane.frame();
    pane.setEditingBytes(false);
    ASSERT_FALSE(pane.isEditingBytes()) << pane.messages().cause().toStdString();
    EXPECT_EQ(model.version(), 11);
    EXPECT_EQ(versions.count(), 1);
    EXPECT_EQ(pane.frame(), edited);
    model.undo();
    EXPECT_EQ(model.version(), 12);
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("orders"));
}

// A topic name that says to be longer than what is there: kept by an override, and shown.
TEST_F(RequestPaneTest, whatIsWrittenOtherwiseIsKeptAndShown) {
    const std::uint64_t name = offsetOf("topics[0].name");
    pane.setEditingBytes(true);
    pane.replaceByte(name, 0xf0);
    pane.replaceByte(name + 1, 0x01);
    const ByteBuffer edited = pane.frame();
    pane.setEditingBytes(false);
    ASSERT_FALSE(pane.isEditingBytes()) << pane.messages().cause().toStdString();
    EXPECT_EQ(pane.frame(), edited);
    const std::string shown = testing::modelText(model);
    EXPECT_TRUE(shown.find("written") != std::string::npos || shown.find("more") != std::string::npos) << shown;
}

TEST_F(RequestPaneTest, bytesAfterTheMessageAreKeptAndShown) {
    pane.setEditingBytes(true);
    ByteBuffer longer = pane.frame();
    longer.push_back(0xab);
    longer[3] += 1;
    pane.editFrame(longer);
    pane.setEditingBytes(false);
    ASSERT_FALSE(pane.isEditingBytes());
    EXPECT_EQ(pane.frame(), longer);
    EXPECT_THAT(model.index(1, TreeColumn::Value).data().toString().toStdString(), HasSubstr("1 byte"));
}

TEST_F(RequestPaneTest, aWrongSizePrefixIsNeverDroppedSilently) {
    pane.setEditingBytes(true);
    pane.replaceByte(offsetOf("topics[0].name") + 1, 'O');
    pane.replaceByte(3, 0xff);
    const ByteBuffer edited = pane.frame();
    pane.setEditingBytes(false);
    EXPECT_TRUE(pane.isEditingBytes());
    EXPECT_EQ(pane.frame(), edited);
    EXPECT_TRUE(pane.messages().isVisible());
    EXPECT_THAT(pane.messages().cause().toStdString(), HasSubstr("size prefix is 255"));
    click("Keep editing bytes");
    EXPECT_TRUE(pane.isEditingBytes());
    EXPECT_FALSE(pane.messages().isVisible());
    EXPECT_EQ(pane.frame(), edited);
    pane.setEditingBytes(false);
    click("Switch to form");
    EXPECT_FALSE(pane.isEditingBytes());
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("Orders"));
}

TEST_F(RequestPaneTest, bytesThatNoFormKnowsAreDroppedOnlyWhenAsked) {
    constexpr std::uint64_t kVersionByte = 7;
    const ByteBuffer before = pane.frame();
    pane.setEditingBytes(true);
    pane.replaceByte(kVersionByte, 99);
    pane.setEditingBytes(false);
    EXPECT_TRUE(pane.isEditingBytes());
    EXPECT_THAT(pane.messages().cause().toStdString(), HasSubstr("No form is available"));
    click("Discard edited bytes");
    EXPECT_FALSE(pane.isEditingBytes());
    EXPECT_EQ(pane.frame(), before);
}

TEST_F(RequestPaneTest, bytesOfAnotherApiAreOfferedToThePage) {
    QSignalSpy others(&pane, &RequestPane::otherRequestRead);
    pane.editFrame(fromHex("0000000a 0012 0000 00000007 ffff").value());
    pane.setEditingBytes(false);
    ASSERT_FALSE(pane.isEditingBytes()) << pane.messages().cause().toStdString();
    ASSERT_EQ(others.count(), 1);
    EXPECT_EQ(others[0][0].toInt(), 18);
    EXPECT_EQ(others[0][1].toInt(), 0);
}

TEST_F(RequestPaneTest, nothingEditedIsNothingToTakeOver) {
    pane.setEditingBytes(true);
    pane.setEditingBytes(false);
    EXPECT_FALSE(pane.isEditingBytes());
    EXPECT_FALSE(pane.messages().isVisible());
}

TEST_F(RequestPaneTest, formJsonAndBytesHaveOneHistory) {
    std::vector<ByteBuffer> frames{pane.frame()};
    pane.setShowingJson(true);
    pane.json().editor().setPlainText(QStringLiteral(R"({"topics":[{"name":"p"}]})"));
    pane.json().editor().setPlainText(QStringLiteral(R"({"topics":[{"name":"pay"}]})"));
    EXPECT_EQ(text("topics[0].name"), QStringLiteral("pay"));
    frames.push_back(pane.frame());
    pane.setEditingBytes(true);
    pane.replaceByte(3, 0xf0);
    pane.replaceByte(3, 0xff);
    frames.push_back(pane.frame());
    pane.insertByte();
    frames.push_back(pane.frame());
    for (std::size_t step = frames.size() - 1; step-- > 0;) {
        model.undo();
        EXPECT_EQ(pane.frame(), frames[step]) << step;
    }
    EXPECT_THAT(pane.json().editor().toPlainText().toStdString(), HasSubstr("orders"));
    for (std::size_t step = 1; step < frames.size(); ++step) {
        model.redo();
        EXPECT_EQ(pane.frame(), frames[step]) << step;
    }
}

TEST_F(RequestPaneTest, wrongJsonSaysWhereAndLeavesTheRequestAlone) {
    const ByteBuffer before = pane.frame();
    pane.setShowingJson(true);
    const QString typed = QStringLiteral("{\n  \"topcs\": []\n}");
    pane.json().editor().setPlainText(typed);
    EXPECT_THAT(pane.json().messages().cause().toStdString(), HasSubstr("line 2, column 3: unknown field \"topcs\""));
    EXPECT_EQ(pane.frame(), before);
    model.setAutomatic(QStringLiteral("me"), 8);
    EXPECT_EQ(pane.json().editor().toPlainText(), typed);
}

TEST_F(RequestPaneTest, linesBecomeElementsAllOrNone) {
    ASSERT_TRUE(model.editor().addLines(at("topics"), QStringLiteral("a\r\n\nAAAAAAAAAAAAAAAAAAAAAQ\tb\n")));
    EXPECT_EQ(text("topics[1].name"), QStringLiteral("a"));
    EXPECT_EQ(text("topics[2].name"), QStringLiteral("b"));
    model.undo();
    QSignalSpy refused(&model, &DraftModel::editRefused);
    EXPECT_FALSE(model.editor().addLines(at("topics"), QStringLiteral("a\nno id\tb")));
    EXPECT_THAT(refused.at(0).at(1).toString().toStdString(), HasSubstr("line 2: "));
    EXPECT_TRUE(at("topics[0]").isValid());
    EXPECT_FALSE(at("topics[1]").isValid());
}

TEST_F(RequestPaneTest, anotherLengthChangesThePrefixAlone) {
    ByteBuffer expected = pane.frame();
    expected[offsetOf("topics[0].name")] = 100;
    ASSERT_TRUE(model.editor().setWrittenLength(at("topics[0].name"), 99));
    EXPECT_EQ(pane.frame(), expected);
    EXPECT_FALSE(model.editor().setWrittenLength(at("topics[0].topicId"), 99));
}

TEST_F(RequestPaneTest, aSubscriptionIsWrittenAsWhatItIs) {
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("JoinGroupRequest").value()), 5);
    model.editor().addElement(at("protocols"));
    const auto bytes = [this] { return toHex(model.node(at("protocols[0].metadata")).content()); };
    EXPECT_TRUE(at("groupId").data(EmbeddableRole).toStringList().isEmpty());
    const QStringList structures = at("protocols[0].metadata").data(EmbeddableRole).toStringList();
    ASSERT_TRUE(model.setData(at("protocols[0].metadata"), structures.value(0), EmbeddableRole));
    EXPECT_EQ(bytes(), "000300000000ffffffff00000000ffffffffffff");
    model.setData(value("protocolType"), QStringLiteral("consumer"));
    model.setData(value("protocols[0].metadata"), QStringLiteral("0000 00000001 0001 61 ffffffff"));
    ASSERT_TRUE(model.setData(value("protocols[0].metadata.topics[0]"), QStringLiteral("bc")));
    EXPECT_EQ(bytes(), "00000000000100026263ffffffff");
    EXPECT_FALSE(at("protocols[0].metadata.rackId").data(InVersionRole).toBool());
    EXPECT_EQ(offsetOf("protocols[0].metadata.version") + 2, offsetOf("protocols[0].metadata.topics"));
    model.setData(value("protocols[0].metadata.version"), 2);
    EXPECT_EQ(bytes(), "00020000000100026263ffffffff00000000ffffffff");
    model.undo();
    EXPECT_EQ(bytes(), "00000000000100026263ffffffff");
}

TEST_F(RequestPaneTest, aCompressedRecordLeadsToItsBytesAndBack) {
    const auto spec = SchemaRegistry::embedded().spec("ProduceRequest").value();
    model.setDraft(std::move(bodyFromJson(spec, R"({"topicData":[{"partitionData":[{"records":
        {"compression":"gzip","batch":[{"key":"k","value":"one"},{"value":"two"}]}}]}]})")
                                 ->draft),
                   9);
    const QString second = QStringLiteral("topicData[0].partitionData[0].records[0].records[1].value");
    pane.form().goTo(second);
    HexView& hex = pane.bytes().hexView();
    EXPECT_NE(pane.bytes().buffer(), BufferId::Main);
    EXPECT_EQ(asText(*hex.bytes()).substr(hex.framed().offset, hex.framed().length), "\x06two");
    model.setData(model.indexOfPath(second), QByteArray("three"));
    EXPECT_EQ(asText(*hex.bytes()).substr(hex.framed().offset, hex.framed().length), "\x0athree");
    Q_EMIT hex.byteSelected(asText(*hex.bytes()).find('k'));
    EXPECT_EQ(pane.form().view()->currentIndex().data(PathRole).toString().toStdString(),
              "topicData[0].partitionData[0].records[0].records[0].key");
}

TEST_F(RequestPaneTest, onlyEditedBytesAreMarked) {
    const std::uint64_t name = offsetOf("topics[0].name");
    const auto marked = [this] {
        std::vector<std::uint64_t> offsets;
        for (const ByteSpan& span : pane.bytes().changed()) {
            for (std::uint64_t at = span.offset; at < span.end(); ++at) {
                offsets.push_back(at);
            }
        }
        return offsets;
    };
    pane.setEditingBytes(true);
    EXPECT_THAT(marked(), ::testing::IsEmpty());
    pane.replaceByte(name + 1, 'O');
    EXPECT_THAT(marked(), ::testing::ElementsAre(name + 1));
    pane.bytes().hexView().goTo(name + 3);
    pane.insertByte();
    pane.setSizePrefix();
    EXPECT_THAT(marked(), ::testing::ElementsAre(3, name + 1, name + 4));
    model.undo();
    model.undo();
    EXPECT_THAT(marked(), ::testing::ElementsAre(name + 1));
    pane.setEditingBytes(false);
    EXPECT_THAT(marked(), ::testing::IsEmpty());
    pane.openFrame(fromHex("0000000a 0012 0000 00000007 ffff").value());
    pane.replaceByte(11, 8);
    EXPECT_THAT(marked(), ::testing::ElementsAre(11));
}

TEST_F(RequestPaneTest, aWrongChecksumCanBeFixed) {
    const auto spec = SchemaRegistry::embedded().spec("ProduceRequest").value();
    const auto buttons = pane.bytesBox().findChildren<QPushButton*>();
    QPushButton* fix = *std::ranges::find(buttons, QStringLiteral("Fix CRC"), &QPushButton::text);
    for (const char* magic : {"1", "2"}) {
        const auto showValue = [&](const std::string& text) {
            const std::string records = std::string(R"({"magic":)") + magic +
                                        R"(,"batch":[{"timestamp":1700000000000,"value":")" + text + R"("}]})";
            pane.dropBytes();
            model.setDraft(
                std::move(
                    bodyFromJson(spec, R"({"topicData":[{"partitionData":[{"records":)" + records + "}]}]}")->draft),
                9);
            return pane.frame();
        };
        const ByteBuffer wanted = showValue("One");
        const ByteBuffer before = showValue("one");
        pane.setEditingBytes(true);
        EXPECT_TRUE(fix->isHidden());
        pane.replaceByte(asText(before).find("one"), 'O');
        ASSERT_FALSE(fix->isHidden());
        fix->click();
        EXPECT_EQ(pane.frame(), wanted);
        EXPECT_TRUE(fix->isHidden());
    }
}

TEST_F(RequestPaneTest, sizesAndDurationsTakeTheirUnits) {
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("FetchRequest").value()), 12);
    const auto entered = [this](const char* path, const char* typed) {
        return model.setData(value(path), QString::fromLatin1(typed)) ? value(path).data(Qt::EditRole).toLongLong()
                                                                      : -1;
    };
    EXPECT_EQ(entered("maxBytes", "30MB"), 30'000'000);
    EXPECT_EQ(entered("minBytes", "1.5 KiB"), 1536);
    EXPECT_EQ(entered("maxWaitMs", "2s"), 2000);
    for (const char* wrong : {"3GB", "30m", "0.5B", "1 000kB", "1,5kB", "MB"}) {
        EXPECT_EQ(entered("maxBytes", wrong), -1) << wrong;
    }
    EXPECT_EQ(entered("sessionId", "1kB"), -1);
}

TEST_F(RequestPaneTest, problemsDoNotCoverTheFieldThatIsTyped) {
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("FetchRequest").value()), 12);
    pane.resize(600, 200);
    QTreeView& form = *pane.form().view();
    QCoreApplication::processEvents();
    pane.form().goTo(QStringLiteral("sessionEpoch"));
    QTest::keyClick(&form, Qt::Key_F2);
    QWidget* editor = form.indexWidget(form.currentIndex());
    ASSERT_NE(editor, nullptr);
    const int before = form.viewport()->height();
    QTest::keyClicks(editor, QStringLiteral("x"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return form.viewport()->height() < before; }));
    EXPECT_TRUE(QTest::qWaitFor(
        [&] { return editor->geometry().center().y() + (editor->height() / 3) < form.viewport()->height(); }));
}

TEST_F(RequestPaneTest, anOverriddenTagSectionIsVisibleAndCounted) {
    ByteBuffer frame = pane.frame();
    frame.back() = 5;
    pane.editFrame(frame);
    pane.setEditingBytes(false);
    ASSERT_FALSE(pane.isEditingBytes());
    ASSERT_EQ(model.overrides().size(), 1U);
    EXPECT_FALSE(model.problems().empty());
    const QModelIndex tags = at(model.overrides().front().c_str());
    EXPECT_FALSE(pane.form().view()->isRowHidden(tags.row(), tags.parent()));
    EXPECT_THAT(tags.siblingAtColumn(TreeColumn::Value).data().toString().toStdString(), HasSubstr("written as 05"));
}

class SecretInRequestPane : public RequestPaneTest {
protected:
    SecretInRequestPane() {
        model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("AlterConfigsRequest").value()), 2);
        model.editor().addElement(at("resources"));
        model.editor().addElement(at("resources[0].configs"));
        model.setData(value("resources[0].configs[0].name"), QStringLiteral("ssl.key.password"));
        model.setData(value(kPath), QStringLiteral("hunter22"));
    }
    std::string shownFrame() const {
        const OpenDocument& document = *pane.bytes().document();
        return std::string(asText(shownBytes(document, {BufferId::Main, 0, document.message()->bytes->size()})));
    }
    QToolButton& button() const {
        const auto buttons = pane.findChildren<QToolButton*>();
        return **std::ranges::find_if(buttons,
                                      [](const QToolButton* one) { return one->text().endsWith(u" secrets"); });
    }

    static constexpr const char* kPath = "resources[0].configs[0].value";
};

TEST_F(SecretInRequestPane, isMaskedInFormAndBytesUntilItIsAskedFor) {
    EXPECT_EQ(text(kPath), QStringLiteral("***"));
    EXPECT_EQ(value(kPath).data(Qt::ToolTipRole).toString(), QStringLiteral("***"));
    EXPECT_EQ(value(kPath).data(Qt::EditRole).toString(), QStringLiteral("hunter22"));
    EXPECT_THAT(shownFrame(), HasSubstr("********"));
    EXPECT_THAT(std::string(asText(pane.frame())), HasSubstr("hunter22")) << "what is sent";
    EXPECT_EQ(copiedText(value(kPath)), QStringLiteral("***")) << "what is copied";
    ASSERT_TRUE(button().isVisible());
    button().click();
    EXPECT_EQ(text(kPath), QStringLiteral("hunter22"));
    EXPECT_EQ(copiedText(value(kPath)), QStringLiteral("hunter22"));
    EXPECT_THAT(shownFrame(), HasSubstr("hunter22"));
    model.showSecrets(false);
    EXPECT_FALSE(button().isChecked());
    pane.setEditingBytes(true);
    EXPECT_THAT(shownFrame(), HasSubstr("********"));
}

TEST_F(SecretInRequestPane, isNoneUnderAnotherName) {
    model.setData(value("resources[0].configs[0].name"), QStringLiteral("retention.ms"));
    EXPECT_EQ(text(kPath), QStringLiteral("hunter22"));
    EXPECT_FALSE(model.holdsSecrets());
    ByteBuffer frames = *fromHex("0000000a 0012 0000 00000001 ffff");
    std::ranges::copy(pane.frame(), std::back_inserter(frames));
    pane.editFrame(frames);
    EXPECT_THAT(shownFrame(), HasSubstr("hunter22")) << "nor in a later frame";
}

TEST_F(SecretInRequestPane, staysMaskedWhereAWrongLengthHasLeftItOver) {
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("SaslAuthenticateRequest").value()), 1);
    model.setData(value("authBytes"), QByteArray("hunter22"));
    const std::uint64_t length = offsetOf("authBytes");
    pane.setEditingBytes(true);
    pane.replaceByte(length + 3, 0);
    pane.setShowingJson(true);
    ASSERT_FALSE(pane.isEditingBytes());
    EXPECT_THAT(shownFrame(), ::testing::Not(HasSubstr("hunter22")));
    EXPECT_FALSE(pane.json().editor().isVisible());
}

TEST_F(SecretInRequestPane, staysMaskedWhereOtherBytesAreWrittenForIt) {
    const std::uint64_t text = offsetOf(kPath) + 1;
    pane.setEditingBytes(true);
    ByteBuffer frame = pane.frame();
    frame[text - 1] |= 0x80;  // a length of two bytes, where one would do
    frame.insert(frame.begin() + static_cast<std::ptrdiff_t>(text), 0);
    pane.editFrame(frame);
    pane.setSizePrefix();
    pane.setEditingBytes(false);
    EXPECT_THAT(value(kPath).data().toString().toStdString(),
                ::testing::AllOf(HasSubstr("***"), HasSubstr("overridden with raw bytes")));
}

TEST_F(SecretInRequestPane, staysMaskedAtAVersionThatHasNoBytes) {
    model.setVersion(99);
    EXPECT_EQ(text(kPath), QStringLiteral("***"));
}

TEST_F(SecretInRequestPane, staysMaskedBehindAFrameOfAnotherApi) {
    ByteBuffer frames = *fromHex("0000000a 0012 0000 00000001 ffff");
    std::ranges::copy(pane.frame(), std::back_inserter(frames));
    pane.editFrame(frames);
    EXPECT_THAT(shownFrame(), ::testing::Not(HasSubstr("hunter22")));
    EXPECT_TRUE(button().isVisible());
}

TEST_F(SecretInRequestPane, coversTheJsonUnlessItWasTypedThere) {
    JsonEditor& editor = pane.json().editor();
    pane.setShowingJson(true);
    EXPECT_FALSE(editor.isVisible());
    model.showSecrets(true);
    EXPECT_TRUE(editor.isVisible());
    model.setData(value(kPath), QString());
    model.showSecrets(false);
    ASSERT_TRUE(editor.isVisible()) << "an empty one is none";
    editor.setPlainText(QStringLiteral(R"({"resources":[{"configs":[{"name":"my.secret","value":"s3"}]}]})"));
    ASSERT_TRUE(QTest::qWaitFor([this] { return model.holdsSecrets(); }));
    EXPECT_TRUE(editor.isVisible());
    pane.setShowingJson(false);
    pane.setShowingJson(true);
    EXPECT_FALSE(editor.isVisible());
}

TEST_F(SecretInRequestPane, staysMaskedWhereTheBytesNoLongerSayWhatItIs) {
    const ByteBuffer whole = pane.frame();
    pane.setEditingBytes(true);
    EXPECT_THAT(pane.secretsAstray(), ::testing::IsEmpty());
    pane.replaceByte(4, 0x03);
    EXPECT_THAT(shownFrame(), ::testing::Not(HasSubstr("hunter22"))) << "an API that nobody knows";
    EXPECT_EQ(pane.messages().kind(), StatusKind::Warning);
    EXPECT_EQ(pane.secretsAstray().size(), 1U);
    pane.editFrame(ByteBuffer(whole.begin() + 1, whole.end()));
    EXPECT_THAT(shownFrame(), ::testing::Not(HasSubstr("hunter22"))) << "everything has moved";
    button().click();
    EXPECT_THAT(shownFrame(), HasSubstr("hunter22"));
}

TEST_F(SecretInRequestPane, staysMaskedWhereAPartOfItIsReadAsALength) {
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("SaslAuthenticateRequest").value()), 2);
    model.setData(value("authBytes"), QByteArray("hunter2"));
    pane.setEditingBytes(true);
    pane.replaceByte(5, 3);
    EXPECT_THAT(shownFrame(), HasSubstr("\x08*******"));
}

TEST_F(SecretInRequestPane, isHiddenAgainWithAnotherRequest) {
    model.showSecrets(true);
    model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec("SaslAuthenticateRequest").value()), 2);
    EXPECT_FALSE(model.showsSecrets());
    EXPECT_FALSE(pane.bytes().document()->showsSecrets());
}

TEST_F(SecretInRequestPane, isNotFoundWhileItIsMasked) {
    FindBar& bar = pane.navigator().findBar();
    const auto find = [&](const char* text) {
        pane.navigator().find(SearchMode::Text);
        bar.findChild<QLineEdit*>()->setText(QString::fromLatin1(text));
        QTest::keyClick(&bar, Qt::Key_Return);
        EXPECT_TRUE(QTest::qWaitFor([&] { return !bar.isSearching(); }));
        return bar.answer().toStdString();
    };
    EXPECT_THAT(find("hunt"), ::testing::StartsWith("no matches"));
    model.editor().addElement(at("resources"));
    model.setData(value("resources[1].resourceName"), QStringLiteral("hunt"));
    EXPECT_EQ(find("hunt"), "1 of 1 · at byte " + std::to_string(offsetOf("resources[1].resourceName") + 1))
        << "behind it";
    model.showSecrets(true);
    EXPECT_THAT(find("hunter"), HasSubstr("at byte"));
}

TEST_F(RequestPaneTest, theKeyForCopyingTakesTheValueOrTheBytes) {
    pane.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&pane));
    pane.form().view()->setCurrentIndex(at("topics[0].name"));
    QTest::keySequence(pane.form().view(), QKeySequence::Copy);
    EXPECT_EQ(QGuiApplication::clipboard()->text(), QStringLiteral("orders"));
    HexView& hex = pane.bytes().hexView();
    hex.setFocus();
    hex.selectRange(4, 4);
    QTest::keySequence(&hex, QKeySequence::Copy);
    EXPECT_EQ(QGuiApplication::clipboard()->text().remove(u' '), QStringLiteral("0003000c"));
}

}  // namespace
}  // namespace brokerscope
