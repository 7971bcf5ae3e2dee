#include "ui/pages/groups/models/lag_model.h"

#include "tests/unit/ui/models/model_text.h"

#include <QSignalSpy>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

GroupLag reading(std::int64_t timeMs, std::vector<PartitionLag> partitions) {
    GroupLag lag;
    lag.group = "g";
    lag.timeMs = timeMs;
    lag.partitions = std::make_shared<const std::vector<PartitionLag>>(std::move(partitions));
    return lag;
}

TEST(LagModel, tellsEachPartitionAndHowItChanges) {
    LagModel model;
    const QAbstractItemModelTester tester(&model, brokerscope::testing::kFatal);
    EXPECT_EQ(model.rowCount(), 0);
    // Nothing was committed for the second, and a transaction holds the last stable offset of the first back.
    model.take(reading(1000, {{"orders", 0, 1000, 1500, 1200, 500, {}}, {"orders", 1, -1, 90, 90, std::nullopt, {}}}));
    EXPECT_EQ(testing::modelText(model),
              "orders-0 | unknown | 500 | – | 1\u202f000 | 1\u202f500 | – | – | 1\u202f200 | 200\n"
              "orders-1 | unknown | – | – | – | 90 | – | – | 90 | –\n");
    const QSignalSpy reset(&model, &QAbstractItemModel::modelReset);
    model.take(reading(3000, {{"orders", 0, 1100, 1540, 1540, 440, {}}, {"orders", 1, 0, 90, 90, 90, {}}}));
    EXPECT_EQ(reset.count(), 0) << "the same partitions keep their rows";
    GroupLag judged = reading(5000, {{"orders", 0, 9, 9, 9, 0, {}}, {"orders", 1, 0, 90, 90, 90, {}}});
    judged.status = std::make_shared<LagStatus>(LagStatus{
        {{LagState::Ok}, {.state = LagState::Stuck, .ageMs = 45'000, .writtenPerHour = 7200, .readPerHour = 0}}});
    model.take(judged);
    EXPECT_EQ(testing::modelText(model), "orders-1 | stuck | 90 | 45 s | 0 | 90 | 2/s | 0/s | 90 | 90\n"
                                         "orders-0 | ok | 0 | – | 9 | 9 | – | – | 9 | 0\n");
    EXPECT_EQ(model.timeMs(), 5000);
    model.clear();
    EXPECT_EQ(model.rowCount(), 0);
}

// A reading that failed says why; what was read before stays.
TEST(LagModel, aGapKeepsWhatWasRead) {
    LagModel model;
    model.take(reading(1000, {{"orders", 0, 5, 4, 4, -1, "UNKNOWN_LEADER_EPOCH (76)"}}));
    EXPECT_EQ(model.index(0, 2).data().toString().toStdString(), "-1") << "beyond the end";
    EXPECT_THAT(model.index(0, 0).data(Qt::ToolTipRole).toString().toStdString(), HasSubstr("UNKNOWN_LEADER_EPOCH"));
    GroupLag gap;
    gap.group = "g";
    gap.timeMs = 2000;
    gap.problem = "GROUP_AUTHORIZATION_FAILED (30)";
    model.take(gap);
    EXPECT_EQ(model.rowCount(), 1);
    EXPECT_EQ(model.problem(), "GROUP_AUTHORIZATION_FAILED (30)");
    model.take(reading(3000, {{"orders", 0, 5, 5, 5, 0, {}}}));
    EXPECT_EQ(model.problem(), "");
}

}  // namespace
}  // namespace brokerscope
