#pragma once

#include "ui/pages/traffic/delivery_panel.h"
#include "ui/pages/traffic/statistics_panel.h"
#include "ui/widgets/segmented_control.h"

namespace brokerscope {

// The lower pane of Traffic: the selected exchange, the statistics or the delivery of records. The exchange has its own
// bar, so the selector is shown only above the other two. GUI thread.
class TrafficTabs : public QWidget {
    Q_OBJECT
public:
    enum Tab : std::uint8_t { ExchangeTab, StatisticsTab, DeliveryTab };

    TrafficTabs(const SchemaRegistry& registry, const TrafficModel& model, QWidget* exchange, QWidget* parent);

    SegmentedControl& selector() const { return *m_selector; }
    StatisticsPanel& statistics() const { return *m_statistics; }
    DeliveryPanel& delivery() const { return *m_delivery; }

private:
    SegmentedControl* m_selector;
    StatisticsPanel* m_statistics;
    DeliveryPanel* m_delivery;
};

}  // namespace brokerscope
