#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/parts/preview_pane.h"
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
    const PreviewPane& question = *replay.findChild<PreviewPane*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return !replay.isRunning() && question.isAsking(); }));
    window.connectTo(QStringLiteral("127.0.0.1:1"));
    EXPECT_FALSE(question.isAsking());
}

}  // namespace
}  // namespace brokerscope
