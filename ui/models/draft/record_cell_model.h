#pragma once

#include "ui/models/draft/draft_record_set.h"
#include <QAbstractTableModel>

namespace brokerscope {

// A table of values in a DraftRecordSet. A cell that has invalid input shows that in place of its value. GUI thread;
// the set must outlive it.
class RecordCellModel : public QAbstractTableModel {
    Q_OBJECT

public:
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const final;
    bool setData(const QModelIndex& index, const QVariant& value, int role = Qt::EditRole) final;

protected:
    RecordCellModel(DraftRecordSet& set, QObject* parent) : QAbstractTableModel(parent), m_records(set) {}

    virtual RecordCell cellAt(const QModelIndex& index) const = 0;  // for an editable index
    virtual QVariant cellData(const QModelIndex& index, int role) const = 0;
    virtual bool setCellData(const QModelIndex& index, const QVariant& value, int role) = 0;
    // `value` as an integer from LeastRole to GreatestRole. Anything else becomes the cell's invalid input.
    std::optional<std::int64_t> acceptInteger(const QModelIndex& index, const QVariant& value);

private:
    DraftRecordSet& m_records;
};

}  // namespace brokerscope
