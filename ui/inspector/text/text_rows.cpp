#include "ui/inspector/text/text_rows.h"

#include <algorithm>

namespace brokerscope {

TextRows::TextRows(QString text) : m_text(std::move(text)) {
    for (int begin = 0; begin <= length();) {
        const qsizetype lineFeed = m_text.indexOf(u'\n', begin);
        const int end = lineFeed >= 0 ? static_cast<int>(lineFeed) : length();
        m_longestRow = std::max(m_longestRow, std::min(end - begin, kMaxRowLength));
        m_starts.push_back(begin);
        while (end - begin > kMaxRowLength) {
            begin += kMaxRowLength;
            if (m_text.at(begin).isLowSurrogate()) {
                --begin;
            }
            m_starts.push_back(begin);
        }
        begin = end + 1;
    }
}

int TextRows::rowAt(int position) const {
    return static_cast<int>(std::ranges::upper_bound(m_starts, std::max(position, 0)) - m_starts.begin()) - 1;
}

QStringView TextRows::row(int row) const {
    const QStringView whole = QStringView(m_text).mid(start(row), nextStart(row) - start(row));
    return whole.endsWith(u'\n') ? whole.chopped(1) : whole;
}

}  // namespace brokerscope
