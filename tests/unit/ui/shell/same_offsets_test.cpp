// The Topics page concludes what bscope does from a log that has many more records than the page keeps rows.
#include "tests/unit/core/workbench/state/answer_lines.h"
#include "tests/unit/core/workbench/state/offsets_log.h"
#include "tests/unit/ui/models/reading.h"
#include "ui/pages/topics/overview/offsets_overview_panel.h"
#include "ui/pages/topics/overview/overview_export_button.h"
#include "ui/pages/topics/overview/overview_tab.h"
#include "ui/pages/topics/state/key_history_panel.h"
#include "ui/pages/topics/state/key_record_model.h"
#include "ui/pages/topics/state/moment_bar.h"
#include "ui/pages/topics/state/state_models.h"
#include "ui/pages/topics/state/state_panel.h"
#include "ui/pages/topics/topic_picker.h"
#include "ui/pages/topics/topic_reading_bar.h"
#include "ui/pages/topics/topic_record_panel.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topic_tabs.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/widgets/problem_list.h"
#include "ui/widgets/tables/text_table.h"
#include "ui/widgets/title_bar.h"

#include <QDateTime>
#include <QFile>
#include <QLineEdit>
#include <QProcess>
#include <QPushButton>
#include <QSignalSpy>
#include <QTableView>
#include <QTest>

#include <gmock/gmock.h>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

using namespace brokerscope::testing;
using ::testing::HasSubstr;
using ::testing::Not;

class SameOffsets : public ::testing::Test {
protected:
    static constexpr std::uint64_t kRowLimit = 4000;
    static constexpr int kBusyPartitions = 40;
    static constexpr int kRounds = 300;  // a second apart
    static constexpr int kWaitMs = 60'000;
    using Positions = std::vector<std::pair<int, std::int64_t>>;

    void SetUp() override {
        writeBusyPartition();
        writeCompactedPartition();
        page.rows().model().setLimits({.rows = kRowLimit});
        page.resize(1366, 768);
        page.show();
        page.open(QString::fromStdString(logs.path()));
        ASSERT_TRUE(waitFor([&] { return page.hasReading() && isSettled(); }));
    }

    // The quiet group's records are before, among and behind those of the busy one.
    void writeBusyPartition() {
        OffsetsLog log(4);
        log.writeRecords({classic(1, {{"a", {}, ""}}, "busy"), classic(1, {{"q", {}, ""}}, "quiet")});
        log.write(transactionalBatch(7, {commit(0, 20, "held")}));
        for (int round = 1; round <= kRounds; ++round) {
            log.wait(1000);
            std::vector<WrittenRecord> records = OffsetsLog::commits(kBusyPartitions, round, "busy");
            if (round % 50 == 1) {
                records.push_back(commit(0, round, "quiet"));
            }
            log.writeRecords(std::move(records));
        }
        log.writeRecords({classic(2, {}, "quiet")});
        resetOffset = log.nextOffset();
        log.writeRecords({commit(0, 3, "quiet")});
        store(log);
    }

    void writeCompactedPartition() {
        OffsetsLog log(9);
        log.writeRecords({classic(1, {{"s", {}, ""}}, "sink"), commit(0, 1, "expired")});
        for (int round = 1; round <= 20; ++round) {
            log.wait(1000);
            log.writeRecords(OffsetsLog::commits(2, round, "sink"));
        }
        log.compact();
        log.writeRecords({commitGone(0, "expired")});
        store(log);
    }

    void store(const OffsetsLog& log) const {
        log.read([&](const BatchEntry& entry) {
            logs.write("__consumer_offsets-" + std::to_string(log.partition()),
                       {entry.bytes.begin(), entry.bytes.end()});
        });
    }

    std::vector<nlohmann::json> runOffsets(const std::vector<std::string>& options) const {
        QProcess bscope;
        QStringList arguments = QStringLiteral("offsets --format json --file").split(u' ');
        arguments.append(QString::fromStdString(logs.path()));
        std::ranges::transform(options, std::back_inserter(arguments), &QString::fromStdString);
        bscope.start(QStringLiteral(BROKERSCOPE_BSCOPE), arguments);
        EXPECT_TRUE(bscope.waitForFinished(-1));
        std::vector<nlohmann::json> objects;
        while (bscope.canReadLine()) {
            objects.push_back(nlohmann::json::parse(bscope.readLine().toStdString()));
        }
        return objects;
    }

    Positions printed(const std::vector<std::string>& options) const {
        Positions positions;
        for (const nlohmann::json& record : runOffsets(options)) {
            positions.emplace_back(record["partition"], record["offset"]);
        }
        return positions;
    }

    Positions shown() const {
        Positions positions;
        for (const ChosenRows& chunk : page.rows().model().shownRows()) {
            for (const std::uint32_t number : chunk.rows) {
                const TopicRow& row = chunk.piece->rows[number];
                positions.emplace_back(chunk.piece->batchOf(row).partition, row.offset);
            }
        }
        return positions;
    }

    template <class Condition>
    static bool waitFor(Condition condition) {
        return QTest::qWaitFor(condition, kWaitMs);
    }
    bool isSettled() const {
        const TopicRowsModel& rows = page.rows().model();
        return rows.coverage().progress != RowProgress::Reading && rows.waitingCount() == 0;
    }
    void selectGroup(const QString& group) {
        page.rows().filterBar().setFilter({}, group);
        ASSERT_TRUE(
            waitFor([&] { return page.rows().model().coverage().group == group && page.rows().selected().isValid(); }));
    }
    const TopicSurvey& openOverview() {
        page.tabs().setCurrent(TopicTabs::Tab::Overview);
        EXPECT_TRUE(waitFor([&] { return page.tabs().overview().survey() != nullptr; }));
        return *page.tabs().overview().survey();
    }
    std::string countText() const { return page.rows().countText().toStdString(); }
    QPushButton& offer() const { return page.rows().filterBar().offer(); }

    std::string stateFact(const QString& name) const {
        const StateFactModel& facts = page.tabs().state().facts();
        for (int row = 0; row < facts.rowCount(); ++row) {
            if (facts.index(row, 0).data().toString() == name) {
                return facts.index(row, StateFactModel::ValueColumn).data().toString().toStdString();
            }
        }
        return {};
    }
    // Enters the time in State, and returns the group as bscope prints it for that time.
    nlohmann::json enterTime(const QString& group, int seconds) {
        const QString time =
            QDateTime::fromMSecsSinceEpoch(OffsetsLog::kStartMs).toUTC().addSecs(seconds).toString(Qt::ISODate);
        page.tabs().setCurrent(TopicTabs::Tab::State);
        StatePanel& state = page.tabs().state();
        EXPECT_TRUE(waitFor([&] { return state.facts().rowCount() > 0; }));
        state.moments().field().setText(time);
        QTest::keyClick(&state.moments().field(), Qt::Key_Return);
        return runOffsets({"--group", group.toStdString(), "--at", '@' + time.toStdString()}).at(0);
    }
    bool showsOffsetOf(const nlohmann::json& group) const {
        const std::string wanted = "offset " + group["offsets"]["t-0"]["offset"].dump();
        return waitFor([&] {
            const std::string fact = stateFact(QStringLiteral("offsets[t-0]"));
            return fact == wanted || fact.starts_with(wanted + ",") || fact.starts_with(wanted + " ");
        });
    }

    WrittenLogs logs{"same-offsets"};
    std::int64_t resetOffset = -1;
    Workbench workbench;
    TopicsPage page{workbench, testing::reading()};
};

TEST_F(SameOffsets, TheOverviewHasTheAnswersOfBscope) {
    const OffsetsOverview& overview = openOverview().offsets;
    const auto resets = answerRows<GroupReset>(openOverview().answers);
    std::map<std::string, int> compared;
    for (const nlohmann::json& answer : runOffsets({"--answers"})) {
        const std::string kind = answer["answer"];
        ++compared[kind];
        if (kind == "hottestCommitter") {
            const auto group =
                std::ranges::find(overview.groups, answer["group"].get<std::string>(), &GroupOverview::id);
            ASSERT_NE(group, overview.groups.end());
            EXPECT_EQ(group->records, answer["records"]);
            EXPECT_EQ(group->recordsPerSecond, answer["perSecond"]);
        } else if (kind == "reset") {
            EXPECT_EQ(resets.at(0).group, answer["group"].get<std::string>());
            EXPECT_EQ(resets.at(0).offsetsBack, answer["offsetsBack"]);
        } else if (kind == "pendingOffset") {
            EXPECT_EQ(overview.transactions.at(0)->blockedBytes, answer["blockedBytes"]);
        }
    }
    EXPECT_EQ(compared["hottestCommitter"], 4);
    EXPECT_EQ(compared["reset"], 1);
    EXPECT_EQ(compared["pendingOffset"], 1);
    EXPECT_EQ(overview.groups.size(), 5U);
    EXPECT_THAT(page.bar().facts().toStdString(), HasSubstr("all 12 016 records"));
}

TEST_F(SameOffsets, SentencesBarsAndGroupsLeadOn) {
    openOverview();
    OffsetsOverviewPanel& panel = page.tabs().overview().offsets();
    const QAbstractItemModel& sentences = *panel.sentences().model();
    ASSERT_EQ(sentences.rowCount(), 3);
    EXPECT_EQ(sentences.index(2, 0).data().toString(), u"Offsets of expired were removed (cause unknown).");
    EXPECT_THAT(sentences.index(0, 0).data().toString().toStdString(),
                HasSubstr("open for 5 min at the last record. It blocks held, and"));
    EXPECT_THAT(sentences.index(1, 0).data().toString().toStdString(),
                HasSubstr("1 partition moved back by 248 offsets"));
    const QAbstractItemModel& groups = *panel.groupTable().model();
    EXPECT_EQ(groups.index(0, 0).data().toString(), u"busy");
    QTest::mouseClick(&panel.bars(), Qt::LeftButton, {}, panel.bars().columnOf(1).center().toPoint());
    ASSERT_EQ(groups.rowCount(), 2);
    EXPECT_EQ(groups.index(1, 1).data().toString(), u"removed");

    Q_EMIT panel.groupTable().activated(groups.index(1, 0));
    EXPECT_EQ(page.tabs().current(), TopicTabs::Tab::Records);
    ASSERT_TRUE(waitFor([&] { return page.rows().selected().isValid(); }));
    EXPECT_EQ(shown(), printed({"--group", "expired"}));
    EXPECT_TRUE(page.rows().selected().row->isTombstone) << "its last record is selected";
    Q_EMIT panel.sentences().activated(sentences.index(1, 0));
    ASSERT_TRUE(waitFor([&] { return page.rows().selected().isValid(); }));
    EXPECT_EQ(page.rows().selected().row->offset, resetOffset);

    page.tabs().setCurrent(TopicTabs::Tab::Partitions);
    const TextTable& partitions = page.tabs().currentOverview()->table();
    ASSERT_TRUE(waitFor([&] { return partitions.rowCount() == 2; }));
    EXPECT_EQ(partitions.index(0, partitions.columnCount() - 1).data().toString(), u"busy");
    EXPECT_EQ(partitions.index(0, partitions.columnCount() - 2).data().toString(), u"never");
    EXPECT_TRUE(partitions.index(1, partitions.columnCount() - 2).data().toString().contains(u':'));
}

TEST_F(SameOffsets, TheExportHasTheObjectsOfBscopeAndTheShownGroups) {
    openOverview();
    OverviewExportButton& button = page.tabs().overviewExport();
    const auto exported = [&](OverviewExportButton::Form form) {
        QFile file(QString::fromStdString(logs.path() + "/export"));
        QSignalSpy finished(&button, &OverviewExportButton::finished);
        button.saveAs(form, file.fileName());
        EXPECT_TRUE(finished.wait(kWaitMs) && file.open(QIODevice::ReadOnly));
        return file.readAll().trimmed().split('\n');
    };
    const std::vector<nlohmann::json> printedChecks = runOffsets({"--answers"});
    std::vector<nlohmann::json> checks;
    for (const QByteArray& line : exported(OverviewExportButton::Form::ChecksJson)) {
        checks.push_back(nlohmann::json::parse(line.toStdString()));
    }
    EXPECT_EQ(checks, printedChecks);
    page.tabs().overview().offsets().bars().select(9);
    const QByteArrayList groups = exported(OverviewExportButton::Form::GroupsCsv);
    ASSERT_EQ(groups.size(), 3);
    EXPECT_THAT(groups[2].toStdString(),
                ::testing::AllOf(::testing::StartsWith("expired,removed,0,9,2,"), ::testing::EndsWith("Z,unknown")));
}

TEST_F(SameOffsets, TheOverviewOutlastsAnotherTopic) {
    const TopicSurvey* survey = &openOverview();
    page.picker().deselect();
    ASSERT_EQ(page.tabs().overview().survey(), nullptr);
    ASSERT_TRUE(page.links().chooseTopic(QStringLiteral("__consumer_offsets")));
    EXPECT_EQ(&openOverview(), survey);
}

TEST_F(SameOffsets, AQuietGroupKeepsAllItsRecords) {
    page.rows().setFilterText(QStringLiteral("group:quiet"));
    ASSERT_TRUE(waitFor([&] { return page.rows().model().coverage().isWhole() && isSettled(); }));
    EXPECT_EQ(shown(), printed({"--group", "quiet"}));
    EXPECT_EQ(page.rows().model().keptCount(), 9U);
    EXPECT_EQ(countText(), "9 matches in 12 016 records searched");
    EXPECT_FALSE(offer().isVisible());
}

TEST_F(SameOffsets, NoMatchesIsSaidOnlyOfTheWholeTopic) {
    for (const auto& [filter, result] : {std::pair("value.offset:299", "40 matches in 12 016 records searched"),
                                         {"value.offset:999", "No match in 12,016 records of 2 partitions"}}) {
        page.rows().setFilterText({});
        page.loader().read();
        page.rows().setFilterText(QLatin1String(filter));
        ASSERT_TRUE(waitFor([&] { return isSettled(); }));
        EXPECT_THAT(countText(), HasSubstr("No matches yet"));
        ASSERT_THAT(offer().text().toStdString(), HasSubstr("Search the whole topic"));
        offer().click();
        ASSERT_TRUE(waitFor([&] { return page.rows().model().coverage().isWhole() && isSettled(); }));
        EXPECT_EQ(countText(), result);
        EXPECT_EQ(shown(), printed({"--filter", filter}));
    }
}

TEST_F(SameOffsets, MatchesBeyondTheLimitComeWithContinue) {
    selectGroup(QStringLiteral("busy"));
    Positions all = shown();
    while (page.rows().model().coverage().progress == RowProgress::AtRowLimit) {
        EXPECT_LE(page.rows().model().keptCount(), kRowLimit);
        EXPECT_THAT(countText(), HasSubstr("stopped at the row limit"));
        ASSERT_EQ(offer().text(), u"Continue, replacing these rows");
        offer().click();
        ASSERT_TRUE(waitFor([&] { return isSettled(); }));
        std::ranges::copy(shown(), std::back_inserter(all));
    }
    EXPECT_EQ(all, printed({"--group", "busy"}));
    EXPECT_THAT(countText(), HasSubstr("12 001 matches in 12 016 records searched · the last"));
}

TEST_F(SameOffsets, StateBeyondTheKeptRowsIsFolded) {
    selectGroup(QStringLiteral("busy"));
    for (const int seconds : {10, 250}) {
        const nlohmann::json group = enterTime(QStringLiteral("busy"), seconds);
        ASSERT_EQ(group["offsets"]["t-0"]["offset"], seconds);
        EXPECT_TRUE(showsOffsetOf(group)) << stateFact(QStringLiteral("offsets[t-0]"));
        EXPECT_EQ(page.tabs().state().objects().rowCount(), 1) << "the quiet group shares its batches";
    }
}

TEST_F(SameOffsets, StateAndKeyHistoryOfAQuietGroupAreWhole) {
    selectGroup(QStringLiteral("quiet"));
    page.detail().setView(TopicRecordPanel::View::History);
    const KeyHistoryPanel& history = page.detail().history();
    EXPECT_TRUE(waitFor([&] { return history.model().rowCount() == 7; }));
    EXPECT_THAT(history.titleBar().facts().toStdString(), Not(HasSubstr("not read")));
    EXPECT_TRUE(showsOffsetOf(enterTime(QStringLiteral("quiet"), 120)));
    selectGroup(QStringLiteral("sink"));
    EXPECT_EQ(page.tabs().state().moments().field().text(), QString()) << "that time is not the one shown";
}

TEST_F(SameOffsets, AStateThatCompactionHasThinnedIsMarkedInBoth) {
    selectGroup(QStringLiteral("sink"));
    const TitleBar& bar = page.tabs().state().titleBar();
    EXPECT_GT(enterTime(QStringLiteral("sink"), 10)["doubtful"], 0);
    EXPECT_TRUE(waitFor([&] { return bar.facts().contains(u"compaction has removed"); }));
    const nlohmann::json atEnd = enterTime(QStringLiteral("sink"), 30);
    EXPECT_EQ(atEnd["doubtful"], 0);
    EXPECT_TRUE(showsOffsetOf(atEnd));
    EXPECT_THAT(bar.facts().toStdString(), Not(HasSubstr("compaction")));
}

TEST_F(SameOffsets, NoStateIsMadeOfRowsThatLackTheirStart) {
    page.links().showRecord(QStringLiteral("__consumer_offsets"), 4, resetOffset, {}, false);
    ASSERT_TRUE(waitFor([&] { return page.rows().selected().isValid() && isSettled(); }));
    ASSERT_GT(page.rows().model().evictedCount(), 0U);
    page.tabs().setCurrent(TopicTabs::Tab::State);
    StatePanel& state = page.tabs().state();
    EXPECT_EQ(state.objects().rowCount(), 0);
    EXPECT_THAT(state.titleBar().facts().toStdString(), HasSubstr("needs the earlier records"));
    state.offer().click();
    ASSERT_TRUE(waitFor([&] { return state.objects().rowCount() > 0; }));
    EXPECT_EQ(state.objects().rowCount(), std::ssize(runOffsets({"--at", "4:" + std::to_string(resetOffset)})));
}

}  // namespace
}  // namespace brokerscope
