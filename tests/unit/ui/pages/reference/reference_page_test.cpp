#include "core/text/reference/layout_bnf.h"
#include "core/text/reference/lesson.h"
#include "tests/support/kafka_releases.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/reference/fact_table_view.h"
#include "ui/pages/reference/lesson_view.h"
#include "ui/pages/reference/reference_changes.h"
#include "ui/pages/reference/reference_definition.h"
#include "ui/pages/reference/reference_header.h"
#include "ui/pages/reference/reference_key_partition.h"
#include "ui/pages/reference/reference_list.h"
#include "ui/pages/reference/reference_page.h"
#include "ui/pages/reference/reference_partition.h"
#include "ui/pages/reference/reference_primitives.h"
#include "ui/style/application_style.h"
#include "ui/style/metrics.h"
#include "ui/widgets/segmented_control.h"

#include <QApplication>
#include <QClipboard>
#include <QHeaderView>
#include <QLineEdit>
#include <QSignalSpy>
#include <QSpinBox>
#include <QTableView>
#include <QTest>
#include <QTreeView>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

using ::testing::HasSubstr;
using ShownKind = ReferenceTarget::Kind;

class ReferencePageTest : public ::testing::Test {
protected:
    ReferencePageTest() {
        applyStyle(*qApp, Theme::Light);
        page.resize(1300, 800);
        page.show();
        EXPECT_TRUE(QTest::qWaitForWindowExposed(&page));
    }

    // The texts of a column of the layout table, depth first.
    QStringList layoutColumn(int column, const QModelIndex& parent = {}) {
        QStringList texts;
        const LayoutTreeModel& model = page.definition().layoutModel();
        for (int row = 0; row < model.rowCount(parent); ++row) {
            texts.append(model.index(row, column, parent).data().toString());
            texts += layoutColumn(column, model.index(row, 0, parent));
        }
        return texts;
    }

    // "+ TopicId | added" for each changed row that is in view without expanding one.
    std::vector<std::string> shownChanges(const char* definition, int version, std::optional<int> earlier = {}) {
        page.showDefinition(QLatin1String(definition), version);
        page.definition().setTab(ReferenceDefinition::Tab::Changes);
        ReferenceChanges& changes = page.definition().changes();
        if (earlier) {
            changes.compareWith(*earlier);
        }
        std::vector<std::string> rows;
        for (QModelIndex row = changes.model().index(0, 0); row.isValid(); row = changes.view().indexBelow(row)) {
            if (changes.model().change(row) != LayoutTreeModel::Change::None) {
                const QString change = row.siblingAtColumn(LayoutTreeModel::ChangeColumn).data().toString();
                rows.push_back((row.data().toString() + QStringLiteral(" | ") + change).toStdString());
            }
        }
        return rows;
    }

    const SchemaRegistry& registry = SchemaRegistry::embedded();
    ReferencePage page{registry};
};

TEST_F(ReferencePageTest, BeginsWithApiVersionsAtItsNewestStableVersion) {
    EXPECT_EQ(page.target().name, QStringLiteral("ApiVersions"));
    EXPECT_EQ(page.definition().header().title(), QStringLiteral("ApiVersions"));
    EXPECT_EQ(page.definition().version(), 5);
    const QStringList sections{QStringLiteral("Request header"), QStringLiteral("Request"),
                               QStringLiteral("Response header"), QStringLiteral("Response")};
    QStringList shown;
    for (const LayoutSection& section : page.definition().layoutModel().sections()) {
        shown.append(section.title);
    }
    EXPECT_EQ(shown, sections);
}

TEST_F(ReferencePageTest, AVersionChangesLayoutAndGrammar) {
    page.showDefinition(QStringLiteral("MetadataRequest"), 9);
    EXPECT_EQ(page.target().kind, ShownKind::Api) << "a request is shown with its answer";
    EXPECT_FALSE(layoutColumn(0).contains(QStringLiteral("TopicId")));
    page.stepVersion(1);
    EXPECT_EQ(page.definition().version(), 10);
    EXPECT_TRUE(layoutColumn(0).contains(QStringLiteral("TopicId")));
    page.definition().setTab(ReferenceDefinition::Tab::Grammar);
    const std::string grammar = page.definition().grammar().toStdString();
    EXPECT_THAT(grammar, HasSubstr(layoutBnf(*registry.layout("MetadataRequest", 10).value())));
    EXPECT_THAT(grammar, HasSubstr(layoutBnf(*registry.layout("MetadataResponse", 10).value())));
    page.definition().copyGrammar();
    EXPECT_EQ(QApplication::clipboard()->text().toStdString(), grammar);
    page.showNewestVersion();
    EXPECT_EQ(page.definition().version(), 13);
    page.stepVersion(1);
    EXPECT_EQ(page.definition().version(), 13) << "there is no other";
}

TEST_F(ReferencePageTest, AReleaseCutsTheVersions) {
    page.showDefinition(QStringLiteral("ProduceRequest"));
    ReferenceHeader& header = page.definition().header();
    EXPECT_EQ(header.versions().toString(), "0-13");
    header.setRelease(QStringLiteral("3.9.2"));
    EXPECT_EQ(header.versions().toString(), "0-11");
    EXPECT_EQ(page.definition().version(), 11);
    header.setRelease(QStringLiteral("4.4.0"));
    EXPECT_EQ(header.versions().toString(), "3-13");
    header.setRelease(QStringLiteral("preview"));
    EXPECT_TRUE(header.versions().isEmpty());
    EXPECT_EQ(page.definition().layoutModel().rowCount(), 0);
    header.setRelease({});
    EXPECT_GT(page.definition().layoutModel().rowCount(), 0);
}

TEST_F(ReferencePageTest, PreviewsAreMarkedAndNeverFirst) {
    page.showDefinition(QStringLiteral("OffsetDeleteRequest"));
    EXPECT_EQ(page.definition().version(), 0);
    EXPECT_EQ(page.definition().header().mark(), QString());
    page.stepVersion(1);
    EXPECT_EQ(page.definition().header().mark(), QStringLiteral("preview"));
    EXPECT_TRUE(layoutColumn(LayoutTreeModel::HelpColumn)
                    .contains(QStringLiteral("The body layout of this version is unknown.")));
}

TEST_F(ReferencePageTest, ChangesAreRowsOfTheLayoutTree) {
    using ::testing::ElementsAre;
    const ReferenceChanges& changes = page.definition().changes();
    EXPECT_THAT(shownChanges("FetchRequest", 18), ElementsAre("+ HighWatermark | added"));
    EXPECT_EQ(changes.summary().toStdString(), "Request: 1 added · Response: same layout");
    EXPECT_THAT(shownChanges("FetchRequest", 13),
                ElementsAre("− Topic | removed", "+ TopicId | added", "− Topic | removed", "+ TopicId | added",
                            "− Topic | removed", "+ TopicId | added"));
    EXPECT_THAT(shownChanges("MetadataRequest", 10),
                ElementsAre("+ TopicId | added", "~ Name | now nullable", "+ TopicId | added"));
    EXPECT_THAT(shownChanges("MetadataRequest", 1), ::testing::Contains("~ Topics | now nullable"));
    shownChanges("MetadataRequest", 9);
    EXPECT_THAT(changes.summary().toStdString(), HasSubstr("Request: now flexible · Response: now flexible"));
    EXPECT_THAT(shownChanges("MetadataRequest", 0), ElementsAre());
    EXPECT_THAT(changes.summary().toStdString(), HasSubstr("earliest known version"));
}

TEST_F(ReferencePageTest, ChangesBetweenAnyTwoVersions) {
    EXPECT_THAT(shownChanges("MetadataRequest", 10, 0), ::testing::Contains("+ ClusterId | added"));
    EXPECT_THAT(page.definition().changes().notes().toStdString(), HasSubstr("v4: "));
    EXPECT_THAT(shownChanges("MetadataRequest", 11), ::testing::Contains("+ ClusterId | added")) << "still since v0";
    page.definition().setTab(ReferenceDefinition::Tab::Releases);
    EXPECT_EQ(page.definition().releases().model().rowCount(), 2 * std::ssize(testing::kafkaReleases()))
        << "two sides in each release";
}

TEST_F(ReferencePageTest, EveryVersionSaysWhichReleasesHaveIt) {
    page.showDefinition(QStringLiteral("FetchRequest"), 13);
    page.definition().setTab(ReferenceDefinition::Tab::Releases);
    const FactTableView& view = page.definition().versionReleases();
    const auto releasesOf = [&model = view.model()](int version) {
        return model.index(model.rowOf(version), 1).data().toString().toStdString();
    };
    EXPECT_EQ(view.chosenNumber(), 13);
    EXPECT_EQ(releasesOf(13), "3.1.0 and later") << "topic ids, KIP-516";
    EXPECT_EQ(releasesOf(3), "0.10.1.0 to 3.9.2");
    page.showDefinition(QStringLiteral("ConsumerProtocolAssignment"), 0);
    EXPECT_TRUE(view.isHidden()) << "it is no API";
}

TEST_F(ReferencePageTest, AnApiIsComposedAtTheShownVersion) {
    QSignalSpy wanted(&page, &ReferencePage::composeWanted);
    page.showDefinition(QStringLiteral("HeartbeatRequest"), 2);
    Q_EMIT page.definition().header().composeWanted();
    ASSERT_EQ(wanted.size(), 1);
    EXPECT_EQ(wanted[0][0].toInt(), 12);
    EXPECT_EQ(wanted[0][1].toInt(), 2);
}

TEST_F(ReferencePageTest, ErrorCodesAreFoundByNumber) {
    page.showErrorCode(16);
    EXPECT_EQ(page.errorCodes().chosenNumber(), 16);
    EXPECT_THAT(page.errorCodes().detail().toStdString(), HasSubstr("NOT_COORDINATOR"));
    page.errorCodes().setFilterText(QStringLiteral("NOT_LEADER"));
    page.showErrorCode(-1);
    EXPECT_THAT(page.errorCodes().detail().toStdString(), HasSubstr("UNKNOWN_SERVER_ERROR")) << "the filter gives way";
}

TEST_F(ReferencePageTest, ARecordTypeLeadsToItsDefinition) {
    page.showTarget({ShownKind::RecordTypes, QStringLiteral("__consumer_offsets"), 3});
    EXPECT_EQ(page.recordTypes().chosenNumber(), 3);
    QTest::keyClick(&page.recordTypes().table(), Qt::Key_Return);
    EXPECT_EQ(page.target().kind, ShownKind::Definition);
    EXPECT_EQ(page.definition().header().title(), QStringLiteral("ConsumerGroupMetadataValue"));
    EXPECT_THAT(page.definition().header().facts().toStdString(), HasSubstr("record type 3"));
}

TEST_F(ReferencePageTest, TheFilterFindsAnErrorCodeByItsName) {
    page.focusFilter();
    QTest::keyClicks(page.focusWidget(), QStringLiteral("NOT_LEADER_OR_FOLLOWER"));
    QTest::keyClick(page.focusWidget(), Qt::Key_Down);
    EXPECT_EQ(page.errorCodes().chosenNumber(), 6);
}

TEST_F(ReferencePageTest, TheFilterFindsAVersionByItsNumberOrItsNotes) {
    const auto found = [this](const char* typed) {
        page.focusFilter();
        page.list().setFilterText(QLatin1String(typed));
        QTest::keyClick(page.focusWidget(), Qt::Key_Down);
        return page.target().toText().toStdString();
    };
    EXPECT_EQ(found("Fetch v15"), "api:Fetch:15");
    EXPECT_EQ(page.definition().version(), 15);
    EXPECT_EQ(found("v12 fetch"), "api:Fetch:12");
    EXPECT_EQ(found("OffsetFetch v1"), "api:OffsetFetch:1");
    EXPECT_EQ(found("KIP-903"), "api:Fetch:15");
    EXPECT_EQ(found("alterpartition kip-903"), "api:AlterPartition:3");
    const QModelIndex fetch = page.list().model().indexOf({ShownKind::Api, QStringLiteral("Fetch"), -1});
    EXPECT_EQ(page.list().model().versionMatching(fetch, QStringLiteral("ReplicaId")), -1) << "a field, and in a note";
}

TEST_F(ReferencePageTest, TheListChoosesAndFilters) {
    page.focusFilter();
    QTest::keyClicks(page.focusWidget(), QStringLiteral("leavegroup"));
    QTest::keyClick(page.focusWidget(), Qt::Key_Down);
    EXPECT_EQ(page.target().name, QStringLiteral("LeaveGroup"));
    page.showDefinition(QStringLiteral("RequestHeader"));
    EXPECT_EQ(page.list().view().currentIndex().data().toString(), QStringLiteral("RequestHeader"));
}

TEST_F(ReferencePageTest, ValuesBecomeBytesAndBytesValues) {
    page.showTarget({ShownKind::Primitives, QStringLiteral("COMPACT_STRING"), -1});
    ReferencePrimitives& calculator = page.primitives();
    EXPECT_EQ(calculator.chosenType(), QStringLiteral("COMPACT_STRING"));
    calculator.value().clear();
    QTest::keyClicks(&calculator.value(), QStringLiteral("orders"));
    EXPECT_EQ(calculator.bytes().text(), QStringLiteral("07 6f 72 64 65 72 73"));
    EXPECT_THAT(calculator.explanation().toStdString(), HasSubstr("7 − 1 = 6 bytes follow"));
    calculator.bytes().clear();
    QTest::keyClicks(&calculator.bytes(), QStringLiteral("0461"));
    EXPECT_THAT(calculator.remarks().toStdString(), HasSubstr("byte"));
    EXPECT_EQ(calculator.value().text(), QString());
    calculator.chooseType(QStringLiteral("VARINT"));
    calculator.setValue(QStringLiteral("-150"));
    EXPECT_EQ(calculator.bytes().text(), QStringLiteral("ab 02"));
    calculator.setValue(QStringLiteral("much"));
    EXPECT_FALSE(calculator.remarks().isEmpty());
    EXPECT_EQ(calculator.bytes().text(), QString());
    calculator.chooseType(QStringLiteral("COMPACT_ARRAY"));
    calculator.chooseElement(QStringLiteral("string"));
    calculator.setValue(QStringLiteral("[\"a\"]"));
    EXPECT_EQ(calculator.bytes().text(), QStringLiteral("02 02 61"));
}

TEST_F(ReferencePageTest, AnIdHasAPartition) {
    page.showTarget({ShownKind::Partition, {}, -1});
    ReferencePartition& calculator = page.partition();
    calculator.id().setText(QStringLiteral("g-classic"));
    EXPECT_EQ(calculator.answer(), QStringLiteral("__consumer_offsets-18"));
    EXPECT_EQ(calculator.hashes().model().rowCount(), 9);
    calculator.partitions().setValue(7);
    EXPECT_EQ(calculator.steps().partition, 486458668 % 7);
    calculator.partitions().setValue(50);
    calculator.setKind(ReferencePartition::Kind::Transaction);
    EXPECT_EQ(calculator.answer(), QStringLiteral("__transaction_state-18"));
    calculator.setKind(ReferencePartition::Kind::SharePartition);
    EXPECT_EQ(calculator.answer(), QString()) << "no topic id yet";
    calculator.topicId().setText(QStringLiteral("6kySFknNRdG0J1E9XdO4sA"));
    EXPECT_EQ(calculator.steps().key, "g-classic:6kySFknNRdG0J1E9XdO4sA:0");
    EXPECT_TRUE(calculator.answer().startsWith(QStringLiteral("__share_group_state-")));
}

TEST_F(ReferencePageTest, AKeyIsHashedInItsFormat) {
    page.showTarget({ShownKind::KeyPartition, {}, -1});
    auto* calculator = page.findChild<ReferenceKeyPartition*>();
    ASSERT_NE(calculator, nullptr);
    const auto librdkafkaPartition = [calculator](int format, const char* key) {
        calculator->findChild<SegmentedControl*>()->setCurrentIndex(format);
        calculator->findChild<QLineEdit*>()->setText(QLatin1String(key));
        return calculator->findChild<QTableView*>()->model()->index(1, 1).data().toString().toStdString();
    };
    // By zlib's CRC-32, for 12 partitions.
    EXPECT_EQ(librdkafkaPartition(0, "42"), "8");
    EXPECT_EQ(librdkafkaPartition(1, "42"), "1");
    EXPECT_EQ(librdkafkaPartition(2, "42"), "6");
    EXPECT_EQ(librdkafkaPartition(3, "42"), "7");
    EXPECT_EQ(librdkafkaPartition(0, ""), "any");
    EXPECT_EQ(librdkafkaPartition(2, "4294967296"), "");
}

TEST_F(ReferencePageTest, LessonsLeadOn) {
    page.showTarget({ShownKind::Lesson, QStringLiteral("tag-section"), -1});
    ASSERT_NE(page.lesson().lesson(), nullptr);
    Q_EMIT page.lesson().targetWanted(QStringLiteral("api:ApiVersions:4"));
    EXPECT_EQ(page.target().name, QStringLiteral("ApiVersions"));
    EXPECT_EQ(page.definition().version(), 4);
    Q_EMIT page.lesson().targetWanted(QStringLiteral("errors::35"));
    EXPECT_EQ(page.errorCodes().chosenNumber(), 35);
}

TEST_F(ReferencePageTest, IsThereAgainAsItWasLeft) {
    page.showDefinition(QStringLiteral("FetchRequest"), 12);
    page.definition().layoutView().setColumnWidth(0, 333);
    ReferencePage again(registry);
    again.restoreState(page.state());
    again.show();
    EXPECT_EQ(again.target().name, QStringLiteral("Fetch"));
    EXPECT_EQ(again.definition().version(), 12);
    EXPECT_EQ(again.definition().layoutView().columnWidth(0), 333);
    ReferencePage odd(registry);
    odd.restoreState(QByteArray("no state"));
    odd.show();
    EXPECT_EQ(odd.target().name, QStringLiteral("ApiVersions"));
}

TEST_F(ReferencePageTest, ALongDescriptionWraps) {
    QTreeView& view = *page.definition().findChild<QTreeView*>();
    page.definition().showTarget({ShownKind::Api, QStringLiteral("Metadata"), 10});
    page.definition().showField(QStringLiteral("AllowAutoTopicCreation"), false);
    const QModelIndex meaning = view.currentIndex().siblingAtColumn(LayoutTreeModel::HelpColumn);
    ASSERT_TRUE(meaning.isValid());
    page.resize(950, 700);
    ASSERT_TRUE(QTest::qWaitFor([&] { return view.visualRect(meaning).right() < view.viewport()->width(); }));
    EXPECT_TRUE(QTest::qWaitFor([&] { return view.visualRect(meaning).height() > rowHeight(); }));
}

}  // namespace
}  // namespace brokerscope
