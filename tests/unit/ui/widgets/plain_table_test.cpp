#include "ui/widgets/plain_table.h"

#include <QStandardItemModel>
#include <QTest>

#include <gtest/gtest.h>
#include <memory>

namespace brokerscope {
namespace {

TEST(PlainTable, columnsGrowWithTheirTextsButForThoseOfTheUser) {
    QStandardItemModel model(1, 3);
    const std::unique_ptr<QTableView> table(makePlainTable(model, {}, nullptr));
    growColumns(*table);
    table->show();
    ASSERT_TRUE(QTest::qWaitFor([&] { return table->columnWidth(0) < 60; }));
    table->setColumnWidth(1, 77);
    const QString name = QStringLiteral("a member with a long name");
    model.setData(model.index(0, 0), name);
    model.setData(model.index(0, 1), name);
    EXPECT_TRUE(QTest::qWaitFor([&] { return table->columnWidth(0) > table->fontMetrics().horizontalAdvance(name); }));
    EXPECT_EQ(table->columnWidth(1), 77);
}

TEST(PlainTable, aHiddenOneDoesNotMeasureAllItsRows) {
    QStandardItemModel model(5'000, 2);
    const std::unique_ptr<QTableView> table(makePlainTable(model, {}, nullptr));
    growColumns(*table);
    const QString name = QStringLiteral("a member with a long name");
    model.setData(model.index(0, 0), name);
    model.setData(model.index(4'000, 0), name + name);
    const int width = table->fontMetrics().horizontalAdvance(name);
    ASSERT_TRUE(QTest::qWaitFor([&] { return table->columnWidth(0) > width; }));
    EXPECT_LT(table->columnWidth(0), width * 5 / 4);
}

}  // namespace

}  // namespace brokerscope
