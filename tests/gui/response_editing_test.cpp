#include "tests/gui/typing_window.h"

#include "core/base/hex.h"
#include "core/codec/decoder.h"
#include "core/codec/encoder.h"
#include "core/records/writing/record_json.h"
#include "ui/inspector/comparison_view.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/compose/request/compose_header.h"
#include "ui/pages/compose/request/tab_controller.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/response_changes.h"
#include "ui/pages/compose/response_editing.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/proxy/proxy_form.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/title_bar.h"

#include <QAction>
#include <fmt/format.h>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;

class EditedResponse : public TypingWindow {
protected:
    void switchTo(bool isResponse) {
        page().header().sideSwitch().setCurrentIndex(isResponse ? 1 : 0);
        ASSERT_TRUE(waitUntil([&] { return page().tab().isResponse() == isResponse; }));
    }

    void openCopy(const std::shared_ptr<const ValueTree>& response) {
        const SharedTab before = page().tabs().current();
        m_window.showPage(Page::Compose);
        page().responseEditing().openCopy(response);
        ASSERT_TRUE(waitUntil([&] { return page().tabs().current() != before; }));
    }

    std::shared_ptr<const ValueTree> bodyAlone(int apiKey, int version, const std::string& json) {
        const auto layout = m_window.registry().response(apiKey, version).value();
        return encodeMessage(layout, bodyFromJson(layout->spec, json).value().draft);
    }

    // The rule that is shown, or why there is none; empty: nothing was changed.
    std::string shownRule() {
        ResponseChanges& changes = page().responseEditing().changes();
        EXPECT_TRUE(waitUntil([&] { return changes.isCurrent(); }));
        return changes.shownRule().toStdString();
    }
};

TEST_F(EditedResponse, ReachesOneClientOfTheProxyAndAgainOnRequest) {
    ProxyBar& proxy = m_window.proxy();
    proxy.form().listenField().setText(QStringLiteral("0"));
    proxy.start();
    Workbench client;
    ClusterSettings settings;
    settings.bootstrap = {proxy.status().bootstrap};
    ASSERT_TRUE(client.connectToCluster(settings).result());
    const auto errorsOfClient = [&client] {
        SendRequest request;
        request.apiKey = api_key::kListGroups;
        return client.send(std::move(request)).result()->exchange->errors.count;
    };
    open("ListGroups", 4);
    const auto received = sendAndWait();
    switchTo(true);
    EXPECT_EQ(page().request().frame(), *received->response);
    EXPECT_FALSE(page().header().sendButton().isVisible());
    typeIntoField("errorCode", QStringLiteral("COORDINATOR_LOAD_IN_PROGRESS"));
    const QString rule =
        QStringLiteral("api:ListGroups => set response.errorCode=COORDINATOR_LOAD_IN_PROGRESS count=1");
    for (int round = 0; round < 2; ++round) {
        m_window.showPage(Page::Compose);
        page().header().proxyButton().click();
        ASSERT_TRUE(waitUntil([&] { return m_window.page() == Page::Traffic && proxy.activeRuleCount() == 1; }));
        EXPECT_EQ(proxy.rules().texts(), QStringList{rule});
        EXPECT_EQ(errorsOfClient(), 1U);
        EXPECT_EQ(errorsOfClient(), 0U);
        ASSERT_TRUE(waitUntil([&] { return proxy.activeRuleCount() == 0; }));
    }
}

TEST_F(EditedResponse, TheSwitchLosesNeitherSide) {
    open("Produce", 9);
    typeIntoField("topicData[0].name", QStringLiteral("orders"));
    switchTo(true);
    EXPECT_EQ(entered("responses[0].name"), "orders");
    EXPECT_EQ(page().tabs().bar().title(page().tab()), QStringLiteral("Produce response · orders"));
    typeIntoField("throttleTimeMs", QStringLiteral("2s"));
    switchTo(false);
    EXPECT_EQ(entered("topicData[0].name"), "orders");
    EXPECT_TRUE(page().header().sendButton().isVisible());
    switchTo(true);
    EXPECT_EQ(shownRule(), "api:Produce => set response.throttleTimeMs=2000 count=1");
    const ComparisonView& comparison = *page().responseEditing().changes().findChild<ComparisonView*>();
    EXPECT_TRUE(waitUntil([&] { return comparison.bar().heading() == u"1 difference"; }));
    page().tools().resetToExample();
    EXPECT_EQ(shownRule(), "");
    page().draft().undo();
    EXPECT_EQ(entered("throttleTimeMs"), "2000");
}

TEST_F(EditedResponse, TheTopicOfAnExampleSelectsResponses) {
    open("Produce", 9);
    switchTo(true);
    typeIntoField("responses[0].partitionResponses[0].errorCode", QStringLiteral("6"));
    const std::string action =
        "=> set response.responses[0].partitionResponses[0].errorCode=NOT_LEADER_OR_FOLLOWER count=1";
    EXPECT_EQ(shownRule(), "api:Produce " + action);
    page().header().proxyButton().click();
    ASSERT_TRUE(waitUntil([&] { return m_window.page() == Page::Traffic; }));
    m_window.showPage(Page::Compose);
    typeIntoField("responses[0].name", QStringLiteral("not-created"));
    const std::string rule =
        R"(api:Produce => set response.responses[name:"not-created"].partitionResponses[index:0].errorCode=)"
        "NOT_LEADER_OR_FOLLOWER count=1";
    EXPECT_EQ(shownRule(), rule);
    page().header().proxyButton().click();
    EXPECT_TRUE(
        waitUntil([&] { return m_window.proxy().rules().texts() == QStringList{QString::fromStdString(rule)}; }));
}

TEST_F(EditedResponse, IsNeverSent) {
    open("Heartbeat", 4);
    switchTo(true);
    const auto before = m_window.workbench().exchanges()->status().appended;
    for (const bool isBytes : {false, true}) {
        page().setEditingBytes(isBytes);
        page().messages().clear();
        page().send();
        EXPECT_THAT(page().messages().cause().toStdString(), HasSubstr("This tab has a response"));
        page().sendNow(true);
        page().tools().sendAtAllVersions();
        page().tools().askToRepeat();
        EXPECT_FALSE(page().tab().sending.isRunning() || page().composed());
    }
    for (const auto& exchange : m_window.workbench().exchanges()->since(ExchangeId{before})) {
        EXPECT_TRUE(exchange->internal);
    }
}

TEST_F(EditedResponse, AChangeOfVersionIsNoEditForAnyApi) {
    for (const ApiInfo& api : m_window.registry().apis()) {
        if (api.request.isEmpty()) {
            continue;
        }
        SCOPED_TRACE(api.name);
        page().responseEditing().showApi(api.key, api.request.max);
        ASSERT_TRUE(waitUntil([&] { return page().tab().isResponse() && page().apiKey() == api.key; }));
        EXPECT_EQ(page().request().frame(), *page().tab().stored.original.value_or(OriginalResponse()).frame);
        page().setVersion(api.request.min);
        page().responseEditing().changes().requestRule();
        EXPECT_EQ(shownRule(), "");
        page().tabs().close(page().tabs().current());
    }
}

TEST_F(EditedResponse, TrafficOffersACopyOfResponsesOnly) {
    open("Metadata", 9);
    const auto received = sendAndWait();
    m_window.showPage(Page::Traffic);
    Inspector& inspector = m_window.traffic().exchange().responseInspector();
    ASSERT_TRUE(waitUntil([&] { return m_window.traffic().showEvidence(received->id), inspector.tree() != nullptr; }));
    const auto actions = inspector.fieldTree().actions();
    QAction* edit = *std::ranges::find(actions, QStringLiteral("Edit a copy"), &QAction::text);
    m_window.traffic().exchange().showSide(true);
    EXPECT_FALSE(edit->isVisible());
    m_window.traffic().exchange().showSide(false);
    edit->trigger();
    ASSERT_TRUE(waitUntil([&] { return page().tab().isResponse(); }));
    EXPECT_EQ(m_window.page(), Page::Compose);
    EXPECT_EQ(page().request().frame(), *received->response);
}

TEST_F(EditedResponse, AMalformedOneOpensAsBytes) {
    const ByteBuffer frame = fromHex("00000009 00000007 00000000 00").value();  // half an error code
    openCopy(
        decodeResponseFrame(m_window.registry(), api_key::kHeartbeat, 1, std::make_shared<const ByteBuffer>(frame)));
    EXPECT_TRUE(page().isEditingBytes());
    EXPECT_EQ(page().request().frame(), frame);
    page().request().editFrame(fromHex("0000000a 00000007 00000000 001b").value());
    EXPECT_THAT(shownRule(), HasSubstr("the original is malformed"));
    page().setEditingBytes(false);
    EXPECT_EQ(entered("errorCode"), "27");
    EXPECT_EQ(page().apiKey(), api_key::kHeartbeat);
}

TEST_F(EditedResponse, ACopyHasNoSecret) {
    openCopy(bodyAlone(m_window.registry().apiByName("SaslAuthenticate")->key, 2, R"({"authBytes":"c2VjcmV0"})"));
    const ByteBuffer frame = page().request().frame();
    EXPECT_EQ(toHex(frame), "000000180000000000000001072a2a2a2a2a2a000000000000000000");
    EXPECT_EQ(*page().tab().stored.original.value_or(OriginalResponse()).frame, frame);
    EXPECT_THAT(page().messages().cause().toStdString(), HasSubstr("masked"));
}

TEST_F(EditedResponse, ARecordThatThisWindowWroteKeepsItsTime) {
    open("Produce", 9);
    const std::int64_t writtenMs = page().draft().context().nowMs;
    openCopy(
        bodyAlone(api_key::kFetch, 12,
                  fmt::format(R"({{"responses":[{{"partitions":[{{"records":[{{"value":"a","timestamp":{}}}]}}]}}]}})",
                              writtenMs)));
    page().draft().stampRecords(writtenMs + 1);
    EXPECT_EQ(shownRule(), "");
}

}  // namespace
}  // namespace brokerscope
