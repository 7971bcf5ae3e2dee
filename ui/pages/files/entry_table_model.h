#pragma once

#include "core/workbench/files/file_reading.h"
#include "ui/models/base/column_model.h"

#include <memory>
#include <vector>

namespace brokerscope {

// The entries of an index, snapshot, checkpoint or state file, a column a value and one for what is odd; grows by
// pieces. GUI thread.
class EntryTableModel : public ColumnModel<const EntryRow&> {
    Q_OBJECT

public:
    enum Role : int { ProblemRole = Qt::UserRole + 1 };  // bool: a remark of the entry is a warning or an error

    explicit EntryTableModel(QObject* parent = nullptr);

    void clear();
    void append(const EntryPiece& piece);

private:
    std::size_t rowTotal() const override { return m_ends.empty() ? 0 : m_ends.back(); }
    const EntryRow& rowAt(int row) const override;
    QVariant rowData(const EntryRow& row, int role) const override;

    std::vector<std::shared_ptr<const std::vector<EntryRow>>> m_pieces;
    std::vector<std::size_t> m_ends;  // rows up to the end of each piece
};

}  // namespace brokerscope
