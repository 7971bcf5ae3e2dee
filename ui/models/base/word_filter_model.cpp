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

// Asked for a row below a hidden heading, Qt maps that heading's rows, and then misses those that are added to it.
QModelIndex WordFilterModel::mapFromSource(const QModelIndex& source) const {
    if (source.parent().isValid() && !mapFromSource(source.parent()).isValid()) {
        return {};
    }
    return QSortFilterProxyModel::mapFromSource(source);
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
