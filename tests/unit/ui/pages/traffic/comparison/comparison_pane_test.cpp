#include "ui/pages/traffic/comparison/comparison_pane.h"

#include "tests/support/decoding.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/inspector/comparison_view.h"
#include "ui/models/message/comparison_model.h"
#include "ui/pages/traffic/comparison/step_model.h"
#include "ui/widgets/segmented_control.h"

#include <QApplication>
#include <QTableView>
#include <QTest>
#include <QTreeView>
#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

TEST(ComparisonPane, AStepOpensItsPairAndBackspaceReturns) {
    const auto store = std::make_shared<ExchangeStore>();
    // A request with an empty body, and no response.
    const auto request = [&store](std::int16_t key, std::int16_t version) {
        Exchange exchange;
        exchange.apiKey = key;
        exchange.apiVersion = version;
        exchange.request = testing::bytesOf(fmt::format("0000000a{:04x}{:04x}00000001ffff", key, version));
        return store->append(std::move(exchange));
    };
    ComparisonPane pane(testing::reading(), nullptr);
    pane.show();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&pane));
    const auto isDone = [&pane] { return !pane.isComparing(); };
    const ComparedTraffic left{.name = QStringLiteral("a"), .exchanges = {request(18, 0)}};
    const ComparedTraffic right{.name = QStringLiteral("b"), .exchanges = {request(18, 1), request(16, 0)}};
    pane.compareSequences(store, left, right,
                          [](const Exchange& exchange) { return static_cast<std::uint64_t>(exchange.id); });
    ASSERT_TRUE(QTest::qWaitFor(isDone));
    QTableView& steps = pane.steps();
    EXPECT_EQ(steps.model()->index(0, StepModel::DifferenceColumn).data(), QStringLiteral("Version"));
    EXPECT_EQ(steps.model()->index(1, StepModel::DifferenceColumn).data(), QStringLiteral("Missing in a"));

    QTest::mouseClick(steps.viewport(), Qt::LeftButton, {}, steps.visualRect(steps.model()->index(0, 0)).center());
    ASSERT_TRUE(QTest::qWaitFor(isDone));
    const ComparisonModel& fields = pane.view().model();
    EXPECT_EQ(fields.index(0, 0).data(), QStringLiteral("Version"));
    EXPECT_EQ(fields.headerData(ComparisonModel::RightColumn, Qt::Horizontal), QStringLiteral("b, frame 2"));

    pane.findChild<SegmentedControl*>()->setCurrentIndex(1);
    EXPECT_FALSE(pane.view().tree().isVisible()) << "there are no responses";
    QTest::keyClick(QApplication::focusWidget(), Qt::Key_Backspace);
    EXPECT_TRUE(steps.isVisible());
}

}  // namespace
}  // namespace brokerscope
