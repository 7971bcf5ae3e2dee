#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/inspector/comparison_window.h"
#include "ui/inspector/element_table_pane.h"
#include "ui/models/message/comparison_model.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/answer_views.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/widgets/tables/text_table.h"

#include "ui/forms/draft_json_view.h"
#include "ui/forms/json_editor.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/widgets/search_field.h"
#include <QAbstractItemModelTester>
#include <QClipboard>
#include <QHeaderView>
#include <QTableView>
#include <QTest>

namespace brokerscope {
namespace {

class ViewsOfAnAnswer : public ConnectedWindow {
protected:
    Inspector& m_inspector = m_window.compose().response().inspector();
    AnswerViews& m_views = m_window.compose().response().views();
};

TEST_F(ViewsOfAnAnswer, AnArrayIsATableWhoseCellsAreFields) {
    QTableView& table = m_inspector.findChild<ElementTablePane*>()->table();
    QAbstractItemModel& model = *table.model();
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    compose(api_key::kApiVersions, 3);
    ASSERT_NE(sendAndWait(), nullptr);
    m_inspector.setView(m_views.tableView());
    ASSERT_TRUE(waitUntil([&] { return model.rowCount() > 0; }));
    EXPECT_EQ(model.headerData(2, Qt::Horizontal).toString(), QStringLiteral("MaxVersion"));
    EXPECT_TRUE(model.index(3, 0).data().toString().contains(u"Metadata"));
    table.setCurrentIndex(model.index(3, 2));
    EXPECT_EQ(selectedPath(m_inspector), QStringLiteral("apiKeys[3].maxVersion"));
    m_views.table().filter().setText(QStringLiteral("acls -describe"));
    table.sortByColumn(0, Qt::DescendingOrder);
    ASSERT_TRUE(waitUntil([&] { return !m_views.table().model().isBusy(); }));
    chooseEntry(m_views.table(), "Copy all rows as CSV");
    EXPECT_EQ(QGuiApplication::clipboard()->text().toStdString(),
              "ApiKey,MinVersion,MaxVersion\nDeleteAcls,1,3\nCreateAcls,1,3\n");
}

TEST_F(ViewsOfAnAnswer, ANarrowTableFoldsConstantColumnsAndCutsNoTitle) {
    compose(api_key::kListOffsets, 8);
    m_window.compose().request().setShowingJson(true);
    m_window.compose().request().json().editor().setPlainText(QStringLiteral(
        R"({"topics":[{"name":"no-such-topic-with-a-long-name","partitions":[{"partitionIndex":0},{"partitionIndex":1}]}]})"));
    m_window.resize(1366, 768);
    ASSERT_NE(sendAndWait(), nullptr);
    m_inspector.setView(m_views.tableView());
    const QTableView& table = m_views.table().table();
    const QHeaderView& header = *table.horizontalHeader();
    ASSERT_TRUE(waitUntil([&] { return table.model()->rowCount() == 2 && header.hiddenSectionCount() > 0; }));
    for (int column = 0; column < header.count(); ++column) {
        const QString title = table.model()->headerData(column, Qt::Horizontal).toString();
        if (header.isSectionHidden(column)) {
            EXPECT_EQ(table.model()->index(0, column).data(), table.model()->index(1, column).data());
        } else {
            EXPECT_TRUE(waitUntil([&] {
                return header.sectionSize(column) > header.fontMetrics().horizontalAdvance(title);
            })) << title.toStdString();
        }
    }
}

TEST_F(ViewsOfAnAnswer, ItIsComparedWithTheOneBeforeAndTimed) {
    for (const int version : {8, 9}) {
        compose(api_key::kMetadata, version);
        ASSERT_NE(sendAndWait(), nullptr);
    }
    m_inspector.setView(m_views.diffView());
    const auto* comparison = m_inspector.findChild<ComparisonView*>();
    ASSERT_TRUE(comparison != nullptr && waitUntil([&] { return !comparison->isComparing(); }));
    const ComparisonModel& model = comparison->model();
    EXPECT_TRUE(std::ranges::any_of(model.leaves(), [](const QModelIndex& row) {
        return row.siblingAtColumn(ComparisonModel::RightColumn).data() == QStringLiteral("compact string");
    }));
    ASSERT_TRUE(clickLast(m_inspector, QStringLiteral("Compare bytes")));
    EXPECT_TRUE(m_window.comparison().windowTitle().startsWith(u"Metadata v8"));

    compose(api_key::kApiVersions, 3);
    ASSERT_NE(sendAndWait(), nullptr);
    EXPECT_FALSE(comparison->isVisible()) << "an answer of another API";
    const TextTable& times = *m_views.findChild<TextTable*>();
    EXPECT_EQ(times.rowCount(), 3);
    EXPECT_EQ(times.index(0, 1).data().toString(), QStringLiteral("ApiVersions v3"));
}

TEST_F(ViewsOfAnAnswer, ARequestWithoutAnAnswerIsTimedToo) {
    compose(api_key::kMetadata, 12);
    chooseEntry(m_window.compose().tools(), "Truncate body");
    ASSERT_NE(sendAndWait("Send Metadata"), nullptr);
    ASSERT_EQ(m_inspector.document(), nullptr);
    m_inspector.setView(m_views.timingView());
    EXPECT_TRUE(std::ranges::any_of(m_inspector.findChildren<QTableView*>(), [](const QTableView* table) {
        const QAbstractItemModel* model = table->model();
        return table->isVisible() &&
               model->index(0, model->columnCount() - 1).data().toString() == u"CONNECTION_CLOSED";
    }));
    ASSERT_NE(sendAndWait("Send Metadata"), nullptr);
    EXPECT_EQ(m_inspector.view(), Inspector::View::TreeAndHex) << "the next failure is explained";
}

}  // namespace

}  // namespace brokerscope
