#include "ui/style/metrics.h"
#include "ui/widgets/tables/wrapping_delegate.h"

#include <QStringListModel>
#include <QTableView>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {

namespace {

TEST(WrappingDelegate, RowsFollowTheWidthOfTheirColumn) {
    QStringListModel model({QStringLiteral("partition partition")});
    QTableView table;
    table.setModel(&model);
    table.setShowGrid(false);
    table.setItemDelegate(new WrappingDelegate(table, *table.horizontalHeader()));
    table.show();
    const int width = table.fontMetrics().horizontalAdvance(model.stringList().front());
    table.setColumnWidth(0, width - 1);
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.rowHeight(0) >= rowHeight() + table.fontMetrics().ascent(); }));
    table.setColumnWidth(0, 2 * width);
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.rowHeight(0) < rowHeight() + table.fontMetrics().ascent(); }));
}

}  // namespace

}  // namespace brokerscope
