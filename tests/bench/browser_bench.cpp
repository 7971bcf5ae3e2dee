// browser_bench BOOTSTRAP [TOPIC FILTER]: connects the window and reads the overview of __consumer_offsets, or searches
// a whole topic. It prints what bscope must find too: the records of each group, or the number of matches. After that
// number come the processor seconds of the search, and the peak memory in MiB. For scripts/bench.sh browser and search.
#include "ui/pages/topics/models/topic_sources.h"
#include "ui/pages/topics/overview/offsets_overview_panel.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/shell/main_window.h"

#include <QApplication>
#include <QPushButton>
#include <QTimer>

#include <ctime>
#include <iostream>
#include <sys/resource.h>

namespace brokerscope {
namespace {

constexpr int kCheckIntervalMs = 50;

void runUntil(const std::function<bool()>& condition) {
    QEventLoop loop;
    QTimer check;
    check.callOnTimeout([&] {
        if (condition()) {
            loop.quit();
        }
    });
    check.start(kCheckIntervalMs);
    loop.exec();
}

void readOverview(TopicsPage& page) {
    page.tabs().setCurrent(TopicTabs::Tab::Overview);
    OverviewTab& overview = page.tabs().overview();
    runUntil([&] { return !overview.offsets().bars().bars().empty(); });
    if (isKnownToBeLarge(*page.picker().chosen(), std::nullopt)) {
        overview.act();
    }
    runUntil([&] { return overview.survey() != nullptr; });
    for (const GroupOverview& group : overview.survey()->offsets.groups) {
        std::cout << group.id << ' ' << group.records << '\n';
    }
}

void searchTopic(TopicsPage& page, const QString& filter) {
    constexpr double kKibPerMib = 1024;
    const TopicRowsModel& rows = page.rows().model();
    const auto isIdle = [&] { return !page.isReading() && rows.waitingCount() == 0; };
    runUntil([&] { return rows.keptCount() > 0 && isIdle(); });
    const std::clock_t start = std::clock();
    page.rows().setFilterText(filter);
    runUntil(isIdle);
    // A group's partition is searched first.
    while (page.rows().filterBar().offer().isVisible()) {
        page.rows().filterBar().offer().click();
        runUntil(isIdle);
    }
    rusage usage{};
    getrusage(RUSAGE_SELF, &usage);
    std::cout << rows.matchCount() << ' ' << static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC << ' '
              << static_cast<double>(usage.ru_maxrss) / kKibPerMib << '\n';
}

}  // namespace
}  // namespace brokerscope

int main(int argc, char** argv) {
    using namespace brokerscope;
    qputenv("QT_QPA_PLATFORM", "offscreen");
    const QApplication application(argc, argv);
    const QStringList arguments = QApplication::arguments();
    Profile profile;
    profile.name = QStringLiteral("browser");
    profile.bootstrap = arguments.value(1);

    MainWindow window(nullptr, WindowSettings{});
    window.resize(1366, 768);
    window.show();
    window.connectAs(profile);
    window.showPage(Page::Topics);
    TopicsPage& page = window.topics();
    const QString topic = arguments.value(2, QStringLiteral("__consumer_offsets"));
    runUntil([&] { return page.links().chooseTopic(topic) && page.picker().chosen()->bytes >= 0; });
    if (arguments.size() > 2) {
        page.tabs().setCurrent(TopicTabs::Tab::Records);
        searchTopic(page, arguments.value(3));
    } else {
        readOverview(page);
    }
    return 0;
}
