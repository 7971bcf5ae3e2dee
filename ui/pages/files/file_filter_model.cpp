#include "ui/pages/files/file_filter_model.h"

#include "ui/pages/files/file_list_model.h"

namespace brokerscope {

FileFilterModel::FileFilterModel(QObject* parent) : WordFilterModel(parent) {
    setRecursiveFilteringEnabled(true);
}

void FileFilterModel::setShowsEmpty(bool shown) {
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    beginFilterChange();
#endif
    m_showsEmpty = shown;
#if QT_VERSION >= QT_VERSION_CHECK(6, 10, 0)
    endFilterChange();
#else
    invalidateFilter();
#endif
}

QString FileFilterModel::searchedText(const QModelIndex& row) const {
    QStringList texts{row.siblingAtColumn(FileListModel::KindColumn).data().toString()};
    for (QModelIndex level = row; level.isValid(); level = level.parent()) {
        if (level == row || !level.data(FileListModel::PathRole).isValid()) {
            texts.append(level.data().toString());
        }
    }
    return texts.join(QLatin1Char('\n')).toLower();
}

bool FileFilterModel::acceptsAtAll(const QModelIndex& row) const {
    return m_showsEmpty || !row.data(FileListModel::EmptyRole).toBool();
}

bool FileFilterModel::isHeading(const QModelIndex& row) const {
    return !row.data(FileListModel::PathRole).isValid();
}

}  // namespace brokerscope
