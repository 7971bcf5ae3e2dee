#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "core/workbench/recordings/exchange_export.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/traffic/colour_rules_dialog.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/statistics_panel.h"
#include "ui/pages/traffic/traffic_delegate.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/parts/filter_field.h"
#include "ui/style/palette.h"
#include "ui/widgets/message_bar.h"

#include <QAbstractItemView>
#include <QCheckBox>
#include <QCompleter>
#include <QFile>
#include <QLineEdit>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QUndoStack>

namespace brokerscope {
namespace {

TEST_F(ConnectedWindow, AnErrorIsFoundPinnedAndCounted) {
    compose(api_key::kMetadata, 9);
    ASSERT_NE(sendAndWait(), nullptr);
    m_window.compose().tools().malform(FrameFault::UnknownVersion);
    m_window.compose().send();
    clickLast(m_window.compose(), QStringLiteral("Send Metadata"));
    TrafficPage& page = m_window.traffic();
    ASSERT_TRUE(waitUntil([&] { return page.model().nextProblem({}, false).isValid(); }));
    QTest::keyClick(&m_window, Qt::Key_F7);
    QTest::keyClick(&m_window, Qt::Key_P, Qt::ControlModifier);
    QTest::keyClick(&m_window, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(page.model().nextProblem({}, false).data(TrafficModel::PinnedRole).toBool());
    QTest::keyClick(&m_window, Qt::Key_Z, Qt::ControlModifier | Qt::ShiftModifier);
    page.setFilterText(QStringLiteral("api:Metadata version:9"));
    ASSERT_TRUE(waitUntil([&] { return page.model().rowCount() == 2; }));
    QTest::keyClick(&m_window, Qt::Key_I, Qt::ControlModifier);
    const QAbstractItemModel& sums = *page.tools().statistics().table().model();
    ASSERT_TRUE(waitUntil([&] { return sums.rowCount() == 2; }));
    EXPECT_EQ(sums.index(1, 0).data().toString(), QStringLiteral("Metadata"));
    EXPECT_EQ(sums.index(1, 1).data().toInt(), 2);
    EXPECT_EQ(sums.index(1, 2).data().toInt(), 1);
    const QTableView& table = page.tools().statistics().table();
    for (int column = 0; column < sums.columnCount(); ++column) {
        EXPECT_TRUE(waitUntil([&] {
            return table.columnWidth(column) >= table.sizeHintForIndex(sums.index(1, column)).width();
        })) << column;
    }
}

TEST_F(ConnectedWindow, ExportAndReplayWaitForTheTypedFilter) {
    for (const int version : {9, 10}) {
        compose(api_key::kMetadata, version);
        ASSERT_NE(sendAndWait(), nullptr);
    }
    TrafficPage& page = m_window.traffic();
    const QTemporaryDir folder;
    QFile file(folder.filePath(QStringLiteral("one.jsonl")));
    page.filter().setText(QStringLiteral("version:9"));
    page.exports().exportShown(ExchangeForm::JsonLines, file.fileName());
    ASSERT_TRUE(waitUntil([&] { return page.messages().kind() == StatusKind::Ok; }));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    EXPECT_EQ(file.readAll().count('\n'), 1);

    std::vector<std::shared_ptr<const Exchange>> replayed;
    QObject::connect(&page, &TrafficPage::replayWanted, &file, [&](const auto& exchanges) { replayed = exchanges; });
    page.setFilterText(QStringLiteral("version:11"));
    page.askForReplay();
    page.setFilterText(QStringLiteral("version:10"));
    EXPECT_EQ(page.messages().kind(), StatusKind::Warning);
    page.askForReplay();
    ASSERT_TRUE(waitUntil([&] { return replayed.size() == 1; }));
    EXPECT_EQ(replayed.front()->apiVersion, 10);
}

TEST_F(ConnectedWindow, ColoursAndColumnsOfTrafficAreChosenAndRemembered) {
    m_window.showPage(Page::Traffic);
    TrafficPage& page = m_window.traffic();
    page.background().trigger();
    ASSERT_TRUE(waitUntil([&] { return page.model().rowCount() >= 2; }));
    chooseEntry(page.tools(), "Colour rules…");
    auto* dialog = page.findChild<ColourRulesDialog*>();
    auto* line = dialog->findChild<QLineEdit*>();
    line->setText(QStringLiteral("apy:Metadata"));
    dialog->accept();
    ASSERT_TRUE(dialog->isVisible());
    line->setText(QStringLiteral("api:Metadata"));
    dialog->accept();
    page.table().clearSelection();
    const auto groundOf = [&table = page.table()](int row) {
        return table.viewport()->grab().toImage().pixel(table.columnWidth(0) - 2, table.rowViewportPosition(row) + 2);
    };
    EXPECT_EQ(groundOf(1), Palette::of(page.palette()).tintFill(1).rgb());
    EXPECT_NE(groundOf(0), groundOf(1));
    chooseEntry(page.tools(), "Latency");
    page.table().setColumnWidth(TrafficModel::ApiColumn, 77);
    page.table().setFocus();
    QTest::keyClick(&m_window, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_FALSE(page.table().isColumnHidden(TrafficModel::LatencyColumn));
    QTest::keyClick(&m_window, Qt::Key_Z, Qt::ControlModifier);
    EXPECT_TRUE(page.tools().delegate().rules().empty());
    page.tools().changes().setIndex(2);

    const MainWindow tomorrow(nullptr, m_window.settings());
    EXPECT_TRUE(tomorrow.traffic().table().isColumnHidden(TrafficModel::LatencyColumn));
    EXPECT_EQ(tomorrow.traffic().table().columnWidth(TrafficModel::ApiColumn), 77);
    EXPECT_EQ(tomorrow.traffic().tools().delegate().rules().size(), 1U);
}

TEST_F(ConnectedWindow, EscapeClosesTheOffersOfAFilterBeforeItClearsIt) {
    m_window.showPage(Page::Traffic);
    m_window.activateWindow();
    m_window.traffic().focusFilter();
    auto* filter = m_window.traffic().findChild<FilterField*>();
    ASSERT_TRUE(waitUntil([&] { return filter->hasFocus(); }));
    QTest::keyClick(filter, Qt::Key_E);
    QAbstractItemView* offers = filter->findChild<QCompleter*>()->popup();
    ASSERT_TRUE(offers->isVisible());
    QTest::keyClick(offers, Qt::Key_Escape);
    EXPECT_FALSE(offers->isVisible());
    EXPECT_EQ(filter->text(), QStringLiteral("e"));
    QTest::keyClick(filter, Qt::Key_Escape);
    EXPECT_TRUE(filter->text().isEmpty());
}

TEST_F(ConnectedWindow, AWrongFilterIsToldWithItsColumn) {
    m_window.traffic().setFilterText(QStringLiteral("api:Fetch latency>x"));
    EXPECT_EQ(m_window.traffic().findChild<FilterField*>()->problem().left(10).toStdString(), "column 19:");
}

}  // namespace

}  // namespace brokerscope
