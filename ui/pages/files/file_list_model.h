#pragma once

#include "core/investigation/topic_files/file_entry.h"

#include <QStandardItemModel>

#include <map>
#include <string>
#include <vector>

namespace brokerscope {

// The open files as a tree: topic, partition, segment, and below a segment its indexes. Files outside a partition's
// folder are at the top level. GUI thread.
class FileListModel : public QStandardItemModel {
    Q_OBJECT

public:
    enum Column : int { NameColumn, KindColumn, SizeColumn, ColumnCount };
    enum Role : int {
        ProblemRole = Qt::UserRole + 1,  // bool: problems were found
        EmptyRole,                       // bool: it has no bytes, or starts with only zeros, as preallocated files do
        PathRole,                        // QString, of the name column; empty for topics and partitions
        SizeRole                         // qulonglong, of the size column: bytes of record batches
    };

    explicit FileListModel(QObject* parent = nullptr);

    // Those that are listed already stay where they are.
    void add(const std::vector<FileEntry>& files);
    void remove(const QModelIndex& index);  // with the rows below it, and parents that become empty
    // The same file as it is now.
    void replace(const FileEntry& entry);
    // What reading a file found: its size, which may have changed meanwhile, and how many problems it has.
    void setFound(const std::string& path, std::uint64_t size, std::uint64_t problems);
    const FileEntry* file(const QModelIndex& index) const;  // null: the row is no file
    QModelIndex indexOf(const std::string& path) const;     // invalid: it is not listed
    std::size_t fileCount() const { return m_files.size(); }
    std::uint64_t problems() const;  // of all files

private:
    struct Listed {
        FileEntry entry;
        QStandardItem* item = nullptr;
        std::uint64_t problems = 0;
    };

    QStandardItem& parentOf(const FileEntry& file);
    QStandardItem& folder(QStandardItem& parent, const std::string& key, const QString& name);
    void show(const Listed& file);
    void countSize(const QStandardItem& name, qulonglong size);  // towards the folders above it
    void forget(const QStandardItem& name);

    std::map<std::string, Listed> m_files;            // by path
    std::map<std::string, QStandardItem*> m_folders;  // topics by name, partitions by path
};

// "orders-0/00000000000000000000.log" for a file in a partition's folder, its name for any other.
QString fileName(const FileEntry& file);
// "segment", "time index", "packet capture"; "not known".
QString fileKind(const FileEntry& file);

}  // namespace brokerscope
