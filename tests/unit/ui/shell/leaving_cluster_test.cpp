#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/message_bar.h"

#include <QTest>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

TEST(LeavingACluster, AQuestionAboutItIsNoConsentForTheNext) {
    MainWindow window(nullptr, WindowSettings{});
    ReplayWindow& replay = window.replay();
    replay.setExchanges({std::make_shared<const Exchange>(testing::leaveGroup())}, QStringLiteral("run.bsrec"));
    replay.setCluster(QStringLiteral("kafka-1:9092"));
    replay.startOrStop();
    ASSERT_TRUE(QTest::qWaitFor([&] { return !replay.isRunning() && !replay.messages().nextStep().isEmpty(); }));
    EXPECT_TRUE(replay.messages().nextStep().contains(QStringLiteral("kafka-1:9092")));
    window.connectTo(QStringLiteral("127.0.0.1:1"));
    EXPECT_EQ(replay.messages().cause(), QString());
}

}  // namespace
}  // namespace brokerscope
