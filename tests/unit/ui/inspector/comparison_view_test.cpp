#include "ui/inspector/comparison_view.h"

#include "tests/support/compared_messages.h"
#include "tests/support/decoding.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/hexview/hex_view.h"
#include "ui/inspector/change_marks.h"
#include "ui/inspector/compared_bytes.h"
#include "ui/models/message/comparison_model.h"
#include "ui/widgets/title_bar.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTest>
#include <QTreeView>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// Throttle time, error code.
std::shared_ptr<const ValueTree> heartbeatResponse(const char* hex) {
    return testing::decodeBody("HeartbeatResponse", 1, hex);
}

TEST(ChangeMarks, IncludeExpectedDifferencesAndAreJoined) {
    EXPECT_THAT(changedBytes(heartbeatResponse("00000005001b"), heartbeatResponse("000000060000")),
                ::testing::ElementsAre(ByteSpan{BufferId::Main, 0, 6}));
}

class ComparisonViewTest : public ::testing::Test {
protected:
    ComparisonViewTest() {
        view.resize(1000, 600);
        view.show();
    }

    void compare(const std::shared_ptr<const ValueTree>& left, const std::shared_ptr<const ValueTree>& right) {
        view.compare({.title = QStringLiteral("old"), .document = testing::documentOf(left)},
                     {.title = QStringLiteral("new"), .document = testing::documentOf(right)});
        wait();
    }
    void wait() {
        EXPECT_TRUE(QTest::qWaitFor([this] { return !view.isComparing(); }));
    }

    ComparisonView view;
};

TEST_F(ComparisonViewTest, MarksTheFirstRealDifferenceAndAByteSelectsItsRow) {
    compare(heartbeatResponse("00000005001b"), heartbeatResponse("000000060000"));
    EXPECT_EQ(view.bar().heading(), QStringLiteral("1 difference"));
    EXPECT_EQ(view.left().marked(), (ByteSpan{BufferId::Main, 4, 2}));
    const HexView& hex = view.left().hexView();
    QTest::mouseClick(hex.viewport(), Qt::LeftButton, {}, hex.byteRect(1).center());
    EXPECT_EQ(view.tree().currentIndex().data(), QStringLiteral("ThrottleTimeMs"));
    EXPECT_EQ(view.right().marked(), (ByteSpan{BufferId::Main, 0, 4}));
}

TEST_F(ComparisonViewTest, ARecordIsMarkedInItsDecompressedBytes) {
    compare(testing::produceOfBatch(9, 1, testing::batchFromJson(testing::kPlainBatch)),
            testing::produceOfBatch(9, 1, testing::batchFromJson(testing::kOtherValueBatch)));
    view.step(true);
    const ByteSpan marked = view.right().marked();
    EXPECT_EQ(asText(ByteView(*view.right().hexView().bytes()).subspan(marked.offset, marked.length)), "\x06two");
    view.step(false);
    EXPECT_EQ(view.tree().currentIndex().data(), QStringLiteral("Compression")) << "around the end";
}

TEST_F(ComparisonViewTest, EqualFieldsAreShownOnRequest) {
    compare(heartbeatResponse("00000005001b"), heartbeatResponse("00000005001b"));
    EXPECT_EQ(view.bar().heading(), QStringLiteral("No differences"));
    EXPECT_EQ(view.model().rowCount(), 0);
    view.bar().findChild<QPushButton*>()->click();
    wait();
    EXPECT_EQ(view.model().rowCount(), 2);
}

TEST_F(ComparisonViewTest, BothValuesFitANarrowView) {
    view.hideBytes(new QWidget);
    view.resize(300, 600);
    compare(heartbeatResponse("00000005001b"), heartbeatResponse("000000050010"));
    EXPECT_LE(view.tree().header()->length(), view.tree().viewport()->width());
}

}  // namespace
}  // namespace brokerscope
