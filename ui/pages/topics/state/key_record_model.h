#pragma once

#include "core/workbench/state/key_records.h"
#include "core/workbench/topics/topic_row_fields.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

// All records about one subject: when, what each did and says, and to whom the partition of a commit was assigned. GUI
// thread.
class KeyRecordModel : public ColumnModel<const KeyRecord&> {
    Q_OBJECT

public:
    enum Column : int { TimeColumn, RecordColumn, EffectColumn, SaysColumn, HolderColumn, ColumnCount };
    enum Role : int {
        OffsetRole = Qt::UserRole + 1,  // qlonglong
        ChosenRole                      // bool: the record that it was asked of
    };

    explicit KeyRecordModel(QObject* parent = nullptr);

    void setRecords(KeyRecords records, std::int64_t chosen, TopicRowContext context);
    void clear() { setRecords({}, -1, {}); }
    const KeyRecords& records() const { return m_records; }
    bool isOfOneDay() const;  // then the times have no date
    QModelIndex indexOf(std::int64_t offset) const;

private:
    std::size_t rowTotal() const override { return m_records.records.size(); }
    const KeyRecord& rowAt(int row) const override { return m_records.records[static_cast<std::size_t>(row)]; }
    QVariant rowData(const KeyRecord& row, int role) const override;

    KeyRecords m_records;
    TopicRowContext m_context;
    std::int64_t m_chosen = -1;
};

}  // namespace brokerscope
