#pragma once

#include "core/groups/lag/lag_status.h"
#include "ui/models/base/column_model.h"

namespace brokerscope {

struct LagRow {
    const PartitionLag* offsets;
    const PartitionVerdict* verdict;
};
// `at` is a position in `lag.partitions`. Without a status, the verdict is unknown. Points into `lag`.
LagRow lagRow(const GroupLag& lag, std::size_t at);

// The offsets and verdict of each partition of a group at the last reading: problems first, then ascending by topic and
// partition. GUI thread.
class LagModel : public ColumnModel<LagRow> {
    Q_OBJECT

public:
    explicit LagModel(QObject* parent = nullptr);

    void clear();
    // A reading of the group that is shown. Without partitions it is a gap: what was read before stays.
    void take(const GroupLag& lag);
    std::int64_t timeMs() const { return m_now.timeMs; }  // of the reading that is shown; 0: none
    const std::string& problem() const { return m_now.problem; }

    LagRow rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }

protected:
    std::size_t rowTotal() const override { return m_rows.size(); }
    QVariant rowData(const LagRow& row, int role) const override;

private:
    GroupLag m_now;
    std::vector<LagRow> m_rows;
};

}  // namespace brokerscope
