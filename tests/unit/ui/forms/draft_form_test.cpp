#include "ui/forms/draft_form.h"

#include "tests/support/decoding.h"
#include "ui/forms/bytes_editor.h"
#include "ui/forms/whole_number_box.h"
#include "ui/models/base/roles.h"

#include <QAction>
#include <QApplication>
#include <QComboBox>
#include <QDialog>
#include <QLineEdit>
#include <QListView>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QTest>
#include <QTimer>
#include <QTreeView>
#include <gtest/gtest.h>
#include <limits>

namespace brokerscope {
namespace {

class DraftFormTest : public ::testing::Test {
protected:
    void show(const char* name, int version) {
        model.setDraft(ValueDraft::fromDefaults(SchemaRegistry::embedded().spec(name).value()), version);
        form.resize(800, 600);
        form.show();
        form.view()->setFocus();
    }
    QTreeView& view() { return *form.view(); }
    QModelIndex at(const char* path) const { return model.indexOfPath(QString::fromLatin1(path)); }
    QString text(const char* path) const { return at(path).siblingAtColumn(TreeColumn::Value).data().toString(); }
    int elements(const char* path) const { return static_cast<int>(model.node(at(path)).childCount()); }
    // Opens the editor of a field by keyboard.
    template <typename Editor>
    Editor* edit(const char* path) {
        form.goTo(QString::fromLatin1(path));
        QTest::keyClick(&view(), Qt::Key_F2);
        return qobject_cast<Editor*>(view().indexWidget(at(path).siblingAtColumn(TreeColumn::Value)));
    }

    DraftModel model{FieldTexts(SchemaRegistry::embedded())};
    DraftForm form{model};
};

TEST_F(DraftFormTest, bytesFollowEveryKeystroke) {
    show("JoinGroupRequest", 9);
    QSignalSpy changes(&model, &DraftModel::draftChanged);
    auto* line = edit<QLineEdit>("groupId");
    ASSERT_NE(line, nullptr);
    QTest::keyClicks(line, QStringLiteral("con"));
    EXPECT_EQ(changes.count(), 3);
    EXPECT_EQ(text("groupId"), QStringLiteral("con"));
    QTest::keyClick(line, Qt::Key_Backspace);
    EXPECT_EQ(text("groupId"), QStringLiteral("co"));
}

TEST_F(DraftFormTest, bytesAreTypedInALineWithRoomAndReturnOnlyEndsIt) {
    show("SyncGroupRequest", 5);
    form.resize(540, 600);
    model.editor().addElements(at("assignments"), 1);
    auto* editor = edit<BytesEditor>("assignments[0].assignment");
    ASSERT_NE(editor, nullptr);
    auto* line = editor->findChild<QLineEdit*>();
    EXPECT_TRUE(QTest::qWaitFor([&] { return line->width() > 16 * line->fontMetrics().averageCharWidth(); }))
        << line->width();
    QTest::keyClicks(line, QStringLiteral("cafe"));
    QTest::keyClick(line, Qt::Key_Return);
    EXPECT_EQ(form.findChild<QDialog*>(), nullptr);
    EXPECT_TRUE(text("assignments[0].assignment").contains(u"ca fe"))
        << text("assignments[0].assignment").toStdString();
}

TEST_F(DraftFormTest, f2OnTheNameOfAFieldEditsItsValue) {
    show("SaslAuthenticateRequest", 2);
    view().setCurrentIndex(at("authBytes"));
    QTest::keyClick(&view(), Qt::Key_F2);
    EXPECT_NE(view().indexWidget(at("authBytes").siblingAtColumn(TreeColumn::Value)), nullptr);
}

TEST_F(DraftFormTest, aWrongLengthBeginsAsTheRightOne) {
    show("JoinGroupRequest", 9);
    model.setData(at("groupId").siblingAtColumn(TreeColumn::Value), QStringLiteral("billing"));
    model.editor().addElements(at("protocols"), 3);
    const auto offered = [this](const char* path) {
        int length = -2;
        form.goTo(QString::fromLatin1(path));
        QTimer::singleShot(0, &form, [&length] {
            if (auto* dialog = qobject_cast<QDialog*>(QApplication::activeModalWidget())) {
                length = dialog->findChild<WholeNumberBox*>()->text().toInt();
                dialog->reject();
            }
        });
        QTest::keyClick(&view(), Qt::Key_L, Qt::AltModifier);
        return length;
    };
    EXPECT_EQ(offered("groupId"), 7);
    EXPECT_EQ(offered("protocols"), 3);
    EXPECT_EQ(offered("groupInstanceId"), -1);
}

TEST_F(DraftFormTest, openingAnEditorTouchesNothing) {
    show("JoinGroupRequest", 9);
    auto* line = edit<QLineEdit>("groupInstanceId");
    ASSERT_NE(line, nullptr);
    QTest::keyClick(line, Qt::Key_Return);
    EXPECT_TRUE(at("groupInstanceId").data(IsNullRole).toBool());
    EXPECT_FALSE(at("groupInstanceId").data(TouchedRole).toBool());
}

TEST_F(DraftFormTest, numbersBeyondTheTypeStayAsInvalidInput) {
    show("JoinGroupRequest", 9);
    auto* box = edit<WholeNumberBox>("sessionTimeoutMs");
    ASSERT_NE(box, nullptr);
    auto* line = box->findChild<QLineEdit*>();
    line->selectAll();
    QTest::keyClicks(line, QStringLiteral("2147483647"));
    EXPECT_EQ(line->text(), QStringLiteral("2147483647"));
    QTest::keyClicks(line, QStringLiteral("0"));
    EXPECT_EQ(line->text(), QStringLiteral("21474836470"));
    EXPECT_EQ(model.invalidFields().size(), 1);
}

TEST_F(DraftFormTest, numbersAreSteppedWithinTheType) {
    show("JoinGroupRequest", 9);
    auto* box = edit<WholeNumberBox>("sessionTimeoutMs");
    ASSERT_NE(box, nullptr);
    box->setValueText(QStringLiteral("2147483640"));
    const auto edited = [this] {
        return at("sessionTimeoutMs").siblingAtColumn(TreeColumn::Value).data(Qt::EditRole).toLongLong();
    };
    QTest::keyClick(box, Qt::Key_Down);
    EXPECT_EQ(edited(), 2147483639);
    QTest::keyClick(box, Qt::Key_PageUp);
    EXPECT_EQ(edited(), 2147483647);
    QTest::keyClick(box, Qt::Key_Up);
    EXPECT_EQ(edited(), 2147483647);
    box->setValueText(QStringLiteral("-"));
    QTest::keyClick(box, Qt::Key_Up);
    EXPECT_EQ(edited(), 0);
}

TEST(WholeNumberBox, StepsToTheEndsOf64Bits) {
    WholeNumberBox box(std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max());
    box.setValueText(QStringLiteral("9223372036854775800"));
    box.stepBy(10);
    EXPECT_EQ(box.value(), std::numeric_limits<std::int64_t>::max());
    box.setValueText(QStringLiteral("-0x7ffffffffffffff8"));
    box.stepBy(-10);
    EXPECT_EQ(box.value(), std::numeric_limits<std::int64_t>::min());
    box.setValueText(QStringLiteral("9223372036854775808"));
    EXPECT_FALSE(box.value());
}

TEST_F(DraftFormTest, arraysAreFilledByKeyboard) {
    show("MetadataRequest", 12);
    form.goTo(QStringLiteral("topics"));
    QTest::keyClick(&view(), Qt::Key_Insert);
    EXPECT_EQ(elements("topics"), 1);
    EXPECT_TRUE(view().isExpanded(at("topics")));
    form.goTo(QStringLiteral("topics[0]"));
    QTest::keyClick(&view(), Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(elements("topics"), 2);
    form.goTo(QStringLiteral("topics[1]"));
    QTest::keyClick(&view(), Qt::Key_Delete);
    EXPECT_EQ(elements("topics"), 1);
    QTest::keyClick(&view(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(elements("topics"), 2);
}

TEST_F(DraftFormTest, spaceSwitchesABool) {
    show("MetadataRequest", 12);
    form.goTo(QStringLiteral("allowAutoTopicCreation"));
    QTest::keyClick(&view(), Qt::Key_Space);
    EXPECT_EQ(text("allowAutoTopicCreation"), QStringLiteral("false"));
    QTest::keyClick(&view(), Qt::Key_Space);
    EXPECT_EQ(text("allowAutoTopicCreation"), QStringLiteral("true"));
}

TEST_F(DraftFormTest, nullIsSwitchedByKeyAndByButton) {
    show("MetadataRequest", 12);
    form.goTo(QStringLiteral("topics"));
    QTest::keyClick(&view(), Qt::Key_N, Qt::AltModifier);
    EXPECT_EQ(text("topics"), QStringLiteral("null\u2003all topics"));
    const QRect cell = view().visualRect(at("topics").siblingAtColumn(TreeColumn::Value));
    QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, {cell.right() - 12, cell.center().y()});
    EXPECT_EQ(text("topics"), QStringLiteral("0 elements\u2003no topics"));
}

TEST_F(DraftFormTest, whatAListSaysIsChosenFromWords) {
    show("MetadataRequest", 12);
    auto* words = edit<QComboBox>("topics");
    ASSERT_NE(words, nullptr);
    EXPECT_EQ(words->count(), 3);
    EXPECT_EQ(words->currentText(), QStringLiteral("no topics (empty)"));
    QTest::keyClick(words, Qt::Key_Up);
    EXPECT_EQ(text("topics"), QStringLiteral("null\u2003all topics"));
    QTest::keyClick(words, Qt::Key_Return);
    const QModelIndex cell = at("topics").siblingAtColumn(TreeColumn::Value);
    ASSERT_TRUE(QTest::qWaitFor([&] { return view().indexWidget(cell) == nullptr; }));
    model.setVersion(0);
    words = edit<QComboBox>("topics");
    ASSERT_NE(words, nullptr);
    const auto* items = qobject_cast<QStandardItemModel*>(words->model());
    EXPECT_FALSE(items->item(1)->isEnabled());
    EXPECT_TRUE(items->item(1)->toolTip().contains(QStringLiteral("Not available in v0")));
    QTest::keyClick(words, Qt::Key_Down);
    EXPECT_EQ(elements("topics"), 1) << "the greyed one is passed over";
}

TEST_F(DraftFormTest, offersEnumerationsAndKnownNames) {
    show("FindCoordinatorRequest", 6);
    auto* kinds = edit<QComboBox>("keyType");
    ASSERT_NE(kinds, nullptr);
    EXPECT_EQ(kinds->count(), 3);
    kinds->lineEdit()->selectAll();
    QTest::keyClicks(kinds->lineEdit(), QStringLiteral("42"));
    EXPECT_EQ(text("keyType"), QStringLiteral("42\u2003unknown value")) << "a number without a name is taken too";
    EntityOffers offers;
    offers.byEntity.insert(QStringLiteral("topicName"), {QStringLiteral("orders"), QStringLiteral("payments")});
    model.setOffers(offers);
    show("MetadataRequest", 12);
    model.editor().addElement(at("topics"));
    auto* names = edit<QComboBox>("topics[0].name");
    ASSERT_NE(names, nullptr);
    EXPECT_EQ(names->count(), 2);
    EXPECT_EQ(names->itemText(1), QStringLiteral("payments"));
}

// C084: what needs a newer version is greyed, says so, and can be typed all the same.
TEST_F(DraftFormTest, greysChoicesOfOtherVersionsWithTheReason) {
    show("ListOffsetsRequest", 7);
    model.editor().addElement(at("topics"));
    model.editor().addElement(at("topics[0].partitions"));
    auto* times = edit<QComboBox>("topics[0].partitions[0].timestamp");
    ASSERT_NE(times, nullptr);
    const auto stateOf = [times](qlonglong value) {
        const int row = times->findData(value);
        EXPECT_GE(row, 0) << value;
        const bool isEnabled = (times->model()->flags(times->model()->index(row, 0)) & Qt::ItemIsEnabled) != 0;
        return isEnabled ? QStringLiteral("enabled") : times->itemData(row, Qt::ToolTipRole).toString();
    };
    EXPECT_EQ(stateOf(-1), QStringLiteral("enabled"));
    EXPECT_EQ(stateOf(-3), QStringLiteral("enabled"));
    EXPECT_EQ(stateOf(-4), QStringLiteral("literal time; EARLIEST_LOCAL_TIMESTAMP needs v8"));
    times->lineEdit()->selectAll();
    QTest::keyClicks(times->lineEdit(), QStringLiteral("-4"));
    EXPECT_EQ(text("topics[0].partitions[0].timestamp"),
              QStringLiteral("-4\u2003literal time; EARLIEST_LOCAL_TIMESTAMP needs v8"));
}

// The window has other uses for these keys.
TEST_F(DraftFormTest, keysOfTheFormComeBeforeThoseOfTheWindow) {
    show("JoinGroupRequest", 9);
    int taken = 0;
    for (const QKeySequence& keys : {QKeySequence(Qt::CTRL | Qt::Key_D), QKeySequence(Qt::ALT | Qt::Key_N)}) {
        auto* action = new QAction(&form);
        action->setShortcut(keys);
        QObject::connect(action, &QAction::triggered, &form, [&taken] { ++taken; });
        form.addAction(action);
    }
    EXPECT_TRUE(QTest::qWaitForWindowActive(&form));
    form.goTo(QStringLiteral("groupInstanceId"));
    model.setData(at("groupInstanceId").siblingAtColumn(TreeColumn::Value), QStringLiteral("a"));
    QTest::keyClick(&view(), Qt::Key_N, Qt::AltModifier);
    EXPECT_TRUE(at("groupInstanceId").data(IsNullRole).toBool());
    ASSERT_TRUE(model.editor().addElement(at("protocols")).isValid());
    form.goTo(QStringLiteral("protocols[0]"));
    QTest::keyClick(&view(), Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(elements("protocols"), 2);
    // Where a row has no use for them they do nothing else either.
    form.goTo(QStringLiteral("groupId"));
    QTest::keyClick(&view(), Qt::Key_D, Qt::ControlModifier);
    EXPECT_EQ(taken, 0);
}

TEST_F(DraftFormTest, undoNeedsNoCurrentRow) {
    show("JoinGroupRequest", 9);
    ASSERT_TRUE(model.editor().addElement(at("protocols")).isValid());
    view().setCurrentIndex({});
    QTest::keyClick(&view(), Qt::Key_Z, Qt::ControlModifier);
    EXPECT_EQ(elements("protocols"), 0);
    QTest::keyClick(&view(), Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_EQ(elements("protocols"), 1);
}

TEST_F(DraftFormTest, aClickOnASwitchSelectsItsRow) {
    show("MetadataRequest", 13);
    const QModelIndex field = at("allowAutoTopicCreation").siblingAtColumn(TreeColumn::Value);
    ASSERT_TRUE(field.isValid());
    view().scrollTo(field);
    const QRect cell = view().visualRect(field);
    QTest::mouseClick(view().viewport(), Qt::LeftButton, {}, QPoint(cell.left() + 14, cell.center().y()));
    EXPECT_EQ(view().currentIndex().siblingAtColumn(0), at("allowAutoTopicCreation"));
}

TEST_F(DraftFormTest, anotherMessageIsShownFromItsTop) {
    show("JoinGroupRequest", 9);
    ASSERT_TRUE(model.editor().addElements(at("protocols"), 100));
    view().expandAll();
    view().verticalScrollBar()->setValue(view().verticalScrollBar()->maximum());
    show("MetadataRequest", 13);
    EXPECT_EQ(view().verticalScrollBar()->value(), 0);
}

TEST_F(DraftFormTest, listsProblemsAndLeadsToThem) {
    show("MetadataRequest", 10);
    auto* problems = form.findChild<QListView*>();
    EXPECT_FALSE(problems->isVisible());
    model.setData(at("includeClusterAuthorizedOperations").siblingAtColumn(TreeColumn::Value), true);
    model.setVersion(12);
    ASSERT_TRUE(problems->isVisible());
    Q_EMIT problems->clicked(problems->model()->index(0, 0));
    EXPECT_EQ(view().currentIndex().data(PathRole).toString(), QStringLiteral("includeClusterAuthorizedOperations"));
}

TEST_F(DraftFormTest, rowsStayOpenWhenAnotherStepIsShown) {
    show("MetadataRequest", 12);
    model.editor().addElement(at("topics"));
    view().expand(at("topics"));
    model.setData(at("topics[0].name").siblingAtColumn(TreeColumn::Value), QStringLiteral("a"));
    model.undo();
    EXPECT_TRUE(view().isExpanded(at("topics")));
}

TEST(BytesEditor, readsAndWritesThreeForms) {
    BytesEditor editor;
    editor.setBytes(QByteArray("hello"));
    auto* line = editor.findChild<QLineEdit*>();
    EXPECT_EQ(line->text(), QStringLiteral("68 65 6c 6c 6f"));
    editor.setForm(BytesEditor::Form::Base64);
    EXPECT_EQ(line->text(), QStringLiteral("aGVsbG8="));
    editor.setForm(BytesEditor::Form::Text);
    EXPECT_EQ(line->text(), QStringLiteral("hello"));
    line->selectAll();
    QTest::keyClicks(line, QStringLiteral("hi"));
    EXPECT_EQ(editor.bytes(), QByteArray("hi"));
    editor.setForm(BytesEditor::Form::Hex);
    line->selectAll();
    QTest::keyClicks(line, QStringLiteral("0g"));
    EXPECT_EQ(editor.bytes(), std::nullopt);
}

// A line of fifty million digits would stop the window.
TEST(BytesEditor, ManyBytesAreNotWrittenOut) {
    BytesEditor editor;
    const QByteArray many(BytesEditor::kLongest + 1, 'x');
    editor.setBytes(many);
    auto* line = editor.findChild<QLineEdit*>();
    EXPECT_LT(line->text().size(), 100);
    EXPECT_TRUE(line->isReadOnly());
    EXPECT_EQ(editor.bytes(), many);
    editor.setBytes(QByteArray("hi"));
    EXPECT_FALSE(line->isReadOnly());
    EXPECT_EQ(line->text(), QStringLiteral("68 69"));
}

TEST_F(DraftFormTest, typingReplacesANumberAndHalfOfOneIsRemarkedOn) {
    show("JoinGroupRequest", 9);
    auto* box = edit<QAbstractSpinBox>("rebalanceTimeoutMs");
    ASSERT_NE(box, nullptr);
    QTest::keyClicks(box, QStringLiteral("-"));
    EXPECT_EQ(model.invalidFields().size(), 1);
    QTest::keyClicks(box, QStringLiteral("7"));
    EXPECT_EQ(box->text(), QStringLiteral("-7"));
    EXPECT_TRUE(model.invalidFields().isEmpty());
}

TEST_F(DraftFormTest, linesArePastedIntoANullArray) {
    show("MetadataRequest", 9);
    const QModelIndex topics = model.indexOfPath(QStringLiteral("topics"));
    model.editor().setNull(topics, true);
    ASSERT_TRUE(model.editor().addLines(topics, QStringLiteral("a\nb")));
    EXPECT_EQ(text("topics[1].name"), QStringLiteral("b"));
}

}  // namespace
}  // namespace brokerscope
