#include "tests/support/open_source.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pictures/cut_texts.h"
#include "ui/shell/main_window.h"
#include "ui/style/application_style.h"

#include <QApplication>
#include <QScrollBar>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// The archive has the partition of __consumer_offsets that Kafka 4.4.0 wrote for this group in an hour of
// `scripts/kafka.sh workload --large`.
TEST(StoredHour, FitsASmallScreenWithDistinctRows) {
    applyStyle(*qApp, Theme::Light);
    MainWindow window(nullptr, WindowSettings{});
    window.resize(1366, 768);
    window.show();
    openSource(window, {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/large-group-hour.tar.zst")},
               Page::Groups);
    ASSERT_TRUE(QTest::qWaitFor([&window] { return !window.groupsLink().file()->isReading(); }, 120'000));
    GroupsPage& page = window.groups();
    page.chooseGroup(QStringLiteral("prod.eu-west.fulfilment.route-planner.v1"));
    TimelineView& view = page.timeline();
    view.goToRebalance(1);
    EXPECT_GE(view.shown()->lanes.members.size(), 112U);
    EXPECT_NE(view.folded(), nullptr);
    EXPECT_EQ(view.rows().partitions().size(), 96U);

    using enum GroupTables::Table;
    for (const auto table : {Details, Sequence, Members, Owners}) {
        page.tables().setTable(table);
        const auto problems = [&window] { return (cutTexts(window) + lookalikeRows(window)).join(u'\n'); };
        EXPECT_TRUE(QTest::qWaitFor([&] { return problems().isEmpty(); })) << problems().toStdString();
    }
    EXPECT_EQ(window.size(), QSize(1366, 768));
    EXPECT_EQ(view.verticalScrollBar()->maximum(), 0);
    EXPECT_GE(view.rows().height(2), 12) << "the folds keep their names";
}

}  // namespace
}  // namespace brokerscope
