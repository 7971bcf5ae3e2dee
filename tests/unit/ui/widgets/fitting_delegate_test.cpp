#include "ui/widgets/fitting_delegate.h"

#include "ui/style/application_style.h"

#include <QApplication>
#include <QStandardItemModel>
#include <QTableView>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class FittingNothing : public FittingDelegate {
protected:
    bool isFitted(const QModelIndex& /*index*/) const override { return false; }
};

TEST(FittingDelegates, PaintWhatIsNotFittedAsTheStyleDoes) {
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
    FittingNothing delegate;
    table.setItemDelegate(&delegate);
    EXPECT_TRUE(table.grab().toImage() == byStyle);
}

}  // namespace
}  // namespace brokerscope
