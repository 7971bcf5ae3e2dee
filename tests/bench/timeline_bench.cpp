// timeline_bench [PARTITIONS [EVENTS]]: how long a group's timeline takes to be folded, and each frame of its picture
// while it is panned, zoomed and scrolled with all partitions open; 5 000 and 10 000 unless told otherwise. Offscreen;
// painting is what is measured, by the clock and by the processor: on a busy machine they differ. A screen that shows
// 60 frames a second leaves 16.7 ms for one. Then the same for the view of all groups, with 2 000 of them.
#include "bench_life.h"

#include "core/groups/group_timeline.h"
#include "core/investigation/events/group_events.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/timeline/timeline_view.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QImage>
#include <QPainter>
#include <QScrollBar>
#include <QTimeZone>

#include <algorithm>
#include <cstdlib>
#include <ctime>
#include <fmt/format.h>
#include <functional>

using namespace brokerscope;

namespace {

constexpr int kMembers = 50;
constexpr int kFrames = 200;
constexpr int kGroups = 2'000;
constexpr int kMembersPerGroup = 6;
constexpr int kPartitionsPerGroup = 24;
constexpr int kEventsPerGroup = 200;

double millis(const QElapsedTimer& clock) {
    return static_cast<double>(clock.nsecsElapsed()) / 1e6;
}

double processorMillis() {
    return static_cast<double>(std::clock()) * 1000 / CLOCKS_PER_SEC;
}

// The longest and the mean of the frames between which `change` is called.
void measure(TimeView& view, const char* what, const std::function<void(int)>& change) {
    QImage picture(view.viewport()->size(), QImage::Format_ARGB32_Premultiplied);
    double longest = 0;
    double longestOfProcessor = 0;
    double sum = 0;
    for (int frame = 0; frame < kFrames; ++frame) {
        QElapsedTimer clock;
        clock.start();
        const double before = processorMillis();
        change(frame);
        QPainter painter(&picture);
        view.paintPicture(painter);
        painter.end();
        const double taken = millis(clock);
        longest = std::max(longest, taken);
        longestOfProcessor = std::max(longestOfProcessor, processorMillis() - before);
        sum += taken;
    }
    fmt::print("{:10} mean {:6.2f} ms   longest {:6.2f} ms   of the processor {:6.2f} ms\n", what, sum / kFrames,
               longest, longestOfProcessor);
}

void measureAllGroups() {
    OverviewView::Content content{.beginMs = kLifeBeginMs};
    GroupTimeline timeline("g");
    timeline.append(lifeOf(kMembersPerGroup, kPartitionsPerGroup, kEventsPerGroup));
    timeline.finish();
    for (int group = 0; group < kGroups; ++group) {
        OverviewView::Lane lane{.health = {}, .timeline = timeline.snapshot()};
        lane.health.listing.group = fmt::format("prod.eu.service-{}", group);
        content.lanes.push_back(std::move(lane));
    }
    fmt::print("{} groups of {} rebalances each\n", kGroups, timeline.rebalances().size());
    OverviewView view;
    view.setZone(QTimeZone::utc());
    view.resize(1400, 800);
    view.show();  // a hidden view has no size
    view.setContent(content, timeline.lastMs(), true);
    view.showAll();
    QScrollBar& bar = *view.verticalScrollBar();
    measure(view, "scrolled", [&](int frame) { bar.setValue(bar.maximum() * frame / kFrames); });
    measure(view, "zoomed", [&](int frame) { view.showSpan((timeline.lastMs() - kLifeBeginMs) / (1 + (frame % 50))); });
    view.showAll();
    measure(view, "updated", [&](int) { view.setContent(content, timeline.lastMs(), false); });
}

}  // namespace

int main(int argc, char** argv) {
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) {
        qputenv("QT_QPA_PLATFORM", "offscreen");
    }
    QApplication application(argc, argv);
    const int partitions = argc > 1 ? std::atoi(argv[1]) : 5000;
    const int events = argc > 2 ? std::atoi(argv[2]) : 10'000;
    const std::vector<GroupEvent> life = lifeOf(kMembers, std::max(partitions, kMembers), std::max(events, kMembers));
    GroupTimeline timeline("g");
    QElapsedTimer clock;
    clock.start();
    const double before = processorMillis();
    timeline.append(life);
    timeline.finish();
    fmt::print("{} events of {} partitions folded in {:.0f} ms, {:.0f} of the processor, {} rebalances\n", life.size(),
               partitions, millis(clock), processorMillis() - before, timeline.rebalances().size());
    TimelineView view;
    view.setZone(QTimeZone::utc());
    view.resize(1400, 800);
    view.show();  // a hidden view has no size
    view.setTimeline(timeline.snapshot(), false);
    clock.restart();
    const std::size_t steps = view.unread().unread().steps().size();
    fmt::print("partitions not read: {} steps measured in {:.0f} ms\n", steps, millis(clock));
    view.setEvents(concludeGroupEvents(*view.shown(), {}, {}));
    view.showAll();
    measure(view, "folded", [&](int) {});
    view.setPartitionsOpen(true);
    measure(view, "whole", [&](int) {});
    measure(view, "scrolled", [&](int frame) {
        QScrollBar* bar = view.verticalScrollBar();
        bar->setValue(bar->maximum() * frame / kFrames);
    });
    measure(view, "zoomed", [&](int frame) { view.showSpan((timeline.lastMs() - kLifeBeginMs) / (1 + frame % 50)); });
    measure(view, "stepped", [&](int) { view.goToRebalance(-1); });
    view.setColourByOwner(true);
    view.setPartitionsOpen(true);
    view.showAll();
    measure(view, "by owner", [&](int) {});
    measureAllGroups();
    return 0;
}
