#include "ui/pages/groups/groups_page.h"

#include "story_feed.h"

#include "core/exchange/recording/recording_writer.h"
#include "core/investigation/kept_groups.h"
#include "tests/support/file_feed.h"
#include "tests/support/group_exchanges.h"
#include "tests/support/temporary_path.h"
#include "tests/unit/core/storage/consumer_offsets/group_values.h"
#include "tests/unit/core/workbench/topics/written_topic.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/charts/line_chart.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/roles.h"
#include "ui/models/message/open_document.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/details/what_if_panel.h"
#include "ui/pages/groups/group_picker.h"
#include "ui/pages/groups/models/assignment_model.h"
#include "ui/pages/groups/models/group_list_model.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/groups/models/lag_model.h"
#include "ui/pages/groups/models/members_model.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/groups/timeline_export.h"
#include "ui/pages/groups/timeline_tips.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/group_words.h"
#include "ui/style/application_style.h"
#include "ui/widgets/elided_label.h"
#include "ui/widgets/empty_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/search_field.h"
#include "ui/widgets/tables/list_placeholder.h"
#include "ui/widgets/tables/text_table.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QComboBox>
#include <QFile>
#include <QImage>
#include <QLabel>
#include <QPushButton>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTest>
#include <QTreeView>

#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using namespace brokerscope::stories;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class GroupsPageTest : public ::testing::Test {
protected:
    void SetUp() override {
        applyStyle(*qApp, Theme::Light);
        page.resize(1280, 800);
        page.show();
        ASSERT_TRUE(QTest::qWaitForWindowExposed(&page));
    }
    void TearDown() override { page.setFeed(nullptr); }

    void listAll(StoryFeed& feed) {
        feed.list({listingOf("payments-app", GroupType::Consumer, "Stable", 3, 1204),
                   listingOf("search-index", GroupType::Consumer, "Stable", 12, 0),
                   listingOf("billing", GroupType::Classic, "Empty", 0),
                   listingOf("reports", GroupType::Classic, "PreparingRebalance", 3),
                   listingOf("share-eu", GroupType::Share, "Stable", 2),
                   listingOf("enrich", GroupType::Streams, "Stable", 2)});
    }
    void showPayments(StoryFeed& feed, const std::vector<GroupEvent>& events) {
        page.setFeed(&feed);
        listAll(feed);
        page.chooseGroup(QStringLiteral("payments-app"));
        feed.tell("payments-app", events);
    }
    EmptyPage* emptyPage() {
        for (auto* one : page.findChildren<EmptyPage*>()) {
            if (one->isVisible()) {
                return one;
            }
        }
        return nullptr;
    }
    static QString contentOf(const QString& path) {
        QFile file(path);
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    GroupsPage page{SchemaRegistry::embedded()};
};

TEST_F(GroupsPageTest, withoutAFeedItSaysWhatToDo) {
    ASSERT_NE(emptyPage(), nullptr);
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("Connect to a broker"));
    const QSignalSpy wanted(&page, &GroupsPage::actionWanted);
    QTest::mouseClick(emptyPage()->findChild<QPushButton*>(), Qt::LeftButton);
    EXPECT_EQ(wanted.count(), 1);
}

TEST_F(GroupsPageTest, anEmptyGroupThatThePageSelectedGivesWayToOneWithMembers) {
    StoryFeed feed;
    page.setFeed(&feed);
    feed.list({listingOf("billing", GroupType::Classic, "Empty", 0)});
    EXPECT_EQ(page.group(), u"billing");
    listAll(feed);
    EXPECT_EQ(page.group(), u"search-index");
    page.chooseGroup(QStringLiteral("billing"));
    listAll(feed);
    EXPECT_EQ(page.group(), u"billing") << "the user's selection stays";
}

TEST_F(GroupsPageTest, saysWhatItWaitsFor) {
    StoryFeed feed;
    page.setFeed(&feed);
    EXPECT_EQ(feed.starts, 1);
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("Listing groups"));
    feed.list({});
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("No groups found on the test"));
    listAll(feed);
    EXPECT_EQ(page.group(), QStringLiteral("search-index")) << "the largest";
    page.chooseGroup(QStringLiteral("billing"));
    EXPECT_THAT(feed.watched, ElementsAre("search-index", "billing"));
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("No data for this group yet"));
    feed.tell("billing", classicOnTheWire());
    EXPECT_EQ(emptyPage(), nullptr);
    EXPECT_TRUE(page.timeline().isVisible());
}

TEST_F(GroupsPageTest, aGroupThatIsWantedIsChosenWhenItIsListed) {
    StoryFeed feed;
    page.setFeed(&feed);
    page.chooseGroup(QStringLiteral("share-eu"));
    listAll(feed);
    EXPECT_EQ(page.group(), QStringLiteral("share-eu"));
    // A list without it leaves it chosen.
    feed.list({listingOf("billing", GroupType::Classic, "Empty", 0)});
    EXPECT_EQ(page.group(), QStringLiteral("share-eu"));
}

TEST_F(GroupsPageTest, tellsTheLatestRebalanceAndTheGroupsFacts) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    EXPECT_EQ(page.bar().facts().toStdString(), "Stable · consumer · uniform · 3 members");
    EXPECT_THAT(page.details().plainText().toStdString(), HasSubstr("c-3 joined"));
    EXPECT_EQ(page.tables().table(), GroupTables::Table::Details);
    page.tables().setTable(GroupTables::Table::Members);
    EXPECT_EQ(page.tables().members().rowCount(), 3);
    EXPECT_TRUE(QTest::qWaitFor([this] {
        return page.model().indexOf("payments-app").data(Qt::ToolTipRole).toString().contains(u"2 rebalances");
    }));
}

TEST_F(GroupsPageTest, TheTimelineGrowsWhileThePageIsHidden) {
    StoryFeed feed;
    GroupsPage hidden{SchemaRegistry::embedded()};
    hidden.resize(page.size());
    hidden.setFeed(&feed);
    listAll(feed);
    hidden.chooseGroup(QStringLiteral("payments-app"));
    const std::vector<GroupEvent> story = paymentsStory();
    feed.tell("payments-app", {story.front()});
    QCoreApplication::processEvents();
    feed.tell("payments-app", {story.begin() + 1, story.end()});
    QCoreApplication::processEvents();
    hidden.show();
    EXPECT_TRUE(QTest::qWaitFor([&] { return hidden.timeline().height() >= hidden.timeline().sizeHint().height(); }));
}

TEST_F(GroupsPageTest, aRunningRebalanceIsToldWhileItGoesOn) {
    StoryFeed feed;
    showPayments(feed, paymentsGoing());
    feed.now = kZero + 198'000;
    const std::string why = page.details().plainText().toStdString();
    EXPECT_THAT(why, HasSubstr("Pending members\nc-1, c-3"));
    page.tables().setTable(GroupTables::Table::Members);
    EXPECT_EQ(page.tables().members().rowCount(), 3);
    page.tables().setTable(GroupTables::Table::Owners);
    EXPECT_EQ(page.tables().assignment().differenceCount(), 4);
}

TEST_F(GroupsPageTest, stepsGoThroughRebalancesAndTables) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    page.timeline().goToRebalance(-1);
    page.timeline().selectRebalance(1);
    EXPECT_THAT(page.details().plainText().toStdString(), HasSubstr("app-4 timed out"));
    page.tables().setTable(GroupTables::Table::Owners);
    page.tables().setComparison(GroupTables::Comparison::Before);
    EXPECT_TRUE(page.tables().assignment().isComparison());
    EXPECT_EQ(page.tables().assignment().differenceCount(), 6);
    Q_EMIT page.tables().stepWanted(1);
    EXPECT_EQ(page.timeline().selection().rebalance, 2U);
    EXPECT_EQ(page.tables().assignment().differenceCount(), 4);
    Q_EMIT page.tables().stepWanted(-1);
    EXPECT_EQ(page.timeline().selection().rebalance, 1U);
    Q_EMIT page.tables().memberChosen(1);
    EXPECT_EQ(page.timeline().selection().row, (LaneRow{LaneKind::Member, 1}));
}

TEST_F(GroupsPageTest, WhatIfListsTheNewMembers) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    page.tables().setTable(GroupTables::Table::Owners);
    const auto& panel = *page.findChild<WhatIfPanel*>();
    const auto& table = *panel.findChild<TextTable*>();
    ASSERT_TRUE(QTest::qWaitFor([&] { return panel.findChild<QSpinBox*>()->isVisible(); }, 30'000));
    panel.findChild<QComboBox*>()->setCurrentText(QStringLiteral("roundrobin"));
    panel.findChild<QSpinBox*>()->setValue(9);
    ASSERT_TRUE(QTest::qWaitFor([&] { return table.rowCount() == 9; }, 30'000));
    EXPECT_TRUE(table.item(8)->text().startsWith(u"new-member-"));
    page.setFeed(nullptr);
    EXPECT_EQ(table.rowCount(), 0);
}

TEST_F(GroupsPageTest, pinnedMomentIsComparedWithEveryOther) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    page.tables().setTable(GroupTables::Table::Owners);
    page.timeline().selectRebalance(1);
    page.tables().pinMoment();
    EXPECT_EQ(page.tables().assignment().differenceCount(), 0);
    page.timeline().selectRebalance(2);
    EXPECT_TRUE(page.tables().assignment().isComparison());
    EXPECT_EQ(page.tables().assignment().differenceCount(), 4);
}

TEST_F(GroupsPageTest, aFilterWithoutMatchesSaysSo) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    const auto* picker = page.findChild<GroupPicker*>();
    const auto* placeholder = picker->findChild<ListPlaceholder*>();
    picker->findChild<SearchField*>()->setText(QStringLiteral("no-such-group"));
    EXPECT_TRUE(placeholder->isVisible());
    EXPECT_EQ(placeholder->text().toStdString(), "No group matches the filter.");
    picker->findChild<SearchField*>()->setText(QStringLiteral("bill"));
    EXPECT_FALSE(placeholder->isVisible());
}

TEST_F(GroupsPageTest, lagIsToldOfEachPartitionOfTheGroupThatIsShown) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    page.tables().setTable(GroupTables::Table::Lag);
    EXPECT_EQ(page.tables().lag().rowCount(), 0);
    GroupLag lag{"payments-app", kZero + 1000, 7, nullptr, {}};
    lag.partitions =
        std::make_shared<const std::vector<PartitionLag>>(std::vector<PartitionLag>{{"orders", 0, 3, 10, 10, 7, {}}});
    GroupLag other = lag;
    other.group = "billing";
    other.partitions = std::make_shared<const std::vector<PartitionLag>>(
        std::vector<PartitionLag>{{"bills", 0, 1, 3, 3, 2, {}}, {"bills", 1, 1, 1, 1, 0, {}}});
    feed.lag({"payments-app", kZero, 0, nullptr, {}});
    EXPECT_FALSE(page.lag().isVisible()) << "without lag the chart takes no room";
    feed.lag(lag);
    feed.lag(other);
    ASSERT_EQ(page.tables().lag().rowCount(), 1);
    EXPECT_EQ(page.tables().lag().index(0, 0).data().toString(), QStringLiteral("orders-0"));
    EXPECT_TRUE(page.lag().isVisible());
    // What was read of another group before is there when it is chosen.
    page.chooseGroup(QStringLiteral("billing"));
    EXPECT_EQ(page.tables().lag().rowCount(), 2);
    EXPECT_EQ(page.model().indexOf("billing").data(GroupListModel::SummaryRole).toString(), QStringLiteral("lag 7"));
}

TEST_F(GroupsPageTest, evidenceIsAskedForByItsId) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    std::vector<EventEvidence> wanted;
    QObject::connect(&page.evidence(), &GroupEvidence::requested, &page,
                     [&](const EventEvidence& one) { wanted.push_back(one); });
    page.timeline().setFocus();
    QTest::keyClick(&page.timeline(), Qt::Key_Return);
    ASSERT_EQ(wanted.size(), 1U);
    EXPECT_EQ(wanted[0].source, EventSource::Offsets);
    EXPECT_EQ(wanted[0].record.partition, 18);
    page.evidence().show(QStringLiteral("This record is not kept any more."), nullptr);
    EXPECT_EQ(page.tables().table(), GroupTables::Table::Evidence);
}

TEST_F(GroupsPageTest, newsAreAnnouncedForNotifications) {
    StoryFeed feed;
    page.setFeed(&feed);
    const QSignalSpy began(&page, &GroupsPage::rebalanceBegan);
    listAll(feed);
    feed.tell("payments-app", paymentsGoing());
    ASSERT_GE(began.count(), 1);
    EXPECT_EQ(began[0][0].toString(), QStringLiteral("payments-app"));
    EXPECT_THAT(began[0][1].toString().toStdString(), HasSubstr("payments-app is rebalancing: "));
}

TEST_F(GroupsPageTest, filesAreNoNews) {
    StoryFeed feed(false);
    page.setFeed(&feed);
    const QSignalSpy began(&page, &GroupsPage::rebalanceBegan);
    listAll(feed);
    feed.tell("payments-app", paymentsStory());
    feed.finish();
    EXPECT_EQ(began.count(), 0);
    EXPECT_FALSE(page.timeline().scale().isFollowing());
}

TEST_F(GroupsPageTest, exportsPicturesAndTexts) {
    StoryFeed feed;
    showPayments(feed, paymentsStory());
    page.timeline().showAll();
    page.timeline().setPartitionsOpen(true);
    const QString folder = QString::fromStdString(temporaryPath("groups_page_export").string());
    const auto save = [&](TimelineBar::Export kind) {
        const QString path = folder + exportName(kind, page.group());
        EXPECT_TRUE(page.saveAs(kind, path)) << path.toStdString();
        return path;
    };
    const int width = page.timeline().maximumViewportSize().width();
    const QImage png(save(TimelineBar::Export::Png));
    EXPECT_EQ(png.width(), 2 * width);
    EXPECT_TRUE(contentOf(save(TimelineBar::Export::Svg)).contains(QLatin1String(">orders-9</text>")));
    EXPECT_THAT(contentOf(save(TimelineBar::Export::Json)).toStdString(), HasSubstr("\"group\":\"payments-app\""));
    EXPECT_THAT(contentOf(save(TimelineBar::Export::Report)).toStdString(), HasSubstr("payments-app"));
    EXPECT_FALSE(page.saveAs(TimelineBar::Export::Png, QStringLiteral("/nowhere/at/all.png")));
    EXPECT_EQ(exportName(TimelineBar::Export::Svg, QStringLiteral("a/b c")).toStdString(), "a_b_c.svg");
}

TEST_F(GroupsPageTest, aFeedThatGoesLeavesNothing) {
    {
        StoryFeed feed;
        showPayments(feed, paymentsStory());
    }
    ASSERT_NE(emptyPage(), nullptr);
    EXPECT_TRUE(page.group().isEmpty());
    EXPECT_EQ(page.model().groupCount(), 0);
    EXPECT_EQ(page.tables().members().rowCount(), 0);
}

TEST_F(GroupsPageTest, tipsTellWhatIsThere) {
    const SharedTimeline timeline = timelineOf(consumerInRecords()).snapshot();
    TimelineHit hit;
    hit.row = LaneRow{LaneKind::Member, 0};
    hit.interval = 0;
    const std::string member = timelineTip(timeline, hit, kZero + 60'000, QTimeZone("UTC")).toStdString();
    EXPECT_THAT(member, HasSubstr("h-consumer-A\nmember ID: A\nmember epoch 2\nSTABLE\nassignment: orders 0-5\n"));
    EXPECT_THAT(member, HasSubstr("observed · __consumer_offsets-18 @ 1"));
    hit.row = LaneRow{LaneKind::State, 0};
    hit.rebalance = 0;
    hit.intervals = 3;
    const std::string state = timelineTip(timeline, hit, kZero + 60'000, QTimeZone("UTC")).toStdString();
    EXPECT_THAT(state, HasSubstr("Stable · epoch 2 · assignment epoch 2"));
    EXPECT_THAT(state, HasSubstr("3 intervals here"));
    EXPECT_THAT(state, HasSubstr("Rebalance 1"));
}

TEST_F(GroupsPageTest, tipsOfTasksNameTheTopicsTheyRead) {
    GroupStory story(GroupType::Streams);
    GroupStatus status;
    status.state = "Stable";
    status.epoch = status.assignmentEpoch = 2;
    status.topology = std::make_shared<const SharedTopology::element_type>(
        SharedTopology::element_type{{"by-word", "1"}, {"lines", "0"}, {"more", "0"}});
    MemberStatus member = has("m", 2, {});
    member.assigned = std::make_shared<const Assignment>(Assignment{{"0", Uuid(), TaskRole::Active, {3}, {}}});
    story.at(kZero).say(status).member(member);
    TimelineHit hit;
    hit.row = LaneRow{LaneKind::Partition, 0};
    hit.interval = 0;
    const SharedTimeline timeline = timelineOf(story.events()).snapshot();
    EXPECT_EQ(partitionText(*timeline, timeline->lanes.partitions[0]), QStringLiteral("0_3"));
    EXPECT_THAT(timelineTip(timeline, hit, kZero + 1000, QTimeZone("UTC")).toStdString(),
                HasSubstr("\ninput partitions: lines-3, more-3\nm\n"));
}

// A group whose member came, and another that went, as a segment of __consumer_offsets.
class GroupsOfFiles : public GroupsPageTest {
protected:
    void SetUp() override {
        GroupsPageTest::SetUp();
        testing::WrittenBatch batch;
        batch.timestamp = kZero;
        batch.records = {testing::member(5, "a"), testing::epoch(3, 2),
                         testing::current(8, "a", {2, 1, 0, {0, 3}, {}, {}})};
        logs.write("__consumer_offsets-18", testing::sealed(batch, 0));
        batch.timestamp = kZero + 60'000;
        batch.records = {testing::gone(8, "a"), testing::gone(5, "a"), testing::epoch(3, 3)};
        logs.write("__consumer_offsets-18", testing::sealed(batch, 3));
    }

    testing::WrittenLogs logs{"groups-page"};
};

TEST_F(GroupsOfFiles, theirLivesAreTold) {
    testing::FileFeed feed({logs.path()});
    page.setFeed(&feed);
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("Reading"));
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    ASSERT_EQ(page.model().groupCount(), 1);
    page.chooseGroup(QStringLiteral("g"));
    const SharedTimeline timeline = page.timelines().timeline("g");
    ASSERT_NE(timeline, nullptr);
    EXPECT_EQ(timeline->type, GroupType::Consumer);
    EXPECT_EQ(timeline->lanes.members.size(), 1U);
    EXPECT_FALSE(timeline->rebalances.empty());
    EXPECT_EQ(feed.snapshot().files.progress.percent(), 100);
    EXPECT_EQ(page.messages().cause(), QString());
    EXPECT_NE(feed.files()->batchOf({18, 4, -1}), nullptr);
    page.setFeed(nullptr);
}

TEST_F(GroupsPageTest, selectingAnEventSelectsItsCulprit) {
    testing::FileFeed feed({BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups/classic-range.pcap"});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return feed.snapshot().isFinished; }, 60'000));
    const ConcludedEvents events = page.events().allEvents();
    const auto timeout = std::ranges::find(events, Severity::Warning, &InvestigationEvent::severity);
    ASSERT_NE(timeout, events.end());
    page.groupEvents().select(*timeout);
    EXPECT_THAT(page.details().plainText().toStdString(), HasSubstr("session.timeout.ms"));
    const TimelineSelection selection = page.timeline().selection();
    ASSERT_TRUE(selection.row);
    const MemberLane& member = page.timeline().shown()->lanes.members[selection.row->index];
    EXPECT_EQ(member.clientId, "b");
    page.setFeed(nullptr);
}

TEST_F(GroupsPageTest, theFindingsOfAGroupsFetchesAreListedToo) {
    testing::FileFeed feed({BROKERSCOPE_SOURCE_DIR "/tests/proxy/scenarios/problem-stuck-offset.bsrec.zst"});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return page.details().finding().code == "CONSUMER_STUCK"; }, 60'000));
    EXPECT_THAT(page.details().plainText().toStdString(), HasSubstr("at offset 7"));
    page.setFeed(nullptr);
}

TEST_F(GroupsOfFiles, evidenceOpensAtTheMembersId) {
    testing::FileFeed feed({logs.path()});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    QObject::connect(&page.evidence(), &GroupEvidence::requested, &page, [&](const EventEvidence& evidence) {
        DocumentContext context = testing::reading().document();
        context.topic = "__consumer_offsets";
        page.evidence().show({}, std::make_shared<OpenDocument>(feed.files()->batchOf(evidence.record), context));
    });
    QTest::keyClick(&page.timeline(), Qt::Key_Return);
    const FieldTree& tree = page.tables().inspector().fieldTree();
    EXPECT_TRUE(QTest::qWaitFor([&tree] { return tree.currentIndex().data(RawValueRole).toString() == u"a"; }));
    EXPECT_EQ(tree.currentIndex().data().toString().toStdString(), "MemberId");
    page.setFeed(nullptr);
}

TEST_F(GroupsOfFiles, aGroupIsShownAsItWasLastThoughTheFileGoesOn) {
    testing::WrittenBatch batch;
    batch.timestamp = kZero + 70'000;
    batch.records = {testing::member(5, "b"), testing::epoch(3, 4), testing::current(8, "b", {4, 0, 0, {0}, {}, {}})};
    logs.write("__consumer_offsets-18", testing::sealed(batch, 6));
    batch.timestamp = kZero + 90'000;
    batch.records = {testing::member(5, "x", {}, "other")};
    logs.write("__consumer_offsets-18", testing::sealed(batch, 9));
    testing::FileFeed feed({logs.path()});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    page.chooseGroup(QStringLiteral("g"));
    page.tables().setTable(GroupTables::Table::Members);
    EXPECT_EQ(page.tables().members().rowCount(), 1);
    page.setFeed(nullptr);
}

TEST_F(GroupsOfFiles, aRecordingBesideThemTellsTheLag) {
    const std::string path = temporaryPath("lag.bsrec").string();
    const auto writer = RecordingWriter::open(path, SchemaRegistry::embedded(), {}).value();
    const auto record = [&](const char* api, const char* request, const char* response) {
        Exchange exchange = testing::exchangeOf(api, 7, request, response, kZero, kZero + 1);
        exchange.internal = true;
        writer->record(std::make_shared<const Exchange>(std::move(exchange)));
    };
    record("OffsetFetch", R"({"groupId":"g","topics":null})",
           R"({"topics":[{"name":"t","partitions":[{"committedOffset":10}]}]})");
    record("ListOffsets", R"({"topics":[{"name":"t","partitions":[{"timestamp":-1}]}]})",
           R"({"topics":[{"name":"t","partitions":[{"offset":25}]}]})");
    writer->close();
    testing::FileFeed feed({path, logs.path()});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    const GroupListing* listing = page.model().listing(page.model().indexOf("g"));
    ASSERT_NE(listing, nullptr);
    EXPECT_EQ(listing->lag, 15);
    page.setFeed(nullptr);
    QFile::remove(QString::fromStdString(path));
}

TEST_F(GroupsOfFiles, theFeedBeforeSaysNothingMore) {
    StoryFeed live;
    page.setFeed(&live);
    listAll(live);
    testing::FileFeed feed({logs.path()});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    live.next.cluster.notices = {"a live 4.0/s"};
    live.publish();
    const auto labels = page.findChildren<QLabel*>();
    EXPECT_TRUE(std::ranges::none_of(
        labels, [](const QLabel* label) { return label->text().contains(QLatin1String("live 4.0/s")); }));
    EXPECT_TRUE(std::ranges::any_of(labels, [&](const QLabel* label) { return label->text().contains(feed.name()); }));
    page.setFeed(nullptr);
}

TEST_F(GroupsOfFiles, aFileWithoutThemIsSaid) {
    testing::FileFeed feed({"/nowhere/at/all.bsrec"});
    page.setFeed(&feed);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !feed.isReading(); }));
    EXPECT_THAT(page.messages().cause().toStdString(), HasSubstr("/nowhere/at/all.bsrec"));
    EXPECT_THAT(emptyPage()->nextStep().toStdString(), HasSubstr("contains no group data"));
    page.setFeed(nullptr);
}

TEST_F(GroupsPageTest, whyAGroupIsNotDescribedStandsAboveItsTimeline) {
    StoryFeed feed;
    showPayments(feed, {});
    const auto isSaid = [this] {
        return std::ranges::any_of(page.findChildren<MessageBar*>(), [](const MessageBar* bar) {
            return bar->isVisible() && bar->cause().endsWith(u"not allowed");
        });
    };
    GroupListing refused = listingOf("payments-app", GroupType::Consumer, "Stable", 3);
    refused.row.problem = "not allowed";
    GroupListing other = refused;
    other.group = "reports";
    feed.list({refused, other});
    EXPECT_TRUE(isSaid());
    for (MessageBar* bar : page.findChildren<MessageBar*>()) {
        bar->clear();
    }
    page.chooseGroup(QStringLiteral("reports"));
    EXPECT_TRUE(isSaid()) << "it was dismissed for another group";
    listAll(feed);
    EXPECT_FALSE(isSaid());
}

}  // namespace
}  // namespace brokerscope
