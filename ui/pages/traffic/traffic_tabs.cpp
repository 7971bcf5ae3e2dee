#include "ui/pages/traffic/traffic_tabs.h"

#include "ui/style/metrics.h"

#include <QApplication>
#include <QBoxLayout>

namespace brokerscope {

TrafficTabs::TrafficTabs(const SchemaRegistry& registry, const TrafficModel& model, QWidget* exchange, QWidget* parent)
    : QWidget(parent)
    , m_selector(new SegmentedControl({tr("Exchange"), tr("Statistics"), tr("Delivery")}, this))
    , m_statistics(new StatisticsPanel(registry, model, this))
    , m_delivery(new DeliveryPanel(this)) {
    m_selector->setAccessibleName(tr("Lower pane"));
    auto* bar = new QWidget(this);
    bar->hide();
    auto* title = new QHBoxLayout(bar);
    title->setContentsMargins(0, 0, 0, 0);
    title->setSpacing(Metrics::Spacing);
    title->addWidget(m_selector);
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->setSpacing(Metrics::Spacing / 2);
    layout->addWidget(bar);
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
    connect(m_selector, &SegmentedControl::currentIndexChanged, this, [this, bar, exchange](int shown) {
        const bool hadFocus = isAncestorOf(QApplication::focusWidget());
        bar->setVisible(shown != ExchangeTab);
        if (hadFocus) {
            (shown == ExchangeTab ? exchange : m_selector)->setFocus(Qt::OtherFocusReason);
        }
        if (shown == StatisticsTab) {
            m_statistics->count();
        }
    });
}

}  // namespace brokerscope
