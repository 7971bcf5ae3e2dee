#include "ui/pages/files/files_page.h"

#include "tests/unit/core/capture/exchanges_in_file.h"
#include "tests/unit/core/workbench/topics/written_topic.h"
#include "tests/unit/ui/models/blocked_pool.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/record_table_model.h"
#include "ui/pages/files/batch_list_model.h"
#include "ui/pages/files/file_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/style/application_style.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"

#include <QApplication>
#include <QComboBox>
#include <QFile>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::HasSubstr;

class FilesPageTest : public ::testing::Test {
protected:
    FilesPageTest() {
        applyStyle(*qApp, Theme::Light);
        WrittenBatch batch;
        batch.records = {plainRecord("k", "v")};
        logs.write("orders-0", sealed(batch, 0));
        logs.write("orders-1", sealed(batch, 0));
        page.resize(1200, 700);
        page.show();
    }
    ~FilesPageTest() override { QThreadPool::globalInstance()->waitForDone(); }
    void openLogs() { page.open({QString::fromStdString(logs.path())}); }

    WrittenLogs logs{"files-page"};
    FilesPage page{testing::reading()};
};

TEST_F(FilesPageTest, ShowsThatAFolderIsBeingListed) {
    EXPECT_FALSE(page.listing().isVisible());
    {
        BlockedPool pool;
        openLogs();
        EXPECT_TRUE(page.listing().isVisible());
    }
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().fileCount() == 2; }));
    EXPECT_FALSE(page.listing().isVisible());
}

TEST_F(FilesPageTest, AListingCanBeCancelledAndTheNextOneIsWhole) {
    {
        BlockedPool pool;
        openLogs();
        page.listing().findChild<QPushButton*>()->click();
    }
    ASSERT_TRUE(QTest::qWaitFor([&] { return !page.isListing(); }));
    EXPECT_EQ(page.model().rowCount(), 0);
    EXPECT_THAT(page.messages().cause().toStdString(), HasSubstr("was cancelled after 0 files"));
    EXPECT_FALSE(page.listing().isVisible());
    openLogs();
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().fileCount() == 2; }));
}

// The list comes from headers alone; the checksums are verified once it is there.
TEST_F(FilesPageTest, C046_AWrongChecksumIsFoundAfterTheListIsThere) {
    WrittenBatch batch;
    batch.records = {plainRecord("k", "v")};
    ByteBuffer broken = sealed(batch, 2);
    broken.back() ^= 1;
    logs.write("broken-0", sealed(batch, 0));
    logs.write("broken-0", sealed(batch, 1));
    logs.write("broken-0", broken);
    logs.write("broken-0", sealed(batch, 3));
    page.open({QString::fromStdString(logs.path() + "/broken-0")});
    FileView& view = page.view();
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.status().contains(QStringLiteral("checksums verified")); }));
    ASSERT_EQ(view.batches().rowCount(), 4);
    EXPECT_EQ(view.batches().problems(), 1u);
    const QModelIndex remark = view.batches().index(2, BatchListModel::RemarkColumn);
    EXPECT_THAT(remark.data().toString().toStdString(), HasSubstr("computed"));
    EXPECT_TRUE(page.tree()
                    .currentIndex()
                    .siblingAtColumn(FileListModel::KindColumn)
                    .data(FileListModel::ProblemRole)
                    .toBool());
    EXPECT_EQ(view.problemCount().text(), u"1 problem");
    ASSERT_TRUE(view.problemCount().isVisible());
    view.problemCount().click();
    EXPECT_EQ(view.table().currentIndex().row(), 2);
    view.table().selectRow(0);
    view.stepToProblem(true);
    EXPECT_EQ(view.table().currentIndex().row(), 2) << "it wraps around";
    // What was mended meanwhile is no problem any more.
    std::filesystem::remove_all(logs.path() + "/broken-0");
    logs.write("broken-0", sealed(batch, 0));
    view.readAgain();
    ASSERT_TRUE(QTest::qWaitFor([&] {
        return view.batches().rowCount() == 1 && view.status().contains(QStringLiteral("checksums verified"));
    }));
    EXPECT_FALSE(view.problemCount().isVisible());
    EXPECT_FALSE(page.tree()
                     .currentIndex()
                     .siblingAtColumn(FileListModel::KindColumn)
                     .data(FileListModel::ProblemRole)
                     .toBool());
}

// A broker writes on; what was chosen stays. A file that is cut off and filled anew is read from its beginning.
TEST_F(FilesPageTest, AFileIsFollowedWhileItGrowsAndWhenItIsCutOff) {
    WrittenBatch batch;
    batch.records = {plainRecord("k", "v")};
    page.open({QString::fromStdString(logs.path() + "/orders-0")});
    FileView& view = page.view();
    const auto isVerified = [&] { return view.status().contains(QStringLiteral("checksums verified")); };
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 1 && isVerified(); }));
    view.table().setCurrentIndex(view.batches().index(0, 0));
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.inspector().tree() != nullptr; }));
    // Not yet whole: it stands at the end until the rest of it comes.
    const ByteBuffer second = sealed(batch, 1);
    ByteBuffer broken = sealed(batch, 2);
    broken.back() ^= 1;
    logs.write("orders-0", ByteBuffer(second.begin(), second.begin() + 40));
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 2 && view.batches().counts().isCutOff; }));
    logs.write("orders-0", ByteBuffer(second.begin() + 40, second.end()));
    logs.write("orders-0", broken);
    ASSERT_TRUE(QTest::qWaitFor(
        [&] { return view.batches().rowCount() == 3 && isVerified() && view.batches().problems() == 1; }));
    EXPECT_TRUE(view.batches().index(2, 0).data(BatchListModel::ProblemRole).toBool());
    EXPECT_EQ(view.table().currentIndex().row(), 0);
    EXPECT_NE(view.inspector().tree(), nullptr);
    std::filesystem::remove_all(logs.path() + "/orders-0");
    logs.write("orders-0", sealed(batch, 700));
    ASSERT_TRUE(QTest::qWaitFor([&] {
        return view.batches().rowCount() == 1 && view.batches().batch(view.batches().index(0, 0))->baseOffset == 700;
    }));
    EXPECT_EQ(view.inspector().tree(), nullptr) << "that batch is gone";
    EXPECT_THAT(view.status().toStdString(), HasSubstr("rewritten"));
}

// What stands above the bytes is always about them.
TEST_F(FilesPageTest, TheNextFileAndPastedBytesHaveNoTitleOfABatch) {
    openLogs();
    FileView& view = page.view();
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 1 && page.model().fileCount() == 2; }));
    const auto chooseBatch = [&] {
        view.table().setCurrentIndex({});
        view.table().setCurrentIndex(view.batches().index(0, 0));
        return QTest::qWaitFor([&] { return !view.inspector().titleBar().heading().isEmpty(); });
    };
    ASSERT_TRUE(chooseBatch());
    QSignalSpy hovered(&page, &FilesPage::pathHovered);
    const QAbstractItemModel& rows = *page.tree().model();
    page.tree().setCurrentIndex(rows.index(0, 0, rows.index(1, 0, rows.index(0, 0))));
    EXPECT_EQ(view.inspector().titleBar().heading(), QString());
    EXPECT_EQ(view.inspector().titleBar().facts(), QString());
    ASSERT_FALSE(hovered.isEmpty());
    EXPECT_EQ(hovered.back().front().toString(), QString());
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 1; }));
    ASSERT_TRUE(chooseBatch());
    page.openText(QStringLiteral("0000000d00120002000000010003753033"));
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return page.candidates().currentText().contains(QStringLiteral("ApiVersions")); }));
    EXPECT_EQ(view.inspector().titleBar().heading(), QString());
    page.openText(QStringLiteral("00zz"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !page.messages().cause().isEmpty(); }));
    EXPECT_EQ(view.inspector().tree(), nullptr) << "bytes that were pasted before";
}

TEST_F(FilesPageTest, ChoosingAnotherCandidateSwitchesTheReading) {
    page.openText(
        QStringLiteral("0000000e0012000000000001000464656d6f00000020000c000100000004000464656d6f000762696c6c696e67"
                       "0000000500036d2d31"));
    const auto shownName = [&] {
        const auto tree = page.view().inspector().tree();
        return tree != nullptr ? tree->layouts.back()->spec->name : std::string();
    };
    ASSERT_TRUE(QTest::qWaitFor([&] { return shownName() == "ApiVersionsRequest"; }));
    EXPECT_EQ(page.candidates().itemText(1), QStringLiteral("HeartbeatRequest v1, at byte 18"));
    QTest::keyClick(&page.candidates(), Qt::Key_Down);
    EXPECT_TRUE(QTest::qWaitFor([&] { return shownName() == "HeartbeatRequest"; }));
}

TEST_F(FilesPageTest, FilesStandInTheOrderInWhichTheyWereNamed) {
    const QString folder = QString::fromStdString(logs.path());
    const QString segment = QStringLiteral("/00000000000000000000.log");
    page.open({folder + QStringLiteral("/orders-1") + segment, folder + QStringLiteral("/nothing"),
               folder + QStringLiteral("/orders-0") + segment});
    ASSERT_TRUE(QTest::qWaitFor([&] { return !page.isListing(); }));
    ASSERT_EQ(page.model().fileCount(), 2U);
    const auto folderOf = [&](int row) {
        return page.model().index(row, 0, page.model().index(0, 0)).data().toString();
    };
    EXPECT_EQ(folderOf(0), QStringLiteral("orders-1"));
    EXPECT_EQ(folderOf(1), QStringLiteral("orders-0"));
    EXPECT_EQ(page.shownName(), QStringLiteral("orders-1") + segment) << "the first one is shown";
    EXPECT_TRUE(page.messages().cause().contains(u"/nothing"));
}

TEST_F(FilesPageTest, TheBatchesOfOneFileHaveAllTheRoomUntilOneIsSelected) {
    ASSERT_TRUE(QTest::qWaitForWindowActive(&page));  // a list that gets the focus later selects its first row
    page.open({QString::fromStdString(logs.path("orders-0"))});
    FileView& view = page.view();
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 1; }));
    EXPECT_FALSE(page.tree().isVisible());
    EXPECT_FALSE(view.inspector().isVisible());
    view.table().setCurrentIndex(view.batches().index(0, 0));
    EXPECT_TRUE(view.inspector().isVisible());
    page.open({QString::fromStdString(logs.path("orders-1"))});
    EXPECT_TRUE(QTest::qWaitFor([&] { return page.tree().isVisible(); }));
}

// The folder says whose records they are, as bscope has it.
TEST_F(FilesPageTest, RecordsOfInternalTopicsAreDecodedByTheirFolder) {
    WrittenBatch batch;
    batch.records = {commitRecord("payments", "orders", 3, 42), {offsetKey("payments", "orders", 4), std::nullopt}};
    logs.write("__consumer_offsets-36", sealed(batch, 0));
    page.open({QString::fromStdString(logs.path() + "/__consumer_offsets-36")});
    FileView& view = page.view();
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.batches().rowCount() == 1; }));
    view.table().setCurrentIndex(view.batches().index(0, 0));
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.inspector().tree() != nullptr; }));
    view.inspector().setView(Inspector::View::Records);
    RecordsPane& records = view.inspector().recordsPane();
    ASSERT_TRUE(QTest::qWaitFor([&] { return records.model().rowCount() == 2; }));
    const auto cell = [&](int row, int column) {
        return records.model().index(row, column).data().toString().toStdString();
    };
    EXPECT_THAT(cell(0, RecordTableModel::KeyColumn), HasSubstr("OffsetCommit: "));
    EXPECT_THAT(cell(0, RecordTableModel::KeyColumn), HasSubstr("payments"));
    EXPECT_THAT(cell(0, RecordTableModel::ValueColumn), HasSubstr("offset 42"));
    EXPECT_EQ(cell(1, RecordTableModel::ValueColumn), "null (tombstone)");
    records.table().setCurrentIndex(records.model().index(0, 0));
    const auto inFull = [&] { return page.view().inspector().bytesPane().strip().recordText().toPlainText(); };
    ASSERT_TRUE(QTest::qWaitFor([&] { return !inFull().isEmpty(); }));
    EXPECT_TRUE(inFull().startsWith(QStringLiteral("OffsetCommit (record type 1)"))) << inFull().toStdString();
}

QString captureData(const char* name) {
    return QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/faults/data/") + QLatin1String(name);
}

TEST_F(FilesPageTest, AnArchiveIsListedAndItsSegmentShown) {
    page.open({QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/unit/ui/pages/files/logdir.tar.gz")});
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.view().batches().rowCount() > 0; }));
    EXPECT_EQ(page.shownName(), QStringLiteral("__consumer_offsets-7/00000000000000000000.log"));
}

TEST_F(FilesPageTest, APastedConversationIsACapture) {
    QFile text(captureData("captures/tcpdump-X-conversation.txt"));
    ASSERT_TRUE(text.open(QIODevice::ReadOnly));
    QSignalSpy wanted(&page, &FilesPage::filePasted);
    page.openText(QString::fromUtf8(text.readAll()));
    ASSERT_TRUE(QTest::qWaitFor([&] { return wanted.count() > 0; }));
    EXPECT_EQ(testing::exchangesInFile(wanted.first().first().toStringList().first().toStdString()).size(), 4U);
}

TEST_F(FilesPageTest, AFileOfHexIsIdentifiedLikePastedText) {
    page.open({captureData("pasted/spaced-hex.txt")});
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.candidates().isVisible(); }));
    EXPECT_THAT(page.candidates().currentText().toStdString(), HasSubstr("HeartbeatRequest v1"));
}

TEST_F(FilesPageTest, VerifyingChecksumsCanBeCancelled) {
    openLogs();
    FileView& view = page.view();
    QSignalSpy ended(&view, &FileView::checkingEnded);
    QObject::connect(&view, &FileView::readingEnded, &view, [&view] {
        if (view.batches().rowCount() > 0) {
            view.cancel();
        }
    });
    ASSERT_TRUE(QTest::qWaitFor([&] { return ended.count() > 0; }));
    EXPECT_EQ(view.batches().rowCount(), 1) << "the list stays";
}

}  // namespace
}  // namespace brokerscope
