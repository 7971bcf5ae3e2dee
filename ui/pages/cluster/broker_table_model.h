#pragma once

#include "core/exchange/brokers/cluster_snapshot.h"
#include "ui/models/base/column_model.h"

#include <map>
#include <memory>

namespace brokerscope {

// The brokers (or controllers) of a snapshot. GUI thread.
class BrokerTableModel : public ColumnModel<const BrokerInfo&> {
    Q_OBJECT

public:
    enum Column : int { IdColumn, AddressColumn, RackColumn, RoleColumn, LeaderColumn, ColumnCount };

    explicit BrokerTableModel(QObject* parent = nullptr);

    void setSnapshot(std::shared_ptr<const ClusterSnapshot> snapshot);  // null: no rows

private:
    std::size_t rowTotal() const override { return m_snapshot ? m_snapshot->brokers.size() : 0; }
    const BrokerInfo& rowAt(int row) const override { return m_snapshot->brokers[static_cast<std::size_t>(row)]; }

    QString roleText(const BrokerInfo& broker) const;
    QString leaderText(const BrokerInfo& broker) const;

    std::shared_ptr<const ClusterSnapshot> m_snapshot;
    std::map<std::int32_t, qint64> m_led;  // partitions, by broker
};

}  // namespace brokerscope
