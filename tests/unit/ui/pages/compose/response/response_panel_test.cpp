#include "ui/pages/compose/response/response_panel.h"

#include "tests/unit/ui/models/reading.h"
#include "tests/unit/ui/parts/sample_exchanges.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/open_document.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/title_bar.h"

#include <QTest>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

class ResponsePanelTest : public ::testing::Test {
protected:
    void show(Exchange exchange) {
        SendResult result;
        result.exchange = std::make_shared<const Exchange>(std::move(exchange));
        panel.showResult(result);
    }
    std::string heading() const { return panel.inspector().titleBar().heading().toStdString(); }

    ResponsePanel panel{testing::reading()};
};

TEST_F(ResponsePanelTest, AnAnswerToSomethingElseSaysSo) {
    panel.setFormRequest(12, 0);
    show(testing::heartbeat());
    EXPECT_FALSE(panel.isOfEarlierRequest());
    EXPECT_EQ(heading(), "Response");
    panel.setFormRequest(0, 13);
    EXPECT_TRUE(panel.isOfEarlierRequest());
    EXPECT_EQ(heading(), "Previous response");
    EXPECT_THAT(panel.inspector().titleBar().facts().toStdString(), ::testing::StartsWith("Heartbeat v0"));
    panel.setFormRequest(12, 4);
    EXPECT_EQ(heading(), "Previous response");
    panel.clear(QStringLiteral("Nothing was sent."));
    EXPECT_EQ(heading(), "Response");
}

TEST_F(ResponsePanelTest, AClosedConnectionIsExplainedWhereTheAnswerWouldBe) {
    show(testing::closedMetadata());
    EmptyPage& page = panel.inspector().emptyPage();
    EXPECT_TRUE(page.hasProblem());
    EXPECT_THAT(page.text().toStdString(), ::testing::HasSubstr("the broker does not know it"));
    EXPECT_THAT(page.text().toStdString(), ::testing::EndsWith("UnsupportedVersionException"));
    panel.clear(QStringLiteral("Nothing was sent."));
    EXPECT_FALSE(page.hasProblem());
    EXPECT_EQ(page.text(), QStringLiteral("Nothing was sent."));
}

TEST_F(ResponsePanelTest, AnErrorIsLedTo) {
    Exchange rejected = testing::withErrors(testing::heartbeat(), {{"errorCode", 25}});
    rejected.response = std::make_shared<const ByteBuffer>(*fromHex("00000006 00000007 0019"));
    SendResult result;
    result.response = responseTree(testing::registry(), rejected, {}, {});
    result.exchange = std::make_shared<const Exchange>(std::move(rejected));
    panel.showResult(result);
    Inspector& inspector = panel.inspector();
    ASSERT_NE(inspector.document(), nullptr);
    ASSERT_EQ(inspector.document()->errors().size(), 1u);
    inspector.goToPath(QStringLiteral("errorCode"));
    EXPECT_TRUE(inspector.fieldTree().currentIndex().data(Role::IsErrorRole).toBool());
    inspector.goToPath(QStringLiteral("header.correlationId"));
    EXPECT_EQ(inspector.titleBar().status(), QString()) << "the outcome below it names the error";
    inspector.goToFirstError();
    EXPECT_EQ(inspector.fieldTree().currentIndex().data(Role::PathRole).toString(), QStringLiteral("errorCode"));
}

TEST_F(ResponsePanelTest, EachTabsResponseKeepsItsSelection) {
    const auto makeResult = [] {
        SendResult result;
        result.exchange = std::make_shared<const Exchange>(testing::heartbeat());
        result.response = responseTree(testing::registry(), *result.exchange, {}, {});
        return result;
    };
    const auto changeTab = [this](const SendResult& result) {
        panel.clear({});
        panel.showResult(result);
    };
    Inspector& inspector = panel.inspector();
    const auto selects = [&inspector](std::string_view path) {
        return QTest::qWaitFor([&] {
            const NodeRef node = inspector.document()->nodeOf(inspector.link()->selection());
            return node.isValid() && node.path() == path;
        });
    };
    const SendResult first = makeResult();
    const SendResult second = makeResult();
    changeTab(first);
    inspector.goToPath(QStringLiteral("errorCode"));
    changeTab(second);
    inspector.goToPath(QStringLiteral("header.correlationId"));
    changeTab(first);
    EXPECT_TRUE(selects("errorCode"));
    changeTab(second);
    EXPECT_TRUE(selects("header.correlationId"));
}

}  // namespace
}  // namespace brokerscope
