// One hostile string as every name that a peer chooses, through the window's views and exports.
#include "core/base/files/output_file.h"
#include "tests/support/open_source.h"
#include "tests/unit/core/workbench/topics/written_topic.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/topics/models/topic_rows_model.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/segmented_control.h"

#include <QAbstractItemView>
#include <QApplication>
#include <QFile>
#include <QHelpEvent>
#include <QLabel>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QTextEdit>
#include <QTreeView>
#include <QXmlStreamReader>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

constexpr int kHostileWaitMs = 60'000;
const std::string kHostile = "=1+1<img src='x'><b>evil</b></title>&\x1b[31m";

class HostileText : public ::testing::Test {
protected:
    void SetUp() override {
        testing::FieldBytes member;
        member.classicString(kHostile).classicString(kHostile).classicString(kHostile).int32(10'000).int32(0).int32(0);
        testing::FieldBytes value;
        value.int16(0).classicString("consumer").int32(1).classicString(kHostile).classicString(kHostile).int32(1);
        ByteBuffer group = value.take();
        std::ranges::copy(member.take(), std::back_inserter(group));
        testing::WrittenBatch batch;
        batch.records = {{testing::FieldBytes().int16(2).classicString(kHostile).take(), group},
                         testing::commitRecord(kHostile, kHostile, 0, 5)};
        ASSERT_TRUE(QDir().mkpath(m_partition));
        ASSERT_TRUE(saveFile(m_partition.toStdString() + "/00000000000000000000.log", testing::sealed(batch, 0)));
        m_window.show();
    }

    // Shows the tooltip of every cell. Gives the number of cells that have the string.
    int hoverAll() {
        int found = 0;
        for (QAbstractItemView* view : m_window.findChildren<QAbstractItemView*>()) {
            found += view->isVisible() && view->model() != nullptr ? hoverBelow(*view, {}) : 0;
        }
        return found;
    }
    int hoverBelow(QAbstractItemView& view, const QModelIndex& parent) {
        int found = 0;
        for (int row = 0; row < view.model()->rowCount(parent); ++row) {
            const QModelIndex first = view.model()->index(row, 0, parent);
            view.scrollTo(first);
            for (QModelIndex cell = first; cell.isValid(); cell = cell.siblingAtColumn(cell.column() + 1)) {
                const QPoint at = view.visualRect(cell).center();
                QHelpEvent hover(QEvent::ToolTip, at, view.viewport()->mapToGlobal(at));
                QApplication::sendEvent(view.viewport(), &hover);
                found += cell.data().toString().contains(u"<img") ? 1 : 0;
                expectNoMarkup();
            }
            found += qobject_cast<QTreeView*>(&view) != nullptr ? hoverBelow(view, first) : 0;
        }
        return found;
    }
    void expectNoMarkup() {
        for (const QWidget* widget : QApplication::allWidgets()) {
            const auto* label = qobject_cast<const QLabel*>(widget);
            if (label != nullptr && label->isVisible() && label->text().contains(u"<img")) {
                m_sawTooltip = m_sawTooltip || label->windowType() == Qt::ToolTip;
                EXPECT_EQ(label->textFormat(), Qt::PlainText) << label->text().toStdString();
            } else if (const auto* browser = qobject_cast<const QTextEdit*>(widget)) {
                EXPECT_FALSE(browser->toHtml().contains(u"<img"));
            }
        }
    }
    static QByteArray contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

    bool m_sawTooltip = false;  // with markup in it
    QTemporaryDir m_folder;
    QString m_partition = m_folder.filePath(QStringLiteral("__consumer_offsets-0"));
    MainWindow m_window{nullptr, WindowSettings{}};
};

TEST_F(HostileText, Traffic) {
    m_window.openFiles({QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/faults/data/markup-in-client-id.pcap")});
    TrafficPage& page = m_window.traffic();
    ASSERT_TRUE(QTest::qWaitFor([&page] { return page.model().rowCount() == 3; }, kHostileWaitMs));
    page.table().selectRow(0);
    for (SegmentedControl* control : page.findChildren<SegmentedControl*>()) {
        control->setCurrentIndex(0);  // the request, as a tree
    }
    EXPECT_TRUE(QTest::qWaitFor([this] { return hoverAll() > 0 && m_sawTooltip; }, kHostileWaitMs));
}

TEST_F(HostileText, GroupsAndSvg) {
    m_window.showPage(Page::Groups);
    openSource(m_window, {m_partition}, Page::Groups);
    m_window.groups().chooseGroup(QString::fromStdString(kHostile));
    ASSERT_TRUE(QTest::qWaitFor([this] { return !m_window.groupsLink().file()->isReading(); }, kHostileWaitMs));
    m_window.groups().tables().setTable(GroupTables::Table::Members);
    EXPECT_GT(hoverAll(), 1);
    const QString path = m_folder.filePath(QStringLiteral("group.svg"));
    ASSERT_TRUE(m_window.groups().saveAs(TimelineBar::Export::Svg, path));
    QXmlStreamReader svg(contentOf(path));
    QString title;
    while (!svg.atEnd()) {
        if (svg.readNext() == QXmlStreamReader::StartElement) {
            EXPECT_NE(svg.name().toString(), QStringLiteral("img"));
            title = svg.name() == u"title" ? svg.readElementText() : title;
        }
    }
    EXPECT_FALSE(svg.hasError()) << svg.errorString().toStdString();
    EXPECT_EQ(title.toStdString(), "=1+1<img src='x'><b>evil</b></title>&\\x1b[31m");
}

TEST_F(HostileText, TopicsAndCsv) {
    openSource(m_window, {m_partition}, Page::Topics);
    m_window.topics().links().showRecordsOf(QString::fromStdString(kHostile));
    ASSERT_TRUE(QTest::qWaitFor([this] { return m_window.topics().rows().model().rowCount() == 2; }, kHostileWaitMs));
    m_window.topics().rows().table().selectRow(0);
    EXPECT_GT(hoverAll(), 0);
    const QString path = m_folder.filePath(QStringLiteral("rows.csv"));
    QSignalSpy saved(&m_window.topics(), &TopicsPage::saved);
    m_window.topics().saveAs(TopicExportForm::Csv, path);
    ASSERT_TRUE(saved.wait(kHostileWaitMs));
    const QByteArray csv = contentOf(path);
    EXPECT_THAT(csv.toStdString(), ::testing::HasSubstr(",'=1+1<img"));
    EXPECT_FALSE(csv.contains(",=") || csv.contains(",\"=") || csv.contains('\x1b'));
}

TEST_F(HostileText, Files) {
    m_window.openFiles({m_partition + QStringLiteral("/00000000000000000000.log")});
    const FileView& view = m_window.files().view();
    ASSERT_TRUE(QTest::qWaitFor([&view] { return view.table().model()->rowCount() == 1; }, kHostileWaitMs));
    view.table().selectRow(0);
    const auto isShown = [this] {
        for (QTreeView* tree : m_window.files().findChildren<QTreeView*>()) {
            tree->expandAll();
        }
        return hoverAll() > 0;
    };
    EXPECT_TRUE(QTest::qWaitFor(isShown, kHostileWaitMs));
}

}  // namespace
}  // namespace brokerscope
