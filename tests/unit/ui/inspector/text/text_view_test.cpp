#include "ui/inspector/text/text_view.h"

#include <QAccessible>
#include <QClipboard>
#include <QGuiApplication>
#include <QScrollBar>
#include <QTest>
#include <gtest/gtest.h>

#include <set>

namespace brokerscope {
namespace {

class RowCountingView : public TextView {
public:
    explicit RowCountingView(const QString& text) {
        resize(400, 300);
        show();
        setRows(std::make_shared<const TextRows>(text));
    }

    QString selected() const { return rows().text().mid(selectionStart(), selectionEnd() - selectionStart()); }
    void press(QKeySequence::StandardKey key) {
        const QKeyCombination keys = QKeySequence(key)[0];
        QTest::keyClick(this, keys.key(), keys.keyboardModifiers());
    }
    const std::set<int>& laidOut() const { return m_laidOut; }

protected:
    QList<QTextLayout::FormatRange> formatsOf(int row) const override {
        m_laidOut.insert(row);
        return {};
    }

private:
    mutable std::set<int> m_laidOut;
};

TEST(TextView, LaysOutOnlyTheRowsInView) {
    RowCountingView view(QStringLiteral("a line\n").repeated(200'000) + QStringLiteral("the last"));
    view.grab();
    view.press(QKeySequence::SelectEndOfDocument);
    view.grab();
    EXPECT_EQ(view.verticalScrollBar()->value(), view.verticalScrollBar()->maximum());
    EXPECT_TRUE(view.laidOut().contains(0));
    EXPECT_TRUE(view.laidOut().contains(200'000));
    EXPECT_LT(view.laidOut().size(), 100U);
    view.press(QKeySequence::Copy);
    EXPECT_TRUE(QTest::qWaitFor([&] { return QGuiApplication::clipboard()->text() == view.rows().text(); }));
}

TEST(TextView, ALongLineHasSeveralRowsAndIsCopiedAsOne) {
    const QString line = QString(TextRows::kMaxRowLength - 1, u'a') + QStringLiteral("😀") + QString(600, u'b');
    RowCountingView view(line + QStringLiteral("\nnext"));
    ASSERT_EQ(view.rows().count(), 4);
    EXPECT_TRUE(view.rows().row(1).startsWith(u"😀"));
    EXPECT_TRUE(view.rows().continuesLine(2));
    EXPECT_FALSE(view.rows().continuesLine(3));
    view.press(QKeySequence::SelectAll);
    view.press(QKeySequence::Copy);
    EXPECT_EQ(QGuiApplication::clipboard()->text(), line + QStringLiteral("\nnext"));
}

TEST(TextView, KeysMoveAndSelect) {
    RowCountingView view(QStringLiteral("one two\n😀\n\nlast"));
    view.press(QKeySequence::MoveToPreviousChar);
    view.press(QKeySequence::MoveToNextWord);
    view.press(QKeySequence::SelectEndOfLine);
    EXPECT_EQ(view.selected(), u"two");
    view.press(QKeySequence::SelectNextChar);
    view.press(QKeySequence::SelectNextChar);
    EXPECT_EQ(view.selected(), u"two\n😀");
    view.press(QKeySequence::SelectPreviousChar);
    view.press(QKeySequence::SelectPreviousChar);
    EXPECT_EQ(view.selected(), u"two");
    view.select(1, 1);
    view.press(QKeySequence::SelectNextLine);
    EXPECT_EQ(view.selected(), u"ne two\n") << "not half of a character";
    view.press(QKeySequence::MoveToNextPage);
    view.press(QKeySequence::SelectEndOfDocument);
    view.press(QKeySequence::SelectNextChar);
    EXPECT_EQ(view.selected(), u"last");
}

TEST(TextView, TheMouseSelects) {
    RowCountingView view(QStringLiteral("one two\nthree"));
    const auto pointOf = [&view](int position) { return view.characterRect(position).topLeft() + QPoint(1, 1); };
    QTest::mouseDClick(view.viewport(), Qt::LeftButton, {}, pointOf(5));
    EXPECT_EQ(view.selected(), u"two");
    QTest::mouseClick(view.viewport(), Qt::LeftButton, Qt::ShiftModifier, pointOf(10));
    EXPECT_EQ(view.selected(), u"two\nth");
}

TEST(TextView, IsATextToScreenReaders) {
    RowCountingView view(QStringLiteral("one two\nthree"));
    QAccessibleInterface* accessible = QAccessible::queryAccessibleInterface(&view);
    EXPECT_TRUE(accessible->state().readOnly);
    QAccessibleTextInterface* text = accessible->textInterface();
    ASSERT_NE(text, nullptr);
    view.press(QKeySequence::MoveToNextLine);
    int start = 0;
    int end = 0;
    EXPECT_EQ(text->textAtOffset(text->cursorPosition(), QAccessible::LineBoundary, &start, &end), u"three");
    EXPECT_EQ(text->textBeforeOffset(8, QAccessible::LineBoundary, &start, &end), u"one two\n");
    EXPECT_EQ(text->textAtOffset(5, QAccessible::WordBoundary, &start, &end), u"two");
    EXPECT_EQ(text->textAfterOffset(0, QAccessible::CharBoundary, &start, &end), u"n");
    EXPECT_EQ(text->textAtOffset(99, QAccessible::CharBoundary, &start, &end), u"");
    text->setSelection(0, 4, 7);
    EXPECT_EQ(view.selected(), u"two");
    EXPECT_EQ(text->offsetAtPoint(text->characterRect(9).topLeft()), 9);
}

}  // namespace
}  // namespace brokerscope
