// tail_bench HOST:PORT: how long it takes from the request that makes a coordinator write a record to the painted lane
// on the Groups page, for scripts/bench.sh timeline. Groups are not described, so that the record alone tells.
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/groups/watched_cluster.h"
#include "core/workbench/workbench.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/style/application_style.h"
#include "ui/style/fonts.h"

#include <QApplication>
#include <QDeadlineTimer>
#include <QElapsedTimer>

#include <fmt/format.h>

using namespace brokerscope;

namespace {

constexpr int kWarmingJoins = 20;
constexpr int kMeasuredJoins = 100;

QFuture<Result<SendResult>> join(Workbench& workbench, const std::string& member) {
    SendRequest request;
    request.apiKey = api_key::kConsumerGroupHeartbeat;
    request.body = JsonBody{R"({"groupId":"tail","memberEpoch":0,"rebalanceTimeoutMs":60000,"topicPartitions":[],
                                "subscribedTopicNames":["tail"],"memberId":")" +
                            member + "\"}"};
    return workbench.send(std::move(request));
}

// The page's own timer ends each wait for events.
template <typename Condition>
bool runUntil(int mostMs, Condition condition) {
    for (const QDeadlineTimer deadline(mostMs); !condition() && !deadline.hasExpired();) {
        QApplication::processEvents(QEventLoop::WaitForMoreEvents);
    }
    return condition();
}

int measure(Workbench& workbench, GroupsPage& page) {
    std::vector<double> times;
    for (int number = -kWarmingJoins; number < kMeasuredJoins; ++number) {
        runUntil(100 + number * 37 % 100, [] { return false; });
        const std::string member = fmt::format("member{}", number);
        QElapsedTimer clock;
        clock.start();
        join(workbench, member);
        const bool isShown = runUntil(2000, [&] {
            const SharedTimeline timeline = page.timelines().timeline("tail");
            return timeline != nullptr && !timeline->lanes.members.empty() &&
                   timeline->lanes.members.back().memberId == member;
        });
        QApplication::sendPostedEvents(nullptr, QEvent::UpdateRequest);
        if (number >= 0 && (!isShown || page.group().isEmpty())) {
            fmt::print(stderr, "tail_bench: {} was not shown\n", member);
            return 1;
        }
        times.push_back(static_cast<double>(clock.nsecsElapsed()) / 1e6);
    }
    times.erase(times.begin(), times.begin() + kWarmingJoins);
    std::ranges::sort(times);
    fmt::print(
        "from a member's request over its record to the screen   median {:.1f} ms   95 % {:.1f} ms   worst {:.1f} ms\n",
        times[kMeasuredJoins / 2], times[kMeasuredJoins * 95 / 100], times.back());
    return 0;
}

}  // namespace

int main(int argc, char** argv) {
    const auto bootstrap = Endpoint::parse(argc == 2 ? argv[1] : "");
    if (!bootstrap) {
        fmt::print(stderr, "usage: tail_bench HOST:PORT\n");
        return 2;
    }
    qputenv("QT_QPA_PLATFORM", "offscreen");
    QApplication application(argc, argv);
    applyStyle(application, Theme::Light, kStandardFontSize);
    Workbench workbench;
    ClusterSettings settings;
    settings.bootstrap = {*bootstrap};
    workbench.connectToCluster(settings).waitForFinished();
    GroupWatchOptions options;
    options.poll.isDescribing = false;
    InvestigationFeed feed(
        testing::reading(), {},
        {.store = workbench.exchanges(),
         .cluster = std::make_shared<WatchedCluster>(workbench, SchemaRegistry::embedded(), options, Limits())});
    GroupsPage page(SchemaRegistry::embedded());
    page.resize(1280, 800);
    page.show();
    page.setFeed(&feed);
    page.chooseGroup(QStringLiteral("tail"));
    return measure(workbench, page);
}
