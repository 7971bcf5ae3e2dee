#include "core/base/files/output_file.h"
#include "core/groups/assignors/observed_assignment.h"
#include "core/groups/lag/lag_episodes.h"
#include "core/groups/lag/lag_status.h"
#include "core/text/groups/group_report_json.h"
#include "tests/support/open_source.h"
#include "ui/inspector/explanation_strip.h"
#include "ui/inspector/field_tree.h"
#include "ui/inspector/inspector.h"
#include "ui/models/base/value_format.h"
#include "ui/pages/files/batch_list_model.h"
#include "ui/pages/files/file_view.h"
#include "ui/pages/files/files_page.h"
#include "ui/pages/groups/all_groups_panel.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/details/group_now.h"
#include "ui/pages/groups/details/group_tables.h"
#include "ui/pages/groups/details/selection_details.h"
#include "ui/pages/groups/details/sequence_view.h"
#include "ui/pages/groups/groups_link.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/log_findings_view.h"
#include "ui/pages/groups/overview/event_table.h"
#include "ui/pages/groups/overview/overview_view.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/groups/unlisted_findings_bar.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/pages/traffic/traffic_tools.h"
#include "ui/parts/exchanges/exchange_texts.h"
#include "ui/parts/filter_field.h"
#include "ui/parts/finding_links.h"
#include "ui/parts/findings_panel.h"
#include "ui/parts/group_words.h"
#include "ui/parts/log_excerpt_view.h"
#include "ui/widgets/title_bar.h"
#include "ui/workspace/save_dialog.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFile>
#include <QGuiApplication>
#include <QIODevice>
#include <QLabel>
#include <QMenu>
#include <QPointer>
#include <QTableView>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

#include <gmock/gmock.h>

namespace brokerscope {

namespace {

QString inProject(const char* path) {
    return QStringLiteral(BROKERSCOPE_SOURCE_DIR "/") + QLatin1String(path);
}

bool eventually(const std::function<bool()>& condition) {
    return QTest::qWaitFor(condition, 30'000);
}

QByteArray fileBytes(const QString& path) {
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

class OneWorkspace : public ::testing::Test {
protected:
    void SetUp() override { m_window.show(); }

    static void openTimelines(MainWindow& window, const QStringList& paths) {
        openSource(window, paths, Page::Groups);
        EXPECT_TRUE(eventually([&] { return !window.groupsLink().file()->isReading(); }));
    }
    void openRestart() {
        openTimelines(m_window, {m_restart});
        m_workspace.go({Page::Groups, {QStringLiteral("payments")}});
        EXPECT_TRUE(eventually([this] { return !m_groups.details().finding().code.empty(); }));
    }
    void openTraffic(const QString& path) {
        openSource(m_window, {path}, Page::Traffic);
        EXPECT_TRUE(eventually([this] { return m_traffic.exchange().chosen() != nullptr; }));
    }
    QString save(const char* name, bool withRecords = false) {
        m_window.findChild<Actions*>()->action(ActionId::SaveWorkspace)->trigger();
        const QPointer dialog = m_window.findChild<SaveDialog*>();
        EXPECT_TRUE(eventually([&] { return dialog->findChild<QLabel*>()->text().startsWith(u"The file will hold"); }));
        dialog->findChild<QCheckBox*>()->setChecked(withRecords);
        QString path = m_folder.filePath(QLatin1String(name));
        dialog->saveTo(path);
        EXPECT_TRUE(eventually([&] { return dialog.isNull(); }));
        return path;
    }
    static std::vector<std::string> titlesOf(const GroupsPage& page) {
        std::vector<std::string> titles;
        std::ranges::transform(page.feed()->snapshot().events->of(page.group().toStdString()),
                               std::back_inserter(titles), &InvestigationEvent::title);
        return titles;
    }
    std::vector<Finding> findingsOfGroup() const {
        return m_groups.feed()->snapshot().findingsOf(m_groups.group().toStdString());
    }
    // Opens the saved file in a window of its own, and compares.
    void expectSamePicture(MainWindow& other, const QString& path) {
        other.show();
        other.openFiles({path});
        ASSERT_TRUE(eventually(
            [&] { return other.groups().group() == m_groups.group() && !other.groupsLink().file()->isReading(); }));
        EXPECT_EQ(other.page(), Page::Groups);
        QString expected = QString::fromStdString(timelineJson(*m_groups.timeline().shown()));
        for (const QString& folder : {m_folder.path() + u'/', inProject("resources/samples/")}) {
            expected.remove(folder);  // logs are saved by their names
        }
        EXPECT_EQ(timelineJson(*other.groups().timeline().shown()), expected.toStdString());
        EXPECT_EQ(other.groups().timeline().selection(), m_groups.timeline().selection());
        EXPECT_TRUE(eventually([&] { return titlesOf(other.groups()) == titlesOf(m_groups); }));
    }

    QTemporaryDir m_folder;
    QString m_restart = inProject("resources/samples/rolling-restart.bsrec");
    QString m_capture = inProject("resources/samples/client-capture.pcap");
    MainWindow m_window{nullptr, WindowSettings{}};
    Workspace& m_workspace = m_window.workspace();
    GroupsPage& m_groups = m_window.groups();
    TrafficPage& m_traffic = m_window.traffic();
};

TEST_F(OneWorkspace, MaximizeAddsTheExplanationAndEndsWithTheGroup) {
    openRestart();
    const auto buttons = m_groups.findChildren<QToolButton*>();
    const auto maximize = std::ranges::find(buttons, QStringLiteral("Maximize"), &QToolButton::text);
    ASSERT_NE(maximize, buttons.end());
    const auto* explanation = m_groups.tables().inspector().findChild<ExplanationStrip*>();
    EXPECT_TRUE(explanation->isHidden());
    (*maximize)->click();
    EXPECT_FALSE(explanation->isHidden());
    m_groups.timeline().goToRebalance(1);
    m_groups.setFeed(nullptr);
    EXPECT_FALSE((*maximize)->isChecked());
}

TEST_F(OneWorkspace, AllPagesFollowTheSource) {
    openRestart();
    const SourceId first = m_workspace.source().id;
    openTraffic(m_capture);
    m_window.showPage(Page::Groups);
    EXPECT_EQ(m_window.groupsLink().file()->name(), u"client-capture.pcap");
    m_workspace.select(first);
    EXPECT_EQ(m_groups.group(), u"payments");
    m_window.showPage(Page::Traffic);
    EXPECT_EQ(m_traffic.sources().path(), m_restart);
    m_workspace.close(first);
    EXPECT_FALSE(m_traffic.sources().isCapture());
    while (m_workspace.canGo(-1)) {
        m_workspace.step(-1);
        EXPECT_NE(m_workspace.source().id, first);
    }
}

TEST_F(OneWorkspace, TrafficListsAllCapturesOfASourceAndFilesOpensOneRotation) {
    const QStringList rotated{inProject("tests/faults/data/captures/rotated.pcap0"),
                              inProject("tests/faults/data/captures/rotated.pcap1")};
    openSource(m_window, rotated + QStringList{m_capture}, Page::Traffic);
    EXPECT_EQ(m_traffic.sources().paths(), rotated + QStringList{m_capture});
    Q_EMIT m_window.files().captureActivated(rotated.back());
    EXPECT_TRUE(eventually([&] { return m_traffic.sources().paths() == rotated; }));
}

TEST_F(OneWorkspace, NextErrorStaysInASourceWithoutTraffic) {
    const QTemporaryDir folder;
    QByteArray bytes = fileBytes(inProject("resources/samples/__consumer_offsets-0/00000000000000000000.log"));
    bytes.back() = static_cast<char>(~bytes.back());
    QFile corrupt(folder.filePath(QStringLiteral("00000000000000000000.log")));
    ASSERT_TRUE(corrupt.open(QIODevice::WriteOnly));
    corrupt.write(bytes);
    corrupt.close();
    openSource(m_window, {corrupt.fileName()}, Page::Files);
    FileView& view = m_window.files().view();
    ASSERT_TRUE(eventually([&] { return view.batches().problems() == 1; }));
    const QList<QAction*> actions = m_window.findChildren<QAction*>();
    QAction* next = *std::ranges::find(actions, QKeySequence(Qt::Key_F7), &QAction::shortcut);
    next->trigger();
    EXPECT_EQ(m_workspace.page(), Page::Files);
    EXPECT_EQ(view.table().currentIndex().row(), view.batches().rowCount() - 1);
    m_workspace.go({Page::Groups});
    next->trigger();
    EXPECT_EQ(m_workspace.page(), Page::Groups);
}

TEST_F(OneWorkspace, NotesOutlastAnotherLogZone) {
    openSource(m_window, {m_capture, inProject("resources/samples/broker.log")}, Page::Traffic);
    ASSERT_TRUE(eventually([this] { return m_traffic.exchange().chosen() != nullptr; }));
    m_traffic.model().setNote(m_traffic.model().index(0, 0), QStringLiteral("look here"));
    const auto before = m_traffic.sources().store();
    m_window.groupsLink().setLogZone(QStringLiteral("+01:00"));
    ASSERT_TRUE(eventually([&] { return m_traffic.sources().store() != before && m_traffic.model().rowCount() > 0; }));
    EXPECT_EQ(m_traffic.model().note(m_traffic.model().exchange(m_traffic.model().index(0, 0))->id), u"look here");
}

TEST_F(OneWorkspace, AFindingLeadsToTimelineTrafficAndBytesAndBack) {
    openTimelines(m_window, {inProject("tests/proxy/recordings/poll_timeout.bad.bsrec.xz")});
    ASSERT_TRUE(eventually([this] { return !m_groups.details().finding().code.empty(); }));
    FindingLinks& links = m_groups.details().links();
    const Finding finding = m_groups.details().finding();
    Q_EMIT links.clicked(FindingLinks::Link::Timeline);
    EXPECT_EQ(m_workspace.location().object.member.toStdString(), finding.memberId);
    Q_EMIT links.clicked(FindingLinks::Link::Traffic);
    ASSERT_TRUE(eventually([this] { return m_traffic.exchange().chosen() != nullptr; }));
    EXPECT_EQ(clientIdText(*m_traffic.exchange().chosen()).toStdString(), finding.subject.clientId);
    EXPECT_TRUE(eventually([this] { return m_traffic.model().hiddenCount() > 0; }));
    m_workspace.step(-1);
    EXPECT_EQ(m_window.page(), Page::Groups);
    EXPECT_EQ(m_groups.timeline().selection().timeMs, finding.timeMs);
    Q_EMIT links.clicked(FindingLinks::Link::Evidence);
    EXPECT_TRUE(eventually([this] { return m_groups.tables().inspector().document() != nullptr; }));
    m_workspace.step(-1);
    EXPECT_NE(m_groups.tables().table(), GroupTables::Table::Evidence);
}

TEST_F(OneWorkspace, ARebalanceIsASequenceWhoseArrowsLeadToBytes) {
    openTimelines(m_window, {inProject("tests/kafka/data/groups/classic-range.pcap")});
    m_groups.timeline().selectRebalance(2);
    m_groups.tables().setTable(GroupTables::Table::Sequence);
    SequenceView& view = m_groups.tables().sequence();
    ASSERT_TRUE(eventually([&] { return !view.sequence().arrows.empty(); }));
    const auto& arrows = view.sequence().arrows;
    EXPECT_EQ(view.sequence().members.size(), 2);
    EXPECT_EQ(std::ranges::count(arrows, QStringLiteral("SyncGroup"), &SequenceArrow::label), 2);
    EXPECT_EQ(std::ranges::count(arrows, QStringLiteral("REBALANCE_IN_PROGRESS"), &SequenceArrow::label), 1);
    Q_EMIT view.clicked(view.model()->index(0, 0));
    EXPECT_TRUE(eventually(
        [this] { return m_groups.tables().inspector().titleBar().heading().startsWith(u"JoinGroup request"); }));
}

TEST_F(OneWorkspace, ASavedRecordingShowsTheSamePicture) {
    openRestart();
    Q_EMIT m_groups.details().links().clicked(FindingLinks::Link::Timeline);
    MainWindow other(nullptr, {});
    expectSamePicture(other, save("restart.bsrec"));
    Q_EMIT other.groups().details().links().clicked(FindingLinks::Link::Evidence);
    EXPECT_TRUE(eventually([&] { return other.groups().tables().inspector().document() != nullptr; }));
}

TEST_F(OneWorkspace, SavedSegmentsKeepTheirEvidence) {
    openTimelines(m_window, {inProject("resources/samples/__consumer_offsets-0")});
    MainWindow other(nullptr, {});
    expectSamePicture(other, save("segments.bsrec"));
    other.groups().tables().setTable(GroupTables::Table::Evidence);
    EXPECT_TRUE(eventually([&] { return other.groups().tables().inspector().document() != nullptr; }));
}

TEST_F(OneWorkspace, SavedLogsKeepOnlyTheLinesThatAreEvidence) {
    const QString log = m_folder.filePath(QStringLiteral("app.log"));
    ASSERT_TRUE(
        saveFile(log.toStdString(),
                 asBytes(fileBytes(inProject("resources/samples/consumer.log")).toStdString() + "password=hunter2\n")));
    openTimelines(m_window, {inProject("resources/samples/broker.log"), log});
    ASSERT_TRUE(eventually([this] { return !m_groups.details().finding().code.empty(); }));
    const QString path = save("logs.bsrec");
    EXPECT_FALSE(fileBytes(path).contains("hunter2"));
    EXPECT_FALSE(fileBytes(path).contains(m_folder.path().toUtf8()));
    QFile::remove(log);
    MainWindow other(nullptr, {});
    expectSamePicture(other, path);
    other.groups().tables().setTable(GroupTables::Table::Evidence);
    EXPECT_TRUE(other.groups().tables().findChild<LogExcerptView*>()->toPlainText().contains(u"MAXPOLL"));
}

TEST_F(OneWorkspace, AViewOfVersion1Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-1.bsrec")});
    ASSERT_TRUE(eventually([this] { return !m_groups.details().finding().code.empty(); }));
    EXPECT_THAT(m_groups.details().finding().message, ::testing::HasSubstr("stopped polling, leaving 2 partitions"));
    EXPECT_GT(m_groups.timeline().selection().timeMs, 0);
}

TEST_F(OneWorkspace, AViewOfVersion3Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-3.bsrec")});
    const std::vector<Finding> findings = findingsOfGroup();
    ASSERT_EQ(findings.size(), 2U);
    EXPECT_EQ(findings[0].title, "Request failing");
    EXPECT_EQ(mainCitation(findings[0])->field, "response.errorCode");
    EXPECT_EQ(findings[1].effectOf, "REQUEST_FAILING");
}

TEST_F(OneWorkspace, AViewOfVersion4Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-4.bsrec")});
    const LagHistory lags = m_groups.feed()->snapshot().lagOf("billing");
    ASSERT_TRUE(!lags.empty() && lags.back().status != nullptr);
    EXPECT_TRUE(lags.front().isInferred);
    EXPECT_EQ(lags.back().status->partitions.at(1).state, LagState::Stuck);
    EXPECT_THAT(m_groups.details().finding().blockingRecords,
                ::testing::ElementsAre(TopicRecordPlace{"payments", 1, 40}));
    Q_EMIT m_groups.details().links().clicked(FindingLinks::Link::Record);
    EXPECT_EQ(m_window.page(), Page::Topics);
}

TEST_F(OneWorkspace, ALaterLogDoesNotProlongARebalance) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/problem-sync-refused.pcap.xz"),
                             inProject("resources/samples/broker.log")});
    m_groups.chooseGroup(QString::fromStdString(m_groups.feed()->snapshot().findings->at(0).subject.group.value()));
    EXPECT_LT(m_groups.timeline().scale().toMs() - m_groups.timeline().shown()->lastMs, 60'000);
}

TEST_F(OneWorkspace, AFindingWithoutAGroupLeadsFromGroupsToItsLogLine) {
    openTimelines(m_window, {inProject("tests/unit/core/investigation/logged/RECORD_TOO_LARGE.logged.log"), m_restart});
    auto& bar = *m_groups.findChild<UnlistedFindingsBar*>();
    EXPECT_EQ(bar.cause(), u"Record too large.");
    Q_EMIT bar.findingsWanted();
    ASSERT_EQ(m_window.page(), Page::Traffic);
    EXPECT_EQ(m_traffic.findings().selected().code, "RECORD_TOO_LARGE");
    Q_EMIT m_traffic.findings().links().clicked(FindingLinks::Link::Evidence);
    const auto* excerpt = m_traffic.findChild<LogExcerptView*>();
    ASSERT_NE(excerpt, nullptr);
    EXPECT_TRUE(eventually([&] { return excerpt->toPlainText().contains(u"RecordTooLargeException"); }));
}

TEST_F(OneWorkspace, APastedErrorIsExplainedAndSavedWithoutItsPassword) {
    QGuiApplication::clipboard()->setText(
        QStringLiteral("password=hunter2 Connection to node -1 (kafka/10.0.0.5:9092) could not be established."));
    auto* address = m_window.findChild<QWidget*>(QStringLiteral("address"));
    m_window.activateWindow();
    address->setFocus();
    ASSERT_TRUE(eventually([address] { return address->hasFocus(); }));
    QTest::keyClick(address, Qt::Key_V, Qt::ControlModifier);
    const LogFindingsView& view = m_groups.logFindings();
    ASSERT_TRUE(eventually([&] { return view.isVisible() && !m_groups.feed()->isReading(); }));
    EXPECT_EQ(view.panel().selected().code, "CONNECTION_FAILED");
    EXPECT_TRUE(eventually([&] { return view.findChild<LogExcerptView*>()->toPlainText().contains(u"node -1"); }));
    EXPECT_TRUE(view.panel().links().text().contains(u"Diagnose"));
    Q_EMIT view.panel().links().linkActivated(QStringLiteral("copy"));
    EXPECT_EQ(QGuiApplication::clipboard()->text(), u"bscope diagnose -b kafka:9092");
    EXPECT_TRUE(fileBytes(save("error.bsrec")).contains("password=*** Connection"));
}

TEST_F(OneWorkspace, AViewOfVersion5Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-5.bsrec")});
    ASSERT_TRUE(m_groups.logFindings().isVisible());
    EXPECT_EQ(m_groups.logFindings().panel().selected().next, "bscope diagnose -b kafka:9092");
}

TEST_F(OneWorkspace, AViewOfVersion6Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-6.bsrec")});
    const Finding finding = m_groups.logFindings().panel().selected();
    EXPECT_EQ(finding.episodes, (std::vector<FindingEpisode>{{1'772'449'200'000, 1'772'452'740'000, 60}}));
    EXPECT_EQ(finding.isOngoing, true);
}

TEST_F(OneWorkspace, AViewOfVersion7Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-7.bsrec")});
    const auto& marks = m_groups.timeline().shown()->lanes.marks;
    EXPECT_EQ(m_groups.group(), u"staging");
    EXPECT_EQ(std::ranges::count(marks, LaneMark::Kind::TopicChanged, &LaneMark::kind), 1);
}

TEST_F(OneWorkspace, AViewOfVersion8Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-8.bsrec")});
    ASSERT_EQ(m_groups.group(), u"views-new-b");
    EXPECT_THAT(m_groups.details().plainText().toStdString(),
                ::testing::HasSubstr("1_3 is restoring: 9,737 of 15,053"));
    const std::uint32_t lane = m_groups.now()->problems().at(0);
    EXPECT_EQ(m_groups.now()->ofRow({LaneKind::Partition, lane}, 0).texts.value(0), u"restoring 64%");
}

TEST_F(OneWorkspace, AViewOfVersion9Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-9.bsrec")});
    m_workspace.go({Page::Groups, {QStringLiteral("connect-archive-sink")}});
    ASSERT_TRUE(m_groups.now() != nullptr);
    const SharedList<LagEpisode>& episodes = episodesOf(m_groups.now()->lag());
    ASSERT_EQ(episodes.size(), 2U);
    const auto over = std::ranges::find(episodes, false, &LagEpisode::isOpen);
    ASSERT_NE(over, episodes.end());
    EXPECT_THAT(over->pastText(), ::testing::EndsWith("stopped for 4 min 34 s; the lag reached 2489"));
}

TEST_F(OneWorkspace, AViewOfVersion10Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-10.bsrec.xz")});
    m_workspace.go({Page::Groups, {QStringLiteral("checkout.order-enricher")}});
    const std::vector<InvestigationEvent> events = m_groups.feed()->snapshot().events->of("checkout.order-enricher");
    ASSERT_EQ(events.size(), 1U);
    EXPECT_EQ(events[0].caption, "Deployment, timeouts");
    EXPECT_EQ(events[0].cost.partitionMs.bound, Figure::Bound::About);
    EXPECT_NEAR(static_cast<double>(events[0].cost.partitionMs.value), 5'903'000, 5'903'000 / 5.0);
}

TEST_F(OneWorkspace, AViewOfVersion11Opens) {
    openTimelines(m_window, {inProject("tests/unit/ui/shell/view-11.bsrec.xz")});
    for (const char* group : {"risk.scorer", "payments.ledger-writer"}) {
        m_workspace.go({Page::Groups, {QLatin1String(group)}});
        ASSERT_TRUE(m_groups.now() != nullptr);
        ConcludedEvents events = m_groups.feed()->snapshot().events->of(group);
        std::erase_if(events, std::mem_fn(&InvestigationEvent::isRoutine));
        ASSERT_EQ(events.size(), 1U) << group;
        EXPECT_THAT(events[0].message,
                    ::testing::HasSubstr("of getting payments.settled-7 (inferred). Offset 105 is text"));
        EXPECT_EQ(events[0].blockingRecord, (TopicRecordPlace{"payments.settled", 7, 105}));
    }
}

TEST_F(OneWorkspace, EachMemberHasItsRateAndLag) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/scene-on-call-day.bsrec.xz")});
    m_workspace.go({Page::Groups, {QStringLiteral("catalog.image-resizer")}});
    ASSERT_TRUE(m_groups.now() != nullptr);
    QStringList rows;
    for (std::uint32_t member = 0; member < 4; ++member) {
        rows.append(m_groups.now()->ofRow({LaneKind::Member, member}, 0).texts.constLast());
    }
    EXPECT_EQ(rows.filter(QStringLiteral("/s · lag ")).size(), 4);
    EXPECT_EQ(rows.filter(QStringLiteral("2/s · lag ") + grouped(2'789)).size(), 1);
    EXPECT_TRUE(
        m_groups.now()->ofMembers(std::array{0U, 1U, 2U, 3U}, 0).texts.front().startsWith(u"1 slow · 3 running"));
}

TEST_F(OneWorkspace, ATaskHasOneRowWithItsLagInEitherProtocol) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/lag-streams-watch.bsrec.zst")});
    for (const char* group : {"views-new", "views-old"}) {
        m_workspace.go({Page::Groups, {QLatin1String(group)}});
        QStringList names;
        for (const std::uint32_t lane : m_groups.timeline().rows().partitions()) {
            const SharedTimeline& timeline = m_groups.timeline().shown();
            names.append(partitionText(*timeline, timeline->lanes.partitions[lane]));
            EXPECT_TRUE(m_groups.now()->lagOf(lane).has_value()) << group;
        }
        names.sort();
        EXPECT_EQ(names.join(u' '), u"0_0 0_1 0_2 0_3 1_0 1_1 1_2 1_3") << group;
    }
}

TEST_F(OneWorkspace, APastMomentOfATaskHasItsStandbysAndTheNextProbe) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/lag-streams-watch.bsrec.zst")});
    m_workspace.go({Page::Groups, {QStringLiteral("views-old")}});
    const GroupNow& group = *m_groups.now();
    const std::int64_t timeMs =
        QDateTime::fromString(QStringLiteral("2027-01-02T11:04:34Z"), Qt::ISODate).toMSecsSinceEpoch();
    std::multiset<std::string> labels;
    for (const RebalanceRow& row :
         partitionDetails(group, *group.laneOf("views-old-by-page-repartition", 1), 0, timeMs).rows) {
        labels.insert(row.text.starts_with("waits for warm-ups; next probe at") ? "probe" : row.label);
    }
    EXPECT_EQ(labels.count("Standby"), 2);
    EXPECT_EQ(labels.count("probe"), 1);
    const auto observed = observedAssignment(*group.timeline(), timeMs, group.lag());
    EXPECT_THAT(observed->group.topics, ::testing::ElementsAre("clicks", "views-old-by-page-repartition"));
}

TEST_F(OneWorkspace, ASavedMigrationStillNamesItsClassicMembers) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/lag-migration-half-done.bsrec.zst")});
    m_workspace.go({Page::Groups, {QStringLiteral("billing-b")}});
    MainWindow other(nullptr, {});
    expectSamePicture(other, save("migration.bsrec"));
    EXPECT_EQ(other.findChild<GroupPanel*>()->situation().text(),
              u"Migration: 2 of 3 still classic: billing-2, billing-3.");
}

TEST_F(OneWorkspace, AnEventOfAllGroupsOpensItsGroupWithThatMomentInView) {
    openTimelines(m_window, {inProject("tests/proxy/scenarios/scene-killed-before-restart.bsrec.zst")});
    m_groups.chooseAllGroups();
    AllGroupsPanel& all = m_groups.allGroups();
    const std::vector<InvestigationEvent> events = all.events().events();
    const auto found = std::ranges::find(events, "fraud", &InvestigationEvent::group);
    ASSERT_NE(found, events.end());
    const InvestigationEvent& timeout = *found;
    all.events().selectEvent(timeout);
    Q_EMIT all.events().rowChosen();
    EXPECT_EQ(m_groups.group(), u"fraud");
    EXPECT_EQ(m_groups.groupEvents().selectedEvent().value_or(InvestigationEvent()).fromMs, timeout.fromMs);
    EXPECT_EQ(m_groups.timeline().selection().timeMs, momentOfEvent(timeout));
    EXPECT_TRUE(m_groups.timeline().scale().shows(momentOfEvent(timeout)));
}

TEST_F(OneWorkspace, LogFindingsAndGroupsTakeTurns) {
    openTimelines(m_window, {inProject("tests/unit/core/investigation/logged/PRODUCER_STALLED.logged.log"),
                             inProject("resources/samples/broker.log")});
    EXPECT_FALSE(m_groups.logFindings().isVisible());
    Q_EMIT m_groups.findChild<UnlistedFindingsBar*>()->findingsWanted();
    EXPECT_TRUE(m_groups.logFindings().isVisible());
    EXPECT_FALSE(m_groups.timeline().isVisible());
    m_workspace.go({Page::Groups, {m_groups.group()}});
    EXPECT_TRUE(m_groups.timeline().isVisible());
}

TEST_F(OneWorkspace, RecordContentsAreSavedOnlyOnRequest) {
    openTraffic(m_capture);
    const int rows = m_traffic.model().rowCount();
    const std::uint64_t warnings = m_traffic.sources().warnings();
    EXPECT_TRUE(fileBytes(save("with.bsrec", true)).contains("xxxxxxxx"));
    const QString path = save("without.bsrec");
    EXPECT_FALSE(fileBytes(path).contains("xxxxxxxx"));
    openTraffic(path);
    EXPECT_EQ(m_traffic.model().rowCount(), rows);
    EXPECT_EQ(m_traffic.sources().warnings(), warnings);
    EXPECT_FALSE(m_traffic.table().isColumnHidden(TrafficModel::ClientIdColumn));
}

TEST_F(OneWorkspace, AFieldBecomesAColumnThatSortsAndAFilter) {
    openTraffic(m_capture);
    TrafficModel& model = m_traffic.model();
    const auto applyToField = [this](int action) {
        ASSERT_TRUE(eventually([this] { return m_traffic.exchange().inspector().tree() != nullptr; }));
        QMenu menu;
        Q_EMIT m_traffic.exchange().inspector().fieldTree().menuOpening(
            menu,
            NodeRef::root(m_traffic.exchange().inspector().tree()).find("header.correlationId").value_or(NodeRef()));
        menu.actions().at(action)->trigger();
    };
    const auto values = [&model] {
        EXPECT_TRUE(eventually([&] { return model.waitingCount() == 0; }));
        std::vector<int> all(static_cast<std::size_t>(model.rowCount()));
        std::ranges::generate(
            all, [&, row = 0]() mutable { return model.index(row++, TrafficModel::ColumnCount).data().toInt(); });
        return all;
    };
    applyToField(1);
    m_traffic.table().sortByColumn(TrafficModel::ColumnCount, Qt::DescendingOrder);
    EXPECT_TRUE(std::ranges::is_sorted(values(), std::greater()));
    EXPECT_GT(values().at(0), 1);
    applyToField(0);
    EXPECT_EQ(m_traffic.filter().text(), u"header.correlationId:1");
    EXPECT_EQ(values().at(0), 1);
    EXPECT_EQ(MainWindow(nullptr, m_window.settings()).traffic().model().fieldColumns(), model.fieldColumns());
}

TEST_F(OneWorkspace, TheHtmlReportHasTheSourceAndTheShownGroup) {
    openRestart();
    const QString path = m_folder.filePath(QStringLiteral("payments.html"));
    ASSERT_TRUE(m_groups.saveAs(TimelineBar::Export::Html, path));
    const QByteArray html = fileBytes(path);
    EXPECT_TRUE(html.contains("<p>Stable")) << "the file goes on after this group's last event";
    EXPECT_TRUE(html.contains("<h1>rolling-restart.bsrec</h1>"));
    EXPECT_TRUE(html.contains("data:image/png;base64,iVBORw0KGgo"));
    EXPECT_EQ(html.count("data-code="), std::ssize(findingsOfGroup()));
    EXPECT_EQ(html.count("<details>"), std::ssize(m_groups.timeline().shown()->rebalances));
}

}  // namespace

}  // namespace brokerscope
