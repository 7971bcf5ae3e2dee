#pragma once

#include <QString>

#include <vector>

namespace brokerscope {

// A text and the rows in which a view shows it: one for each line, and several for a line that is too long to lay out
// at once. Positions count UTF-16 code units, and are clamped to the text. Immutable; any thread.
class TextRows {
public:
    static constexpr int kMaxRowLength = 500;

    explicit TextRows(QString text = {});  // shorter than INT_MAX

    const QString& text() const { return m_text; }
    int length() const { return static_cast<int>(m_text.size()); }
    int count() const { return static_cast<int>(m_starts.size()); }  // at least one
    int longestRow() const { return m_longestRow; }

    int rowAt(int position) const;
    int start(int row) const { return m_starts.at(static_cast<std::size_t>(row)); }
    int nextStart(int row) const { return row + 1 < count() ? start(row + 1) : length(); }
    QStringView row(int row) const;  // without its line feed
    bool continuesLine(int row) const { return row > 0 && m_text[start(row) - 1] != u'\n'; }

private:
    QString m_text;
    std::vector<int> m_starts;
    int m_longestRow = 0;
};

}  // namespace brokerscope
