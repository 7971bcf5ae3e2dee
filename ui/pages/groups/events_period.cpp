#include "ui/pages/groups/events_period.h"

#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/time_view.h"

#include <QTimer>

namespace brokerscope {

void followPeriod(TimeView& view, EventTable& table, std::function<void()> reload) {
    constexpr std::chrono::milliseconds kReloadDelay{150};
    auto* delay = new QTimer(&table);
    delay->setSingleShot(true);
    delay->setInterval(kReloadDelay);
    delay->callOnTimeout(&table, std::move(reload));
    QObject::connect(&view, &TimeView::rangeChanged, &table, [&view, &table, delay] {
        const TimePeriod period = view.period();
        table.setPeriod(period.fromMs, period.toMs);
        if (period.toMs != kStillGoing) {
            delay->start();
        }
    });
}

}  // namespace brokerscope
