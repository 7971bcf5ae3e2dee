// remote_bench BOOTSTRAP GROUPS [--metered] [CONFIG]: connects the window, and prints the seconds until it has that
// many groups with their members and lag. Shortly before two minutes have passed, it prints how many groups have their
// past, how many are under Now, and the longest time between two readings of lag. It runs until it is ended.
#include "core/exchange/local_clock.h"
#include "core/investigation/group_assessment.h"
#include "ui/parts/investigation_feed.h"
#include "ui/shell/main_window.h"
#include "ui/workspace/workspace.h"

#include <QApplication>
#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>
#include <iostream>
#include <set>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::chrono::seconds kSummaryDelay{110};

void printSummary(const InvestigationSnapshot& snapshot) {
    const std::vector<GroupHealth> groups = assessGroups(snapshot, localTimeMs());
    std::set<std::int64_t> readingsMs;
    for (const GroupHealth& group : groups) {
        for (const GroupLag& lag : snapshot.lagOf(group.listing.group)) {
            if (!lag.isInferred) {
                readingsMs.insert(lag.timeMs);
            }
        }
    }
    std::int64_t longestMs = 0;
    std::int64_t previousMs = INT64_MAX;
    for (const std::int64_t timeMs : readingsMs) {
        longestMs = std::max(longestMs, timeMs - std::exchange(previousMs, timeMs));
    }
    std::cout << std::ranges::count(groups, false, &GroupHealth::lacksPast) << ' '
              << std::ranges::count_if(groups, &GroupHealth::hasProblem) << ' ' << static_cast<double>(longestMs) / 1000
              << '\n'
              << std::flush;
}

}  // namespace
}  // namespace brokerscope

int main(int argc, char** argv) {
    using namespace brokerscope;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    QStringList arguments = QApplication::arguments();
    Profile profile;
    profile.name = QStringLiteral("remote");
    profile.isMetered = arguments.removeOne(QStringLiteral("--metered"));
    profile.bootstrap = arguments.value(1);
    profile.config = arguments.value(3);

    MainWindow window(nullptr, WindowSettings{});
    window.resize(1366, 768);
    window.show();
    QElapsedTimer elapsed;
    elapsed.start();
    window.connectAs(profile);
    window.showPage(Page::Groups);

    QTimer check;
    check.callOnTimeout([&] {
        const auto groups = window.workspace().feed(SourceId::Live)->snapshot().groupsWithLag();
        const auto isComplete = [](const GroupListing& group) { return group.row.members > 0 && group.lag >= 0; };
        if (std::ranges::count_if(groups, isComplete) >= arguments.value(2).toInt()) {
            std::cout << static_cast<double>(elapsed.elapsed()) / 1000 << '\n' << std::flush;
            check.stop();
        }
    });
    check.start(50);
    QTimer::singleShot(kSummaryDelay, Qt::PreciseTimer, &window,
                       [&window] { printSummary(window.workspace().feed(SourceId::Live)->snapshot()); });
    return QApplication::exec();
}
