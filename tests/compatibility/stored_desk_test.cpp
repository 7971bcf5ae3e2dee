#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/shell/main_window.h"
#include "ui/widgets/message_bar.h"

#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// The window sent a transaction with Produce v13 to the topic orders, and ApiVersions at all versions.
TEST(StoredDesk, OpensWithItsResponsesNamesAndSeries) {
    const QTemporaryDir folder;
    std::filesystem::copy(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/desk", folder.path().toStdString());
    WindowSettings settings;
    settings.dataFolder = folder.path();
    MainWindow window(nullptr, settings);
    const ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.tab().response() != nullptr; }, 30'000));
    EXPECT_THAT(compose.response().outcome().cause().toStdString(), ::testing::HasSubstr("orders-0"));
    const HistoryModel& history = compose.historyPanel().model();
    EXPECT_EQ(history.rowCount(), 5);
    EXPECT_TRUE(history.isSeries(history.index(0)));
}

}  // namespace
}  // namespace brokerscope
