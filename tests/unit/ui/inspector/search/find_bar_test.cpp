#include "ui/inspector/search/find_bar.h"

#include "tests/unit/ui/models/blocked_pool.h"
#include "tests/unit/ui/models/fetched_records.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/bytes_pane.h"
#include "ui/inspector/inspector.h"
#include "ui/inspector/message_navigator.h"
#include "ui/inspector/records_pane.h"
#include "ui/models/message/open_document.h"
#include "ui/widgets/elided_label.h"

#include <QLineEdit>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using testing::BlockedPool;
using ::testing::StartsWith;

class FindBarTest : public ::testing::Test {
protected:
    FindBarTest() {
        inspector.resize(1100, 600);
        inspector.show();
        EXPECT_TRUE(QTest::qWaitForWindowExposed(&inspector));
        inspector.setDocument(testing::documentOf(testing::fetched("orders", testing::kC059_0)));
        EXPECT_TRUE(QTest::qWaitFor([&] { return inspector.document()->parts().size() > 1; }));
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
    }
    ~FindBarTest() override { QThreadPool::globalInstance()->waitForDone(); }

    void find(SearchMode mode, const char* text) {
        inspector.navigator().find(mode);
        line().setText(QString::fromLatin1(text));
        QTest::keyClick(&line(), Qt::Key_Return);
    }
    bool ends() {
        return QTest::qWaitFor([&] { return !bar().isSearching() && !inspector.bytesPane().isOpening(); });
    }
    FindBar& bar() { return *inspector.findChild<FindBar*>(); }
    QLineEdit& line() { return *bar().findChild<QLineEdit*>(); }
    void type(SearchMode mode, const char* text) {
        inspector.navigator().find(mode);
        QTest::keyClicks(&line(), QString::fromLatin1(text));
    }
    std::string afterReturn(Qt::KeyboardModifiers modifiers = {}) {
        QTest::keyClick(&line(), Qt::Key_Return, modifiers);
        EXPECT_TRUE(ends());
        return answer();
    }
    std::string note() { return bar().note().isVisible() ? bar().note().text().toStdString() : std::string(); }
    std::string answer() { return bar().answer().toStdString(); }
    std::string selectedPath() { return inspector.document()->nodeOf(inspector.link()->selection()).path(); }

    Inspector inspector{SchemaRegistry::embedded()};
};

TEST_F(FindBarTest, nothingIsSaidToBeMissingBeforeAllWasSearched) {
    BlockedPool pool;
    find(SearchMode::Text, "not in there");
    EXPECT_TRUE(bar().isSearching());
    EXPECT_TRUE(QTest::qWaitFor([&] { return !answer().empty(); }));
    EXPECT_THAT(answer(), StartsWith("searching…"));
    pool.release();
    ASSERT_TRUE(ends());
    EXPECT_THAT(answer(), ::testing::StartsWith("no matches"));
}

TEST_F(FindBarTest, EscapeCancelsASearch) {
    const QSignalSpy found(&bar(), &FindBar::found);
    BlockedPool pool;
    find(SearchMode::Text, "orders");
    QTest::keyClick(&line(), Qt::Key_Escape);
    EXPECT_FALSE(bar().isSearching());
    pool.release();
    QThreadPool::globalInstance()->waitForDone();
    QCoreApplication::processEvents();
    EXPECT_TRUE(found.isEmpty());
}

TEST_F(FindBarTest, whatANewTextMakesStaleIsDropped) {
    const QSignalSpy found(&bar(), &FindBar::found);
    BlockedPool pool;
    find(SearchMode::Text, "orders");
    QTest::keyClick(&line(), Qt::Key_A);
    pool.release();
    ASSERT_TRUE(ends());
    EXPECT_TRUE(found.isEmpty());
    EXPECT_THAT(answer(), ::testing::StartsWith("no matches"));
}

TEST_F(FindBarTest, TypingCountsAndReturnStepsThroughTheMatches) {
    inspector.setDocument(testing::documentOf(testing::fetched(
        "orders", testing::batchHex(0, 0, {"needle"}) + testing::batchHex(1, 7, {"need", "a needle and a needle"}))));
    type(SearchMode::Text, "need");
    ASSERT_TRUE(ends());
    EXPECT_EQ(answer(), "1 of 4 · orders-0, offset 0");
    QTest::keyClicks(&line(), QStringLiteral("le"));
    ASSERT_TRUE(ends());
    EXPECT_EQ(answer(), "1 of 3 · orders-0, offset 0") << "the hit stays while it matches";
    EXPECT_EQ(afterReturn(), "2 of 3 · orders-0, offset 8");
    EXPECT_EQ(afterReturn(), "3 of 3 · orders-0, offset 8");
    EXPECT_EQ(afterReturn(), "1 of 3 · orders-0, offset 0");
    EXPECT_EQ(afterReturn(Qt::ShiftModifier), "3 of 3 · orders-0, offset 8");
    inspector.goToPath(QStringLiteral("throttleTimeMs"));
    EXPECT_EQ(answer(), "3 matches");
}

TEST_F(FindBarTest, ACountThatStopsAtItsLimitHasAPlus) {
    inspector.setDocument(testing::documentOf(
        testing::fetched("t", testing::batchHex(1, 0, {std::string(SearchMatches::kMax + 1, 'z')}))));
    type(SearchMode::Text, "z");
    ASSERT_TRUE(ends());
    EXPECT_THAT(answer(), ::testing::MatchesRegex("1 of 10.*000\\+ .*"));
    EXPECT_THAT(afterReturn(Qt::ShiftModifier), ::testing::MatchesRegex("10.*000\\+ matches .*"));
    QTest::keyClick(&line(), Qt::Key_Home);
    QTest::keyClick(&line(), Qt::Key_Z);
    ASSERT_TRUE(ends());
    EXPECT_THAT(answer(), ::testing::MatchesRegex(".* of 10.*000 .*")) << "exactly as many as the limit";
}

TEST_F(FindBarTest, SecretsAreCountedOnlyWhileTheyAreShown) {
    for (const int codec : {0, 1}) {
        inspector.setDocument(
            testing::documentOf(testing::fetched(testing::kMetadataTopic, testing::credentialsBatch(codec))));
        type(SearchMode::Hex, "03 aa a");
        ASSERT_TRUE(ends());
        EXPECT_THAT(answer(), ::testing::StartsWith("no matches"));
        inspector.showSecrets(true);
        ASSERT_TRUE(ends());
        EXPECT_THAT(answer(), ::testing::MatchesRegex("[12] match.*"));
        inspector.showSecrets(false);
        ASSERT_TRUE(ends());
        EXPECT_THAT(answer(), ::testing::StartsWith("no matches"));
    }
}

TEST_F(FindBarTest, CostsNoRowOfBytes) {
    const HexView& hex = inspector.bytesPane().hexView();
    const QRect before = hex.geometry();
    type(SearchMode::Text, "orders");
    ASSERT_TRUE(ends());
    EXPECT_EQ(hex.geometry(), before);
}

TEST_F(FindBarTest, anotherMessageMakesASearchStale) {
    const QSignalSpy found(&bar(), &FindBar::found);
    BlockedPool pool;
    find(SearchMode::Text, "orders");
    inspector.setDocument(testing::documentOf(testing::fetched("orders", testing::kC028_0)));
    pool.release();
    QTest::qWait(20);
    EXPECT_TRUE(found.isEmpty());
}

TEST_F(FindBarTest, AHitInACompressedBatchNamesAndSelectsItsRecord) {
    inspector.setDocument(testing::documentOf(testing::fetched(
        "orders", testing::batchHex(1, 0, {"hay"}) + testing::batchHex(1, 7, {"hay", "a needle and a needle"}))));
    find(SearchMode::Text, "needle");
    ASSERT_TRUE(ends());
    EXPECT_EQ(answer(), "1 of 2 · orders-0, offset 8");
    EXPECT_EQ(selectedPath(), "records[1].value");
    const HexView& hex = inspector.bytesPane().hexView();
    EXPECT_EQ(asText(ByteView(*hex.bytes()).subspan(hex.selection().first(), hex.selection().length())), "needle");
    EXPECT_EQ(inspector.document()->buffers().size(), 2U) << "only the batch of the hit is opened";

    const std::uint64_t first = inspector.bytesPane().hexView().selection().first();
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ends());
    EXPECT_EQ(inspector.bytesPane().hexView().selection().first(), first + 13);

    inspector.setView(Inspector::View::Records);
    const QTableView& table = inspector.findChild<RecordsPane*>()->table();
    EXPECT_TRUE(QTest::qWaitFor([&] { return table.currentIndex().row() == 2; }));
    EXPECT_EQ(selectedPath(), "records[1].value");
}

TEST_F(FindBarTest, APartThatCouldNotBeSearchedIsReported) {
    const std::string batch = testing::batchHex(1, 0, {"hay"});
    inspector.setDocument(testing::documentOf(testing::fetched("orders", batch.substr(0, batch.size() - 4))));
    find(SearchMode::Text, "needle");
    ASSERT_TRUE(ends());
    EXPECT_THAT(answer(), ::testing::StartsWith("no matches"));
    EXPECT_EQ(note(), "1 part not searched (cut off or not decodable)");
    find(SearchMode::Text, "orders");
    ASSERT_TRUE(ends());
    EXPECT_EQ(note(), "1 part not searched (cut off or not decodable)") << "though it lies after the hit";
}

TEST_F(FindBarTest, theNextHitIsAfterTheLastThoughItLiesWithinAField) {
    // The topic's name is one field with more than one "r" in it: "orders".
    find(SearchMode::Text, "r");
    ASSERT_TRUE(ends());
    const std::uint64_t first = inspector.bytesPane().hexView().selection().first();
    QTest::keyClick(&line(), Qt::Key_Return);
    ASSERT_TRUE(ends());
    EXPECT_EQ(inspector.bytesPane().hexView().selection().first(), first + 3);
}

}  // namespace
}  // namespace brokerscope
