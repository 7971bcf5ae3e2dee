#pragma once

#include <optional>
#include <utility>

class QKeyEvent;

namespace brokerscope {

class TextRows;

struct TextMove {
    int position = 0;
    bool selects = false;
    int scrolledRows = 0;
};

// Where one of the system's keys for text moves a cursor. Nothing: it is another key.
std::optional<TextMove> textMoveOf(const QKeyEvent& key, const TextRows& rows, int cursor, int rowsOfPage);
// The run of letters and digits around a position; both ends are that position if there is none.
std::pair<int, int> wordAround(const TextRows& rows, int position);

}  // namespace brokerscope
