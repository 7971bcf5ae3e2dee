#include "ui/pages/traffic/delivery_in_range.h"

#include "core/investigation/stored_delivery.h"
#include "ui/pages/traffic/delivery_panel.h"
#include "ui/pages/traffic/models/traffic_model.h"

#include <QEvent>

namespace brokerscope {

DeliveryInRange::DeliveryInRange(const SchemaRegistry& registry, const TrafficModel& model, DeliveryPanel& panel)
    : QObject(&panel), m_registry(registry), m_model(model), m_panel(panel) {
    connect(&model, &TrafficModel::modelReset, this, &DeliveryInRange::update);
    panel.installEventFilter(this);
}

void DeliveryInRange::setWholeReport(std::shared_ptr<const DeliveryReport> report) {
    m_isStale = m_isStale || m_whole != report;
    m_whole = std::move(report);
    update();
}

bool DeliveryInRange::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Show) {
        update();
    }
    return QObject::eventFilter(watched, event);
}

void DeliveryInRange::update() {
    const auto range = m_panel.isVisible() ? m_model.timeRange() : std::nullopt;
    const bool isNewRange = std::exchange(m_range, range) != range;
    if (!range) {
        m_counting.cancel();
        m_isCounting = false;
        m_panel.setReport(m_whole);
        return;
    }
    if (isNewRange) {
        m_panel.setReport(nullptr);
    } else if (m_isCounting || !m_isStale) {
        return;
    }
    m_isCounting = true;
    m_isStale = false;
    const auto count = [&registry = m_registry, source = m_model.source(),
                        period = FindingPeriod{range->first, range->second - 1}](const CancelToken& cancel) {
        return std::make_shared<const DeliveryReport>(
            storedDelivery(registry, *source.first, source.second.get(), period, cancel));
    };
    m_counting.start(this, count, [this](const std::shared_ptr<const DeliveryReport>& report) {
        m_isCounting = false;
        m_panel.setReport(report);
        update();
    });
}

}  // namespace brokerscope
