#include "ui/parts/log_excerpt_view.h"

#include "core/base/files/input_path.h"
#include "core/base/strings/control_characters.h"
#include "ui/style/fonts.h"

#include <QTextBlock>

namespace brokerscope {

LogExcerptView::LogExcerptView(QWidget* parent) : QPlainTextEdit(parent) {
    setReadOnly(true);
    setFont(monospaceFont());
    setAccessibleName(tr("Log lines"));
}

void LogExcerptView::resizeEvent(QResizeEvent* event) {
    QPlainTextEdit::resizeEvent(event);
    centerCursor();
}

void LogExcerptView::showLine(const LogPlace& line, const std::optional<std::string>& savedText) {
    setExtraSelections({});
    if (savedText) {
        m_work.cancel();
        const MemoryByteSource alone(ByteBuffer(savedText->begin(), savedText->end()));
        const auto read = readLogExcerpt(alone, {line.file, 1, std::hash<std::string>()(*savedText)});
        showExcerpt({{{line.number, savedText->empty() ? tr("(not saved)").toStdString() : *savedText}},
                     line.number,
                     read.value_or(LogExcerpt()).values});
        return;
    }
    setPlainText(tr("Reading %1…").arg(QString::fromStdString(line.toString())));
    m_work.start(
        this,
        [line](const CancelToken& cancel) {
            return reopenInput(line.file).and_then(
                [&](const auto& file) { return readLogExcerpt(*file, line, cancel); });
        },
        [this](const Result<LogExcerpt>& excerpt) {
            excerpt ? showExcerpt(*excerpt) : setPlainText(QString::fromStdString(excerpt.error().text()));
        });
}

void LogExcerptView::showExcerpt(const LogExcerpt& excerpt) {
    clear();
    QTextBlock block;
    for (const auto& [number, text] : excerpt.lines) {
        const QString shown = QString::fromStdString(text).replace(u'\t', QStringLiteral("    "));
        appendPlainText(QStringLiteral("%1  ").arg(number, 5) +
                        QString::fromStdString(escapedControls(shown.toStdString(), LineBreaks::Escaped)));
        block = number == excerpt.number ? document()->lastBlock() : block;
    }
    QList<QTextEdit::ExtraSelection> marks;
    const auto mark = [&](qsizetype from, qsizetype length, int alpha) {
        QTextEdit::ExtraSelection& one = marks.emplace_back(QTextEdit::ExtraSelection{QTextCursor(block), {}});
        one.cursor.setPosition(block.position() + static_cast<int>(from));
        one.cursor.setPosition(block.position() + static_cast<int>(from + length), QTextCursor::KeepAnchor);
        QColor colour = palette().color(QPalette::Link);
        colour.setAlpha(alpha);
        one.format.setBackground(colour);
    };
    mark(0, block.length() - 1, 30);
    for (const auto& [before, value] : excerpt.values) {
        const QString lead = QString::fromStdString(before);
        const QString text = QString::fromStdString(value);
        const qsizetype led = block.text().indexOf(lead + text);
        // A wrapper may have escaped what precedes it.
        if (const qsizetype at = led >= 0 ? led + lead.size() : block.text().lastIndexOf(text); at >= 0) {
            mark(at, text.size(), 70);
        }
    }
    setExtraSelections(marks);
    // Scrolling counts wrapped lines, which are known only for blocks that have been laid out.
    for (QTextBlock one = document()->begin(); one.isValid(); one = one.next()) {
        blockBoundingRect(one);
    }
    setTextCursor(QTextCursor(block));
    centerCursor();
}

}  // namespace brokerscope
