#include "tests/gui/connected_window.h"

#include "core/schema/definitions/api_keys.h"
#include "core/workbench/client/cluster_client.h"
#include "core/workbench/groups/group_watch.h"
#include "core/workbench/workbench.h"
#include "tests/support/open_source.h"
#include "tests/support/temporary_path.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/parts/investigation_feed.h"
#include "ui/widgets/message_bar.h"
#include "ui/workspace/cluster_session.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QSignalSpy>

#include <QTest>
#include <QToolButton>
#include <algorithm>
#include <filesystem>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

constexpr const char* kGroup = "joined-by-hand";

class GroupsOfTheWindow : public ConnectedWindow {
protected:
    // A member that joins a classic group and never synchronizes: the group waits for it until its session ends. The
    // first request of a new broker makes the topic of groups, and is refused meanwhile.
    bool join() {
        for (int i = 0; i < 100; ++i) {
            const auto answer = ask();
            if (answer != nullptr && answer->response != nullptr && answer->errors.isEmpty()) {
                return true;
            }
            waitUntil([pause = QDeadlineTimer(200)] { return pause.hasExpired(); });
        }
        return false;
    }

private:
    std::shared_ptr<const Exchange> ask() {
        SendRequest request;
        request.apiKey = 11;
        request.version = std::int16_t{3};
        request.body = JsonBody{
            R"({"groupId":"joined-by-hand","sessionTimeoutMs":10000,"rebalanceTimeoutMs":10000,"memberId":"",
                "protocolType":"consumer","protocols":[{"name":"range","metadata":"AAAAAAAA/////w=="}]})"};
        auto answer = m_window.workbench().send(std::move(request));
        const bool isThere = waitUntil([&] { return answer.isFinished(); }) && answer.result().has_value();
        return isThere ? answer.result()->exchange : nullptr;
    }
};

TEST_F(GroupsOfTheWindow, AGroupThatIsJoinedComesUpWithItsMember) {
    ASSERT_TRUE(join());
    m_window.showPage(Page::Groups);
    GroupsPage& page = m_window.groups();
    ASSERT_TRUE(waitUntil([&] { return page.model().indexOf(kGroup).isValid(); }));
    page.chooseGroup(QString::fromLatin1(kGroup));
    const auto timeline = [&] { return page.timelines().timeline(kGroup); };
    ASSERT_TRUE(waitUntil([&] { return timeline() != nullptr && !timeline()->lanes.members.empty(); }));
    EXPECT_EQ(page.group(), QString::fromLatin1(kGroup));
    EXPECT_EQ(timeline()->type, GroupType::Classic);
    EXPECT_FALSE(timeline()->lanes.states.empty());
    // With all that is told of a group the window still fits a small screen.
    EXPECT_LE(m_window.minimumSizeHint().width(), 1024);
    // Asking is no secret: the exchanges are in Traffic, as internal ones.
    const auto kept = m_window.workbench().exchanges()->since(ExchangeId::None);
    EXPECT_TRUE(std::any_of(kept.begin(), kept.end(),
                            [](const auto& exchange) { return exchange->apiKey == 15 && exchange->internal; }));
}

TEST_F(GroupsOfTheWindow, HistoryJoinsTheLiveViewAndTheStatusBarPausesIt) {
    ASSERT_TRUE(join());
    const std::string group = "past-" + std::to_string(QDateTime::currentMSecsSinceEpoch());
    for (const char* member :
         {R"("gone","memberEpoch":0})", R"("gone","memberEpoch":-1})", R"("here","memberEpoch":0})"}) {
        SendRequest request;
        request.apiKey = api_key::kConsumerGroupHeartbeat;
        request.body =
            JsonBody{R"({"rebalanceTimeoutMs":1000,"subscribedTopicNames":["t"],"topicPartitions":[],"groupId":")" +
                     group + R"(","memberId":)" + member};
        ASSERT_TRUE(m_window.workbench().send(std::move(request)).result());
    }
    m_window.showPage(Page::Groups);
    const InvestigationFeed* feed = m_window.groups().feed();
    const QSignalSpy replaced(&m_window.workspace(), &Workspace::feedReplaced);
    ASSERT_TRUE(waitUntil([&] { return feed->snapshot().cluster.history.isComplete; }));
    const SharedTimeline timeline = m_window.groups().timelines().timeline(group);
    ASSERT_NE(timeline, nullptr);
    ASSERT_EQ(timeline->lanes.members.size(), 2U);
    EXPECT_EQ(timeline->lanes.members.front().memberId, "gone");
    EXPECT_TRUE(replaced.isEmpty());

    auto* pause = m_window.findChild<QToolButton*>(QStringLiteral("background"));
    for (const bool isWatching : {false, true}) {
        pause->click();
        EXPECT_TRUE(waitUntil([&] { return feed->snapshot().cluster.isWatching == isWatching; }));
    }
}

TEST_F(GroupsOfTheWindow, AThrottledResponseEndsTheReadingOfRecordsUntilTheUserGoesOn) {
    ASSERT_TRUE(join());
    const auto setQuota = [this](bool isRemoved) {
        SendRequest request;
        request.apiKey = 49;  // AlterClientQuotas
        request.body = JsonBody{R"({"entries":[{"entity":[{"entityType":"client-id","entityName":"shared-quota"}],
            "ops":[{"key":"consumer_byte_rate","value":1,"remove":)" +
                                std::string(isRemoved ? "true" : "false") + "}]}]}"};
        const auto sent = m_window.workbench().send(std::move(request)).result();
        return sent && sent->exchange->errors.isEmpty();
    };
    ASSERT_TRUE(setQuota(false));
    Profile profile;
    profile.bootstrap = fixtureBootstrap();
    profile.clientId = QStringLiteral("shared-quota");
    const QSignalSpy connected(&m_window, &MainWindow::connected);
    m_window.session().connectAs(profile);
    ASSERT_TRUE(waitUntil([&] { return !connected.isEmpty(); }));
    m_window.showPage(Page::Groups);
    const auto status = [this] { return m_window.groups().feed()->snapshot().cluster; };
    ASSERT_TRUE(waitUntil([&] { return status().history.isThrottled; }));
    ASSERT_EQ(status().notices.size(), 1U);
    EXPECT_NE(status().notices.front().find("throttled this client"), std::string::npos);
    EXPECT_TRUE(status().history.commitsSinceMs.empty()) << "no partition is followed";
    EXPECT_TRUE(waitUntil([&] { return m_window.groups().model().indexOf(kGroup).isValid(); }));

    ASSERT_TRUE(setQuota(true));
    ASSERT_TRUE(waitUntil([&] {
        const auto quotas = ClusterClient(m_window.workbench()).quotas({{{"client-id", "shared-quota"}}}).waitForOne();
        return quotas && quotas->empty();
    }));
    ASSERT_TRUE(clickLast(m_window, QStringLiteral("Continue reading")));
    EXPECT_TRUE(waitUntil([&] { return status().history.isComplete && status().notices.empty(); }));
}

TEST_F(GroupsOfTheWindow, NothingIsAskedBeforeThePageIsSeen) {
    const auto asks = [&] {
        const auto kept = m_window.workbench().exchanges()->since(ExchangeId::None);
        return std::any_of(kept.begin(), kept.end(), [](const auto& exchange) { return exchange->apiKey == 16; });
    };
    ASSERT_TRUE(waitUntil([&] { return !m_window.workbench().exchanges()->since(ExchangeId::None).empty(); }));
    EXPECT_FALSE(asks());
    m_window.showPage(Page::Groups);
    EXPECT_TRUE(waitUntil([&] { return asks(); }));
}

TEST_F(GroupsOfTheWindow, ATimelineGoesOnAfterAStopAndAfterConnectingAgain) {
    ASSERT_TRUE(join());
    const std::string group = "kept-" + std::to_string(QDateTime::currentMSecsSinceEpoch());
    const auto enter = [&](const std::string& member) {
        SendRequest request;
        request.apiKey = api_key::kConsumerGroupHeartbeat;
        request.body = JsonBody{R"({"rebalanceTimeoutMs":1000,"subscribedTopicNames":["t"],"topicPartitions":[],
            "memberEpoch":0,"groupId":")" +
                                group + R"(","memberId":")" + member + R"("})"};
        const auto sent = m_window.workbench().send(std::move(request));
        return waitUntil([&] { return sent.isFinished(); });
    };
    const auto timeline = [&] { return m_window.groups().timelines().timeline(group); };
    const auto hasMembers = [&](std::size_t count) {
        return waitUntil([&] {
            return timeline() != nullptr && timeline()->lanes.members.size() == count &&
                   std::ranges::none_of(timeline()->lanes.blind,
                                        [](auto& gap) { return gap.span.toMs == kStillGoing; });
        });
    };
    m_window.showPage(Page::Groups);
    chooseEntry(m_window.groups(), "History: none");
    ASSERT_TRUE(enter("first") && hasMembers(1));
    const std::int64_t beganMs = timeline()->firstMs;

    m_window.groupsLink().setWatching(false);
    const InvestigationFeed& feed = *m_window.groups().feed();
    ASSERT_TRUE(waitUntil([&] { return feed.isPaused(); }));
    const std::int64_t pausedMs = feed.nowMs();
    ASSERT_TRUE(enter("second"));
    EXPECT_EQ(feed.nowMs(), pausedMs);
    EXPECT_TRUE(timeline()->lanes.blind.empty()) << "the picture is frozen: " << timeline()->lanes.blind.front().why;
    m_window.groupsLink().setWatching(true);
    ASSERT_TRUE(hasMembers(2));
    EXPECT_TRUE(waitUntil([&] {
        const auto& gaps = timeline()->lanes.blind;
        return gaps.size() == 1 && gaps.front().source == EventSource::Describe && !gaps.front().isTotal;
    }));

    m_window.workbench().disconnectFromCluster();
    EXPECT_NE(timeline(), nullptr);
    QSignalSpy connected(&m_window, &MainWindow::connected);
    m_window.connectTo(fixtureBootstrap());
    ASSERT_TRUE(waitUntil([&] { return !connected.isEmpty(); }));
    ASSERT_TRUE(enter("third") && hasMembers(3));
    EXPECT_LE(timeline()->firstMs, beganMs);
}

TEST_F(GroupsOfTheWindow, AReaderThatIsLateForAPauseSeesNoGap) {
    ASSERT_TRUE(join());
    Workbench& workbench = m_window.workbench();
    GroupWatchOptions options;
    options.recordsSinceMs = 0;
    GroupWatch watch(workbench, SchemaRegistry::embedded(), options);
    const auto send = [&workbench](std::int16_t apiKey, const std::string& body) {
        SendRequest request;
        request.apiKey = apiKey;
        request.body = JsonBody{body};
        const auto sent = workbench.send(std::move(request));
        return waitUntil([&sent] { return sent.isFinished(); });
    };
    const auto readUntil = [&watch](const auto& isReached) {
        return waitUntil([&] {
            watch.next({});
            return isReached(watch.status());
        });
    };
    ASSERT_TRUE(readUntil([](const GroupWatchStatus& status) { return !status.isCatchingUp; }));
    // Only a new group is certain to write a record.
    const std::string group = "late-" + std::to_string(QDateTime::currentMSecsSinceEpoch());
    const std::string heartbeat = R"({"memberId":"one","memberEpoch":0,"rebalanceTimeoutMs":1000,
        "subscribedTopicNames":["t"],"topicPartitions":[],"groupId":")";
    ASSERT_TRUE(send(api_key::kConsumerGroupHeartbeat, heartbeat + group + R"("})"));
    ASSERT_TRUE(readUntil([](const GroupWatchStatus& status) { return !status.newRecordBytes.empty(); }));

    watch.cancel();
    // A cancelled fetch ends once it has no request in flight. Another record makes the broker respond to one.
    ASSERT_TRUE(send(api_key::kConsumerGroupHeartbeat, heartbeat + group + R"(-2"})"));
    ASSERT_TRUE(send(api_key::kListGroups, "{}"));
    const auto isGap = [](const GroupEvent& event) { return std::holds_alternative<SourceBlind>(event.said); };
    EXPECT_TRUE(std::ranges::none_of(watch.next({}), isGap));
    EXPECT_EQ(watch.status().recordsProblem, "");
    EXPECT_TRUE(std::ranges::any_of(watch.suspend(), isGap));
}

TEST_F(GroupsOfTheWindow, AWatchIsRecordedAndOpenedAgain) {
    m_window.showPage(Page::Groups);
    chooseEntry(m_window.groups(), "History: none");
    GroupsPage& page = m_window.groups();
    GroupsLink& link = m_window.groupsLink();
    const std::string path = temporaryPath("watched.bsrec").string();
    link.record(QString::fromStdString(path));
    ASSERT_TRUE(link.isRecording());
    ASSERT_TRUE(join());
    const auto timeline = [&] { return page.timelines().timeline(kGroup); };
    ASSERT_TRUE(waitUntil([&] { return page.model().indexOf(kGroup).isValid(); }));
    page.chooseGroup(QString::fromLatin1(kGroup));
    ASSERT_TRUE(waitUntil([&] { return timeline() != nullptr && !timeline()->lanes.members.empty(); }));
    const std::string member = timeline()->lanes.members.front().memberId;
    link.toggleRecording();
    EXPECT_FALSE(link.isRecording());
    EXPECT_EQ(page.messages().kind(), StatusKind::Ok) << page.messages().cause().toStdString();

    openSource(m_window, {QString::fromStdString(path)}, Page::Groups);
    ASSERT_TRUE(waitUntil([&] { return !link.file()->isReading(); }));
    page.chooseGroup(QString::fromLatin1(kGroup));
    ASSERT_NE(timeline(), nullptr) << "the recording tells the same story";
    // The recording may also have a member that the live timeline had yet to show.
    EXPECT_EQ(std::ranges::count(timeline()->lanes.members, member, &MemberLane::memberId), 1);
    EXPECT_EQ(timeline()->type, GroupType::Classic);
    m_window.workspace().select(SourceId::Live);
    EXPECT_EQ(link.file(), nullptr);
    EXPECT_TRUE(waitUntil([&] { return page.model().indexOf(kGroup).isValid(); }));

    link.setCluster({});
    m_window.showPage(Page::Traffic);
    openSource(m_window, {QString::fromStdString(path)}, Page::Traffic);
    m_window.showPage(Page::Groups);
    ASSERT_NE(link.file(), nullptr) << "what Traffic shows, where there is no cluster";
    EXPECT_TRUE(waitUntil([&] { return timeline() != nullptr; }));
    std::filesystem::remove(path);
}

TEST_F(GroupsOfTheWindow, AWatchFromEarlierHasWhatWasOverBefore) {
    ASSERT_TRUE(join());
    for (const std::string epoch : {"0", "-1"}) {
        SendRequest request;
        request.apiKey = api_key::kConsumerGroupHeartbeat;
        request.body = JsonBody{R"({"groupId":"over","memberId":"came-and-went","rebalanceTimeoutMs":1000,
            "subscribedTopicNames":["t"],"topicPartitions":[],"memberEpoch":)" +
                                epoch + '}'};
        const auto answer = m_window.workbench().send(std::move(request));
        ASSERT_TRUE(waitUntil([&] { return answer.isFinished(); }));
    }
    m_window.showPage(Page::Groups);
    const auto timeline = [&] { return m_window.groups().timelines().timeline("over"); };
    ASSERT_TRUE(waitUntil([&] { return timeline() != nullptr && !timeline()->lanes.members.empty(); }));
    EXPECT_FALSE(m_window.groups().group().isEmpty());
    chooseEntry(m_window.groups(), "History: none");
    ASSERT_TRUE(waitUntil([&] { return timeline() != nullptr; }));
    EXPECT_TRUE(timeline()->lanes.members.empty());
    chooseEntry(m_window.groups(), "History: 10 min");
    ASSERT_TRUE(waitUntil([&] { return timeline() != nullptr && !timeline()->lanes.members.empty(); }));
    EXPECT_EQ(timeline()->lanes.members[0].memberId, "came-and-went");

    m_window.groups().chooseGroup(QStringLiteral("over"));
    m_window.showPage(Page::Traffic);
    const auto isChosen = [this] {
        QTest::keyClick(&m_window, Qt::Key_BracketLeft, Qt::ControlModifier);
        return m_window.groups().timeline().selection().rebalance > 0;
    };
    EXPECT_TRUE(waitUntil(isChosen)) << "from any page, and without the focus in the timeline";
}

TEST_F(GroupsOfTheWindow, ARecordingGoesOnWhenAnotherAddressOfTheClusterAnswers) {
    m_window.showPage(Page::Groups);
    const std::string path = temporaryPath("goes-on.bsrec").string();
    m_window.groupsLink().record(QString::fromStdString(path));
    auto snapshot = std::make_shared<ClusterSnapshot>(*m_view.snapshot);
    snapshot->answeredBy = {"localhost", snapshot->answeredBy.port};
    Q_EMIT m_window.workbench().clusterChanged({snapshot, m_view.versions, {}});
    EXPECT_TRUE(m_window.groupsLink().isRecording());
    const QWidget* const focused = m_window.focusWidget();
    Q_EMIT m_window.workbench().stateChanged(ClusterState::Failed, QStringLiteral("none answers"));
    EXPECT_EQ(m_window.focusWidget(), focused) << "the address is on another page";
    m_window.groupsLink().toggleRecording();
    std::filesystem::remove(path);
}

}  // namespace
}  // namespace brokerscope
