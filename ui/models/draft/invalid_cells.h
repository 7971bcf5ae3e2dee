#pragma once

#include "ui/models/draft/invalid_input.h"
#include <map>
#include <vector>

namespace brokerscope {

// A value in a record set that is being edited.
struct RecordCell {
    using Rows = std::vector<int>;

    Rows rows;  // the batch; then the record and the record header, if it is in one
    QString field;

    QString name() const;  // "Batch 0, record 2, key"
    bool operator<(const RecordCell& other) const {
        return rows != other.rows ? rows < other.rows : field < other.field;
    }
};

// The invalid input of a record set. Whoever rearranges batches, records or headers reports it here, so that the input
// stays with its cell. `parent` is empty for batches, {batch} for records and {batch, record} for headers.
struct InvalidCells {
    std::map<RecordCell, InvalidInput> inputs;

    QVariant at(const RecordCell& cell) const;  // as InvalidInputRole has it
    void insertRows(const RecordCell::Rows& parent, int first, int count);
    void removeRows(const RecordCell::Rows& parent, int first, int count);
    void moveRow(const RecordCell::Rows& parent, int from, int to);
    void duplicateRow(const RecordCell::Rows& parent, int row);  // the copy follows it
};

}  // namespace brokerscope
