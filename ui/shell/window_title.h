#pragma once

#include <QString>

namespace brokerscope {

class MainWindow;
class SchemaRegistry;
struct ClusterView;

// "orders.pcap – staging – Brokerscope": the file that the current page shows and the cluster, where there are any.
QString windowTitleOf(const MainWindow& window, const QString& cluster);

// "3 brokers · Kafka 4.4"
QString clusterSummary(const SchemaRegistry& registry, const ClusterView& view);

}  // namespace brokerscope
