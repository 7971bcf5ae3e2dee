#include "tests/unit/ui/pages/groups/story_feed.h"
#include "ui/pages/compose/conversation/holding_bar.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/groups_controller.h"
#include "ui/pages/groups/stars/group_notifier.h"
#include "ui/shell/main_window.h"
#include "ui/shell/profiles_dialog.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/behaviour/process_activity.h"
#include "ui/widgets/rail_button.h"

#include <QCheckBox>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// A window on Compose, whose data folder has a starred group.
class LookingAway : public ::testing::Test {
protected:
    void SetUp() override {
        StarFolder folder(m_data.path(), "kafka:9092");
        folder.setStarred("billing", true);
        const std::int64_t timeMs = 1'700'000'000'000;
        folder.record("billing", {{.fromMs = timeMs, .toMs = timeMs, .message = "The group was deleted."}}, timeMs);
    }
    WindowSettings settings() const {
        WindowSettings settings;
        settings.page = pageName(Page::Compose);
        settings.dataFolder = m_data.path();
        return settings;
    }
    // As if it connected. Returns once its stars are read.
    static void giveCluster(MainWindow& window) {
        Q_EMIT window.session().connecting(QStringLiteral("kafka:9092"));
        window.groupsLink().setCluster(QStringLiteral("kafka:9092"), "cluster");
        GroupEvents& events = window.groups().groupEvents();
        ASSERT_TRUE(QTest::qWaitFor([&] {
            events.showWithoutTimeline("billing", {});
            return !window.groups().details().events().events().empty();
        }));
    }
    static bool hasWatch(const MainWindow& window) {
        return window.workspace().feed(SourceId::Live)->cluster() != nullptr;
    }

private:
    QTemporaryDir m_data;
};

TEST_F(LookingAway, AStarStartsTheWatchOnAnyPage) {
    MainWindow window(nullptr, settings());
    giveCluster(window);
    EXPECT_TRUE(hasWatch(window));
    EXPECT_EQ(window.page(), Page::Compose);
}

TEST_F(LookingAway, AMeteredConnectionAndTheCommandLineWinOverStars) {
    MainWindow metered(nullptr, settings());
    metered.groupsLink().setMetered(true);
    giveCluster(metered);
    EXPECT_FALSE(hasWatch(metered));

    WindowSettings onlyCompose = settings();
    onlyCompose.starsStartWatch = false;
    MainWindow window(nullptr, onlyCompose);
    giveCluster(window);
    EXPECT_FALSE(hasWatch(window));
}

TEST_F(LookingAway, TheIconAndTheTitleCountTheGroupsUnderNowWhileThereIsAWatch) {
    MainWindow window(nullptr, settings());
    auto feed = std::make_unique<stories::StoryFeed>();
    feed->list({stories::listingOf("billing", GroupType::Consumer, "Stable", 1),
                stories::listingOf("mail", GroupType::Consumer, "Stable", 1)});
    feed->lag({.group = "mail",
               .timeMs = feed->now,
               .lag = 5,
               .partitions = std::make_shared<const std::vector<PartitionLag>>(),
               .problem = {},
               .status = std::make_shared<const LagStatus>(LagStatus{.worst = LagState::Stuck})});
    window.workspace().setFeed(SourceId::Live, std::move(feed));
    const QList<RailButton*> buttons = window.findChildren<RailButton*>();
    const RailButton& groups = **std::ranges::find(buttons, pageTitle(Page::Groups), &RailButton::text);

    Q_EMIT window.groupsLink().backgroundChanged(0, false);
    EXPECT_TRUE(QTest::qWaitFor([&] { return window.windowTitle() == u"(1) Brokerscope"; }));
    EXPECT_EQ(groups.accessibleName().toStdString(), "Groups, 1 needs attention");
    Q_EMIT window.groupsLink().backgroundChanged(0, true);
    EXPECT_EQ(window.windowTitle().toStdString(), "Brokerscope");
    EXPECT_EQ(groups.accessibleName().toStdString(), "Groups");
}

TEST_F(LookingAway, ALostClusterIsReportedOnceForItsStarredGroups) {
    MainWindow window(nullptr, settings());
    window.groupsLink().setMetered(true);  // so that no real watch starts
    giveCluster(window);
    auto owned = std::make_unique<stories::StoryFeed>();
    stories::StoryFeed& feed = *owned;
    feed.list({stories::listingOf("billing", GroupType::Consumer, "Stable", 1),
               stories::listingOf("mail", GroupType::Consumer, "Stable", 1)});
    window.workspace().setFeed(SourceId::Live, std::move(owned));
    GroupAlerts& alerts = *window.findChild<GroupAlerts*>();
    const QSignalSpy notified(&alerts.notifier(), &GroupNotifier::notified);
    const auto checkLater = [&] {
        feed.now += WatchGaps::kLastingMs;
        alerts.check();
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::processEvents();
    };
    alerts.setWatching(true);
    checkLater();

    window.session().monitor().reportRefreshFailure(QStringLiteral("kafka:9092 refused the connection"));
    checkLater();
    EXPECT_EQ(notified.size(), 0);
    checkLater();
    ASSERT_EQ(notified.size(), 1);
    EXPECT_EQ(notified[0][0].toString().toStdString(),
              "billing can no longer be watched: kafka:9092 refused the connection");
    checkLater();
    checkLater();
    EXPECT_EQ(notified.size(), 1);
}

TEST_F(LookingAway, OnlyAWatchOfStarredGroupsPreventsAppNap) {
    MainWindow window(nullptr, settings());
    GroupAlerts& alerts = *window.findChild<GroupAlerts*>();
    const ProcessActivity& activity = *alerts.findChild<ProcessActivity*>();
    alerts.setWatching(true);
    EXPECT_FALSE(activity.isActive());
    giveCluster(window);
    alerts.setWatching(true);
    EXPECT_TRUE(activity.isActive());
    window.groupsLink().setWatching(false);
    EXPECT_FALSE(activity.isActive());
}

TEST_F(LookingAway, KeepHeartbeatingPreventsAppNap) {
    Workbench workbench;
    Conversations conversations(workbench, SchemaRegistry::embedded());
    HoldingBar bar(conversations, std::make_shared<Conversation>());
    const ProcessActivity& activity = *bar.findChild<ProcessActivity*>();
    EXPECT_FALSE(activity.isActive());
    bar.findChild<QCheckBox*>()->setChecked(true);
    EXPECT_TRUE(activity.isActive());
    bar.findChild<QCheckBox*>()->setChecked(false);
    EXPECT_FALSE(activity.isActive());
}

TEST_F(LookingAway, AllWindowsShareTheSettingOfNotifications) {
    WindowSettings all = settings();
    all.notifiedGroups = NotifiedGroups::All;
    const MainWindow one(nullptr, all);
    MainWindow other(nullptr, settings());
    EXPECT_EQ(other.settings().notifiedGroups, NotifiedGroups::Starred);
    other.takeLook(one.settings());
    EXPECT_EQ(other.settings().notifiedGroups, NotifiedGroups::All);
}

TEST_F(LookingAway, StarsOutlastARenameOfTheirProfileAndGoWithIt) {
    const QString profilesFile = settings().dataFolder + QStringLiteral("/profiles.json");
    Profile profile;
    profile.name = QStringLiteral("staging");
    profile.id = QStringLiteral("7");
    ASSERT_TRUE(saveProfiles(profilesFile, {profile}));
    const QString folder = settings().dataFolder + QStringLiteral("/profile-7");
    StarFolder(folder, {}).setStarred("billing", true);
    WindowSet windows(settings(), {}, profilesFile);
    MainWindow& window = **windows.open({});
    Q_EMIT window.profilesWanted();
    ProfilesDialog& dialog = *window.findChild<ProfilesDialog*>();

    profile.name = QStringLiteral("production");
    Q_EMIT dialog.saved({profile});
    EXPECT_TRUE(QFile::exists(folder + QStringLiteral("/stars")));
    Q_EMIT dialog.saved({});
    EXPECT_FALSE(QFile::exists(folder + QStringLiteral("/stars")));
    EXPECT_TRUE(QFile::exists(settings().dataFolder + QStringLiteral("/stars")));
}

}  // namespace
}  // namespace brokerscope
