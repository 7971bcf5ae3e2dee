#include "ui/widgets/tables/column_fitter.h"

#include "ui/widgets/behaviour/kept_sizes.h"
#include "ui/widgets/tables/plain_table.h"

#include <QAbstractTableModel>
#include <QCoreApplication>
#include <QHeaderView>
#include <QStandardItemModel>

#include <gtest/gtest.h>

#include <set>

namespace brokerscope {
namespace {

const QString kLongGroup = QStringLiteral("prod.billing.invoice-exporter.v2");
const QString kFullTime = QStringLiteral("2027-01-04 04:39:40.719 UTC");
const QString kLongSentence = QStringLiteral("a sentence that goes on ").repeated(8);

class ColumnFitterTest : public ::testing::Test {
protected:
    enum Column : int { Group, Time, Info, Records };

    ColumnFitterTest() {
        model.setHorizontalHeaderLabels(
            {QStringLiteral("Group"), QStringLiteral("Time"), QStringLiteral("Info"), QStringLiteral("Records")});
        model.horizontalHeaderItem(Records)->setTextAlignment(Qt::AlignRight);
        table->resize(900, 300);
    }

    void addRow(const QString& group, const QString& info) {
        auto* records = new QStandardItem(QStringLiteral("1 642 310 records"));
        records->setTextAlignment(Qt::AlignRight);
        model.appendRow({new QStandardItem(group), new QStandardItem(kFullTime), new QStandardItem(info), records});
    }
    std::vector<int> fittedWidths() {
        window.show();
        fitter.fitIfDue();
        return {table->columnWidth(Group), table->columnWidth(Time), table->columnWidth(Info),
                table->columnWidth(Records)};
    }
    bool isCut(int column, int row = 0) {
        fittedWidths();
        return table->columnWidth(column) < table->sizeHintForIndex(model.index(row, column)).width();
    }

    QStandardItemModel model;
    QWidget window;
    QTableView* table = makePlainTable(model, "groups", QStringLiteral("Groups"), &window);
    ColumnFitter& fitter = growColumns(*table);
};

TEST_F(ColumnFitterTest, OnlyTheSentenceIsCutAndTheTableIsFilled) {
    addRow(kLongGroup, kLongSentence);
    EXPECT_FALSE(isCut(Group));
    EXPECT_FALSE(isCut(Time));
    EXPECT_TRUE(isCut(Info));
    EXPECT_FALSE(isCut(Records));
    EXPECT_EQ(table->horizontalHeader()->length(), table->viewport()->width());
    EXPECT_EQ(&growColumns(*table), &fitter);
}

TEST_F(ColumnFitterTest, AColumnThatWasHiddenBeforeTakesNoRoom) {
    addRow(kLongGroup, kLongSentence);
    QTableView* other = makePlainTable(model, "others", QStringLiteral("Others"), &window);
    other->resize(900, 300);
    other->hideColumn(Time);
    ColumnFitter& otherFitter = growColumns(*other);
    window.show();
    otherFitter.fitIfDue();
    EXPECT_EQ(other->horizontalHeader()->length(), other->viewport()->width());
}

TEST_F(ColumnFitterTest, ANarrowTableScrollsAndKeepsNamesTimesAndNumbers) {
    addRow(kLongGroup, kLongSentence);
    fittedWidths();
    table->resize(400, 300);
    EXPECT_FALSE(isCut(Group));
    EXPECT_FALSE(isCut(Time));
    EXPECT_FALSE(isCut(Records));
}

TEST_F(ColumnFitterTest, UnusedRoomGoesToTheLastTextOrTheChosenColumn) {
    addRow(QStringLiteral("a"), QStringLiteral("a"));
    EXPECT_GT(fittedWidths().at(Info), 300);
    fitter.setStretchedColumn(Group);
    fitter.restart();
    EXPECT_GT(fittedWidths().at(Group), 300);
}

TEST_F(ColumnFitterTest, ColumnsHoldStillWhileRowsComeAndGo) {
    addRow(kLongGroup, QStringLiteral("stable"));
    const std::vector<int> widths = fittedWidths();
    addRow(QStringLiteral("a"), QStringLiteral("a longer remark"));
    EXPECT_EQ(fittedWidths(), widths);
    model.setRowCount(0);
    EXPECT_EQ(fittedWidths(), widths);
    addRow(QStringLiteral("a"), QStringLiteral("a"));
    EXPECT_EQ(fittedWidths(), widths);
}

TEST_F(ColumnFitterTest, RoomHeldForEarlierRowsGoesToAColumnThatIsCut) {
    addRow(kLongGroup, QStringLiteral("stable"));
    fittedWidths();
    model.setRowCount(0);
    addRow(QStringLiteral("a"), kLongSentence);
    EXPECT_LT(fittedWidths().at(Group), 80);
}

TEST_F(ColumnFitterTest, ARowThatArrivesWidensItsColumnFromTheEventLoop) {
    fittedWidths();
    addRow(kLongGroup, {});
    QCoreApplication::sendPostedEvents();
    EXPECT_GT(table->columnWidth(Group), table->fontMetrics().horizontalAdvance(kLongGroup));
}

TEST_F(ColumnFitterTest, ADraggedWidthStays) {
    fittedWidths();
    table->setColumnWidth(Group, 77);
    addRow(kLongGroup, kLongSentence);
    table->hideColumn(Time);
    table->resize(1000, 300);
    table->showColumn(Time);
    EXPECT_EQ(fittedWidths().at(Group), 77);
    EXPECT_EQ(fitter.draggedWidths(), (std::map<int, int>{{Group, 77}}));
    fitter.setDraggedWidths({});
    EXPECT_FALSE(isCut(Group));
}

TEST_F(ColumnFitterTest, AStoredWidthAppliesAndTheOthersFillTheRest) {
    new KeptSizes({{QStringLiteral("widths/groups"), R"({"Group":133})"}}, window);
    addRow(kLongGroup, kLongSentence);
    EXPECT_EQ(fittedWidths().at(Group), 133);
    EXPECT_EQ(table->horizontalHeader()->length(), table->viewport()->width());
}

class MillionOffsets : public QAbstractTableModel {
public:
    int rowCount(const QModelIndex& /*parent*/) const override { return 1'000'000; }
    int columnCount(const QModelIndex& /*parent*/) const override { return 2; }
    QVariant data(const QModelIndex& index, int role) const override {
        readRows.insert(index.row());
        return role == Qt::DisplayRole ? QString::number(index.row() * 1000) : QVariant();
    }

    mutable std::set<int> readRows;
};

TEST(ColumnFitterCost, OnlyRowsNearTheViewOfAVisibleTableAreMeasured) {
    MillionOffsets model;
    QWidget window;
    QTableView* table = makePlainTable(model, nullptr, {}, &window);
    table->resize(600, 300);
    ColumnFitter& fitter = growColumns(*table);
    QCoreApplication::sendPostedEvents();
    EXPECT_TRUE(model.readRows.empty());
    window.show();
    table->scrollToBottom();
    fitter.fitIfDue();
    EXPECT_GE(table->columnWidth(0), table->sizeHintForIndex(model.index(999'999, 0)).width());
    EXPECT_LT(model.readRows.size(), 400U);
}

}  // namespace
}  // namespace brokerscope
