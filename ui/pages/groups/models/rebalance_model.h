#pragma once

#include "core/groups/timeline/timeline_snapshot.h"
#include "ui/models/base/column_model.h"

#include <QTimeZone>

namespace brokerscope {

// The rebalances of a timeline, the latest first. GUI thread.
class RebalanceModel : public ColumnModel<const Rebalance&> {
    Q_OBJECT

public:
    enum Column : int {
        NumberColumn,
        BeganColumn,
        TookColumn,
        WhyColumn,
        MovedColumn,
        UnownedColumn,
        EpochColumn,
        ColumnCount
    };
    enum Role : int {
        NumberRole = Qt::UserRole + 1,  // uint: Rebalance::number
        RunningRole                     // bool: it goes on
    };

    explicit RebalanceModel(QObject* parent = nullptr);

    void setTimeline(SharedTimeline timeline);  // null: no rows
    void setZone(const QTimeZone& zone);
    // The same group as it is now: rows stay where they can.
    void update(const SharedTimeline& timeline);
    const Rebalance* rebalance(const QModelIndex& index) const;  // null: no such row
    QModelIndex indexOf(std::uint32_t number) const;

private:
    std::size_t rowTotal() const override { return static_cast<std::size_t>(m_rows); }
    const Rebalance& rowAt(int row) const override {
        return m_timeline->rebalances[static_cast<std::size_t>(m_rows - 1 - row)];
    }
    QVariant rowData(const Rebalance& row, int role) const override;

    void nameEpochColumn();

    SharedTimeline m_timeline;
    QTimeZone m_zone;
    int m_rows = 0;
};

}  // namespace brokerscope
