#pragma once

#include "core/groups/timeline/timeline_snapshot.h"

#include <QAbstractTableModel>

#include <vector>

namespace brokerscope {

// The partitions that one rebalance moved, then those that returned to their owner after a time without one. GUI
// thread.
class MovesModel : public QAbstractTableModel {
    Q_OBJECT

public:
    enum Column : std::uint8_t { PartitionColumn, FromColumn, ToColumn, UnassignedColumn, ColumnCount };
    static constexpr int PartitionRole = Qt::UserRole + 1;  // uint: PartitionIndex

    using QAbstractTableModel::QAbstractTableModel;

    // `rebalance` is one of the timeline's; null: no rows.
    void show(const SharedTimeline& timeline, const Rebalance* rebalance);
    QString summary() const;  // "2 of 8 moved"
    bool areMovesUnknown() const {
        return m_rebalance != nullptr && (m_rebalance->hasUnknownOwners || m_rebalance->hasRawAssignments);
    }

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role = Qt::DisplayRole) const override;

private:
    QString cell(const MovedPartition& move, int column) const;

    SharedTimeline m_timeline;
    const Rebalance* m_rebalance = nullptr;
    std::vector<MovedPartition> m_rows;
};

}  // namespace brokerscope
