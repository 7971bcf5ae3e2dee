#include "ui/pictures/cut_texts.h"

#include <QHeaderView>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>
#include <QTableWidget>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(LookalikeRows, AreThoseThatDifferOnlyWhereTheyAreCut) {
    QWidget window;
    auto* table = new QTableWidget(0, 1, &window);
    table->setFocusPolicy(Qt::NoFocus);
    table->setWordWrap(false);
    for (const char* name : {"prod.eu-west.billing.v2", "prod.eu-west.billing.v1", "a", "a"}) {
        table->insertRow(0);
        table->setItem(0, 0, new QTableWidgetItem(QLatin1String(name)));
    }
    table->resize(400, 250);
    table->setColumnWidth(0, 300);
    window.show();
    EXPECT_TRUE(lookalikeRows(window).isEmpty());
    table->setColumnWidth(0, 90);
    EXPECT_EQ(lookalikeRows(window).join(u'|').toStdString(),
              "prod.eu-west.billing.v2 looks like prod.eu-west.billing.v1");
}

TEST(CutTexts, IncludeACutCellOnlyBesideUnusedRoom) {
    QWidget window;
    auto* table = new QTableWidget(1, 2, &window);
    table->setWordWrap(false);
    table->verticalHeader()->hide();
    table->horizontalHeader()->setStretchLastSection(true);
    table->setItem(0, 0, new QTableWidgetItem(QStringLiteral("1799037012345")));
    table->setItem(0, 1, new QTableWidgetItem(QStringLiteral("a remark")));
    table->resize(400, 250);
    table->setColumnWidth(0, 60);
    window.show();
    EXPECT_EQ(cutTexts(window).join(u'|').toStdString(), "1799037012345");
    table->item(0, 1)->setText(QStringLiteral("a remark ").repeated(20));
    EXPECT_TRUE(cutTexts(window).isEmpty());
}

TEST(CutTexts, AreThoseWithoutRoomOrBeyondTheirParent) {
    QWidget window;
    window.resize(600, 400);
    auto* field = new QLineEdit(&window);
    field->setPlaceholderText(QStringLiteral("a hint in a field"));
    auto* table = new QTableWidget(0, 1, &window);
    table->setHorizontalHeaderLabels({QStringLiteral("a title of a column")});
    table->setColumnWidth(0, 300);
    auto* label = new QLabel(QStringLiteral("a label"), &window);
    const QList<QWidget*> parts{label, new QPushButton(QStringLiteral("a button"), &window), field};
    for (QWidget* part : parts) {
        part->resize(300, 30);
    }
    window.show();
    EXPECT_TRUE(cutTexts(window).isEmpty());
    label->move(500, 0);
    EXPECT_EQ(cutTexts(window), QStringList{label->text()});
    label->move(0, 0);
    for (QWidget* part : parts) {
        part->resize(20, 30);
    }
    table->setColumnWidth(0, 40);
    EXPECT_EQ(cutTexts(window).join(u'|').toStdString(), "a label|a button|a hint in a field|a title of a column");
}

}  // namespace
}  // namespace brokerscope
