#include "tests/gui/connected_window.h"

#include "core/base/strings/base64.h"
#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/workbench.h"
#include "tests/support/open_source.h"
#include "tests/unit/core/workbench/state/answer_lines.h"
#include "tests/unit/core/workbench/topics/written_topic.h"
#include "ui/pages/compose/conversation/produce_dialog.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/models/group_timelines.h"
#include "ui/pages/topics/overview/offsets_overview_panel.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/record_groups_panel.h"
#include "ui/pages/topics/state/broker_comparison_window.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/segmented_control.h"
#include "ui/widgets/tables/text_table.h"
#include "ui/workspace/workspace.h"

#include <QDateTime>
#include <QDeadlineTimer>
#include <QFile>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>

#include <fmt/format.h>
#include <gmock/gmock.h>

#include <algorithm>

namespace brokerscope {
namespace {

constexpr int kMostWaitMs = 60'000;  // for readings of a whole topic

using namespace brokerscope::testing;
using ::testing::HasSubstr;

constexpr std::int16_t kProduceApi = 0;
constexpr std::int16_t kOffsetCommitApi = 8;
constexpr std::int16_t kCreateTopicsApi = 19;
constexpr std::int16_t kInitProducerIdApi = 22;
const QString kOffsetsName = QStringLiteral("__consumer_offsets");

class TopicsOfTheWindow : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        m_topic = "gui-topics-" + std::to_string(QDateTime::currentMSecsSinceEpoch());
        ask(kCreateTopicsApi, 7,
            fmt::format(R"({{"topics":[{{"name":"{}","numPartitions":1,"replicationFactor":1,"assignments":[],
                "configs":[]}}],"timeoutMs":10000,"validateOnly":false}})",
                        m_topic));
    }
    // The body of the answer; invalid: there was none.
    NodeRef ask(std::int16_t apiKey, std::int16_t version, std::string body) {
        SendRequest request;
        request.apiKey = apiKey;
        request.version = version;
        request.body = JsonBody{std::move(body)};
        auto answer = m_window.workbench().send(std::move(request));
        const bool isThere = waitUntil([&] { return answer.isFinished(); }) && answer.result().has_value() &&
                             answer.result()->response != nullptr;
        m_hasErrors = !isThere || !answer.result()->exchange->errors.isEmpty();
        return isThere ? bodyOf(answer.result()->response) : NodeRef();
    }
    // A topic or coordinator that was just made refuses for a while.
    bool askUntilGood(std::int16_t apiKey, std::int16_t version, const std::string& body) {
        for (int i = 0; i < 50; ++i) {
            ask(apiKey, version, body);
            if (!m_hasErrors) {
                return true;
            }
            waitUntil([pause = QDeadlineTimer(200)] { return pause.hasExpired(); });
        }
        return false;
    }
    bool produce(const ByteBuffer& batch, const std::string& transactionalId = {}) {
        const std::string id = transactionalId.empty() ? "null" : fmt::format("\"{}\"", transactionalId);
        return askUntilGood(kProduceApi, 12,
                            fmt::format(R"({{"transactionalId":{},"acks":-1,"timeoutMs":5000,"topicData":[{{"name":"{}",
                                "partitionData":[{{"index":0,"records":"{}"}}]}}]}})",
                                        id, m_topic, toBase64(batch)));
    }
    bool commit(const std::string& group, std::int64_t offset) {
        return askUntilGood(kOffsetCommitApi, 8,
                            fmt::format(R"({{"groupId":"{}","generationIdOrMemberEpoch":-1,"memberId":"",
                                "groupInstanceId":null,"topics":[{{"name":"{}","partitions":[{{"partitionIndex":0,
                                "committedOffset":{},"committedLeaderEpoch":-1,"committedMetadata":"by hand"}}]}}]}})",
                                        group, m_topic, offset));
    }
    void showTopics() {
        m_window.showPage(Page::Topics);
        m_window.workbench().refresh();
        ASSERT_TRUE(
            waitUntil([&] { return page().picker().model().indexOf(topic(), TopicOrigin::Cluster).isValid(); }));
    }
    QString cell(int row, int column) const { return page().rows().model().index(row, column).data().toString(); }
    int rowCount() const { return page().rows().model().rowCount(); }
    TopicsPage& page() const { return m_window.topics(); }
    QString topic() const { return QString::fromStdString(m_topic); }

    std::string m_topic;
    bool m_hasErrors = false;
};

TEST_F(TopicsOfTheWindow, ARecordOfAGroupAndBack) {
    const std::string group = m_topic + "-group";
    ASSERT_TRUE(commit(group, 42));
    showTopics();
    ASSERT_TRUE(
        waitUntil([&] { return page().picker().model().indexOf(kOffsetsName, TopicOrigin::Cluster).isValid(); }));
    page().links().showRecordsOf(QString::fromStdString(group));
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 1; }));
    EXPECT_EQ(cell(0, TopicRowsModel::TypeColumn), QStringLiteral("OffsetCommit"));
    EXPECT_THAT(cell(0, TopicRowsModel::AboutColumn).toStdString(), HasSubstr(m_topic));
    EXPECT_THAT(cell(0, TopicRowsModel::SaysColumn).toStdString(), HasSubstr("offset 42"));
    ASSERT_TRUE(commit(group, 43));
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 2; })) << "the reading follows";
    page().rows().setFilterText(QStringLiteral("topic:nobody-has-it"));
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 0; }));
    page().rows().setFilterText(QStringLiteral("topic:") + topic());
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 2; }));
    page().rows().table().setCurrentIndex(page().rows().model().index(1, 0));
    page().detail().writing().setCurrentIndex(1);
    EXPECT_TRUE(waitUntil([&] { return page().detail().text().contains(QLatin1String("\"offset\": 43")); }));

    trigger(m_window, ActionId::GroupOfRecord);
    EXPECT_EQ(m_window.page(), Page::Groups);
    ASSERT_TRUE(waitUntil([&] { return m_window.groups().group().toStdString() == group; }));
    QTest::keyClick(&m_window, Qt::Key_G, Qt::ControlModifier | Qt::ShiftModifier);
    EXPECT_EQ(m_window.page(), Page::Topics);
    EXPECT_TRUE(waitUntil([&] { return rowCount() == 2; }));
    page().cancel();
    EXPECT_TRUE(waitUntil([&] { return !page().isReading(); }));
    EXPECT_EQ(rowCount(), 2) << "what was read stays";
    for (const auto& exchange : m_window.workbench().exchanges()->since({})) {
        const bool isByHand = exchange->apiKey == kCreateTopicsApi || exchange->apiKey == kOffsetCommitApi;
        EXPECT_TRUE(isByHand || exchange->internal) << "the history would have API " << *exchange->apiKey;
    }
}

TEST_F(TopicsOfTheWindow, AGroupThatIsNotInThePartitionOfItsHashIsLookedForInAll) {
    ASSERT_TRUE(commit(m_topic + "-group", 42));
    showTopics();
    ASSERT_TRUE(
        waitUntil([&] { return page().picker().model().indexOf(kOffsetsName, TopicOrigin::Cluster).isValid(); }));
    page().links().showRecordsOf(QStringLiteral("nowhere"));
    EXPECT_TRUE(page().bar().start()->partition.has_value());
    ASSERT_TRUE(waitUntil([&] { return !page().bar().start()->partition.has_value(); }));
    EXPECT_THAT(page().messages().cause().toStdString(), HasSubstr("reading all partitions"));
}

TEST_F(TopicsOfTheWindow, TheNewestRecordsAreCountedFollowedAndLeftForALocation) {
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records.assign(600, plainRecord("k", "v"));
    ASSERT_TRUE(produce(sealed(batch, 0)));
    showTopics();
    ASSERT_TRUE(page().links().chooseTopic(topic()));
    ASSERT_TRUE(waitUntil([&] { return page().bar().facts() == u"newest 500 of 600 offsets"; }));
    page().bar().follow().click();
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 500; }));
    batch.records.resize(1);
    ASSERT_TRUE(produce(sealed(batch, 0)));
    EXPECT_TRUE(waitUntil([&] { return rowCount() == 501; }));
    page().tabs().setCurrent(TopicTabs::Tab::Partitions);
    m_window.showPage(Page::Cluster);
    m_window.workspace().go({Page::Topics, {.topic = topic(), .partition = 0, .offset = 7}});
    ASSERT_TRUE(waitUntil([&] { return page().detail().inspector().document() != nullptr; }));
    EXPECT_EQ(page().rows().selected().row->offset, 7);
    EXPECT_TRUE(page().detail().inspector().isVisible());
    EXPECT_EQ(m_window.focusWidget(), &page().rows().table());
    trigger(m_window, ActionId::ResendRecord);
    EXPECT_TRUE(waitUntil([&] { return m_window.findChild<ProduceDialog*>() != nullptr; }));
}

TEST_F(TopicsOfTheWindow, TheListIsReloadedAfterAProduceAndOnRefresh) {
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records = {plainRecord("k", "v")};
    ASSERT_TRUE(produce(sealed(batch, 0)));
    showTopics();
    ASSERT_TRUE(page().links().chooseTopic(topic()));
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 1 && !page().isReading(); }));
    m_window.showPage(Page::Compose);
    ASSERT_TRUE(produce(sealed(batch, 0)));
    m_window.showPage(Page::Topics);
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 2 && !page().isReading(); }));
    ASSERT_TRUE(produce(sealed(batch, 0)));
    page().tabs().setCurrent(TopicTabs::Tab::Partitions);
    trigger(m_window, ActionId::Refresh);
    EXPECT_TRUE(waitUntil([&] { return rowCount() == 3; }));
    EXPECT_EQ(page().tabs().current(), TopicTabs::Tab::Partitions);
}

TEST_F(TopicsOfTheWindow, AnOpenTransactionIsNamed) {
    const std::string id = m_topic + "-tx";
    const NodeRef producer = [&] {
        for (int i = 0; i < 50; ++i) {
            const NodeRef body = ask(kInitProducerIdApi, 4,
                                     fmt::format(R"({{"transactionalId":"{}","transactionTimeoutMs":60000,
                                         "producerId":-1,"producerEpoch":-1}})",
                                                 id));
            if (!m_hasErrors) {
                return body;
            }
            waitUntil([pause = QDeadlineTimer(200)] { return pause.hasExpired(); });
        }
        return NodeRef();
    }();
    ASSERT_TRUE(producer.isValid());
    WrittenBatch plain;
    plain.timestamp = QDateTime::currentMSecsSinceEpoch();
    plain.records = {plainRecord("o-1", R"({"state":"paid"})")};
    ASSERT_TRUE(produce(sealed(plain, 0)));
    WrittenBatch open = transactionalBatch(integerField(producer, "producerId", -1), {plainRecord("o-2", "in doubt")});
    open.producerEpoch = static_cast<std::int16_t>(integerField(producer, "producerEpoch", 0));
    open.timestamp = plain.timestamp;
    // The first of its producer.
    ByteBuffer bytes = open.at(0);
    constexpr std::ptrdiff_t kSequenceAt = 53;
    std::fill_n(bytes.begin() + kSequenceAt, 4, std::uint8_t{0});
    ASSERT_TRUE(produce(sealed(std::move(bytes)), id));

    showTopics();
    m_window.activateWindow();
    ASSERT_TRUE(page().links().chooseTopic(topic()));
    QTest::keyClick(&m_window, Qt::Key_R, Qt::ControlModifier);
    ASSERT_TRUE(waitUntil([&] { return rowCount() == 2 && !page().isReading(); }));
    EXPECT_EQ(cell(0, TopicRowsModel::AboutColumn), QStringLiteral("o-1"));
    EXPECT_EQ(cell(0, TopicRowsModel::SaysColumn), QStringLiteral(R"({"state":"paid"})"));
    EXPECT_EQ(cell(0, TopicRowsModel::TransactionColumn), QString());
    EXPECT_EQ(cell(1, TopicRowsModel::TransactionColumn), QStringLiteral("pending"));
    ASSERT_TRUE(page().rows().chooseRecord(0, 1));
    trigger(m_window, ActionId::ResendRecord);
    EXPECT_THAT(page().messages().cause().toStdString(), HasSubstr("pending, so it cannot be resent"));
    EXPECT_EQ(m_window.findChild<ProduceDialog*>(), nullptr);
    const auto stability = [&] { return page().rows().stability().toStdString(); };
    EXPECT_THAT(stability(), HasSubstr("last stable offset 1 of 2"));
    EXPECT_TRUE(waitUntil([&] { return stability().find(id) != std::string::npos; })) << stability();
    EXPECT_TRUE(waitUntil([&] {
        const QModelIndex row = page().picker().model().indexOf(topic(), TopicOrigin::Cluster);
        return row.siblingAtColumn(TopicListModel::SizeColumn).data().toString() != QString();
    })) << "the broker tells how large the topic is";
    page().tabs().setCurrent(TopicTabs::Tab::Partitions);
    const TextTable& partitions = page().tabs().currentOverview()->table();
    ASSERT_TRUE(waitUntil([&] { return partitions.index(0, 3).data().toString() == u"2"; }));
    EXPECT_EQ(partitions.headerData(2, Qt::Horizontal).toString(), u"Last stable offset");
    EXPECT_EQ(partitions.index(0, 2).data().toString(), u"1");
}

TEST_F(TopicsOfTheWindow, TheOverviewListsAGroupAndLeadsToItsPartition) {
    const std::string group = m_topic + "-group";
    ASSERT_TRUE(commit(group, 42));
    ASSERT_TRUE(commit(group, 2));
    showTopics();
    ASSERT_TRUE(waitUntil([&] { return page().links().chooseTopic(kOffsetsName); }));
    page().tabs().setCurrent(TopicTabs::Tab::Overview);
    OverviewTab& overview = page().tabs().overview();
    ASSERT_TRUE(waitUntil([&] { return overview.survey() != nullptr; }));
    EXPECT_FALSE(page().hasReading()) << "it needs no rows";
    EXPECT_EQ(std::ssize(overview.offsets().bars().bars()), page().picker().chosen()->partitions);
    EXPECT_EQ(overview.groupOf(QString::fromStdString(group))->records, 2U);
    const auto resets = answerRows<GroupReset>(overview.survey()->answers);
    const auto reset = std::ranges::find(resets, group, &GroupReset::group);
    ASSERT_NE(reset, resets.end());
    EXPECT_EQ(reset->offsetsBack, 40U);
    Q_EMIT overview.groupRequested(QString::fromStdString(group), reset->first.partition);
    ASSERT_TRUE(waitUntil([&] { return !page().isReading() && page().rows().model().keptCount() == 2; }));
    EXPECT_EQ(page().bar().start().value().partition, reset->first.partition);
    m_window.workspace().step(-1);
    EXPECT_EQ(page().tabs().current(), TopicTabs::Tab::Overview);
}

TEST_F(TopicsOfTheWindow, TheOverviewContinuesAndKnowsADeletion) {
    constexpr std::int16_t kDeleteGroupsApi = 42;
    const std::string group = m_topic + "-group";
    ASSERT_TRUE(commit(group, 1) && commit(group, 2));
    showTopics();
    ASSERT_TRUE(waitUntil([&] { return page().links().chooseTopic(kOffsetsName); }));
    page().tabs().setCurrent(TopicTabs::Tab::Overview);
    OverviewTab& overview = page().tabs().overview();
    ASSERT_TRUE(waitUntil([&] { return overview.survey() != nullptr; }));
    ASSERT_TRUE(commit(group, 3));
    ASSERT_TRUE(askUntilGood(kDeleteGroupsApi, 2, fmt::format(R"({{"groupsNames":["{}"]}})", group)));
    overview.reload();
    EXPECT_NE(overview.survey(), nullptr) << "it stays until the next one is there";
    ASSERT_TRUE(waitUntil([&] { return !overview.isBusy(); }));
    EXPECT_EQ(overview.survey()->problems.toStdString(), "");
    const GroupOverview* found = overview.groupOf(QString::fromStdString(group));
    ASSERT_NE(found, nullptr);
    EXPECT_EQ(found->presence, GroupPresence::Removed);
    EXPECT_EQ(found->lastRemoval.value().cause, RemovalCause::Deleted);
}

TEST_F(TopicsOfTheWindow, ARecordNamesTheGroupsThatCommittedPastIt) {
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records = {plainRecord("a", "1"), plainRecord("b", "2"), plainRecord("c", "3")};
    ASSERT_TRUE(produce(sealed(batch, 0)));
    for (const int offset : {0, 1, 2, 9}) {
        ASSERT_TRUE(commit(m_topic + '-' + std::to_string(offset), offset));
    }
    showTopics();
    page().links().showRecord(QString::fromStdString(m_topic), 0, 1, {}, true);
    ASSERT_TRUE(waitUntil([&] { return page().rows().selected().isValid(); }));
    page().detail().setView(TopicRecordPanel::View::Groups);
    const RecordGroupsPanel& panel = page().detail().groups();
    const QAbstractItemModel& groups = *panel.table().model();
    ASSERT_TRUE(waitUntil([&] { return groups.rowCount() == 4; })) << panel.summary().toStdString();
    std::vector<std::string> positions;
    positions.reserve(4);
    for (int row = 0; row < groups.rowCount(); ++row) {
        positions.push_back(groups.index(row, 2).data().toString().toStdString());
    }
    EXPECT_THAT(positions, ::testing::ElementsAre("no, 1 behind", "no, it resumes here", "yes", HasSubstr("unknown")));
    EXPECT_THAT(panel.summary().toStdString(), HasSubstr("1 of 4 groups had committed past"));
    const PartitionCommits limited = readPartitionCommits(ClusterClient(m_window.workbench()), {m_topic, 0}, {}, 1);
    EXPECT_THAT(limited.omissions, ::testing::Contains(HasSubstr("beyond the limit of 1")));
}

TEST_F(TopicsOfTheWindow, ASearchLeavesNoLargeResponseInTraffic) {
    constexpr std::size_t kLargeValueBytes = 200'000;
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records = {plainRecord("large", std::string(kLargeValueBytes, 'x')), plainRecord("wanted", "v")};
    ASSERT_TRUE(produce(sealed(batch, 0)));
    showTopics();
    ASSERT_TRUE(page().links().chooseTopic(topic()));
    page().rows().setFilterText(QStringLiteral("key:wanted"));
    Q_EMIT page().rows().filterBar().searchRequested(std::nullopt);
    ASSERT_TRUE(waitUntil([&] { return page().rows().countText() == u"1 match in 2 records searched"; }));
    EXPECT_EQ(page().rows().model().keptCount(), 1U);
    for (const auto& exchange : m_window.workbench().exchanges()->since({})) {
        EXPECT_TRUE(exchange->apiKey != api_key::kFetch || exchange->responseBytes() < kLargeValueBytes);
    }
}

TEST_F(TopicsOfTheWindow, SizesOutlastAMetadataRefresh) {
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records = {plainRecord("o-1", "paid")};
    ASSERT_TRUE(produce(sealed(batch, 0)));
    showTopics();
    const TopicListModel& topics = page().picker().model();
    const auto hasSize = [&] {
        const QModelIndex row = topics.indexOf(topic(), TopicOrigin::Cluster);
        return !row.siblingAtColumn(TopicListModel::SizeColumn).data().toString().isEmpty();
    };
    ASSERT_TRUE(waitUntil(hasSize));

    const QSignalSpy resets(&topics, &TopicListModel::modelReset);
    m_window.workbench().refresh();
    ASSERT_TRUE(waitUntil([&] { return !resets.isEmpty(); }));
    EXPECT_TRUE(hasSize());
}

TEST_F(TopicsOfTheWindow, ALinkOpensItsRecordInANewOrRecreatedTopicOrSaysThatThereIsNone) {
    WrittenBatch batch;
    batch.timestamp = QDateTime::currentMSecsSinceEpoch();
    batch.records = {plainRecord("k", "v")};
    ASSERT_TRUE(produce(sealed(batch, 0)));
    ASSERT_FALSE(page().picker().model().indexOf(topic(), TopicOrigin::Cluster).isValid());
    m_window.workspace().go({Page::Topics, {.topic = topic(), .partition = 0, .offset = 0}});
    ASSERT_TRUE(waitUntil([&] { return page().rows().selected().isValid(); }));
    EXPECT_EQ(page().picker().chosen()->name, topic());

    m_window.showPage(Page::Compose);
    const auto currentId = [this] {
        const auto body = fmt::format(R"({{"topics":[{{"name":"{}"}}],"allowAutoTopicCreation":false}})", m_topic);
        return uuidField(elementsField(ask(api_key::kMetadata, 12, body), "topics").at(0), "topicId");
    };
    const Uuid oldId = currentId();
    ask(api_key::kDeleteTopics, 5, fmt::format(R"({{"topicNames":["{}"],"timeoutMs":10000}})", m_topic));
    ASSERT_TRUE(askUntilGood(
        kCreateTopicsApi, 7,
        fmt::format(R"({{"topics":[{{"name":"{}","numPartitions":1,"replicationFactor":1}}]}})", m_topic)));
    ++batch.timestamp;
    // Until the broker has replaced its log, the old one accepts records.
    ASSERT_TRUE(waitUntil([&] {
        const Uuid id = currentId();
        return id != oldId && !id.isZero();
    }));
    ASSERT_TRUE(produce(sealed(batch, 0)));
    m_window.workspace().go({Page::Topics, {.topic = topic(), .partition = 0, .offset = 0}});
    ASSERT_TRUE(waitUntil([&] {
        return page().rows().selected().isValid() && page().rows().selected().row->timestamp == batch.timestamp;
    }));

    m_window.showPage(Page::Compose);
    m_window.workspace().go({Page::Topics, {.topic = QStringLiteral("no-such-topic"), .partition = 0, .offset = 0}});
    ASSERT_TRUE(waitUntil([&] { return page().messages().cause().startsWith(u"no-such-topic does not exist"); }));
    EXPECT_EQ(page().picker().chosen(), nullptr);
    EXPECT_FALSE(page().hasReading());
}

TEST_F(TopicsOfTheWindow, TheBrokersSayWhatTheirLogDoesAndNotWhatAnotherOneDoes) {
    const std::string group = m_topic + "-group";
    ASSERT_TRUE(commit(group, 42));
    showTopics();
    ASSERT_TRUE(waitUntil([&] { return page().links().chooseTopic(kOffsetsName); }));
    const auto differencesOfGroup = [&] {
        page().compareWithBrokers();
        const auto& window = *page().findChild<BrokerComparisonWindow*>();
        EXPECT_TRUE(QTest::qWaitFor([&] { return !window.isComparing(); }, kMostWaitMs));
        EXPECT_THAT(window.findChild<MessageBar*>()->cause().toStdString(), HasSubstr("fields compared"));
        return window.findChild<TextTable*>()->findItems(QString::fromStdString("group " + group)).size();
    };
    EXPECT_EQ(differencesOfGroup(), 0);
    const QTemporaryDir folder;
    const QString partition = folder.filePath(QStringLiteral("__consumer_offsets-0"));
    const QDir others(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups"), QStringLiteral("*.log"));
    ASSERT_TRUE(QDir().mkpath(partition) &&
                QFile::copy(others.filePath(others[0]), partition + QStringLiteral("/00000000000000000000.log")));
    page().open(partition);
    ASSERT_TRUE(waitUntil([&] { return !page().picker().chosen()->isOfCluster(); }));
    EXPECT_GT(differencesOfGroup(), 0);
}

TEST(FilesWithoutCluster, RecordsOfAGroupAndBackAndTwoSourcesAsOneStory) {
    const QDir lives(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/kafka/data/groups"),
                     QStringLiteral("classic-range*.log"));
    const QTemporaryDir folder;
    const QString partition = folder.filePath(QStringLiteral("__consumer_offsets-0"));
    ASSERT_TRUE(QDir().mkpath(partition) &&
                QFile::copy(lives.filePath(lives[0]), partition + QStringLiteral("/00000000000000000000.log")));
    MainWindow window(nullptr, {});
    GroupsLink& link = window.groupsLink();
    const QString group = QStringLiteral("classic-range");
    openSource(window, {partition}, Page::Files);
    window.workspace().go({Page::Topics, {group}});
    ASSERT_TRUE(QTest::qWaitFor([&] { return window.topics().rows().model().rowCount() > 0; }, kMostWaitMs));
    window.topics().rows().table().selectRow(0);
    window.topics().wantGroup();
    ASSERT_TRUE(
        QTest::qWaitFor([&] { return window.groups().group() == group && !link.file()->isReading(); }, kMostWaitMs));
    const SharedTimeline logged = window.groups().timelines().timeline(group.toStdString());

    window.workspace().add({lives.filePath(QStringLiteral("classic-range.pcap"))});
    waitUntilOpened(window);
    ASSERT_TRUE(QTest::qWaitFor([&] { return !link.file()->isReading(); }, kMostWaitMs));
    const SharedTimeline both = window.groups().timelines().timeline(group.toStdString());
    ASSERT_EQ(both->rebalances.size(), logged->rebalances.size());
    EXPECT_GT(both->rebalances[1].phases.size(), logged->rebalances[1].phases.size()) << "the wire has the phases";
}

TEST_F(TopicsOfTheWindow, RecordsOutlastAReconnectButNotAChangeOfCluster) {
    TopicsPage& page = m_window.topics();
    ASSERT_TRUE(waitUntil([&] {
        m_window.workbench().refresh().waitForFinished();
        return page.links().chooseTopic(QString::fromStdString(m_topic));
    }));
    page.loader().read();
    ClusterView view = m_window.workbench().refresh().result().value();
    page.setCluster({});
    page.setCluster(view);
    EXPECT_TRUE(page.hasReading());
    const auto other = std::make_shared<ClusterSnapshot>(*view.snapshot);
    other->clusterId = "other";
    view.snapshot = other;
    page.setCluster({});
    page.setCluster(view);
    EXPECT_FALSE(page.hasReading());
}

}  // namespace
}  // namespace brokerscope
