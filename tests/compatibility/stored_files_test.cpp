// What the released windows stored opens whole. cli_output_test.py covers recordings, and runs the collection.
#include "app/gui/stored_settings.h"
#include "core/base/files/file_byte_source.h"
#include "core/base/files/output_file.h"
#include "core/exchange/recording/exchange_history.h"
#include "core/groups/lag/lag_status.h"
#include "core/investigation/saved_findings.h"
#include "core/proxy/fault_rule.h"
#include "core/requests/collections/collection.h"
#include "core/requests/tabs/draft_file.h"
#include "core/security/client_config.h"
#include "core/value/draft_json.h"
#include "core/workbench/client_settings.h"
#include "tests/support/open_source.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/compose/history/request_history.h"
#include "ui/pages/groups/details/group_details.h"
#include "ui/pages/groups/groups_page.h"
#include "ui/pages/groups/stars/star_folder.h"
#include "ui/pages/groups/timeline/timeline_view.h"
#include "ui/pages/topics/topic_rows_view.h"
#include "ui/pages/topics/topics_page.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/traffic_page.h"
#include "ui/parts/finding_links.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_set.h"
#include "ui/workspace/actions.h"

#include <QAction>
#include <QFile>
#include <QJsonDocument>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

QByteArray contentOf(const QString& path) {
    QFile file(path);
    EXPECT_TRUE(file.open(QIODevice::ReadOnly)) << path.toStdString();
    return file.readAll();
}

void expectSecretKeys(std::initializer_list<const char*> keys) {
    for (const char* key : keys) {
        Profile profile;
        profile.secretValues.insert(QLatin1String(key), QStringLiteral("made-up"));
        EXPECT_EQ(profile.clientConfig().value().text(key), "made-up");
        EXPECT_TRUE(ClientConfig::isSupported(key) && ClientConfig::isSecret(key)) << key;
    }
}

// On a copy, because opening a history writes to it.
class ReleasedFiles : public ::testing::Test {
protected:
    explicit ReleasedFiles(const std::string& release = "b457a55a") {
        std::filesystem::copy(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/" + release, m_folder.path().toStdString(),
                              std::filesystem::copy_options::recursive);
        QCoreApplication::setOrganizationName(QStringLiteral("brokerscope"));
        QCoreApplication::setApplicationName(QStringLiteral("brokerscope"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, path("config"));
    }

    QString path(const char* name) const { return m_folder.filePath(QLatin1String(name)); }

private:
    QTemporaryDir m_folder;
};

TEST_F(ReleasedFiles, Profiles) {
    const Profile staging{.name = QStringLiteral("staging"),
                          .id = QStringLiteral("f92e6717-6dd7-4db0-a6b8-07e958ba1dae"),
                          .colour = 1,
                          .bootstrap = QStringLiteral("127.0.0.1:19092"),
                          .clientId = QStringLiteral("ops-tool"),
                          .schemas = {},
                          .resolve = {QStringLiteral("kafka-1:9092=127.0.0.1:19092")},
                          .environment = QStringLiteral("local"),
                          .readOnly = true};
    EXPECT_EQ(loadProfiles(path("config/brokerscope/profiles.json")), QList<Profile>{staging});
}

TEST_F(ReleasedFiles, Drafts) {
    const LoadedDrafts loaded = loadDrafts(path("data/drafts.jsonl").toStdString(), SchemaRegistry::embedded());
    EXPECT_THAT(loaded.problems, ::testing::IsEmpty());
    ASSERT_EQ(loaded.drafts.size(), 1U);
    EXPECT_EQ(loaded.drafts[0].apiKey, 15);
    EXPECT_EQ(loaded.drafts[0].version, 6);
    EXPECT_EQ(draftToJson(loaded.drafts[0].body.value(), -1).text,
              R"({"groups":["billing"],"includeAuthorizedOperations":true})");
}

TEST_F(ReleasedFiles, History) {
    const auto history =
        ExchangeHistory::open(path("data/history.bsrec").toStdString(), SchemaRegistry::embedded(), {});
    ASSERT_TRUE(history) << history.error().text();
    EXPECT_TRUE((*history)->diagnostics().empty());
    std::vector<std::tuple<int, std::uint64_t, std::uint64_t>> exchanges;
    for (const HistorySummary& summary : *(*history)->list()) {
        const Exchange exchange = (*history)->load(summary.id).value().exchange;
        exchanges.emplace_back(exchange.apiKey.value(), exchange.requestBytes(), exchange.responseBytes());
    }
    EXPECT_THAT(exchanges, ::testing::ElementsAre(std::tuple(15, 37U, 48U), std::tuple(16, 28U, 85U)));
}

TEST_F(ReleasedFiles, Collection) {
    const auto collection = Collection::open(path("collection").toStdString());
    ASSERT_TRUE(collection);
    EXPECT_TRUE(collection->problems().empty());
    ASSERT_EQ(collection->chains().size(), 1U);
    EXPECT_EQ(collection->chains()[0].requests.size(), 2U);
    EXPECT_THAT(collection->environments(), ::testing::ElementsAre("local"));
}

TEST_F(ReleasedFiles, TwoProgramsKeepEachOthersSettings) {
    const WindowSettings atStart = readStoredSettings();
    WindowSettings first = atStart;
    first.fontSize = 20;
    first.limits = Limits();
    first.shortcuts.insert(QStringLiteral("send"), QStringLiteral("F9"));
    WindowSettings second = atStart;
    second.theme = Theme::Light;
    EXPECT_TRUE(storeChangedSettings(atStart, first).isEmpty());
    EXPECT_TRUE(storeChangedSettings(atStart, second).isEmpty());
    const WindowSettings stored = readStoredSettings();
    EXPECT_EQ(stored.fontSize, 20);
    EXPECT_EQ(stored.limits.frame, Limits().frame);
    EXPECT_EQ(stored.shortcuts, first.shortcuts);
    EXPECT_EQ(stored.theme, Theme::Light);
    EXPECT_EQ(stored.bootstrap, atStart.bootstrap);
}

TEST_F(ReleasedFiles, Settings) {
    const WindowSettings settings = readStoredSettings();
    EXPECT_EQ(settings.bootstrap, QStringLiteral("127.0.0.1:19092"));
    EXPECT_EQ(settings.collection, QStringLiteral("/srv/checks"));
    EXPECT_EQ(settings.theme, Theme::Dark);
    EXPECT_EQ(settings.fontSize, 14);
    EXPECT_EQ(settings.hex.columns, 24);
    EXPECT_EQ(settings.hex.offsets, HexOffsets::Decimal);
    EXPECT_EQ(settings.limits.frame, 200U << 20U);
    EXPECT_TRUE(settings.geometry.startsWith("\x01\xd9\xd0\xcb")) << "the magic number of QWidget::saveGeometry";
    EXPECT_FALSE(settings.layouts.value(QStringLiteral("compose/rows")).isEmpty());
}

TEST_F(ReleasedFiles, EveryKeyOfAStoredShortcutStillNamesAnAction) {
    const QByteArray lines =
        contentOf(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/released_shortcut_keys.txt")) +
        contentOf(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/4e3b6fce/shortcut_keys.txt")) +
        contentOf(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/964ccef0/shortcut_keys.txt")) +
        contentOf(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/a97491c4/shortcut_keys.txt"));
    const QStringList keys = QString::fromUtf8(lines).split(u'\n', Qt::SkipEmptyParts);
    ASSERT_GT(keys.size(), 100);
    for (const QString& key : keys) {
        QSettings().setValue(QStringLiteral("shortcuts/") + key, QStringLiteral("F9"));
    }
    const QStringList ids = readStoredSettings().shortcuts.keys();
    EXPECT_EQ(ids.size(), keys.size());
    QWidget window;
    const std::vector<Shortcut> shortcuts = Actions(window).shortcuts();
    for (const QString& id : ids) {
        EXPECT_EQ(std::ranges::count(shortcuts, id, &Shortcut::id), 1) << id.toStdString();
    }
}

TEST_F(ReleasedFiles, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.collection = path("collection");
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_EQ(window.page(), Page::Compose);
    EXPECT_TRUE(std::ranges::any_of(window.findChildren<QAction*>(), [](const QAction* action) {
        return action->shortcut() == QKeySequence(QStringLiteral("Ctrl+Alt+9"));
    }));
    const ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 15 && window.compose().history().file(); }, 30'000));
    EXPECT_EQ(window.compose().history().file()->list()->size(), 2U);
}

class FilesOf10f86e45 : public ReleasedFiles {
protected:
    FilesOf10f86e45() : ReleasedFiles("10f86e45") {}
};

TEST_F(FilesOf10f86e45, Profiles) {
    QList<Profile> profiles = loadProfiles(path("config/brokerscope/profiles.json")).value();
    ASSERT_EQ(profiles.size(), 2);
    EXPECT_EQ(profiles[1].config, QStringLiteral("/srv/kafka/client.properties"));
    Profile& staging = profiles[0];
    EXPECT_EQ(staging.id, QStringLiteral("3b0d6c1e-52a4-4f0b-9d57-6a1f0c2e8b44"));
    EXPECT_TRUE(staging.unknownKeys.isEmpty());
    ASSERT_EQ(staging.secrets, QStringList{QStringLiteral("sasl.password")});
    staging.secretValues.insert(staging.secrets[0], QStringLiteral("made-up"));
    const ClusterSettings settings = staging.clusterSettings().value();
    EXPECT_TRUE(settings.readOnly);
    EXPECT_EQ(settings.clientId, "ops-tool");
    EXPECT_EQ(settings.resolve.at(settings.bootstrap.at(0)).toString(), "127.0.0.1:29093");
    EXPECT_EQ(securityProtocolName(securityOf(settings)), "SASL_SSL");
    EXPECT_EQ(staging.clientConfig()->text("sasl.username"), "alice");
}

TEST_F(FilesOf10f86e45, TheKeysOfKeychainEntriesKeepTheirMeaning) {
    expectSecretKeys({"ssl.truststore.password", "ssl.keystore.password", "ssl.keystore.key", "ssl.key.password",
                      "sasl.password", "sasl.oauthbearer.token", "sasl.oauthbearer.client.secret"});
}

TEST_F(FilesOf10f86e45, FaultRules) {
    const auto rules =
        parseFaultRules(contentOf(path("faults.rules")).toStdString(), SchemaRegistry::embedded()).value();
    ASSERT_EQ(rules.size(), 12U);
    EXPECT_EQ(std::tuple(rules[0].action, rules[0].errorCode, rules[0].count), std::tuple(FaultAction::Error, 6, 3U));
    EXPECT_EQ(std::tuple(rules[1].isOnResponse, rules[1].delayMs, rules[1].probability, rules[1].durationMs),
              std::tuple(true, 200.0, 0.1, 30'000.0));
    EXPECT_EQ(rules[5].caps, (VersionCaps{{0, 7}, {1, 11}}));
}

TEST_F(FilesOf10f86e45, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_TRUE(window.proxy().state().contains("api:Produce topic:orders => error NOT_LEADER_OR_FOLLOWER count=3"));
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 60 && compose.history().file(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 1U);
}

class FilesOf4e3b6fce : public ReleasedFiles {
protected:
    FilesOf4e3b6fce() : ReleasedFiles("4e3b6fce") {}

    // The formats of decoding.json show the key as hex, and the value by its schema.
    static void expectDecodedRecords(MainWindow& window) {
        const QAbstractItemModel& rows = window.topics().rows().model();
        const auto cell = [&rows](int column) { return rows.index(1, column).data().toString().toStdString(); };
        EXPECT_TRUE(QTest::qWaitFor([&] { return cell(TopicRowsModel::SaysColumn).starts_with('{'); }, 30'000));
        EXPECT_EQ(cell(TopicRowsModel::AboutColumn), R"("62")");
        EXPECT_EQ(cell(TopicRowsModel::SaysColumn), R"({"city":"Lyon","dock":7})");
    }
};

TEST_F(FilesOf4e3b6fce, Profiles) {
    QList<Profile> profiles = loadProfiles(path("config/brokerscope/profiles.json")).value();
    ASSERT_EQ(profiles.size(), 1);
    Profile& tunnel = profiles[0];
    EXPECT_TRUE(tunnel.unknownKeys.isEmpty());
    for (const QString& key : tunnel.secrets) {
        tunnel.secretValues.insert(key, QStringLiteral("ops:example"));
    }
    const ClusterSettings settings = tunnel.clusterSettings().value();
    const Socks5Proxy proxy = settings.socks5.value_or(Socks5Proxy());
    EXPECT_EQ(proxy.toString(), "ops@127.0.0.1:1080");
    EXPECT_EQ(proxy.password, "ops:example");
    EXPECT_EQ(settings.isolation, IsolationLevel::ReadCommitted);
    EXPECT_EQ(tunnel.resolve, QStringList{QStringLiteral("*:9092=*:29092")});
    EXPECT_EQ(tunnel.clientConfig()->text("schema.registry.url"), "http://127.0.0.1:8081");
    EXPECT_EQ(tunnel.clientConfig()->text("basic.auth.user.info"), "ops:example");
}

TEST_F(FilesOf4e3b6fce, TheKeysOfKeychainEntriesKeepTheirMeaning) {
    expectSecretKeys({"https.ca.password", "basic.auth.user.info", "bearer.auth.token", "bearer.auth.client.secret",
                      "schema.registry.ssl.truststore.password", "schema.registry.ssl.keystore.password",
                      "schema.registry.ssl.keystore.key", "schema.registry.ssl.key.password"});
}

TEST_F(FilesOf4e3b6fce, FaultRules) {
    const auto rules =
        parseFaultRules(contentOf(path("faults.rules")).toStdString(), SchemaRegistry::embedded()).value();
    ASSERT_EQ(rules.size(), 5U);
    EXPECT_EQ(std::tuple(rules[0].action, rules[0].bytesPerSecond, rules[0].isOnBothSides),
              std::tuple(FaultAction::Bandwidth, 100'000.0, true));
    EXPECT_EQ(std::tuple(rules[1].bytesPerSecond, rules[1].isOnBothSides, rules[1].jitterMs),
              std::tuple(2'000'000.0, false, 50.0));
    EXPECT_EQ(std::tuple(rules[2].afterMs, rules[2].skip, rules[2].warning), std::tuple(10'000.0, 5U, ""));
    EXPECT_THAT(rules[4].caps, ::testing::Contains(::testing::Pair(1, 11))) << "Fetch of Kafka 2.3";
}

TEST_F(FilesOf4e3b6fce, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    EXPECT_EQ(settings.recentFiles.value(2), QStringLiteral("/srv/kafka/run.bsrec"));
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_EQ(window.traffic().model().fieldColumns(), QStringList{QStringLiteral("response.nodeId")});
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 10 && compose.history().file(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 1U);
}

TEST_F(FilesOf4e3b6fce, Drafts) {
    const LoadedDrafts loaded = loadDrafts(path("data/drafts.jsonl").toStdString(), SchemaRegistry::embedded());
    EXPECT_THAT(loaded.problems, ::testing::IsEmpty());
    ASSERT_EQ(loaded.drafts.size(), 1U);
    EXPECT_EQ(draftToJson(loaded.drafts[0].header.value(), -1).text, R"({"clientId":"router"})");
    EXPECT_EQ(draftToJson(loaded.drafts[0].body.value(), -1).text, R"({"key":"routing","keyType":0})");
}

TEST_F(FilesOf4e3b6fce, TheFormatsOfTopicsApply) {
    // The file names its source and its schemas by their absolute paths.
    const QByteArray moved = contentOf(path("data/decoding.json")).replace("/srv/kafka/", path("").toUtf8() + '/');
    ASSERT_TRUE(saveFile(path("data/decoding.json").toStdString(), asBytes(moved.toStdString())));
    WindowSettings settings;
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    window.show();
    openSource(window, {path("run.bsrec")}, Page::Topics);
    expectDecodedRecords(window);
}

TEST_F(FilesOf4e3b6fce, ASavedWorkspaceHasItsTimelinesAndLogLines) {
    const auto view = savedViewOf(FileByteSource::open(path("workspace.bsrec").toStdString()).value()).value();
    ASSERT_NE(view, nullptr);
    EXPECT_EQ(view->origin, "run.bsrec + broker.log + consumer.log");
    std::map<std::string, std::size_t> rebalances;
    for (const SharedTimeline& timeline : view->timelines) {
        rebalances[timeline->group] = timeline->rebalances.size();
    }
    EXPECT_THAT(rebalances, ::testing::ElementsAre(::testing::Pair("routing", 2), ::testing::Pair("shipping", 5)));
    EXPECT_THAT(view->logLines.at({"/srv/kafka/consumer.log", 73}), ::testing::HasSubstr("|MAXPOLL|label-printer"));
}

TEST_F(FilesOf4e3b6fce, ASavedWorkspaceOpensWithItsSelectionAndSchemas) {
    MainWindow window(nullptr, {});
    window.show();
    window.openFiles({path("workspace.bsrec")});
    GroupsPage& groups = window.groups();
    ASSERT_TRUE(QTest::qWaitFor(
        [&] { return groups.group() == u"shipping" && !groups.details().finding().code.empty(); }, 30'000));
    EXPECT_EQ(window.page(), Page::Groups);
    EXPECT_EQ(groups.details().finding().code, "POLL_TIMEOUT");
    EXPECT_EQ(groups.timeline().selection().rebalance, 4U);
    window.showPage(Page::Topics);
    expectDecodedRecords(window);
}

class FilesOf964ccef0 : public ReleasedFiles {
protected:
    FilesOf964ccef0() : ReleasedFiles("964ccef0") {}
};

TEST_F(FilesOf964ccef0, Profiles) {
    Profile local;
    local.name = QStringLiteral("local");
    local.id = QStringLiteral("d29e459d-a175-4e33-bd2b-57545cea8f5f");
    local.bootstrap = QStringLiteral("127.0.0.1:21512");
    local.clientId = QStringLiteral("ops-tool");
    local.readOnly = true;
    EXPECT_EQ(loadProfiles(path("config/brokerscope/profiles.json")), QList<Profile>{local});
}

TEST_F(FilesOf964ccef0, Drafts) {
    const LoadedDrafts loaded = loadDrafts(path("data/drafts.jsonl").toStdString(), SchemaRegistry::embedded());
    EXPECT_THAT(loaded.problems, ::testing::IsEmpty());
    ASSERT_EQ(loaded.drafts.size(), 1U);
    EXPECT_EQ(draftToJson(loaded.drafts[0].body.value(), -1).text, R"({"includeClusterAuthorizedOperations":true})");
}

TEST_F(FilesOf964ccef0, Collection) {
    const auto collection = Collection::open(path("collection").toStdString());
    ASSERT_TRUE(collection);
    EXPECT_TRUE(collection->problems().empty());
    ASSERT_EQ(collection->chains().size(), 1U);
    EXPECT_EQ(collection->chains()[0].requests.size(), 5U);
}

TEST_F(FilesOf964ccef0, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    EXPECT_EQ(settings.bootstrap, QStringLiteral("127.0.0.1:21512"));
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 60 && compose.history().file(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 1U);
}

TEST_F(FilesOf964ccef0, ASavedWorkspaceHasItsVerdictsAndNextCommands) {
    const auto view = savedViewOf(FileByteSource::open(path("workspace.bsrec").toStdString()).value()).value();
    ASSERT_NE(view, nullptr);
    EXPECT_THAT(savedFindings(*view),
                ::testing::Contains(::testing::Field(&Finding::next, "bscope diagnose -b kafka:9092")));
    EXPECT_THAT(view->logLines.at({"/srv/kafka/error.log", 1}), ::testing::HasSubstr("could not be established"));
    const auto lag = std::ranges::find(view->lags.rbegin(), view->lags.rend(), "ledger", &GroupLag::group);
    ASSERT_TRUE(lag != view->lags.rend() && lag->status != nullptr);
    const PartitionVerdict& verdict = lag->status->partitions.at(0);
    EXPECT_EQ(std::tuple(verdict.state, verdict.unreadOffset, verdict.ageMs), std::tuple(LagState::Stuck, 5, 641'523));
}

TEST_F(FilesOf964ccef0, ASavedWorkspaceOpensWithItsBlockingRecord) {
    MainWindow window(nullptr, {});
    window.show();
    window.openFiles({path("workspace.bsrec")});
    GroupsPage& groups = window.groups();
    ASSERT_TRUE(QTest::qWaitFor([&] { return groups.group() == u"ledger" && !groups.details().finding().code.empty(); },
                                30'000));
    EXPECT_THAT(groups.details().finding().blockingRecords, ::testing::ElementsAre(TopicRecordPlace{"entries", 0, 5}));
}

class FilesOfA97491c4 : public ReleasedFiles {
protected:
    FilesOfA97491c4() : ReleasedFiles("a97491c4") {}
};

TEST_F(FilesOfA97491c4, Profiles) {
    Profile remote;
    remote.name = QStringLiteral("remote");
    remote.id = QStringLiteral("7bf8dc17-f66f-4db5-a915-536a4de0a65b");
    remote.bootstrap = QStringLiteral("127.0.0.1:26820");
    remote.noRecords = true;
    EXPECT_EQ(loadProfiles(path("config/brokerscope/profiles.json")), QList<Profile>{remote});
}

TEST_F(FilesOfA97491c4, History) {
    const auto history =
        ExchangeHistory::open(path("data/history.bsrec").toStdString(), SchemaRegistry::embedded(), {});
    ASSERT_TRUE(history) << history.error().text();
    EXPECT_TRUE((*history)->diagnostics().empty());
    const auto summaries = (*history)->list();
    ASSERT_EQ(summaries->size(), 1U);
    EXPECT_EQ((*history)->load(summaries->front().id).value().exchange.apiKey, 60);
}

TEST_F(FilesOfA97491c4, FaultRules) {
    const auto rules =
        parseFaultRules(contentOf(path("faults.rules")).toStdString(), SchemaRegistry::embedded()).value();
    ASSERT_EQ(rules.size(), 4U);
    EXPECT_EQ(std::tuple(rules[0].action, rules[0].errorCode, rules[0].isOnResponse),
              std::tuple(FaultAction::Error, 7, true));
}

TEST_F(FilesOfA97491c4, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_TRUE(std::ranges::any_of(window.findChildren<QAction*>(), [](const QAction* action) {
        return action->shortcut() == QKeySequence(QStringLiteral("Ctrl+Alt+8"));
    }));
    EXPECT_TRUE(QTest::qWaitFor([&] { return window.compose().apiKey() == 60; }, 30'000));
}

TEST_F(FilesOfA97491c4, ASavedWorkspaceOpensWithItsEpisodes) {
    MainWindow window(nullptr, {});
    window.show();
    window.openFiles({path("workspace.bsrec")});
    GroupsPage& groups = window.groups();
    ASSERT_TRUE(QTest::qWaitFor(
        [&] { return groups.group() == u"billing" && !groups.details().finding().code.empty(); }, 30'000));
    const Finding finding = groups.details().finding();
    EXPECT_EQ(finding.code, "COMMIT_REJECTED");
    EXPECT_EQ(finding.episodes, (std::vector<FindingEpisode>{{1'772'416'860'000, 1'772'416'895'000, 8}}));
    EXPECT_EQ(finding.isOngoing, false);
}

class FilesOf09d5ce22 : public ReleasedFiles {
protected:
    FilesOf09d5ce22() : ReleasedFiles("09d5ce22") {}
};

TEST_F(FilesOf09d5ce22, ProfilesAreSavedAgainWithTheSameContent) {
    const QString file = path("config/brokerscope/profiles.json");
    const QJsonDocument released = QJsonDocument::fromJson(contentOf(file));
    const QList<Profile> profiles = loadProfiles(file).value();
    ASSERT_EQ(profiles.size(), 2);
    EXPECT_EQ(profiles[0].name, QStringLiteral("Zürich"));
    EXPECT_TRUE(profiles[0].isMetered && profiles[1].readOnly);
    ASSERT_TRUE(saveProfiles(file, profiles));
    EXPECT_EQ(QJsonDocument::fromJson(contentOf(file)), released);
}

TEST_F(FilesOf09d5ce22, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 16 && !compose.tab().responses.empty(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 2U);
    StarFolder stars(path("data"), {});
    stars.load();
    EXPECT_EQ(stars.starred().at("audit").events.size(), 3U);
    window.show();
    window.openFiles({path("workspace.bsrec")});
    EXPECT_TRUE(QTest::qWaitFor([&] { return window.groups().group() == u"audit"; }, 30'000));
}

TEST_F(FilesOf09d5ce22, AProfilesHistoryMovesToTheLocalFolderAndAllElseStays) {
    ASSERT_TRUE(QDir().mkpath(path("roaming")) && QDir().rename(path("data"), path("roaming/profile-7")));
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("roaming");
    settings.localDataFolder = path("local");
    Profile profile;
    profile.id = QStringLiteral("7");
    WindowSet windows(settings, {}, path("profiles.json"));
    ComposePage& compose = windows.open(profile).value()->compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 16 && !compose.tab().responses.empty(); }, 30'000));
    EXPECT_EQ(compose.history().file()->path(), path("local/profile-7/history.bsrec").toStdString());
    EXPECT_EQ(compose.history().file()->list()->size(), 2U);
    EXPECT_FALSE(QFile::exists(path("roaming/profile-7/history.bsrec")));
    EXPECT_TRUE(QFile::exists(path("roaming/profile-7/tabs.jsonl")));
    EXPECT_TRUE(QFile::exists(path("roaming/profile-7/stars")));
}

class FilesOfA8fda1d4 : public ReleasedFiles {
protected:
    FilesOfA8fda1d4() : ReleasedFiles("a8fda1d4") {}
};

TEST_F(FilesOfA8fda1d4, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_EQ(window.page(), Page::Compose);
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 2 && compose.history().file(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 4U);
    EXPECT_THAT(draftToJson(compose.draft().storedBody(), -1).text, ::testing::HasSubstr(R"("name":"customers")"));
}

TEST_F(FilesOfA8fda1d4, ASavedWorkspaceOpensWithItsGroups) {
    const auto view = savedViewOf(FileByteSource::open(path("workspace.bsrec").toStdString()).value()).value();
    ASSERT_NE(view, nullptr);
    EXPECT_EQ(view->timelines.size(), 3U);
    MainWindow window(nullptr, {});
    window.show();
    window.openFiles({path("workspace.bsrec")});
    EXPECT_TRUE(QTest::qWaitFor([&] { return window.groups().group() == u"audit"; }, 30'000));
}

class FilesOfC442fc01 : public ReleasedFiles {
protected:
    FilesOfC442fc01() : ReleasedFiles("c442fc01") {}
};

TEST_F(FilesOfC442fc01, AProfileSelectsOneOfItsFilesProfiles) {
    QList<Profile> profiles = loadProfiles(path("config/brokerscope/profiles.json")).value();
    ASSERT_EQ(profiles.size(), 1);
    Profile& billing = profiles[0];
    EXPECT_TRUE(billing.unknownKeys.isEmpty());
    EXPECT_EQ(billing.config, QStringLiteral("/srv/kafka/application.yml"));
    billing.config = path("application.yml");
    const ClusterSettings settings = billing.clusterSettings().value();
    EXPECT_EQ(settings.bootstrap.at(0).toString(), "127.0.0.1:21780");
    EXPECT_EQ(securityProtocolName(securityOf(settings)), "PLAINTEXT");
}

TEST_F(FilesOfC442fc01, TheWindowStartsFromThem) {
    WindowSettings settings = readStoredSettings();
    settings.dataFolder = path("data");
    MainWindow window(nullptr, settings);
    EXPECT_EQ(window.page(), Page::Compose);
    ComposePage& compose = window.compose();
    ASSERT_TRUE(QTest::qWaitFor([&] { return compose.apiKey() == 60 && compose.history().file(); }, 30'000));
    EXPECT_EQ(compose.history().file()->list()->size(), 1U);
}

TEST_F(FilesOfC442fc01, ASavedWorkspaceOpensWithItsRestoringTask) {
    const auto view = savedViewOf(FileByteSource::open(path("workspace.bsrec").toStdString()).value()).value();
    ASSERT_NE(view, nullptr);
    const auto timeline = std::ranges::find(view->timelines, "views-new-b", &TimelineSnapshot::group);
    ASSERT_NE(timeline, view->timelines.end());
    ASSERT_EQ((*timeline)->lanes.members.size(), 3U);
    EXPECT_NE((*timeline)->lanes.members[2].details, nullptr) << "with its tasks' progress";
    MainWindow window(nullptr, {});
    window.show();
    window.openFiles({path("workspace.bsrec")});
    GroupsPage& groups = window.groups();
    ASSERT_TRUE(QTest::qWaitFor(
        [&] { return groups.group() == u"views-new-b" && !groups.details().finding().code.empty(); }, 30'000));
    EXPECT_THAT(savedFindings(*view), ::testing::Contains(::testing::Field(&Finding::code, "TASK_RESTORING")));
}

}  // namespace
}  // namespace brokerscope
