#include "tests/support/open_source.h"
#include "ui/pages/cluster/cluster_page.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/log_excerpt_view.h"
#include "ui/shell/file_launcher.h"
#include "ui/shell/help_window.h"
#include "ui/shell/main_window.h"
#include "ui/shell/settings_dialog.h"
#include "ui/shell/source_switcher.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/actions.h"
#include "ui/workspace/cluster_session.h"

#include <QClipboard>
#include <QComboBox>
#include <QGuiApplication>
#include <QListWidget>
#include <QMenuBar>
#include <QMessageBox>
#include <QPushButton>
#include <QTableView>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
#include <QTextBrowser>
#include <QToolButton>

#include <gtest/gtest.h>

#include "ui/widgets/tables/row_keys.h"
#include <set>

namespace brokerscope {
namespace {

constexpr int kFrameWaitMs = 30'000;

class WindowFrame : public ::testing::Test {
protected:
    void SetUp() override { m_window.show(); }

    QAction& action(ActionId id) { return *m_window.findChild<Actions*>()->action(id); }
    static void clickOnStartPage(MainWindow& window, const char* title) {
        for (QAbstractButton* button : window.cluster().findChildren<QAbstractButton*>()) {
            if (!button->isHidden() && button->text() == QString::fromUtf8(title)) {
                button->click();
                return;
            }
        }
        FAIL() << "no entry " << title;
    }

    MainWindow m_window{nullptr, WindowSettings{}};
};

TEST_F(WindowFrame, EveryActionIsInTheMenuBarAndNoShortcutIsSharedOrReserved) {
    const QMenuBar& bar = m_window.findChild<Actions*>()->menuBar();
    QStringList titles;
    for (const QAction* menu : bar.actions()) {
        titles.append(menu->text().remove(u'&'));
    }
    EXPECT_EQ(titles.join(u' ').toStdString(), "File Edit View Connection Request Tools Help");
    QList<QAction*> inMenus{&action(ActionId::SaveWorkspace)};  // Save does the same outside Compose
    for (const QMenu* menu : bar.findChildren<QMenu*>()) {
        inMenus += menu->actions();
    }
    std::set<QString> shortcuts;
    ASSERT_GT(m_window.actions().size(), 90);
    for (const QAction* one : m_window.actions()) {
        const QString keys = one->shortcut().toString();
        EXPECT_TRUE(inMenus.contains(one)) << one->text().toStdString();
        EXPECT_TRUE(keys.isEmpty() || shortcuts.insert(keys).second) << keys.toStdString();
        EXPECT_FALSE(keys.contains(u"Ctrl+Alt")) << keys.toStdString();
    }
    for (const RowKeys::Spec& row : RowKeys::specs()) {
        EXPECT_TRUE(row.command == RowCommand::PasteLines || !shortcuts.contains(QLatin1String(row.usual))) << row.name;
    }
    EXPECT_EQ(action(ActionId::OpenFiles).shortcut(), QKeySequence(QKeySequence::Open));
}

TEST_F(WindowFrame, AStoredShortcutWinsOverANewDefault) {
    WindowSettings settings;
    settings.shortcuts.insert(QStringLiteral("toggle-bookmark"), QStringLiteral("Ctrl+N"));
    m_window.takeLook(settings);
    EXPECT_EQ(action(ActionId::ToggleBookmark).shortcut().toString(), QStringLiteral("Ctrl+N"));
    EXPECT_TRUE(action(ActionId::Connect).shortcut().isEmpty());
}

TEST_F(WindowFrame, TheRestartSampleShowsItsGroups) {
    clickOnStartPage(m_window, "Rolling restart");
    waitUntilOpened(m_window);
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_TRUE(QTest::qWaitFor([this] { return m_window.groups().group() == u"fulfilment"; }, kFrameWaitMs));
    EXPECT_EQ(m_window.windowTitle(), QStringLiteral("rolling-restart.bsrec – Brokerscope"));
    EXPECT_TRUE(m_window.settings().recentFiles.isEmpty());
}

TEST_F(WindowFrame, TheDeploymentsSampleOpensOnTheDeployedGroup) {
    clickOnStartPage(m_window, "Two deployments");
    waitUntilOpened(m_window);
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_TRUE(QTest::qWaitFor(
        [this] { return !m_window.groupsLink().file()->isReading() && m_window.groups().group() == u"enricher"; },
        kFrameWaitMs));
}

TEST_F(WindowFrame, TheFaultyClientSampleOpensInTraffic) {
    clickOnStartPage(m_window, "Faulty client");
    waitUntilOpened(m_window);
    EXPECT_EQ(m_window.page(), Page::Traffic);
    EXPECT_EQ(m_window.windowTitle(), QStringLiteral("faulty-client.bsrec – Brokerscope"));
}

TEST_F(WindowFrame, LogsShowWhoStoppedPollingAndLeadToTheLine) {
    FileLauncher& launcher = *m_window.findChild<FileLauncher*>();
    m_window.openFiles(
        {launcher.extract(QStringLiteral("broker.log")), launcher.extract(QStringLiteral("consumer.log"))});
    ASSERT_TRUE(QTest::qWaitFor(
        [&] {
            return !m_window.groups().details().finding().code.empty() && !m_window.groupsLink().file()->isReading();
        },
        kFrameWaitMs));
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_TRUE(m_window.groups().details().plainText().contains(u"label-printer stopped polling"));
    EXPECT_TRUE(m_window.groups().details().plainText().contains(u"raise max.poll.interval.ms"));

    auto& why = *m_window.groups().findChild<GroupDetails*>();
    Q_EMIT why.evidenceWanted(why.firstEvidence().value_or(EventEvidence()));
    const auto& lines = *m_window.groups().tables().findChild<LogExcerptView*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return lines.extraSelections().size() > 1; }, kFrameWaitMs));
    EXPECT_TRUE(lines.extraSelections()[0].cursor.selectedText().contains(u"MAXPOLL"));
    EXPECT_EQ(lines.extraSelections()[1].cursor.selectedText(), u"20000");
}

TEST_F(WindowFrame, PastedLogsAddUpAndTakeAZone) {
    const auto waitForLogs = [this](std::size_t count) {
        waitUntilOpened(m_window);
        return QTest::qWaitFor(
            [&] {
                const InvestigationFeed* feed = m_window.groupsLink().file();
                return feed != nullptr && !feed->isReading() && feed->snapshot().files.logs.size() == count;
            },
            kFrameWaitMs);
    };
    m_window.files().openText(QStringLiteral("[2026-01-02 03:04:05,000] Member a in group g has failed, removing it"));
    ASSERT_TRUE(waitForLogs(1));
    m_window.files().openText(QStringLiteral("[2026-01-02 03:04:06,000] Group g with generation 2 is now empty"));
    ASSERT_TRUE(waitForLogs(2));
    const std::int64_t lastMs = m_window.groupsLink().file()->nowMs();
    m_window.groupsLink().setLogZone(QStringLiteral("+01:00"));
    ASSERT_TRUE(waitForLogs(2));
    EXPECT_EQ(m_window.groupsLink().file()->nowMs(), lastMs - 3'600'000);
    EXPECT_EQ(m_window.groups().group(), u"g");
}

TEST_F(WindowFrame, TheOffsetsSampleOpensInTopics) {
    clickOnStartPage(m_window, "Offsets log");
    ASSERT_TRUE(QTest::qWaitFor([this] { return m_window.topics().hasReading(); }, kFrameWaitMs));
    EXPECT_EQ(m_window.topics().picker().chosen()->name, QStringLiteral("__consumer_offsets"));
}

TEST_F(WindowFrame, TheCaptureSampleNamesItsClientsAndTheWarningCountOpensItsError) {
    clickOnStartPage(m_window, "Client capture");
    TrafficPage& page = m_window.traffic();
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return !page.sources().isReading() && page.model().rowCount() > 20; }, kFrameWaitMs));
    const auto cell = [&page](int column) { return page.model().index(0, column).data().toString(); };
    EXPECT_FALSE(page.table().isColumnHidden(TrafficModel::ClientIdColumn));
    EXPECT_EQ(cell(TrafficModel::ClientIdColumn), QStringLiteral("invoice-writer"));
    EXPECT_EQ(cell(TrafficModel::SoftwareColumn).section(u' ', 0, 0), QStringLiteral("librdkafka"));
    EXPECT_TRUE(cell(TrafficModel::ClientColumn).startsWith(u"127.0.0.1:"));
    const auto warnings = static_cast<int>(page.sources().warnings());
    m_window.findChild<QToolButton*>(QStringLiteral("warnings"))->click();
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.model().rowCount() == warnings; }, kFrameWaitMs));
    EXPECT_EQ(cell(TrafficModel::ErrorColumn), QStringLiteral("MESSAGE_TOO_LARGE"));
}

TEST_F(WindowFrame, PasteWorksWhileAComboBoxHasTheFocus) {
    m_window.activateWindow();
    ASSERT_TRUE(QTest::qWaitForWindowActive(&m_window));
    QComboBox& candidates = m_window.files().candidates();
    m_window.showPage(Page::Files);
    m_window.files().openText(QStringLiteral("0000000a0012000000000001ffff"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return candidates.isVisible(); }, kFrameWaitMs));
    candidates.setFocus();
    QGuiApplication::clipboard()->setText(QStringLiteral("0000000e0003000100000001ffffffffffff"));
    QTest::keyClick(&candidates, Qt::Key_V, Qt::ControlModifier);
    EXPECT_TRUE(QTest::qWaitFor([&] { return candidates.currentText().startsWith(u"MetadataRequest"); }, kFrameWaitMs));
}

TEST_F(WindowFrame, AMalformedRequestIsMarkedInTraffic) {
    openSource(
        m_window,
        {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/faults/data/captures/apiversions-trailing-bytes-no-syn.pcap")},
        Page::Traffic);
    const auto& model = m_window.traffic().model();
    ASSERT_TRUE(QTest::qWaitFor([&] { return model.rowCount() == 2; }, kFrameWaitMs));
    EXPECT_EQ(model.index(1, TrafficModel::ErrorColumn).data().toString(), QStringLiteral("malformed request"));
}

TEST_F(WindowFrame, AnEmptyTopicsPageShowsWhyAFileWasRefused) {
    m_window.showPage(Page::Topics);
    m_window.topics().open(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/LICENSE"));
    const auto bars = m_window.topics().findChildren<MessageBar*>();
    const auto saysIt = [](const MessageBar* bar) {
        return bar->isVisible() && bar->cause().contains(u"not a log segment");
    };
    EXPECT_TRUE(QTest::qWaitFor([&] { return std::ranges::any_of(bars, saysIt); }, kFrameWaitMs));
}

TEST_F(WindowFrame, ARecentFileIsOfferedInTheNextRun) {
    const QString path = QStringLiteral(BROKERSCOPE_SOURCE_DIR "/resources/samples/client-capture.pcap");
    openSource(m_window, {path}, Page::Traffic);
    openSource(m_window, {path + QStringLiteral(".missing")}, Page::Traffic);
    EXPECT_EQ(m_window.settings().recentFiles, QStringList{path});
    MainWindow next(nullptr, m_window.settings());
    clickOnStartPage(next, "client-capture.pcap");
    EXPECT_TRUE(QTest::qWaitFor([&] { return next.traffic().sources().path() == path; }, kFrameWaitMs));
    action(ActionId::ClearRecentFiles).trigger();
    EXPECT_TRUE(m_window.settings().recentFiles.isEmpty());
}

TEST_F(WindowFrame, AProfileOnTheStartPageReplacesTheUnusedWindow) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("profiles.json"));
    Profile staging;
    staging.name = staging.id = QStringLiteral("staging");
    staging.bootstrap = QStringLiteral("127.0.0.1:1");
    ASSERT_TRUE(saveProfiles(file, {staging}));
    WindowSet windows({}, {}, file);
    MainWindow& start = **windows.open({});
    start.show();
    clickOnStartPage(start, "staging");
    ASSERT_TRUE(QTest::qWaitFor([&] { return windows.windows().size() == 1; }, kFrameWaitMs));
    EXPECT_EQ(windows.windows().front()->windowTitle(), QStringLiteral("staging – Brokerscope"));
}

TEST_F(WindowFrame, TheLastProfileReturnsWithoutConnecting) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("profiles.json"));
    QTcpServer broker;
    ASSERT_TRUE(broker.listen(QHostAddress::LocalHost));
    Profile staging;
    staging.name = staging.id = QStringLiteral("staging");
    staging.bootstrap = QStringLiteral("127.0.0.1:%1").arg(broker.serverPort());
    ASSERT_TRUE(saveProfiles(file, {staging}));
    WindowSettings stored;
    stored.lastProfile = staging.id;
    WindowSet windows(stored, {}, file);
    MainWindow& window = **windows.openLast();
    window.show();
    EXPECT_EQ(window.settings().profile.id, staging.id);
    EXPECT_TRUE(window.session().isUnused());

    QMenu sources;
    Q_EMIT window.sources().profilesWanted(sources);
    ASSERT_EQ(sources.actions().constFirst()->text(), u"Connect to staging");
    sources.actions().constFirst()->trigger();
    EXPECT_TRUE(QTest::qWaitFor([&] { return broker.hasPendingConnections(); }, kFrameWaitMs));
    EXPECT_EQ(windows.windows(), std::vector{&window});

    broker.close();
    while (QTcpSocket* connection = broker.nextPendingConnection()) {
        connection->abort();
    }
    EXPECT_TRUE(QTest::qWaitFor([&] { return window.isUnused(); }, kFrameWaitMs)) << "it can be replaced";
}

TEST_F(WindowFrame, ClosingAsksOnlyAboutUnsavedNotes) {
    const QTemporaryDir folder;
    WindowSet windows({}, {}, folder.filePath(QStringLiteral("profiles.json")));
    MainWindow& window = **windows.open({});
    window.show();
    openSource(window, {QStringLiteral(BROKERSCOPE_SOURCE_DIR "/resources/samples/client-capture.pcap")},
               Page::Traffic);
    TrafficModel& traffic = window.traffic().model();
    ASSERT_TRUE(QTest::qWaitFor([&] { return traffic.rowCount() > 0; }, kFrameWaitMs));
    EXPECT_TRUE(window.mayClose());
    traffic.setNote(traffic.index(0, 0), QStringLiteral("the first"));
    EXPECT_FALSE(window.close());
    const auto buttons = window.findChildren<QPushButton*>();
    const auto discard = std::ranges::find(buttons, QStringLiteral("Discard and close"), &QPushButton::text);
    ASSERT_NE(discard, buttons.end());
    (*discard)->click();
    EXPECT_FALSE(window.isVisible());
}

TEST_F(WindowFrame, LeavingReadOnlyModeAsksOnce) {
    QAction& readOnly = action(ActionId::ReadOnly);
    readOnly.trigger();
    readOnly.trigger();
    EXPECT_TRUE(readOnly.isChecked());
    for (QAbstractButton* button : m_window.findChild<QMessageBox*>()->buttons()) {
        if (button->text() == u"Allow writes") {
            button->click();
        }
    }
    EXPECT_FALSE(readOnly.isChecked());
    readOnly.trigger();
    readOnly.trigger();
    EXPECT_FALSE(readOnly.isChecked());
}

TEST_F(WindowFrame, SettingsApplyWhenAccepted) {
    action(ActionId::EditSettings).trigger();
    auto* dialog = m_window.findChild<SettingsDialog*>();
    for (QComboBox* box : dialog->findChildren<QComboBox*>()) {
        if (box->accessibleName() == u"Bytes per row") {
            box->setCurrentText(QStringLiteral("32"));
        }
    }
    EXPECT_EQ(m_window.settings().hex.columns, 0);
    dialog->accept();
    EXPECT_EQ(m_window.settings().hex.columns, 32);
    EXPECT_EQ(m_window.settings().fontSize, 0) << "still that of the system";
}

TEST_F(WindowFrame, HelpOpensThePageOfWhatIsOnScreen) {
    const auto heading = [this] {
        action(ActionId::ShowUserGuide).trigger();
        const auto* contents = m_window.findChild<HelpWindow*>()->findChild<QListWidget*>();
        const QListWidgetItem* item = contents->item(std::max(contents->currentRow(), 0));
        return item == nullptr ? std::string() : item->text().toStdString();
    };
    std::vector<std::string> headings;
    for (const Page page : kPages) {
        m_window.showPage(page);
        headings.push_back(heading());
    }
    EXPECT_EQ(headings,
              (std::vector<std::string>{"Connect to a cluster", "Compose a request", "Explore the Traffic page",
                                        "Watch groups and rebalances", "Browse records in the window", "Open files",
                                        "Look up the protocol"}));

    m_window.showPage(Page::Cluster);
    clickOnStartPage(m_window, "Offsets log");
    ASSERT_TRUE(QTest::qWaitFor([this] { return m_window.topics().picker().chosen() != nullptr; }, kFrameWaitMs));
    EXPECT_EQ(heading(), "Browse and reset offsets");
}

TEST_F(WindowFrame, HelpFollowsLinksWithinTheManual) {
    action(ActionId::ShowUserGuide).trigger();
    const auto* help = m_window.findChild<HelpWindow*>();
    help->browser().setSource(QUrl(QStringLiteral("../reference/languages.md#records")));
    EXPECT_EQ(help->findChild<QListWidget*>()->currentIndex().data().toString(), QStringLiteral("Records"));
}

}  // namespace
}  // namespace brokerscope
