#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/paused_request_bar.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/proxy/proxy_form.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/findings_panel.h"
#include "ui/widgets/message_bar.h"

#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QTableView>
#include <QTemporaryDir>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// The window's proxy, with a second workbench as its client.
class ProxiedWindow : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        page().form().listenField().setText(QStringLiteral("0"));
        page().start();
        ASSERT_TRUE(page().isRunning()) << page().messages().cause().toStdString();
        ClusterSettings settings;
        settings.bootstrap = {page().status().bootstrap};
        settings.clientId = "guest";
        ASSERT_TRUE(m_client.connectToCluster(settings).result());
    }

    ProxyBar& page() { return m_window.proxy(); }

    void enableLastRule() {
        QStandardItemModel& rules = page().rules().model();
        rules.item(rules.rowCount() - 1)->setCheckState(Qt::Checked);
    }

    QFuture<Result<SendResult>> listGroups() {
        SendRequest request;
        request.apiKey = api_key::kListGroups;
        return m_client.send(std::move(request));
    }

    Workbench m_client;
};

TEST_F(ProxiedWindow, ARuleAppliesOnceCheckedAndEndsInAFinding) {
    page().rules().addRule(QStringLiteral("clientId:guest api:ListGroups => error GROUP_AUTHORIZATION_FAILED"));
    EXPECT_TRUE(listGroups().result()->exchange->errors.isEmpty());
    enableLastRule();
    EXPECT_EQ(listGroups().result()->exchange->errors.count, 1U);

    FindingsPanel& panel = m_window.traffic().findings();
    ASSERT_TRUE(waitUntil([&] { return !panel.findings().empty(); }));
    EXPECT_EQ(panel.findings().front().code, "ACL_DENIED");
    const QString evidence = QString::number(panel.findings().front().evidence.front());
    EXPECT_TRUE(panel.evidenceLinks().text().contains(evidence));
    Q_EMIT panel.evidenceLinks().linkActivated(QStringLiteral("0"));
    EXPECT_EQ(m_window.traffic().exchange().chosenAsShown()->apiKey, api_key::kListGroups);
    // The analysis reads the store itself, so it can be ahead of the list.
    const QTableView& table = m_window.traffic().table();
    ASSERT_TRUE(waitUntil([&] { return table.currentIndex().isValid(); }));
    const QModelIndex summary = table.currentIndex().siblingAtColumn(TrafficModel::SummaryColumn);
    EXPECT_THAT(summary.data().toString().toStdString(), ::testing::StartsWith("altered by the proxy: clientId:guest"));
}

TEST_F(ProxiedWindow, AClientBeginsARunAndIsATargetOfPresets) {
    ASSERT_TRUE(listGroups().result());
    const TrafficModel& model = m_window.traffic().model();
    const auto titles = [&] {
        QStringList all;
        for (int row = 0; row < model.rowCount(); ++row) {
            if (const TrafficRun* run = model.runAt(model.index(row, 0))) {
                all.append(run->name());
            }
        }
        return all;
    };
    EXPECT_TRUE(waitUntil([&] { return titles() == QStringList{QStringLiteral("Run 1 · guest")}; }));
    ASSERT_TRUE(waitUntil([&] { return page().rules().target().count() == 2; }));
    m_window.traffic().model().setClients({{.isCompose = false, .clientId = "guest"}});
    page().rules().addPreset(faultPresets().front());
    EXPECT_EQ(page().rules().texts(), QStringList{QStringLiteral(R"(clientId:"guest" => preset leader-moved)")});
}

TEST_F(ProxiedWindow, ARuleThatIsUsedUpIsNoLongerActive) {
    page().rules().addRule(QStringLiteral("api:ListGroups => error GROUP_AUTHORIZATION_FAILED count=1"));
    enableLastRule();
    EXPECT_EQ(page().activeRuleCount(), 1U);
    EXPECT_EQ(listGroups().result()->exchange->errors.count, 1U);
    EXPECT_TRUE(waitUntil([&] { return page().activeRuleCount() == 0; }));
    EXPECT_EQ(page().rules().model().item(0, 1)->text(), QStringLiteral("1, used up"));
}

TEST_F(ProxiedWindow, TheNoticeOfARuleThatDidNotApplyGoesWithThatRule) {
    // The text of the first rule is a part of the second one's.
    page().rules().addRule(QStringLiteral("api:ListGroups => set response.groups[999].groupId=\"g\""));
    page().rules().addRule(QStringLiteral("clientId:guest ") + page().rules().texts().last());
    enableLastRule();
    ASSERT_TRUE(listGroups().result());
    ASSERT_TRUE(waitUntil([&] { return page().messages().cause().contains(u"did not apply"); }));
    QStandardItemModel& rules = page().rules().model();
    rules.item(0)->setCheckState(Qt::Checked);
    rules.item(1)->setCheckState(Qt::Unchecked);
    EXPECT_TRUE(waitUntil([&] { return page().messages().cause().isEmpty(); }));
}

TEST_F(ProxiedWindow, SettingsThatNameTheProxyOpenTraffic) {
    WindowSettings settings = m_window.settings();
    settings.page = QStringLiteral("proxy");
    MainWindow later(nullptr, settings);
    EXPECT_EQ(later.page(), Page::Traffic);
    EXPECT_TRUE(later.proxy().isVisibleTo(&later));
}

TEST_F(ProxiedWindow, APausedRequestIsForwardedFromCompose) {
    page().rules().addRule(QStringLiteral("api:ListGroups => pause"));
    enableLastRule();
    const auto listing = listGroups();
    ASSERT_TRUE(waitUntil([&] { return !page().status().paused.empty(); }));
    ASSERT_TRUE(clickLast(page().pausedBar(), QStringLiteral("Edit in Compose")));
    ASSERT_TRUE(waitUntil([&] { return m_window.compose().apiKey() == api_key::kListGroups; }));
    EXPECT_FALSE(listing.isFinished());
    EXPECT_TRUE(page().pausedBar().isVisibleTo(&m_window));
    ASSERT_TRUE(clickLast(page().pausedBar(), QStringLiteral("Forward edited")));
    EXPECT_NE(listing.result()->exchange->response, nullptr);
}

TEST_F(ProxiedWindow, RulesComeBackSwitchedOffAndABadOneSaysWhy) {
    const QTemporaryDir folder;
    WindowSettings settings = m_window.settings();
    settings.dataFolder = folder.path();
    page().rules().open(settings.dataFolder);
    page().rules().addPreset(faultPresets().front());
    enableLastRule();
    MainWindow later(nullptr, settings);
    FaultRulesPanel& restored = later.proxy().rules();
    EXPECT_EQ(restored.texts(), QStringList{QStringLiteral("=> preset leader-moved")});
    EXPECT_TRUE(restored.enabledRules().empty());
    page().rules().model().item(0)->setText(QStringLiteral("=> explode"));
    EXPECT_THAT(page().rules().messages().cause().toStdString(),
                ::testing::StartsWith("line 1, column 4: expected an action"));
    EXPECT_TRUE(page().rules().enabledRules().empty());
}

}  // namespace
}  // namespace brokerscope
