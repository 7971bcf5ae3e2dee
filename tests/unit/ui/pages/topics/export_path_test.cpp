#include "ui/pages/topics/topic_exporter.h"

#include <QApplication>
#include <QFileDialog>
#include <QLineEdit>
#include <QTemporaryDir>
#include <QTimer>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(ExportPath, ANameWithoutASuffixGetsThatOfTheFormat) {
    const QTemporaryDir folder;
    QTimer::singleShot(0, qApp, [&folder] {
        auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
        ASSERT_NE(dialog, nullptr);
        dialog->findChild<QLineEdit*>()->setText(folder.filePath(QStringLiteral("report")));
        static_cast<QDialog*>(dialog)->accept();
    });
    EXPECT_EQ(askForExportPath(nullptr, TopicExportForm::Csv, QStringLiteral("orders")),
              folder.filePath(QStringLiteral("report.csv")));
}

}  // namespace
}  // namespace brokerscope
