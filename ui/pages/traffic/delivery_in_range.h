#pragma once

#include "core/investigation/delivery/delivery_report.h"
#include "ui/models/base/pool_work.h"

namespace brokerscope {

class DeliveryPanel;
class SchemaRegistry;
class TrafficModel;

// Gives the panel the report of the whole source, or one of the batches that were sent in the list's time range. All
// stored exchanges are evidence for it. Borrows its arguments. GUI thread.
class DeliveryInRange : public QObject {
public:
    DeliveryInRange(const SchemaRegistry& registry, const TrafficModel& model, DeliveryPanel& panel);
    void setWholeReport(std::shared_ptr<const DeliveryReport> report);  // null: it is not known yet

protected:
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void update();

    const SchemaRegistry& m_registry;
    const TrafficModel& m_model;
    DeliveryPanel& m_panel;
    std::shared_ptr<const DeliveryReport> m_whole;
    std::optional<std::pair<qint64, qint64>> m_range;  // of what the panel shows or waits for
    bool m_isCounting = false;
    bool m_isStale = false;
    LatestWork m_counting;
};

}  // namespace brokerscope
