#include "ui/pages/traffic/replay_window.h"

#include "core/workbench/workbench.h"
#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/pages/traffic/models/replay_model.h"
#include "ui/parts/preview_pane.h"
#include "ui/widgets/message_bar.h"

#include <QTest>
#include <QThreadPool>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

class ReplayWindowTest : public ::testing::Test {
protected:
    ~ReplayWindowTest() override { QThreadPool::globalInstance()->waitForDone(); }

    void replay(Exchange exchange) {
        window.setExchanges({std::make_shared<const Exchange>(std::move(exchange))}, QStringLiteral("run.bsrec"));
        window.setCluster(QStringLiteral("127.0.0.1:9092"));
        window.startOrStop();
        ASSERT_TRUE(QTest::qWaitFor(
            [this] { return !window.isRunning() && (isAsking() || !window.messages().cause().isEmpty()); }));
    }
    bool isAsking() const { return window.findChild<PreviewPane*>()->isAsking(); }

    Workbench workbench;
    ReplayWindow window{workbench, testing::reading()};
};

TEST_F(ReplayWindowTest, WhatWasMaskedIsNotSent) {
    Exchange masked = testing::leaveGroup();
    masked.isRequestMasked = true;
    replay(masked);
    EXPECT_EQ(window.model().rowCount(), 1) << "there is nothing to ask about";
    EXPECT_EQ(window.model().count(ReplayVerdict::NotSent), 1u);
}

TEST_F(ReplayWindowTest, AQuestionAboutAClusterEndsWithIt) {
    replay(testing::leaveGroup());
    EXPECT_TRUE(isAsking());
    EXPECT_EQ(window.model().rowCount(), 0);
    window.leaveCluster();
    EXPECT_FALSE(isAsking());
}

}  // namespace
}  // namespace brokerscope
