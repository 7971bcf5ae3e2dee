// The time range of GroupsPage: one for both of its views, and for their events.
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"

#include <QStackedWidget>
#include <QTimer>

namespace brokerscope {

void GroupsPage::setUpTimeRange() {
    // Earlier events may have to be written first, which must not slow down a drag.
    constexpr std::chrono::milliseconds kEventsDelay{150};
    auto* delay = new QTimer(this);
    delay->setSingleShot(true);
    delay->setInterval(kEventsDelay);
    delay->callOnTimeout(this, [this] { showsAllGroups() ? refreshAllGroups() : refreshEvents(); });
    const auto follow = [delay](TimeView& view, EventTable& table) {
        connect(&view, &TimeView::rangeChanged, &table, [&view, &table, delay] {
            const TimePeriod period = view.period();
            table.setPeriod(period.fromMs, period.toMs);
            if (period.toMs != kStillGoing) {
                delay->start();
            }
        });
    };
    follow(timeline(), details().events());
    follow(m_allGroups->view(), m_allGroups->events());
    connect(&timeline(), &TimeView::pointerMoved, &lag(), &LineChart::showValueAt);
}

EventTable& GroupsPage::events() const {
    return showsAllGroups() ? m_allGroups->events() : details().events();
}

void GroupsPage::noteRange() {
    if (m_panels->currentWidget() == m_allGroups) {
        m_range = m_allGroups->view().chosenRange();
    } else if (timeline().shown() != nullptr) {
        m_range = timeline().chosenRange();
    }
}

void GroupsPage::refreshEvents() {
    std::vector<EventSentence> all;
    if (m_now != nullptr) {
        all = m_events.eventsOf(m_timelines->timeline(m_selection.group()), m_now->lag(), m_feed->isLive(),
                                timeline().period().toMs);
    }
    details().events().setEvents(std::move(all));
}

}  // namespace brokerscope
