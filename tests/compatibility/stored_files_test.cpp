// What the released windows stored opens whole. cli_output_test.py covers recordings, and runs the collection.
#include "app/gui/stored_settings.h"
#include "core/collections/collection.h"
#include "core/collections/draft_file.h"
#include "core/exchange/exchange_history.h"
#include "core/proxy/fault_rule.h"
#include "core/security/client_config.h"
#include "core/value/draft_json.h"
#include "core/workbench/client_settings.h"
#include "ui/pages/compose/compose_page.h"
#include "ui/pages/history/request_history.h"
#include "ui/pages/proxy/proxy_page.h"
#include "ui/shell/actions.h"
#include "ui/shell/main_window.h"

#include <QAction>
#include <QFile>
#include <QSettings>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>
#include <gmock/gmock.h>

namespace brokerscope {
namespace {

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
    first.shortcuts.insert(QStringLiteral("Send"), QStringLiteral("F9"));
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
    QFile file(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/released_shortcut_keys.txt"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    QWidget window;
    const std::vector<Shortcut> shortcuts = Actions(window).shortcuts();
    const QStringList keys = QString::fromUtf8(file.readAll()).split(u'\n', Qt::SkipEmptyParts);
    ASSERT_GT(keys.size(), 100);
    for (const QString& key : keys) {
        EXPECT_EQ(std::ranges::count(shortcuts, key, &Shortcut::id), 1) << key.toStdString();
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
    for (const char* key : {"ssl.truststore.password", "ssl.keystore.password", "ssl.keystore.key", "ssl.key.password",
                            "sasl.password", "sasl.oauthbearer.token", "sasl.oauthbearer.client.secret"}) {
        Profile profile;
        profile.secretValues.insert(QLatin1String(key), QStringLiteral("made-up"));
        EXPECT_EQ(profile.clientConfig().value().text(key), "made-up");
        EXPECT_TRUE(ClientConfig::isSupported(key) && ClientConfig::isSecret(key)) << key;
    }
}

TEST_F(FilesOf10f86e45, FaultRules) {
    QFile file(path("faults.rules"));
    ASSERT_TRUE(file.open(QIODevice::ReadOnly));
    const auto rules = parseFaultRules(file.readAll().toStdString(), SchemaRegistry::embedded()).value();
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

}  // namespace
}  // namespace brokerscope
