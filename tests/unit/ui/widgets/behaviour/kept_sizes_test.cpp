#include "ui/widgets/behaviour/kept_sizes.h"

#include "ui/widgets/tables/plain_table.h"
#include "ui/widgets/tables/text_table.h"

#include <QHBoxLayout>
#include <QHeaderView>
#include <QSplitter>
#include <QStandardItemModel>
#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// A table beside something else, as a window of one run has it.
struct WindowOfARun {
    explicit WindowOfARun(const QHash<QString, QByteArray>& stored,
                          const QStringList& titles = {QStringLiteral("a"), QStringLiteral("b"), QStringLiteral("c")})
        : sizes(new KeptSizes(stored, window)) {
        model.setHorizontalHeaderLabels(titles);
        splitter->addWidget(table);
        splitter->addWidget(new QWidget);
        splitter->setSizes({500, 300});
        keepSizes(*splitter, "test/columns");
        (new QHBoxLayout(&window))->addWidget(splitter);
        window.resize(800, 300);
        window.show();
    }

    QStandardItemModel model;
    QWidget window;
    KeptSizes* sizes;
    QSplitter* splitter = new QSplitter(&window);
    QTableView* table = makePlainTable(model, "things", QStringLiteral("Things"), nullptr);
};

void dragSideways(QWidget& widget, QPoint from, int by) {
    const auto send = [&](QEvent::Type type, QPoint at, Qt::MouseButton button, Qt::MouseButtons held) {
        QMouseEvent event(type, at, widget.mapToGlobal(at), button, held, {});
        QCoreApplication::sendEvent(&widget, &event);
    };
    send(QEvent::MouseMove, from, Qt::NoButton, {});
    send(QEvent::MouseButtonPress, from, Qt::LeftButton, Qt::LeftButton);
    send(QEvent::MouseMove, from + QPoint(by, 0), Qt::NoButton, Qt::LeftButton);
    send(QEvent::MouseButtonRelease, from + QPoint(by, 0), Qt::LeftButton, {});
}

TEST(KeptSizes, WhatWasDraggedIsThereAgainInAnotherRun) {
    WindowOfARun today({});
    today.table->setColumnWidth(0, 100);
    today.table->setColumnWidth(1, 60);
    EXPECT_TRUE(today.sizes->all().isEmpty()) << "what the program sets is not kept";
    dragSideways(*today.table->horizontalHeader()->viewport(), {100, 5}, 40);
    dragSideways(*today.splitter->handle(1), {0, 5}, -70);
    ASSERT_EQ(today.table->columnWidth(0), 140);

    const WindowOfARun tomorrow(today.sizes->all(), {QStringLiteral("b"), QStringLiteral("a"), QStringLiteral("c")});
    EXPECT_EQ(tomorrow.table->columnWidth(1), 140) << "by its title";
    EXPECT_NE(tomorrow.table->columnWidth(0), 60);
    EXPECT_EQ(tomorrow.splitter->sizes(), today.splitter->sizes());
    EXPECT_NE(tomorrow.splitter->sizes(), WindowOfARun({}).splitter->sizes());
    tomorrow.table->setColumnWidth(1, 50);
    EXPECT_EQ(tomorrow.table->columnWidth(1), 140) << "the program does not take it back";
}

TEST(KeptSizes, AColumnKeepsItsWidthWhenItIsReworded) {
    QWidget window;
    new KeptSizes({{QStringLiteral("widths/things"), R"({"duration":133})"}}, window);
    auto* model =
        new TextTable({{"duration", QStringLiteral("Elapsed")}, {"note", QStringLiteral("Note")}}, 0, 0, &window);
    const QTableView* table = makePlainTable(*model, "things", QStringLiteral("Items"), &window);
    window.show();
    EXPECT_EQ(table->columnWidth(0), 133);
}

TEST(KeptSizes, WhatCannotBeReadIsPassedOver) {
    const WindowOfARun usual({});
    const WindowOfARun odd(
        {{QStringLiteral("test/columns"), "no state"}, {QStringLiteral("widths/things"), R"({"a":-5,"b":"wide"})"}});
    EXPECT_EQ(odd.splitter->sizes(), usual.splitter->sizes());
    EXPECT_EQ(odd.table->columnWidth(0), usual.table->columnWidth(0));
    EXPECT_EQ(odd.table->columnWidth(1), usual.table->columnWidth(1));
}

}  // namespace
}  // namespace brokerscope
