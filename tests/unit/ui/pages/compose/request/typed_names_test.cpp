#include "core/exchange/brokers/node_values.h"
#include "core/schema/definitions/api_keys.h"
#include "core/value/json_reader.h"
#include "ui/forms/draft_tree.h"
#include "ui/models/draft/draft_model.h"
#include "ui/parts/cluster_names.h"
#include "ui/parts/request_draft.h"

#include <QApplication>
#include <QClipboard>
#include <QLineEdit>
#include <QTest>
#include <QVBoxLayout>

#include <gmock/gmock.h>

#include <map>
#include <sstream>

namespace brokerscope {
namespace {

// Each line has a path, and the APIs whose example starts on it at the newest version.
constexpr const char* kSubjectsOfApis = R"(
groupId OffsetCommit JoinGroup Heartbeat LeaveGroup SyncGroup OffsetDelete ConsumerGroupHeartbeat ShareGroupHeartbeat
groupId ShareFetch ShareAcknowledge InitializeShareGroupState ReadShareGroupState WriteShareGroupState
groupId DeleteShareGroupState ReadShareGroupStateSummary StreamsGroupHeartbeat AlterShareGroupOffsets
groupId DeleteShareGroupOffsets StreamsGroupTopologyDescriptionUpdate
groups[0] DescribeGroups
groups[0].groupId OffsetFetch DescribeShareGroupOffsets
groupsNames[0] DeleteGroups
groupIds[0] ConsumerGroupDescribe ShareGroupDescribe StreamsGroupDescribe
coordinatorKeys[0] FindCoordinator
topicData[0].topicId Produce
topics[0].topicId Fetch
topics[0].name ListOffsets CreateTopics DeleteTopics DeleteRecords CreatePartitions AlterPartitionReassignments
topics[0].name FetchSnapshot DescribeProducers DescribeTopicPartitions
topics[0].topic OffsetForLeaderEpoch DescribeLogDirs
topics[0].topicName Vote BeginQuorumEpoch EndQuorumEpoch DescribeQuorum
topicPartitions[0].topic ElectLeaders
topics Metadata ListPartitionReassignments
transactionalId InitProducerId AddOffsetsToTxn EndTxn TxnOffsetCommit
transactions[0].transactionalId AddPartitionsToTxn
transactionalIds[0] DescribeTransactions
resources[0].resourceName DescribeConfigs AlterConfigs IncrementalAlterConfigs
resourceNameFilter DescribeAcls
creations[0].resourceName CreateAcls
filters[0].resourceNameFilter DeleteAcls
entries[0].entity[0].entityName AlterClientQuotas
components[0].entityType DescribeClientQuotas
users DescribeUserScramCredentials
upsertions[0].name AlterUserScramCredentials
renewers CreateDelegationToken
owners DescribeDelegationToken
featureUpdates UpdateFeatures
brokerId AlterPartition BrokerRegistration BrokerHeartbeat UnregisterBroker AllocateProducerIds AssignReplicasToDirs
controllerId ControllerRegistration UnregisterController
voterId AddRaftVoter RemoveRaftVoter UpdateRaftVoter
statesFilter ListGroups
stateFilters ListTransactions
resourceTypes ListConfigResources
markers WriteTxnMarkers
dirs AlterReplicaLogDirs
mechanism SaslHandshake
authBytes SaslAuthenticate
hmac RenewDelegationToken ExpireDelegationToken
clientSoftwareName ApiVersions
clientInstanceId GetTelemetrySubscriptions PushTelemetry
requestData Envelope
includeClusterAuthorizedOperations DescribeCluster
)";

std::map<std::string, std::string> subjectsByApi() {
    std::map<std::string, std::string> subjects;
    std::istringstream lines(kSubjectsOfApis);
    for (std::string line; std::getline(lines, line);) {
        std::istringstream words(line);
        std::string path;
        words >> path;
        for (std::string api; words >> api;) {
            subjects[api] = path;
        }
    }
    return subjects;
}

// The cluster has a topic, a group and a transactional id whose names contain the typed one.
class TypedNames : public ::testing::Test {
protected:
    static constexpr const char* kTyped = "ka";
    static constexpr const char* kExisting = "g-kafka";
    static constexpr Qt::Key kClick = Qt::Key_unknown;

    TypedNames() {
        TopicInfo& topic = m_cluster->topics.emplace_back();
        topic.name = kExisting;
        topic.id = Uuid::fromBytes(ByteBuffer(sizeof(Uuid), 1));
        topic.partitions.emplace_back();
        EntityOffers offers;
        for (const char* entity : {"topicName", "groupId", "transactionalId"}) {
            offers.byEntity.insert(QLatin1String(entity), {QLatin1String(kExisting)});
        }
        m_model.context().cluster = m_cluster;
        m_model.setOffers(offers);
        m_model.setNames(entityNames(m_cluster.get()));
        auto* layout = new QVBoxLayout(&m_window);
        layout->addWidget(m_outside);
        layout->addWidget(m_form);
        m_form->setUpdatesEnabled(false);  // painting would take most of the time
        m_window.show();
        EXPECT_TRUE(QTest::qWaitForWindowActive(&m_window));
    }

    static const SchemaRegistry& registry() { return SchemaRegistry::embedded(); }
    static int newestVersion(int apiKey) { return startingVersion(registry(), nullptr, apiKey); }
    // Without the APIs that Kafka 4 has removed.
    static std::vector<const ApiInfo*> currentApis() {
        std::vector<const ApiInfo*> apis;
        for (const ApiInfo& api : registry().apis()) {
            const bool isRemoved = api.name == "LeaderAndIsr" || api.name == "StopReplica" ||
                                   api.name == "UpdateMetadata" || api.name == "ControlledShutdown";
            if (!isRemoved && registry().request(api.key, newestVersion(api.key))) {
                apis.push_back(&api);
            }
        }
        return apis;
    }

    // As when an API is selected with Enter.
    void open(int apiKey, int version) {
        m_outside->setFocus();
        const ExampleSource source{m_cluster.get(), m_model.offers()};
        m_model.setDraft(startingDraft(source, registry(), apiKey, version).value(), version);
        m_form->setCurrentIndex({});
        m_form->setFocus(Qt::ShortcutFocusReason);
    }
    void openJson(int apiKey, int version, std::string_view json) {
        const auto spec = registry().request(apiKey, version).value()->spec;
        m_model.setDraft(std::move(draftFromJson(spec, json).value().draft), version);
    }
    QModelIndex cell(const QString& path) const { return m_model.indexOfPath(path).siblingAtColumn(TreeColumn::Value); }
    QString focusedPath() const { return m_model.valueIndex(m_form->currentIndex()).data(PathRole).toString(); }
    ByteBuffer frame() const { return *m_model.preview()->bytes; }
    std::string sent(std::string_view path) const {
        return bodyOf(m_model.preview()).find(path).transform(&NodeRef::text).value_or("absent");
    }

    // An open list of suggestions has the keyboard.
    QWidget* keyboard() const {
        QWidget* popup = QApplication::activePopupWidget();
        return popup != nullptr ? popup : m_window.focusWidget();
    }
    void type(std::string_view text) const {
        for (const char letter : text) {
            QTest::keyClick(keyboard(), letter);
        }
    }
    void leave(Qt::Key key) {
        if (key != kClick) {
            QTest::keyClick(keyboard(), key);
        } else if (QWidget* popup = QApplication::activePopupWidget()) {
            QTest::mouseClick(popup, Qt::LeftButton, {}, popup->mapFromGlobal(m_outside->mapToGlobal(QPoint(1, 1))));
        } else {
            QTest::mouseClick(m_outside, Qt::LeftButton);
            m_outside->setFocus(Qt::MouseFocusReason);
        }
        m_window.activateWindow();  // offscreen, the suggestions would become the active window
        QCoreApplication::processEvents();
    }

    // The frame and the stored name must be those of the name that is set without an editor.
    void expectTypedNameIsSent(int apiKey, int version) {
        open(apiKey, version);
        if (m_model.takesElements(m_form->currentIndex()) &&
            !m_model.hasChildren(m_form->currentIndex().siblingAtColumn(0))) {
            QTest::keyClick(m_form, Qt::Key_Insert);
        }
        ASSERT_TRUE(m_form->currentIndex().isValid());
        const QString path = focusedPath();
        const QString entity = cell(path).data(EntityRole).toString();
        if (m_model.rowOf(cell(path))->field->type != FieldType::String && entity != u"topicId") {
            return;
        }
        ASSERT_TRUE(m_model.setData(cell(path), QLatin1String(kTyped)));
        const ByteBuffer expected = frame();
        ASSERT_TRUE(entity == u"topicId" || sent(path.toStdString()) == kTyped);
        for (const Qt::Key key : {Qt::Key_Tab, Qt::Key_Backtab, Qt::Key_Return, Qt::Key_Enter, kClick}) {
            SCOPED_TRACE(QKeySequence(key).toString().toStdString());
            open(apiKey, version);
            type(kTyped);
            m_suggestionCount += QApplication::activePopupWidget() != nullptr ? 1 : 0;
            leave(key);
            ASSERT_EQ(frame(), expected);
            ASSERT_THAT(cell(path).data().toString().toStdString(), ::testing::StartsWith(kTyped));
            ASSERT_EQ(QApplication::activePopupWidget(), nullptr);
            if (key == Qt::Key_Return || key == Qt::Key_Enter) {
                ASSERT_FALSE(m_form->isEditing());
            }
        }
    }

    // Returns how many there are.
    int expectRowsOfNamesEditThem(const QModelIndex& parent) {
        int count = 0;
        for (int position = 0; position < m_model.rowCount(parent); ++position) {
            const QModelIndex row = m_model.index(position, 0, parent);
            const QModelIndex value = row.siblingAtColumn(TreeColumn::Value);
            const QString shown = value.data().toString();
            if (m_model.isElement(row) && row.data(InVersionRole).toBool() &&
                (shown.contains(QLatin1String(kExisting)) || shown.contains(u"brokerscope-example"))) {
                const QString path = m_model.valueIndex(row).data(PathRole).toString();
                EXPECT_TRUE(value.flags().testFlag(Qt::ItemIsEditable)) << path.toStdString();
                EXPECT_EQ(cell(path).data().toString(), shown) << path.toStdString();
                ++count;
            }
            if (!m_model.holdsRecords(row)) {
                count += expectRowsOfNamesEditThem(row);
            }
        }
        return count;
    }

    std::shared_ptr<ClusterSnapshot> m_cluster = std::make_shared<ClusterSnapshot>();
    DraftModel m_model{FieldTexts(registry())};
    QWidget m_window;
    QLineEdit* m_outside = new QLineEdit;
    DraftTree* m_form = new DraftTree(m_model);
    int m_suggestionCount = 0;
};

TEST_F(TypedNames, EachFormStartsOnItsSubject) {
    std::map<std::string, std::string> subjects = subjectsByApi();
    for (const ApiInfo* api : currentApis()) {
        open(api->key, newestVersion(api->key));
        EXPECT_EQ(focusedPath().toStdString(), subjects[api->name]) << api->name;
    }
}

TEST_F(TypedNames, APartOfAnExistingNameIsSentHoweverItsFieldIsLeft) {
    constexpr int kMinSuggestionCount = 250;  // 50 APIs, left in 5 ways
    for (const ApiInfo* api : currentApis()) {
        SCOPED_TRACE(api->name);
        expectTypedNameIsSent(api->key, newestVersion(api->key));
    }
    for (const int apiKey : {api_key::kProduce, api_key::kFetch}) {
        constexpr int kLastVersionWithNames = 12;
        expectTypedNameIsSent(apiKey, kLastVersionWithNames);
    }
    EXPECT_GE(m_suggestionCount, kMinSuggestionCount);
}

TEST_F(TypedNames, ArrowKeysAndTheWheelDoNotReplaceATypedName) {
    for (const Qt::Key key : {Qt::Key_Down, Qt::Key_Up, Qt::Key_PageDown, Qt::Key_PageUp}) {
        open(api_key::kOffsetCommit, 8);
        type("new");
        QWidget* editor = keyboard();
        QWheelEvent wheel({}, {}, {}, {0, -QWheelEvent::DefaultDeltasPerStep}, {}, {}, Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(editor, &wheel);
        EXPECT_EQ(sent("groupId"), "new");
        leave(key);
        EXPECT_EQ(sent("groupId"), "new");
        EXPECT_NE(focusedPath(), u"groupId");
    }
}

TEST_F(TypedNames, EveryRowThatShowsANameIsEditable) {
    constexpr int kMinRowCount = 35;
    int count = 0;
    for (const ApiInfo* api : currentApis()) {
        SCOPED_TRACE(api->name);
        open(api->key, newestVersion(api->key));
        count += expectRowsOfNamesEditThem({});
    }
    EXPECT_GE(count, kMinRowCount);
}

TEST_F(TypedNames, TheRowOfAnOnlyElementTakesATypedOrPastedName) {
    open(api_key::kFetch, 12);
    m_form->goTo(cell(QStringLiteral("topics")));
    type("lab");
    leave(Qt::Key_Return);
    EXPECT_EQ(sent("topics[0].topic"), "lab");
    QGuiApplication::clipboard()->setText(QStringLiteral("pasted\n"));
    QTest::keySequence(m_form, QKeySequence::Paste);
    leave(Qt::Key_Return);
    EXPECT_EQ(sent("topics[0].topic"), "pasted");
    EXPECT_EQ(sent("topics[1].topic"), "absent");
    QGuiApplication::clipboard()->setText(QStringLiteral("a\nb"));
    QTest::keySequence(m_form, QKeySequence::Paste);
    EXPECT_EQ(sent("topics[2].topic"), "b");
}

TEST_F(TypedNames, OneOfSeveralElementsEditsWhatItShows) {
    openJson(api_key::kCreateTopics, 7,
             R"({"topics":[{"name":"a"},{"name":"b","configs":[{"name":"x","value":"1"},{"name":"y"}]}]})");
    ASSERT_TRUE(m_model.setData(cell(QStringLiteral("topics[1]")), QStringLiteral("c")));
    ASSERT_TRUE(m_model.setData(cell(QStringLiteral("topics[1].configs[0]")), QStringLiteral("2")));
    EXPECT_EQ(sent("topics[1].name"), "c");
    EXPECT_EQ(sent("topics[1].configs[0].name"), "x");
    EXPECT_EQ(sent("topics[1].configs[0].value"), "2");
}

TEST_F(TypedNames, AListWithOneNameCanStillBeNull) {
    open(api_key::kMetadata, 12);
    type("lab");
    leave(Qt::Key_Return);
    EXPECT_EQ(sent("topics[0].name"), "lab");
    m_form->goTo(cell(QStringLiteral("topics")));
    QTest::keyClick(m_form, Qt::Key_N, Qt::AltModifier);
    EXPECT_TRUE(bodyOf(m_model.preview()).find("topics").value().isNull());
}

TEST_F(TypedNames, TheChoiceOfAListDoesNotWriteIntoItsFirstName) {
    openJson(api_key::kMetadata, 9, R"({"topics":[]})");
    const QModelIndex topics = cell(QStringLiteral("topics"));
    m_form->editCell(topics);
    QTest::keyClick(m_form->indexWidget(topics), Qt::Key_Down);
    EXPECT_FALSE(m_form->isEditing());
    EXPECT_EQ(sent("topics[0].name"), "");
}

TEST_F(TypedNames, TabStopsOnceAtAName) {
    open(api_key::kListOffsets, 7);
    m_form->goTo(cell(QStringLiteral("isolationLevel")));
    for (const char* next : {"topics[0].name", "topics[0].partitions[0].partitionIndex"}) {
        QTest::keyClick(m_form, Qt::Key_Tab);
        EXPECT_EQ(m_form->currentIndex(), cell(QLatin1String(next)));
    }
}

}  // namespace
}  // namespace brokerscope
