#include "tests/gui/connected_window.h"
#include "ui/inspector/inspector.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/cluster/scenario_panel.h"
#include "ui/widgets/message_bar.h"

#include <QTemporaryDir>
#include <QTest>
#include <QTreeWidget>

namespace brokerscope {
namespace {

class ClusterScenarios : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        m_window.showPage(Page::Cluster);
        m_window.findChild<ClusterPage*>()->showScenarios();
        m_panel = m_window.findChild<ScenarioPanel*>();
        ASSERT_NE(m_panel, nullptr);
        auto* tree = m_panel->findChild<QTreeWidget*>();
        m_item = tree->findItems(QStringLiteral("bad-crc"), Qt::MatchRecursive).constFirst();
        tree->setCurrentItem(m_item);
    }

    ScenarioPanel* m_panel = nullptr;
    QTreeWidgetItem* m_item = nullptr;
};

TEST_F(ClusterScenarios, AVerdictLeadsToItsBytesAndBelongsToItsCluster) {
    ASSERT_TRUE(clickLast(*m_panel, QStringLiteral("Run selected…")));
    ASSERT_TRUE(clickLast(*m_panel, QStringLiteral("Run")));
    ASSERT_TRUE(QTest::qWaitFor([this] { return !m_item->text(1).isEmpty(); }, 120'000));
    EXPECT_EQ(m_item->text(1), u"same");
    EXPECT_NE(m_panel->findChild<Inspector*>()->tree(), nullptr);
    const QTemporaryDir folder;
    m_panel->saveCurrent(folder.path());
    EXPECT_TRUE(QFile::exists(folder.filePath(QStringLiteral("bad-crc/04-produce.request"))));
    trigger(m_window, ActionId::Disconnect);
    EXPECT_TRUE(m_item->text(1).isEmpty());
}

TEST_F(ClusterScenarios, ReadOnlyModeRefusesARun) {
    trigger(m_window, ActionId::ReadOnly);
    ASSERT_TRUE(clickLast(*m_panel, QStringLiteral("Run all…")));
    EXPECT_TRUE(m_panel->findChild<MessageBar*>()->nextStep().contains(u"read-only"));
    EXPECT_FALSE(clickLast(*m_panel, QStringLiteral("Run")));
}

}  // namespace
}  // namespace brokerscope
