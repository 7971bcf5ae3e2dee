#include "ui/forms/bytes_editor.h"

#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QTemporaryFile>
#include <QTest>
#include <QTimer>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class BytesEditorKeys : public ::testing::Test {
protected:
    void SetUp() override {
        editor.show();
        editor.activateWindow();
        editor.setFocus();
        ASSERT_TRUE(QTest::qWaitFor([&] { return line.hasFocus(); }));
    }

    BytesEditor editor;
    QLineEdit& line = *editor.findChild<QLineEdit*>();
};

TEST_F(BytesEditorKeys, ChooseHowTheBytesAreWrittenAndDropThem) {
    QTest::keyClicks(&line, QStringLiteral("6869"));
    QTest::keyClick(&line, Qt::Key_F2);
    EXPECT_EQ(line.text(), QStringLiteral("aGk="));
    QTest::keyClick(&line, Qt::Key_F2);
    EXPECT_EQ(line.text(), QStringLiteral("hi"));
    editor.setBytes(QByteArray(BytesEditor::kLongest + 1, 'x'));
    QTest::keyClick(&line, Qt::Key_F3, Qt::ShiftModifier);
    EXPECT_EQ(editor.bytes(), QByteArray());
}

TEST_F(BytesEditorKeys, TakeAFile) {
    QTemporaryFile file;
    ASSERT_TRUE(file.open());
    file.write("\x01\xff");
    file.close();
    QTimer::singleShot(0, &editor, [&] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        ASSERT_NE(dialog, nullptr);
        dialog->findChild<QLineEdit*>()->setText(file.fileName());
        static_cast<QDialog*>(dialog)->accept();
    });
    QTest::keyClick(&line, Qt::Key_F3);
    EXPECT_EQ(line.text(), QStringLiteral("01 ff"));
}

TEST_F(BytesEditorKeys, LoseNothingOfALongValueInAnyForm) {
    const QByteArray most(BytesEditor::kLongest, 'x');
    editor.setBytes(most);
    for (const auto form : {BytesEditor::Form::Base64, BytesEditor::Form::Text, BytesEditor::Form::Hex}) {
        editor.setForm(form);
        EXPECT_TRUE(editor.bytes() == most) << static_cast<int>(form);
    }
}

TEST_F(BytesEditorKeys, LeaveTextForHexWhereTextWouldChangeTheBytes) {
    for (const QByteArray& bytes :
         {QByteArray("\xff\xfe\x41\x80"), QByteArray("\xef\xbb\xbfmark"), QByteArray("a\r\n\0b", 5)}) {
        editor.setBytes("text");
        editor.setForm(BytesEditor::Form::Text);
        editor.setBytes(bytes);
        EXPECT_TRUE(editor.bytes() == bytes) << bytes.toHex().toStdString();
    }
}

}  // namespace
}  // namespace brokerscope
