#include "ui/pages/files/file_list_model.h"

#include "core/capture/capture_paths.h"
#include "core/exchange/recording/recording_format.h"
#include "ui/models/base/value_format.h"
#include "ui/parts/exchanges/exchange_texts.h"

#include <algorithm>
#include <filesystem>

namespace brokerscope {
namespace {

QStandardItem& cellBeside(const QStandardItem& name, int column) {
    return *name.model()->itemFromIndex(name.index().siblingAtColumn(column));
}

QStandardItem& appendFileRow(QStandardItem& parent, const QString& name) {
    const QList<QStandardItem*> cells{new QStandardItem(name), new QStandardItem, new QStandardItem};
    cells.back()->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
    parent.appendRow(cells);
    return *cells.front();
}

}  // namespace

QString fileName(const FileEntry& file) {
    const QString name = QString::fromStdString(file.name);
    return file.partition ? QString::fromStdString(file.partition->text()) + QLatin1Char('/') + name : name;
}

QString fileKind(const FileEntry& file) {
    if (file.content == FileContent::Nothing && file.kind == LogFileKind::Unknown) {
        return FileListModel::tr("unknown");
    }
    QString phrase = QString::fromStdString(file.phrase());
    for (const char* article : {"a ", "an ", "the "}) {
        if (phrase.startsWith(QLatin1String(article))) {
            return phrase.mid(static_cast<qsizetype>(qstrlen(article)));
        }
    }
    return phrase;
}

FileListModel::FileListModel(QObject* parent) : QStandardItemModel(parent) {
    setHorizontalHeaderLabels({tr("File"), tr("Type"), tr("Size")});
    horizontalHeaderItem(SizeColumn)->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
}

QStandardItem& FileListModel::folder(QStandardItem& parent, const std::string& key, const QString& name) {
    QStandardItem*& item = m_folders[key];
    if (item == nullptr) {
        item = &appendFileRow(parent, name);
        item->setToolTip(QString::fromStdString(key));
    }
    return *item;
}

QStandardItem& FileListModel::parentOf(const FileEntry& file) {
    if (!file.partition) {
        return *invisibleRootItem();
    }
    std::filesystem::path path(file.path);
    const std::string directory = path.parent_path().string() + '/';
    if (const auto segment = m_files.find(path.replace_extension(".log").string()); segment != m_files.end()) {
        return *segment->second.item;
    }
    const std::string& topic = file.partition->topic;
    return folder(folder(*invisibleRootItem(), topic, QString::fromStdString(topic)), directory,
                  QString::fromStdString(file.partition->text()));
}

void FileListModel::add(const std::vector<FileEntry>& files) {
    // Segments first: their indexes go below them.
    for (const bool segments : {true, false}) {
        for (const FileEntry& file : files) {
            if ((file.partition && file.name.ends_with(".log")) == segments && !m_files.contains(file.path)) {
                QStandardItem& item = appendFileRow(parentOf(file), QString::fromStdString(file.name));
                item.setData(QString::fromStdString(file.path), PathRole);
                show(m_files[file.path] = {file, &item});
            }
        }
    }
}

void FileListModel::show(const Listed& file) {
    const FileEntry& entry = file.entry;
    file.item->setToolTip(QString::fromStdString(entry.remark ? entry.path + '\n' + entry.remark->text() : entry.path));
    file.item->setData(std::ranges::all_of(entry.first, [](std::uint8_t byte) { return byte == 0; }), EmptyRole);
    QStandardItem& kind = cellBeside(*file.item, KindColumn);
    kind.setText(file.problems == 0 ? fileKind(entry) : countText(file.problems, tr("problem"), tr("problems")));
    kind.setData(file.problems > 0, ProblemRole);
    cellBeside(*file.item, SizeColumn).setText(bytesCountText(entry.size));
    // Preallocated indexes would add 20 MB to every partition.
    countSize(*file.item, entry.content == FileContent::Batches ? entry.size : 0);
}

void FileListModel::countSize(const QStandardItem& name, qulonglong size) {
    QStandardItem& own = cellBeside(name, SizeColumn);
    const qulonglong before = own.data(SizeRole).toULongLong();
    own.setData(size, SizeRole);
    for (const QStandardItem* above = name.parent(); above != nullptr; above = above->parent()) {
        if (file(above->index()) == nullptr) {
            QStandardItem& cell = cellBeside(*above, SizeColumn);
            const qulonglong total = cell.data(SizeRole).toULongLong() + size - before;
            cell.setData(total, SizeRole);
            cell.setText(bytesCountText(total));
        }
    }
}

void FileListModel::forget(const QStandardItem& name) {
    for (int row = 0; row < name.rowCount(); ++row) {
        forget(*name.child(row));
    }
    if (file(name.index()) != nullptr) {
        countSize(name, 0);
        m_files.erase(name.data(PathRole).toString().toStdString());
    } else {
        std::erase_if(m_folders, [&name](const auto& known) { return known.second == &name; });
    }
}

void FileListModel::remove(const QModelIndex& index) {
    QModelIndex top = index.siblingAtColumn(NameColumn);
    while (top.parent().isValid() && rowCount(top.parent()) == 1 && file(top.parent()) == nullptr) {
        top = top.parent();
    }
    if (top.isValid()) {
        forget(*itemFromIndex(top));
        removeRow(top.row(), top.parent());
    }
}

void FileListModel::replace(const FileEntry& entry) {
    if (const auto listed = m_files.find(entry.path); listed != m_files.end()) {
        show(listed->second = {entry, listed->second.item});
    }
}

void FileListModel::setFound(const std::string& path, std::uint64_t size, std::uint64_t problems) {
    if (const auto listed = m_files.find(path); listed != m_files.end()) {
        listed->second.entry.size = size;
        listed->second.problems = problems;
        show(listed->second);
    }
}

std::uint64_t FileListModel::problems() const {
    std::uint64_t count = 0;
    for (const auto& [path, listed] : m_files) {
        count += listed.problems;
    }
    return count;
}

const FileEntry* FileListModel::file(const QModelIndex& index) const {
    const auto listed = m_files.find(index.siblingAtColumn(NameColumn).data(PathRole).toString().toStdString());
    return listed != m_files.end() ? &listed->second.entry : nullptr;
}

QModelIndex FileListModel::indexOf(const std::string& path) const {
    const auto listed = m_files.find(path);
    return listed != m_files.end() ? listed->second.item->index() : QModelIndex();
}

}  // namespace brokerscope
