#include "ui/inspector/text/text_moves.h"

#include "ui/inspector/text/text_rows.h"

#include <QKeyEvent>
#include <QTextLayout>

#include <algorithm>
#include <array>

namespace brokerscope {
namespace {

enum class TextUnit : std::uint8_t { Character, Word, Row, Page, RowEnd, TextEnd };

struct TextKey {
    QKeySequence::StandardKey moves;
    QKeySequence::StandardKey selects;
    TextUnit unit;
    int direction;
};

constexpr auto kTextKeys = std::to_array<TextKey>({
    {QKeySequence::MoveToNextChar, QKeySequence::SelectNextChar, TextUnit::Character, 1},
    {QKeySequence::MoveToPreviousChar, QKeySequence::SelectPreviousChar, TextUnit::Character, -1},
    {QKeySequence::MoveToNextWord, QKeySequence::SelectNextWord, TextUnit::Word, 1},
    {QKeySequence::MoveToPreviousWord, QKeySequence::SelectPreviousWord, TextUnit::Word, -1},
    {QKeySequence::MoveToNextLine, QKeySequence::SelectNextLine, TextUnit::Row, 1},
    {QKeySequence::MoveToPreviousLine, QKeySequence::SelectPreviousLine, TextUnit::Row, -1},
    {QKeySequence::MoveToNextPage, QKeySequence::SelectNextPage, TextUnit::Page, 1},
    {QKeySequence::MoveToPreviousPage, QKeySequence::SelectPreviousPage, TextUnit::Page, -1},
    {QKeySequence::MoveToEndOfLine, QKeySequence::SelectEndOfLine, TextUnit::RowEnd, 1},
    {QKeySequence::MoveToStartOfLine, QKeySequence::SelectStartOfLine, TextUnit::RowEnd, -1},
    {QKeySequence::MoveToEndOfDocument, QKeySequence::SelectEndOfDocument, TextUnit::TextEnd, 1},
    {QKeySequence::MoveToStartOfDocument, QKeySequence::SelectStartOfDocument, TextUnit::TextEnd, -1},
});

int stepInText(const TextRows& rows, int cursor, int direction, QTextLayout::CursorMode mode) {
    const int row = rows.rowAt(direction > 0 ? cursor : cursor - 1);
    const int column = cursor - rows.start(row);
    const auto length = static_cast<int>(rows.row(row).size());
    if (direction > 0 ? column >= length : column > length) {
        return std::min(cursor + direction, rows.length());  // over a line feed
    }
    const QTextLayout layout(rows.row(row).toString());
    return rows.start(row) +
           (direction > 0 ? layout.nextCursorPosition(column, mode) : layout.previousCursorPosition(column, mode));
}

// The end of a row whose line goes on is the start of the next row, so the cursor stays before it.
int positionInRow(const TextRows& rows, int row, int column) {
    const bool goesOn = row + 1 < rows.count() && rows.continuesLine(row + 1);
    const int position = rows.start(row) + std::min(column, static_cast<int>(rows.row(row).size()) - (goesOn ? 1 : 0));
    return position > 0 && position < rows.length() && rows.text().at(position).isLowSurrogate() ? position - 1
                                                                                                 : position;
}

int movedPosition(const TextKey& key, const TextRows& rows, int cursor, int rowsOfPage) {
    const int row = rows.rowAt(cursor);
    const auto afterRows = [&](int count) {
        return positionInRow(rows, std::clamp(row + (key.direction * count), 0, rows.count() - 1),
                             cursor - rows.start(row));
    };
    switch (key.unit) {
        case TextUnit::Character:
            return stepInText(rows, cursor, key.direction, QTextLayout::SkipCharacters);
        case TextUnit::Word:
            return stepInText(rows, cursor, key.direction, QTextLayout::SkipWords);
        case TextUnit::Row:
            return afterRows(1);
        case TextUnit::Page:
            return afterRows(rowsOfPage);
        case TextUnit::RowEnd:
            return positionInRow(rows, row, key.direction > 0 ? TextRows::kMaxRowLength : 0);
        case TextUnit::TextEnd:
            break;
    }
    return key.direction > 0 ? rows.length() : 0;
}

}  // namespace

std::optional<TextMove> textMoveOf(const QKeyEvent& key, const TextRows& rows, int cursor, int rowsOfPage) {
    for (const TextKey& known : kTextKeys) {
        if (key.matches(known.moves) || key.matches(known.selects)) {
            return TextMove{.position = movedPosition(known, rows, cursor, rowsOfPage),
                            .selects = key.matches(known.selects),
                            .scrolledRows = known.unit == TextUnit::Page ? known.direction * rowsOfPage : 0};
        }
    }
    return std::nullopt;
}

std::pair<int, int> wordAround(const TextRows& rows, int position) {
    const int row = rows.rowAt(position);
    const auto isInWord = [&rows](int at) {
        return rows.text().at(at).isLetterOrNumber() || rows.text().at(at) == u'_';
    };
    int begin = position;
    int end = position;
    while (begin > rows.start(row) && isInWord(begin - 1)) {
        --begin;
    }
    while (end < rows.nextStart(row) && isInWord(end)) {
        ++end;
    }
    return {begin, end};
}

}  // namespace brokerscope
