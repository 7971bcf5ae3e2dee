#pragma once

#include "core/workbench/state/offsets_overview.h"
#include "ui/models/base/column_model.h"
#include "ui/models/base/word_filter_model.h"

#include <optional>

class QTableView;

namespace brokerscope {

struct OverviewGroupRow {
    const GroupOverview& group;
    std::int64_t nowMs;  // as TopicSurvey::nowMs
    double maxRate;
};

// All groups that have records in __consumer_offsets, removed ones too. GUI thread.
class OverviewGroupModel : public ColumnModel<OverviewGroupRow> {
public:
    enum Column : int {
        GroupColumn,
        StateColumn,
        PartitionColumn,
        RecordsColumn,
        RateColumn,
        OffsetsColumn,
        LastCommitColumn,
        LastResetColumn
    };
    enum Role : int {
        SortRole = Qt::UserRole + 1,
        RateShareRole,  // double: of the highest rate
        BlockedRole,    // bool
        RemovedRole     // bool
    };

    explicit OverviewGroupModel(QObject* parent);

    void setGroups(std::vector<GroupOverview> groups, std::int64_t nowMs);
    const std::vector<GroupOverview>& groups() const { return m_groups; }

protected:
    std::size_t rowTotal() const override { return m_groups.size(); }
    OverviewGroupRow rowAt(int row) const override;
    QVariant rowData(const OverviewGroupRow& row, int role) const override;

private:
    std::vector<GroupOverview> m_groups;
    std::int64_t m_nowMs = -1;
    double m_maxRate = 0;
};

// Sorts them, and filters by words of their names and states and by partition.
class OverviewGroupFilter : public WordFilterModel {
public:
    explicit OverviewGroupFilter(OverviewGroupModel& groups);

    void setPartition(std::optional<std::int32_t> partition);
    const GroupOverview& group(const QModelIndex& index) const;

protected:
    QString searchedText(const QModelIndex& row) const override;
    bool acceptsAtAll(const QModelIndex& row) const override;

private:
    const OverviewGroupModel& m_groups;
    std::optional<std::int32_t> m_partition;
};

// Sorted by rate, which has a bar.
QTableView* makeOverviewGroupTable(OverviewGroupFilter& groups, QWidget* parent);

}  // namespace brokerscope
