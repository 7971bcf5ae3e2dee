#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/models/base/column_model.h"

#include <vector>

namespace brokerscope {

// The partitions that one rebalance moved, then those that returned to their owner after a time without one. GUI
// thread.
class MovesModel : public ColumnModel<const MovedPartition&> {
    Q_OBJECT

public:
    enum Column : std::uint8_t { PartitionColumn, FromColumn, ToColumn, UnassignedColumn, ColumnCount };
    static constexpr int PartitionRole = Qt::UserRole + 1;  // uint: PartitionIndex

    explicit MovesModel(QObject* parent = nullptr);

    // `rebalance` is one of the timeline's; null: no rows.
    void show(const SharedTimeline& timeline, const Rebalance* rebalance);
    QString summary() const;  // "2 of 8 moved"
    bool areMovesUnknown() const {
        return m_rebalance != nullptr && (m_rebalance->hasUnknownOwners || m_rebalance->hasRawAssignments);
    }

private:
    std::size_t rowTotal() const override { return m_rows.size(); }
    const MovedPartition& rowAt(int row) const override { return m_rows[static_cast<std::size_t>(row)]; }
    QVariant rowData(const MovedPartition& row, int role) const override;

    SharedTimeline m_timeline;
    const Rebalance* m_rebalance = nullptr;
    std::vector<MovedPartition> m_rows;
};

}  // namespace brokerscope
