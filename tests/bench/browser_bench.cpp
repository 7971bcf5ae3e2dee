// browser_bench BOOTSTRAP [GROUP]: connects the window and reads the overview of __consumer_offsets, or searches it for
// a group. It prints what bscope must find too: the records of each group, or those of that one. For scripts/bench.sh
// browser.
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

#include <iostream>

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

void searchGroup(TopicsPage& page, const QString& group) {
    const TopicRowsModel& rows = page.rows().model();
    page.rows().setFilterText(QStringLiteral("group:") + group);
    runUntil([&] { return rows.coverage().group == group && !page.isReading(); });
    if (!rows.coverage().isWhole()) {
        page.rows().filterBar().offer().click();
    }
    runUntil([&] { return !page.isReading() && rows.waitingCount() == 0; });
    std::cout << rows.matchCount() << '\n';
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
    runUntil([&] {
        return page.links().chooseTopic(QStringLiteral("__consumer_offsets")) && page.picker().chosen()->bytes >= 0;
    });
    if (arguments.size() > 2) {
        searchGroup(page, arguments.value(2));
    } else {
        readOverview(page);
    }
    return 0;
}
