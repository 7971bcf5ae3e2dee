#include "ui/pictures/workload_scenes.h"

#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/parts/finding_links.h"
#include "ui/pictures/picture_tour.h"
#include "ui/shell/main_window.h"

#include <QDir>
#include <QTableView>

namespace brokerscope {
namespace {

void addStuckGroupScene(PictureTour& tour, MainWindow& window, const QString& scene, const QString& group) {
    tour.addStep([&window, group] { window.workspace().go({Page::Groups, {group}}); });
    tour.addWait(QStringLiteral("the record that blocks ") + group, [&page = window.groups(), group] {
        return page.group() == group && page.details().plainText().contains(u"Bad Gateway");
    });
    tour.addScene(scene, [] {});
}

void addLiveTimelineScene(PictureTour& tour, MainWindow& window) {
    GroupsPage& page = window.groups();
    tour.addStep([&page] { page.chooseGroup(QStringLiteral("analytics")); });
    tour.addWait(QStringLiteral("a warning about analytics"), [&page] {
        return page.details().finding().severity >= Severity::Warning && !page.details().finding().code.empty();
    });
    constexpr std::int64_t kSpanMs = 120'000;
    tour.addScene(QStringLiteral("groups-live"), [&page] { page.timeline().showSpan(kSpanMs); });
}

void addTopicScene(PictureTour& tour, MainWindow& window, const QString& scene, const KafkaObject& object) {
    tour.addStep([&window, object] {
        window.workspace().go({Page::Topics, object, -1, {{QStringLiteral("read"), true}}});
    });
    constexpr int kSelectedRow = 5;
    QTableView& rows = window.topics().rows().table();
    tour.addWait(scene, [&rows] { return rows.model()->rowCount() > kSelectedRow; });
    tour.addScene(scene, [&rows] { rows.selectRow(kSelectedRow); });
}

void addLargeScenes(PictureTour& tour, MainWindow& window) {
    GroupsPage& page = window.groups();
    const QString rebalancing = QStringLiteral("prod.eu-west.fulfilment.route-planner.v1");
    addStuckGroupScene(tour, window, QStringLiteral("large-stuck"),
                       QStringLiteral("prod.eu-west.fulfilment.label-printer.v1"));
    tour.addScene(QStringLiteral("large-lag"), [&page] { page.tables().setTable(GroupTables::Table::Lag); });
    tour.addScene(QStringLiteral("large-rebalancing"), [&page, rebalancing] {
        page.chooseGroup(rebalancing);
        page.tables().setTable(GroupTables::Table::Details);
        page.timeline().goToRebalance(-1);
    });
    tour.addScene(QStringLiteral("large-group-list"),
                  [&page] { page.chooseGroup(QStringLiteral("prod.eu-west.payroll.warehouse-export.v5")); });
    addTopicScene(tour, window, QStringLiteral("large-offsets"), {.group = rebalancing});
    addTopicScene(tour, window, QStringLiteral("large-topic"),
                  {.topic = QStringLiteral("prod.eu-west.clickstream.page-views.v001")});
}

}  // namespace

void addWorkloadScenes(PictureTour& tour, MainWindow& window, const QString& logDirectory) {
    addStuckGroupScene(tour, window, QStringLiteral("groups-stuck"), QStringLiteral("invoicing"));
    addLiveTimelineScene(tour, window);
    tour.addScene(QStringLiteral("cluster-problems"), [&window] { window.showPage(Page::Cluster); });
    tour.addStep([&window] { window.showPage(Page::Groups); });
    tour.addScene(QStringLiteral("groups-all"), [&window] { window.groups().chooseAllGroups(); });
    tour.addStep([&window] { window.groups().chooseGroup(QStringLiteral("invoicing")); });
    tour.addStep([&window] { Q_EMIT window.groups().details().links().clicked(FindingLinks::Link::Record); });
    tour.addScene(QStringLiteral("topics-blocking-record"), [] {});
    addTopicScene(tour, window, QStringLiteral("topics-group-offsets"), {.group = QStringLiteral("analytics")});
    if (QDir(logDirectory).exists(QStringLiteral("prod.eu-west.fulfilment.parcel-scan.v001-0"))) {
        addLargeScenes(tour, window);
    }
}

}  // namespace brokerscope
