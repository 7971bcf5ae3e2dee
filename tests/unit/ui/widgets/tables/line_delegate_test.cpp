#include "ui/widgets/tables/line_delegate.h"

#include "ui/style/application_style.h"

#include <QApplication>
#include <QHelpEvent>
#include <QStandardItemModel>
#include <QTableView>
#include <QToolTip>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(LineDelegates, PaintAndElideAsTheStyleDoes) {
    applyStyle(*qApp, Theme::Light);
    QStandardItemModel model;
    for (const char* text : {"Metadata", "IncludeClusterAuthorizedOperations"}) {
        auto* number = new QStandardItem(QStringLiteral("1,204"));
        number->setTextAlignment(Qt::AlignRight | Qt::AlignVCenter);
        model.appendRow({new QStandardItem(QString::fromLatin1(text)), number});
    }
    QTableView table;
    table.setWordWrap(false);
    table.setModel(&model);
    table.selectRow(0);
    const QImage byStyle = table.grab().toImage();
    LineDelegate delegate;
    table.setItemDelegate(&delegate);
    EXPECT_TRUE(table.grab().toImage() == byStyle);
}

TEST(LineDelegates, ShowAnElidedTextAsATooltip) {
    applyStyle(*qApp, Theme::Light);
    const QString name = QStringLiteral("IncludeClusterAuthorizedOperations");
    QStandardItemModel model;
    model.appendRow(new QStandardItem(name));
    QTableView table;
    table.setModel(&model);
    table.setItemDelegate(new LineDelegate(&table));
    table.show();
    const auto hover = [&table] {
        QHelpEvent event(QEvent::ToolTip, {5, 5}, table.viewport()->mapToGlobal(QPoint(5, 5)));
        QApplication::sendEvent(table.viewport(), &event);
        return QToolTip::text();
    };
    table.setColumnWidth(0, 600);
    EXPECT_NE(hover(), name);
    table.setColumnWidth(0, 60);
    EXPECT_EQ(hover(), name);
}

}  // namespace
}  // namespace brokerscope
