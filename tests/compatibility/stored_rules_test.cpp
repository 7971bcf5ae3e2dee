#include "ui/pages/traffic/proxy/rule_file.h"

#include "app/gui/stored_settings.h"
#include "ui/pages/traffic/proxy/fault_rules_panel.h"
#include "ui/pages/traffic/proxy/proxy_bar.h"
#include "ui/pages/traffic/proxy/proxy_form.h"
#include "ui/shell/main_window.h"
#include "ui/shell/window_set.h"
#include "ui/widgets/message_bar.h"

#include <QCoreApplication>
#include <QDir>
#include <QLineEdit>
#include <QSettings>
#include <QTemporaryDir>

#include <gmock/gmock.h>

namespace brokerscope {
namespace {

// The settings of the preview of 0.2.0 have one rule, in the form that releases up to 0.7.0 wrote.
class StoredRules : public ::testing::Test {
protected:
    void SetUp() override {
        QCoreApplication::setOrganizationName(QStringLiteral("brokerscope"));
        QCoreApplication::setApplicationName(QStringLiteral("brokerscope"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        const QSettings fixture(
            QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/10f86e45/config/brokerscope/brokerscope.conf"),
            QSettings::IniFormat);
        QSettings copy;
        for (const QString& key : fixture.allKeys()) {
            copy.setValue(key, fixture.value(key));
        }
        m_staging.name = m_staging.id = QStringLiteral("staging");
        m_staging.bootstrap = QStringLiteral("127.0.0.1:1");
        copy.setValue("connection/profile", m_staging.id);
        ASSERT_TRUE(saveProfiles(profilesFile(), {m_staging}));
    }

    QString profilesFile() const { return m_folder.filePath(QStringLiteral("profiles.json")); }
    QString dataFolder() const { return m_folder.filePath(QStringLiteral("data")); }
    QString stagingFolder() const { return dataFolder() + QStringLiteral("/profile-staging"); }
    QString stagingFile() const { return stagingFolder() + QStringLiteral("/proxy.rules"); }
    static bool areInSettings() { return readStoredSettings().layouts.value(kProxyState).contains("topic:orders"); }

    // As the program starts. Without `storesSettings` it is killed before it can store them.
    std::unique_ptr<WindowSet> start(bool storesSettings = true) const {
        const WindowSettings stored = readStoredSettings();
        WindowSettings settings = stored;
        settings.dataFolder = dataFolder();
        auto windows = std::make_unique<WindowSet>(settings, QStringList(), profilesFile());
        if (storesSettings) {
            QObject::connect(windows.get(), &WindowSet::settingsTold, windows.get(),
                             [stored](const WindowSettings& now) { storeChangedSettings(stored, now); });
        }
        return windows;
    }

    const QStringList m_oldRules{QStringLiteral("api:Produce topic:orders => error NOT_LEADER_OR_FOLLOWER count=3")};
    QTemporaryDir m_folder;
    Profile m_staging;
};

TEST_F(StoredRules, TheFileOpensWithEveryLine) {
    FaultRulesPanel panel(SchemaRegistry::embedded(), nullptr);
    panel.open(QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/rules"));
    ASSERT_EQ(panel.texts().size(), 3);
    EXPECT_EQ(panel.texts().last(), QStringLiteral("clientId:\"größe\" => explode"));
    EXPECT_TRUE(panel.enabledRules().empty());
    const auto rules = parseFaultRules(panel.texts().first(2).join(u'\n').toStdString(), SchemaRegistry::embedded());
    ASSERT_TRUE(rules) << rules.error().text();
    const std::vector<ElementSelector>& selectors = rules->at(0).selectors;
    EXPECT_EQ(selectors.at(0).terms.at(0).at(1).value, "gGqr7cyrRnOjpE0IkRa2gg");
    EXPECT_TRUE(selectors.at(1).terms.at(1).at(0).isOfBaseOffset);
    EXPECT_EQ(rules->at(1).path.toString(), "response.apiKeys[0]");
    EXPECT_TRUE(rules->at(1).furtherActions.at(0).selectors.at(0).appends());
}

TEST_F(StoredRules, TheyMoveFromTheSettingsToTheLastProfileAlone) {
    const auto windows = start();
    MainWindow& last = **windows->openLast();
    EXPECT_EQ(last.proxy().rules().texts(), m_oldRules);
    EXPECT_TRUE((*windows->open({}))->proxy().rules().texts().isEmpty());
    last.proxy().rules().addRule(QStringLiteral("=> drop"));
    last.close();
    EXPECT_EQ(readStoredSettings().layouts.value(kProxyState), R"({"advertise":"","listen":"127.0.0.1:19092"})");
    EXPECT_EQ(RuleFile(stagingFolder()).load().value(), m_oldRules + QStringList{QStringLiteral("=> drop")});
#ifndef Q_OS_WIN
    EXPECT_FALSE(QFile::permissions(stagingFile()).testAnyFlags(QFile::ReadGroup | QFile::ReadOther));
#endif
}

TEST_F(StoredRules, WithoutThatProfileTheyMoveToTheWindowWithoutOne) {
    ASSERT_TRUE(saveProfiles(profilesFile(), {}));
    const auto windows = start();
    EXPECT_EQ((*windows->openLast())->proxy().rules().texts(), m_oldRules);
}

TEST_F(StoredRules, TheyLeaveTheSettingsBeforeAWindowIsUsed) {
    const auto windows = start();
    QCoreApplication::processEvents();
    EXPECT_FALSE(areInSettings());
    EXPECT_EQ(RuleFile(stagingFolder()).load().value(), m_oldRules);
}

TEST_F(StoredRules, AnInterruptedMoveLosesAndRepeatsNothing) {
    (*start(false)->openLast())->proxy().rules().addRule(QStringLiteral("=> drop"));
    ASSERT_TRUE(areInSettings());
    const auto windows = start();
    MainWindow& window = **windows->openLast();
    EXPECT_EQ(window.proxy().rules().texts(), m_oldRules + QStringList{QStringLiteral("=> drop")});
    window.close();
    EXPECT_FALSE(areInSettings());
}

TEST_F(StoredRules, TheyStayInTheSettingsUntilTheFileCanBeWritten) {
    ASSERT_TRUE(QDir().mkpath(stagingFile()));
    {
        const auto windows = start();
        MainWindow& window = **windows->openLast();
        window.proxy().rules().addRule(QStringLiteral("=> drop"));
        EXPECT_THAT(window.proxy().rules().messages().cause().toStdString(),
                    ::testing::StartsWith("Cannot save the rules"));
        window.proxy().form().listenField().setText(QStringLiteral("19093"));
        window.close();
    }
    EXPECT_TRUE(areInSettings());
    ASSERT_TRUE(QDir().rmdir(stagingFile()));
    EXPECT_EQ((*start()->openLast())->proxy().rules().texts(), m_oldRules);
}

TEST_F(StoredRules, TwoProgramsKeepEachOthersChanges) {
    const auto rules = [](const char* letters) { return QString::fromLatin1(letters).split(u' '); };
    RuleFile first(stagingFolder());
    ASSERT_TRUE(first.save(rules("a b c")));
    RuleFile second(stagingFolder());
    ASSERT_EQ(second.load().value(), rules("a b c"));
    ASSERT_TRUE(first.save(rules("b c d")));
    ASSERT_TRUE(second.save(rules("e a b")));
    EXPECT_EQ(RuleFile(stagingFolder()).load().value(), rules("e b d"));
}

}  // namespace
}  // namespace brokerscope
