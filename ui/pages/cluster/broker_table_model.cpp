#include "ui/pages/cluster/broker_table_model.h"

namespace brokerscope {

BrokerTableModel::BrokerTableModel(QObject* parent) : ColumnModel(parent, ToolTips::CellText) {
    addNumberColumn("id", tr("ID"), [](const auto& row) { return QString::number(row.id); });
    addTextColumn("address", tr("Address"),
                  [](const auto& row) { return QString::fromStdString(row.endpoint.toString()); });
    addTextColumn("rack", tr("Rack"),
                  [](const auto& row) { return row.rack ? QString::fromStdString(*row.rack) : tr("none"); });
    addTextColumn("role", tr("Role"), [this](const auto& row) { return roleText(row); });
    addNumberColumn("leader-partitions", tr("Leader partitions"), [this](const auto& row) { return leaderText(row); });
}

void BrokerTableModel::setSnapshot(std::shared_ptr<const ClusterSnapshot> snapshot) {
    beginResetModel();
    m_snapshot = std::move(snapshot);
    m_led.clear();
    if (m_snapshot != nullptr) {
        for (const TopicInfo& topic : m_snapshot->topics) {
            for (const PartitionInfo& partition : topic.partitions) {
                ++m_led[partition.leader];
            }
        }
    }
    endResetModel();
}

QString BrokerTableModel::roleText(const BrokerInfo& broker) const {
    QStringList roles{m_snapshot->fromController ? tr("controller node") : tr("broker")};
    if (broker.id == m_snapshot->controllerId) {
        roles.append(m_snapshot->fromController ? tr("active controller") : tr("controller (as reported)"));
    }
    if (broker.fenced) {
        roles.append(tr("fenced"));
    }
    return roles.join(QLatin1String(", "));
}

QString BrokerTableModel::leaderText(const BrokerInfo& broker) const {
    if (m_snapshot->fromController) {
        return QStringLiteral("–");
    }
    const auto led = m_led.find(broker.id);
    return QString::number(led != m_led.end() ? led->second : 0);
}

}  // namespace brokerscope
