#include "ui/pages/traffic/traffic_tabs.h"

#include "ui/style/metrics.h"
#include <QBoxLayout>

namespace brokerscope {

TrafficTabs::TrafficTabs(const SchemaRegistry& registry, const TrafficModel& model, QWidget* exchange, QWidget* parent)
    : QWidget(parent)
    , m_selector(new SegmentedControl({tr("Exchange"), tr("Statistics"), tr("Delivery")}, this))
    , m_statistics(new StatisticsPanel(registry, model, this))
    , m_delivery(new DeliveryPanel(this)) {
    m_selector->setAccessibleName(tr("Lower pane"));
    auto* title = new QHBoxLayout;
    title->setSpacing(Metrics::Spacing);
    title->addWidget(m_selector);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addLayout(title);
    // Hidden rather than stacked, so that only the visible one needs room.
    const auto add = [&](Tab tab, QWidget* controls, QWidget* pane) {
        title->addWidget(controls, 1);
        layout->addWidget(pane, 1);
        for (QWidget* part : {controls, pane}) {
            part->setHidden(tab != ExchangeTab);
            connect(m_selector, &SegmentedControl::currentIndexChanged, part,
                    [part, tab](int shown) { part->setVisible(shown == tab); });
        }
    };
    add(ExchangeTab, new QWidget(this), exchange);
    add(StatisticsTab, &m_statistics->controls(), m_statistics);
    add(DeliveryTab, m_delivery->makeLegend(), m_delivery);
    connect(m_selector, &SegmentedControl::currentIndexChanged, this, [this](int shown) {
        if (shown == StatisticsTab) {
            m_statistics->count();
        }
    });
}

}  // namespace brokerscope
