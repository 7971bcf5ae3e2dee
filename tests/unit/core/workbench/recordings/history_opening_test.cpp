#include "core/workbench/recordings/history_opening.h"

#include <QDir>
#include <QTemporaryDir>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

Exchange requestWithId(std::uint8_t correlationId) {
    Exchange exchange;
    exchange.apiKey = 18;
    exchange.correlationId = correlationId;
    exchange.request =
        std::make_shared<const ByteBuffer>(ByteBuffer{0, 0, 0, 10, 0, 18, 0, 0, 0, 0, 0, correlationId, 0, 0});
    return exchange;
}

TEST(SharedHistory, ASecondProgramHasOneThatTheNextStartTakesOver) {
    const QTemporaryDir folder;
    const auto open = [path = folder.filePath(QStringLiteral("history.bsrec")).toStdString()] {
        return openHistory(path, SchemaRegistry::embedded(), {}).takeResult().value();
    };
    auto first = open();
    auto second = open();
    ASSERT_TRUE(first->add(requestWithId(1)));
    ASSERT_TRUE(second->add(requestWithId(2)));
    first.reset();
    EXPECT_EQ(open()->list()->size(), 1U) << "the second program still runs";
    second.reset();
    EXPECT_EQ(open()->list()->size(), 2U);
    EXPECT_EQ(open()->list()->size(), 2U);
    EXPECT_FALSE(QDir(folder.path()).exists(QStringLiteral("history-2.bsrec")));
}

}  // namespace
}  // namespace brokerscope
