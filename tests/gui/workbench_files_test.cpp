#include "tests/gui/connected_window.h"

#include "core/requests/tabs/tab_file.h"
#include "core/schema/definitions/api_keys.h"
#include "core/workbench/recordings/exchange_export.h"
#include "tests/support/full_disk.h"
#include "tests/support/open_source.h"
#include "tests/support/temporary_path.h"
#include "ui/inspector/inspector.h"
#include "ui/models/draft/draft_model.h"
#include "ui/pages/compose/collections/collection_model.h"
#include "ui/pages/compose/collections/collection_panel.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/history_model.h"
#include "ui/pages/compose/history/history_panel.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/compose/repeat_window.h"
#include "ui/pages/compose/request/delivery_bar.h"
#include "ui/pages/compose/request/request_pane.h"
#include "ui/pages/compose/request/target_box.h"
#include "ui/pages/compose/request_tools.h"
#include "ui/pages/compose/response/assertion_list.h"
#include "ui/pages/compose/response/response_panel.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/replay_model.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/replay_window.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/pages/traffic/traffic_sources.h"
#include "ui/widgets/message_bar.h"
#include "ui/widgets/title_bar.h"

#include <QCheckBox>
#include <QListView>
#include <QPushButton>
#include <QSignalSpy>
#include <QStandardItemModel>
#include <QTableView>
#include <QTest>
#include <QTreeView>
#include <QUuid>

#include <QSpinBox>
#include <filesystem>
#include <fstream>
#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// What was sent yesterday, a folder of requests, and recordings, in the window.
class KeptRequests : public ConnectedWindow {
protected:
    void SetUp() override {
        ConnectedWindow::SetUp();
        std::filesystem::create_directories(m_folder);
    }
    void TearDown() override { std::filesystem::remove_all(m_folder); }

    void write(const std::string& name, const std::string& text) const {
        std::ofstream(m_folder / name, std::ios::binary) << text;
    }
    QString path(const std::string& name) const { return QString::fromStdString((m_folder / name).string()); }
    std::string fileOf(const std::string& name) const { return (m_folder / name).string(); }
    // Where BROKERSCOPE_PICTURES says so.
    void picture(const QString& name, QWidget& shown) const {
        const QString folder = qEnvironmentVariable("BROKERSCOPE_PICTURES");
        if (!folder.isEmpty()) {
            QTest::qWait(kLaidOutMs);
            EXPECT_TRUE(shown.grab().save(folder + QLatin1Char('/') + name + QStringLiteral(".png")));
        }
    }

    static constexpr int kLaidOutMs = 100;
    std::filesystem::path m_folder = temporaryPath("kept-requests");
};

TEST_F(KeptRequests, WhatWasSentIsFoundAgainInAnotherRun) {
    ComposePage& compose = m_window.compose();
    compose.history().open(path("history.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return compose.history().file() != nullptr; }));
    this->compose(api_key::kMetadata, 12);
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    this->compose(api_key::kListGroups, 4);  // a FindCoordinator would ask first on a new broker
    ASSERT_NE(sendAndWait(), nullptr);
    HistoryPanel& panel = compose.historyPanel();
    ASSERT_TRUE(waitUntil([&] { return panel.model().rowCount() == 2; }));

    // The file is read as another run of the program would: the first window still has it open.
    std::filesystem::copy_file(m_folder / "history.bsrec", m_folder / "tomorrow.bsrec");
    MainWindow tomorrow(nullptr, WindowSettings{});
    tomorrow.resize(1440, 900);
    tomorrow.show();
    ComposePage& later = tomorrow.compose();
    later.history().open(path("tomorrow.bsrec"));
    tomorrow.showPage(Page::Compose);
    later.showHistory();
    HistoryPanel& found = later.historyPanel();
    ASSERT_TRUE(waitUntil([&] { return found.model().rowCount() == 2; }));
    found.setFilterText(QStringLiteral("api:Metadata version:12"));
    ASSERT_TRUE(waitUntil([&] { return found.model().rowCount() == 1 && !found.isSearching(); }));
    found.list().setCurrentIndex(found.model().index(0));
    bool isOpened = false;
    QObject::connect(&later, &ComposePage::exchangeOpened, &tomorrow, [&isOpened] { isOpened = true; });
    found.openChosen();
    ASSERT_TRUE(waitUntil([&] { return isOpened; }));
    EXPECT_EQ(later.apiKey(), api_key::kMetadata);
    EXPECT_EQ(later.version(), 12);
    const auto tree = later.response().inspector().tree();
    ASSERT_NE(tree, nullptr) << "the answer is there too";
    EXPECT_EQ(*tree->bytes, *sent->response);
    EXPECT_TRUE(later.response().inspector().titleBar().facts().startsWith(QStringLiteral("sent ")))
        << later.response().inspector().titleBar().facts().toStdString();
    picture(QStringLiteral("history"), tomorrow);
}

TEST_F(KeptRequests, TheHistoryBringsBackWhereAndHowARequestWentAndNoneOfItsRepeats) {
    ComposePage& page = m_window.compose();
    page.history().open(path("history.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return page.history().file() != nullptr; }));
    compose(api_key::kMetadata, 12);
    page.tools().askToRepeat();
    RepeatWindow& repeats = page.tools().repeat();
    repeats.times().setValue(5);
    repeats.startOrStop();
    ASSERT_TRUE(waitUntil([&] { return !repeats.isRunning(); }));
    const Delivery inPieces{{9, std::chrono::milliseconds(1)}, true};
    page.tools().delivery().showDelivery(inPieces);
    page.target().setValue(QStringLiteral("controller"));
    const auto last = sendAndWait();
    ASSERT_NE(last, nullptr);
    page.tools().delivery().showDelivery({});
    page.target().setValue(QStringLiteral("any"));

    TrafficPage& traffic = m_window.traffic();
    traffic.model().setShowInternal(false);
    EXPECT_TRUE(waitUntil([&] { return traffic.model().rowCount() == 6; })) << "repeats are the user's own";
    HistoryPanel& panel = page.historyPanel();
    ASSERT_TRUE(waitUntil([&] { return panel.model().rowCount() == 2; }));
    QSignalSpy opened(&page, &ComposePage::exchangeOpened);
    panel.list().setCurrentIndex(panel.model().index(0));
    panel.openChosen();
    ASSERT_TRUE(opened.wait());
    EXPECT_EQ(page.target().value(), QStringLiteral("controller"));
    EXPECT_EQ(page.tools().delivery().delivery(), inPieces);
}

TEST_F(KeptRequests, SavingOverAFileIsTakenBackUnlessThatHasChangedSince) {
    const std::string before = "api: Metadata\nversion: 12\n\n{\"topics\": []}  // none\n";
    write("one.request", before);
    const auto text = [this] {
        std::ifstream file(m_folder / "one.request");
        return std::string(std::istreambuf_iterator<char>(file), {});
    };
    ComposePage& page = m_window.compose();
    CollectionPanel& panel = page.collection();
    page.showCollection();
    panel.open(path(""));
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading() && panel.model().rowCount() == 1; }));
    panel.tree().setCurrentIndex(panel.model().indexOf(fileOf("one.request")));
    panel.openChosen();
    ASSERT_TRUE(waitUntil([&] { return page.version() == 12 && !panel.isReading(); }));
    const auto save = [&] {
        panel.files().save();
        return waitUntil([&] { return !panel.isReading(); }) && text() != before;
    };
    page.setVersion(9);
    ASSERT_TRUE(save());
    ASSERT_TRUE(MessageBar::undoAround(&panel));
    EXPECT_EQ(text(), before);
    EXPECT_EQ(page.version(), 9) << "the form is as it was left";
    ASSERT_TRUE(save());
    write("one.request", "api: ApiVersions\n");
    ASSERT_TRUE(MessageBar::undoAround(&panel));
    EXPECT_EQ(panel.messages().kind(), StatusKind::Error);
    EXPECT_EQ(text(), "api: ApiVersions\n");
}

TEST_F(KeptRequests, PinsAndNotesGoWithARecordingUntilTheyAreTakenAway) {
    m_window.traffic().background().trigger();
    compose(api_key::kMetadata, 12);
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    TrafficPage& traffic = m_window.traffic();
    TrafficModel& rows = traffic.model();
    ASSERT_TRUE(waitUntil([&] { return rows.indexOf(sent->id).isValid(); }));
    rows.setPinned(rows.indexOf(sent->id), true);
    rows.setNote(rows.indexOf(sent->id), QStringLiteral("here it begins"));
    const auto saveAndOpen = [&](const char* name) {
        traffic.exports().exportShown(ExchangeForm::Recording, path(name));
        EXPECT_TRUE(waitUntil([&] {
            return traffic.messages().kind() == StatusKind::Ok && traffic.messages().cause().contains(path(name));
        }));
        openSource(m_window, {path(name)}, Page::Traffic);
        EXPECT_TRUE(waitUntil([&] { return !traffic.sources().isReading() && rows.waitingCount() == 0; }));
    };
    saveAndOpen("marked.bsrec");
    traffic.setFilterText(QStringLiteral("api:Produce"));
    ASSERT_TRUE(waitUntil([&] { return rows.waitingCount() == 0 && rows.rowCount() == 1; })) << "a pinned one stays";
    const QModelIndex marked = rows.index(0, TrafficModel::SummaryColumn);
    EXPECT_TRUE(marked.data().toString().contains(u"here it begins"));
    rows.setNote(marked, {});
    saveAndOpen("pinned.bsrec");
    ASSERT_EQ(rows.rowCount(), 1);
    EXPECT_FALSE(rows.index(0, TrafficModel::SummaryColumn).data().toString().contains(u"here it begins"));
    rows.setNote(rows.index(0, 0), QStringLiteral("not saved"));
    trigger(m_window, ActionId::CloseSource);
    EXPECT_EQ(traffic.sources().path(), path("pinned.bsrec")) << "it asks first";
    clickLast(m_window, QStringLiteral("Discard"));
    EXPECT_FALSE(traffic.sources().isCapture());
    openSource(m_window, {path("marked.bsrec")}, Page::Traffic);
    trigger(m_window, ActionId::CloseSource);
    EXPECT_FALSE(traffic.sources().isCapture()) << "its marks were saved";
    traffic.setFilterText({});
    openSource(m_window, {path("marked.bsrec")}, Page::Traffic);
    ASSERT_TRUE(
        waitUntil([&] { return !traffic.sources().isReading() && rows.waitingCount() == 0 && rows.rowCount() > 1; }));
    rows.setNote(rows.index(0, 0), QStringLiteral("hidden by the filter"));
    traffic.setFilterText(QStringLiteral("api:Produce"));
    ASSERT_TRUE(waitUntil([&] { return rows.waitingCount() == 0 && rows.rowCount() == 1; }));
    traffic.exports().exportShown(ExchangeForm::Recording, path("part.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return traffic.messages().cause().contains(path("part.bsrec")); }));
    trigger(m_window, ActionId::CloseSource);
    EXPECT_TRUE(traffic.sources().isCapture()) << "that note is in no file";
}

TEST_F(KeptRequests, ASecretThatDamageHasLaidBareStaysOutOfTheHistory) {
    ComposePage& page = m_window.compose();
    page.history().open(path("history.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return page.history().file() != nullptr; }));
    compose(m_window.registry().apiByName("SaslAuthenticate")->key, 1);
    page.draft().setData(page.draft().indexOfPath(QStringLiteral("authBytes")).siblingAtColumn(TreeColumn::Value),
                         QByteArray("hunter22"));
    page.request().setEditingBytes(true);
    page.request().replaceByte(5, api_key::kApiVersions);
    ASSERT_NE(sendAndWait(), nullptr);
    compose(api_key::kMetadata, 12);
    page.draft().setData(page.draft().indexOfPath(QStringLiteral("header.clientId")).siblingAtColumn(TreeColumn::Value),
                         QStringLiteral("afterwards"));
    ASSERT_NE(sendAndWait(), nullptr);
    const auto kept = [this] {
        std::ifstream file(fileOf("history.bsrec"), std::ios::binary);
        return std::string(std::istreambuf_iterator<char>(file), {});
    };
    ASSERT_TRUE(waitUntil([&] { return kept().find("afterwards") != std::string::npos; }));
    EXPECT_EQ(kept().find("hunter22"), std::string::npos);
    EXPECT_NE(kept().find("********"), std::string::npos) << "it is masked by the rule that exports follow too";
}

TEST_F(KeptRequests, ACollectionIsRunAndARequestChangedAndSaved) {
    // On a new broker the first look-up fails while __consumer_offsets is created. Routing waits for that.
    SendRequest routed;
    routed.apiKey = api_key::kDescribeGroups;
    ASSERT_TRUE(m_window.workbench().send(std::move(routed)).result());
    write("1-brokers.request", "name: Who is there?\napi: Metadata\nexpect: response.brokers count >= 1\n"
                               "set: host = response.brokers[0].host\n\n{\"topics\": []}  // none\n");
    write("2-versions.request", "api: ApiVersions\nversion: 3\nexpect: response.apiKeys count < 3\n"
                                "on-failure: continue\n");
    write("3-coordinator.request", "api: FindCoordinator\nname: Whose group is it?\n\n"
                                   "{\"keyType\": 0, \"coordinatorKeys\": [\"{{host}}\"]}\n");
    CollectionPanel& panel = m_window.compose().collection();
    m_window.resize(1440, 900);
    m_window.showPage(Page::Compose);
    m_window.compose().showCollection();
    panel.open(path(""));
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading() && panel.model().rowCount() == 1; }));
    panel.runner().run();
    ASSERT_TRUE(waitUntil(
        [&] { return !panel.isReading() && !panel.runner().isRunning() && !panel.messages().cause().isEmpty(); }));
    EXPECT_EQ(panel.messages().cause(), QStringLiteral("2 of 3 requests passed."));
    const auto outcome = [&](const std::string& name) {
        return panel.model().indexOf(fileOf(name)).data(CollectionModel::OutcomeRole).toString();
    };
    EXPECT_EQ(outcome("1-brokers.request"), QStringLiteral("passed"));
    EXPECT_EQ(outcome("2-versions.request"), QStringLiteral("failed"));
    EXPECT_EQ(outcome("3-coordinator.request"), QStringLiteral("passed"));
    ASSERT_TRUE(waitUntil([&] { return m_window.compose().apiKey() == api_key::kApiVersions; }));
    EXPECT_EQ(m_window.compose().version(), 3);
    EXPECT_NE(m_window.compose().response().inspector().tree(), nullptr) << "the answer of the run";
    const QAbstractItemModel& results = *m_window.compose().assertions().model();
    EXPECT_EQ(results.index(0, 0).data().toString().toStdString(), "Run: failed · 0 of 1 assertion met");
    EXPECT_TRUE(results.index(1, 0).data().toString().endsWith(u"expected count < 3"))
        << results.index(1, 0).data().toString().toStdString();
    EXPECT_EQ(panel.messages().cause(), QStringLiteral("2 of 3 requests passed."));
    picture(QStringLiteral("collection"), m_window);

    panel.tree().setCurrentIndex(panel.model().indexOf(fileOf("1-brokers.request")));
    panel.openChosen();
    ASSERT_TRUE(waitUntil([&] { return m_window.compose().apiKey() == api_key::kMetadata && !panel.isReading(); }));
    DraftModel& draft = m_window.compose().draft();
    const QModelIndex field = draft.indexOfPath(QStringLiteral("allowAutoTopicCreation"));
    ASSERT_TRUE(field.isValid());
    ASSERT_TRUE(draft.setData(field, false));
    panel.files().save();
    ASSERT_TRUE(waitUntil([&] { return !panel.isReading(); }));
    std::ifstream file(m_folder / "1-brokers.request");
    const std::string text{std::istreambuf_iterator<char>(file), {}};
    EXPECT_NE(text.find("// none"), std::string::npos) << text;
    EXPECT_NE(text.find("\"allowAutoTopicCreation\": false"), std::string::npos) << text;
    EXPECT_NE(text.find("set: host = response.brokers[0].host\n"), std::string::npos) << text;
}

TEST_F(KeptRequests, WhatTrafficShowsIsSavedOpenedAndReplayed) {
    this->compose(api_key::kMetadata, 12);
    ASSERT_NE(sendAndWait(), nullptr);
    this->compose(api_key::kListGroups, 4);
    const auto last = sendAndWait();
    ASSERT_NE(last, nullptr);
    m_window.resize(1440, 900);
    m_window.showPage(Page::Traffic);
    TrafficPage& traffic = m_window.traffic();
    traffic.setFilterText(QStringLiteral("api:Metadata or api:ListGroups"));
    ASSERT_TRUE(
        waitUntil([&] { return traffic.model().waitingCount() == 0 && traffic.model().indexOf(last->id).isValid(); }));
    const int shown = traffic.model().rowCount();
    // The progress names the file too.
    const auto isEndTold = [&](const QString& file) {
        return traffic.messages().kind() != StatusKind::Info && traffic.messages().cause().contains(file);
    };
    traffic.exports().exportShown(ExchangeForm::Recording, path("run.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return isEndTold(QStringLiteral("run.bsrec")); }));
    EXPECT_EQ(traffic.messages().kind(), StatusKind::Ok) << traffic.messages().cause().toStdString();
    EXPECT_TRUE(traffic.messages().cause().contains(QStringLiteral("masked")));
    traffic.exports().exportShown(ExchangeForm::JsonLines, path("run.jsonl"));
    ASSERT_TRUE(waitUntil([&] { return isEndTold(QStringLiteral("run.jsonl")); }));
    std::ifstream lines(m_folder / "run.jsonl");
    std::string line;
    int count = 0;
    while (std::getline(lines, line)) {
        ++count;
    }
    EXPECT_EQ(count, shown);
    picture(QStringLiteral("traffic"), m_window);

    traffic.setFilterText({});
    openSource(m_window, {path("run.bsrec")}, Page::Traffic);
    ASSERT_TRUE(waitUntil([&] { return !traffic.sources().isReading() && traffic.model().rowCount() == shown; }));
    traffic.askForReplay();
    ASSERT_TRUE(waitUntil([&] { return m_window.replay().isVisible(); }));
    ReplayWindow& replay = m_window.replay();
    EXPECT_TRUE(replay.isVisible());
    replay.startOrStop();
    ASSERT_TRUE(waitUntil([&] { return !replay.isRunning() && replay.model().rowCount() >= 2; }));
    EXPECT_EQ(replay.model().rowCount(), 2) << "what the program sent for itself is left out";
    EXPECT_EQ(replay.model().count(ReplayVerdict::Failed), 0u);
    EXPECT_EQ(replay.model().count(ReplayVerdict::NotSent), 0u);
    picture(QStringLiteral("replay"), replay);
}

TEST_F(KeptRequests, AReplayKnowsTheTopicOfAnIdThoughTheFilterHidesWhoNamedIt) {
    const QString topic = QUuid::createUuid().toString(QUuid::Id128) + QStringLiteral("-replayed");
    const auto setTopic = [&](const char* field) {
        auto& draft = m_window.compose().draft();
        return draft.setData(draft.indexOfPath(QLatin1String(field)), topic);
    };
    compose(api_key::kCreateTopics, 7);
    ASSERT_TRUE(setTopic("topics[0].name"));
    ASSERT_NE(sendAndWait("Send CreateTopics"), nullptr);
    m_window.showPage(Page::Topics);
    ASSERT_TRUE(QTest::qWaitFor([&] { return m_window.topics().links().chooseTopic(topic); }, 60'000));
    compose(api_key::kFetch, 13);
    ASSERT_TRUE(setTopic("topics[0].topicId"));
    const auto sent = sendAndWait();
    ASSERT_NE(sent, nullptr);
    TrafficPage& traffic = m_window.traffic();
    traffic.setFilterText(QStringLiteral("api:Fetch"));
    ASSERT_TRUE(waitUntil([&] { return traffic.model().waitingCount() == 0 && traffic.model().rowCount() == 1; }));
    traffic.askForReplay();
    ASSERT_TRUE(waitUntil([&] { return m_window.replay().isVisible(); }));
    ReplayWindow& replay = m_window.replay();
    replay.startOrStop();
    ASSERT_TRUE(waitUntil([&] { return !replay.isRunning() && replay.model().rowCount() == 1; }));
    const auto& replaced = replay.model().outcome(replay.model().index(0, 0))->replaced;
    EXPECT_TRUE(std::ranges::all_of(replaced, [](const auto& id) { return !id.to.empty(); }));
    const auto since = m_window.workbench().exchanges()->since(sent->id);
    EXPECT_GE(std::ranges::count(since, std::optional(api_key::kMetadata), &Exchange::apiKey), 1)
        << "its id there was asked for";
}

// What is done with one request over two days, by keys alone.
TEST_F(KeptRequests, ARequestGoesFromTheHistoryIntoACollectionAndARecording) {
    const auto press = [](QWidget& window, const char* keys) {
        QTest::keySequence(&window, QKeySequence(QLatin1String(keys)));
    };
    const auto start = [](MainWindow& window) {
        window.show();
        window.activateWindow();
        ASSERT_TRUE(waitUntil([&] { return window.isActiveWindow() && window.compose().history().file(); }));
        QSignalSpy connected(&window, &MainWindow::connected);
        QTest::keyClicks(window.focusWidget(), fixtureBootstrap());
        QTest::keyClick(window.focusWidget(), Qt::Key_Return);
        ASSERT_TRUE(connected.wait());
    };
    WindowSettings settings;
    settings.dataFolder = path("data");
    {
        MainWindow yesterday(nullptr, settings);
        start(yesterday);
        press(yesterday, "Ctrl+2");
        for (const int rows : {1, 2}) {
            press(yesterday, "Ctrl+Left");
            press(yesterday, "Ctrl+Return");
            ASSERT_TRUE(waitUntil([&] { return yesterday.compose().historyPanel().model().rowCount() == rows; }));
        }
    }
    std::filesystem::create_directories(m_folder / "checks");
    settings.collection = path("checks");
    MainWindow today(nullptr, settings);
    start(today);
    HistoryPanel& history = today.compose().historyPanel();
    press(today, "Ctrl+H");
    QTest::keyClicks(today.focusWidget(), QStringLiteral("version:12"));
    ASSERT_TRUE(waitUntil([&] { return history.status() == u"1 of 2 requests"; })) << history.status().toStdString();
    today.activateWindow();  // offscreen, the popup of completions has taken that away
    QTest::keyClick(today.focusWidget(), Qt::Key_Down);
    ASSERT_TRUE(waitUntil([&] { return history.list().hasFocus() && history.list().currentIndex().isValid(); }));
    QTest::keyClick(today.focusWidget(), Qt::Key_Return);
    ASSERT_TRUE(waitUntil([&] { return today.compose().version() == 12; }));
    EXPECT_NE(today.compose().response().inspector().tree(), nullptr);

    CollectionPanel& collection = today.compose().collection();
    triggerAndNameFile(today, ActionId::SaveRequestAs, path("checks/brokers.request"));
    ASSERT_TRUE(waitUntil([&] { return !collection.isReading() && collection.tree().currentIndex().isValid(); }));
    EXPECT_TRUE(collection.isVisible()) << "or nobody would read what came of saving";
    today.activateWindow();
    ASSERT_TRUE(waitUntil([&] { return today.isActiveWindow(); }));
    press(today, "F6");
    EXPECT_TRUE(waitUntil([&] { return collection.messages().cause() == u"1 of 1 request passed."; }))
        << collection.messages().cause().toStdString();

    TrafficPage& traffic = today.traffic();
    press(today, "Ctrl+Shift+L");
    QTest::keyClicks(today.focusWidget(), QStringLiteral("api:Metadata version:12"));
    ASSERT_TRUE(waitUntil([&] { return traffic.model().rowCount() == 1 && traffic.model().hiddenCount() > 0; }));
    triggerAndNameFile(today, ActionId::SaveRecording, path("one.bsrec"));
    ASSERT_TRUE(waitUntil([&] { return traffic.messages().kind() == StatusKind::Ok; }));
    triggerAndNameFile(m_window, ActionId::OpenTraffic, path("one.bsrec"));
    TrafficPage& colleagues = m_window.traffic();
    ASSERT_TRUE(waitUntil([&] { return colleagues.sources().isCapture() && colleagues.model().rowCount() == 1; }));
    EXPECT_EQ(colleagues.model().index(0, TrafficModel::VersionColumn).data().toString(), QStringLiteral("v12"));
}

#ifndef _WIN32
TEST_F(KeptRequests, AFullDiskIsSaidAndLeavesEachFileAsItWas) {
    m_window.traffic().background().trigger();
    const std::string before = "api: Metadata\nversion: 12\n\n{}\n";
    for (const char* name : {"kept.request", "kept.bsrec", "kept.jsonl", "kept.json"}) {
        write(name, before);
    }
    ComposePage& page = m_window.compose();
    page.collection().open(path("kept.request"));
    ASSERT_TRUE(waitUntil([&] { return !page.collection().isReading() && m_window.traffic().model().rowCount() > 0; }));
    this->compose(api_key::kMetadata, 9);
    {
        const testing::FullDisk full(8);
        page.collection().files().saveAs(path("kept.request"));
        EXPECT_EQ(page.collection().messages().kind(), StatusKind::Error);
        m_window.traffic().exports().exportShown(ExchangeForm::Recording, path("kept.bsrec"));
        EXPECT_TRUE(waitUntil([&] { return m_window.traffic().messages().kind() == StatusKind::Error; }));
        StoredTabs stored;
        stored.tabs.emplace_back().request = std::make_shared<ComposedRequest>(*page.composed());
        EXPECT_FALSE(TabFile(fileOf("kept.jsonl"), m_window.registry()).save(stored));
        Profile profile;
        profile.name = QStringLiteral("staging");
        EXPECT_FALSE(saveProfiles(path("kept.json"), {profile}));
    }
    int files = 0;
    for (const auto& entry : std::filesystem::directory_iterator(m_folder)) {
        std::ifstream file(entry.path());
        EXPECT_EQ(std::string(std::istreambuf_iterator<char>(file), {}), before) << entry.path();
        ++files;
    }
    EXPECT_EQ(files, 4) << "nothing half written is left";
}
#endif

}  // namespace
}  // namespace brokerscope
