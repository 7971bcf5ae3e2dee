#include "ui/pages/traffic/models/replay_model.h"

#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/widgets/status_kind.h"

#include <QAbstractItemModelTester>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

ReplayOutcome outcomeOf(std::vector<ExchangeDifference> differences) {
    ReplayOutcome outcome;
    outcome.recorded.exchange = testing::heartbeat();
    outcome.recorded.requestPackets = {4};
    outcome.sent = SendResult{std::make_shared<const Exchange>(testing::heartbeat()), nullptr, nullptr, {}, {}, {}};
    outcome.differences.all = std::move(differences);
    return outcome;
}

const ExchangeDifference kThrottled{"response.throttleTimeMs", "changed", "0", "7", "depends on quotas"};
const ExchangeDifference kRefused{"response.errorCode", "changed", "0", "25", ""};

TEST(ReplayModel, SaysHowEachRequestWent) {
    ReplayModel model(SchemaRegistry::embedded());
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    model.add(outcomeOf({kThrottled}));
    model.add(outcomeOf({kThrottled, kRefused}));
    ReplayOutcome unsent;
    unsent.recorded.exchange = testing::heartbeat();
    unsent.notSent = "its secrets are masked in the recording";
    model.add(unsent);
    const auto text = [&model](int row, int column) { return model.index(row, column).data().toString(); };
    EXPECT_EQ(text(0, ReplayModel::NumberColumn), QStringLiteral("4"));
    EXPECT_EQ(text(0, ReplayModel::RequestColumn), QStringLiteral("Heartbeat v0"));
    EXPECT_EQ(text(0, ReplayModel::OutcomeColumn), QStringLiteral("same")) << "what may differ is no difference";
    EXPECT_EQ(text(1, ReplayModel::OutcomeColumn), QStringLiteral("different"));
    EXPECT_EQ(text(1, ReplayModel::DetailColumn), QStringLiteral("1 difference"));
    EXPECT_EQ(text(2, ReplayModel::OutcomeColumn), QStringLiteral("not sent"));
    EXPECT_EQ(text(2, ReplayModel::DetailColumn), QStringLiteral("its secrets are masked in the recording"));
    EXPECT_EQ(model.count(ReplayVerdict::Same), 1u);
    EXPECT_EQ(model.count(ReplayVerdict::NotSent), 1u);
}

TEST(ReplayModel, AnIdThatWentOutAsRecordedIsNotSaidToBeMapped) {
    ReplayModel model(SchemaRegistry::embedded());
    ReplayOutcome outcome = outcomeOf({});
    outcome.replaced = {{"memberId", "member", "m-1", "m-2"}, {"generationId", "generation", "3", ""}};
    model.add(outcome);
    EXPECT_EQ(model.index(0, ReplayModel::DetailColumn).data().toString().toStdString(),
              "1 ID mapped · 1 ID not mapped, sent as recorded");
}

TEST(ReplayDifferenceModel, RealDifferencesComeFirst) {
    ReplayDifferenceModel model;
    QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::Fatal);
    const ReplayOutcome outcome = outcomeOf({kThrottled, kRefused});
    model.setOutcome(&outcome);
    ASSERT_EQ(model.rowCount(), 2);
    EXPECT_EQ(model.index(0, ReplayDifferenceModel::PathColumn).data().toString(),
              QStringLiteral("response.errorCode"));
    EXPECT_TRUE(model.index(0, 0).data(ReplayDifferenceModel::RealRole).toBool());
    EXPECT_EQ(model.index(1, ReplayDifferenceModel::WhyColumn).data().toString(), QStringLiteral("depends on quotas"));
    model.setOutcome(nullptr);
    EXPECT_EQ(model.rowCount(), 0);
}

}  // namespace
}  // namespace brokerscope
