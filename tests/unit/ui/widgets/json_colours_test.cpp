#include "ui/widgets/json_colours.h"

#include <QPlainTextEdit>
#include <QTest>
#include <QTextBlock>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

QColor jsonColourAt(const QPlainTextEdit& editor, int position) {
    for (const QTextLayout::FormatRange& range : editor.document()->firstBlock().layout()->formats()) {
        if (position >= range.start && position < range.start + range.length) {
            return range.format.foreground().color();
        }
    }
    return {};
}

TEST(JsonColours, KeysStringsAndNumbersDiffer) {
    QPlainTextEdit editor;
    addJsonColours(editor);
    editor.setPlainText(QStringLiteral(R"({"key": "a 1", "other": 25})"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return jsonColourAt(editor, 2).isValid(); }));
    EXPECT_EQ(jsonColourAt(editor, 2), jsonColourAt(editor, 17));
    EXPECT_NE(jsonColourAt(editor, 2), jsonColourAt(editor, 9));
    EXPECT_EQ(jsonColourAt(editor, 9), jsonColourAt(editor, 11)) << "a digit in a string";
    EXPECT_NE(jsonColourAt(editor, 9), jsonColourAt(editor, 24));
}

}  // namespace
}  // namespace brokerscope
