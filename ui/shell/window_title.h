#pragma once

#include <QString>

namespace brokerscope {

class MainWindow;

// "orders.pcap – staging – Brokerscope": the file that the current page shows and the cluster, where there are any.
QString windowTitleOf(const MainWindow& window, const QString& cluster);

}  // namespace brokerscope
