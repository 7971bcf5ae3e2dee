#include "ui/models/base/word_filter_model.h"

#include <algorithm>

namespace brokerscope {

void WordFilterModel::setFilterText(const QString& text) {
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    beginFilterChange();
#endif
    m_words = text.toLower().split(QLatin1Char(' '), Qt::SkipEmptyParts);
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    endFilterChange();
#else
    invalidateFilter();
#endif
}

bool WordFilterModel::filterAcceptsRow(int sourceRow, const QModelIndex& sourceParent) const {
    const QModelIndex row = sourceModel()->index(sourceRow, 0, sourceParent);
    if (isPinned(row) || isHeading(row)) {
        return isPinned(row);
    }
    if (m_words.isEmpty() || !acceptsAtAll(row)) {
        return acceptsAtAll(row);
    }
    const QString text = searchedText(row);
    return std::ranges::all_of(m_words, [&text](const QString& word) { return text.contains(word); });
}

}  // namespace brokerscope
