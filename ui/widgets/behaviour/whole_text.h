#pragma once

#include <QLineEdit>

#include <QPlainTextEdit>
#include <limits>

namespace brokerscope {

// A line edit cuts what it is given after 32 767 characters, and says nothing. One that holds a value must not.
inline void keepWholeText(QLineEdit& line) {
    line.setMaxLength(std::numeric_limits<int>::max());
}

// toPlainText() would turn no-break spaces into spaces.
inline QString typedText(const QPlainTextEdit& edit) {
    return edit.document()->toRawText().replace(QChar::ParagraphSeparator, u'\n').replace(QChar::LineSeparator, u'\n');
}

}  // namespace brokerscope
