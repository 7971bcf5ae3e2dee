// Both fixtures hold the same settings: a shortcut for every action, and widths under former and present titles.
#include "app/gui/stored_settings.h"

#include "app/gui/settings_migration.h"
#include "ui/models/base/column_model.h"
#include "ui/pages/traffic/models/traffic_model.h"
#include "ui/shell/main_window.h"
#include "ui/shell/shortcuts_panel.h"
#include "ui/workspace/actions.h"

#include <QCoreApplication>
#include <QHeaderView>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSettings>
#include <QShowEvent>
#include <QTableView>
#include <QTemporaryDir>

#include <gtest/gtest.h>

namespace brokerscope {
namespace {

// A copy of a fixture, which is the program's settings until the next one is created.
class SettingsFixture {
public:
    explicit SettingsFixture(int version) {
        QCoreApplication::setOrganizationName(QStringLiteral("brokerscope"));
        QCoreApplication::setApplicationName(QStringLiteral("brokerscope"));
        QSettings::setPath(QSettings::NativeFormat, QSettings::UserScope, m_folder.path());
        const QSettings fixture(
            QStringLiteral(BROKERSCOPE_SOURCE_DIR "/tests/compatibility/settings_version_%1.conf").arg(version),
            QSettings::IniFormat);
        QSettings copy;
        for (const QString& key : fixture.allKeys()) {
            copy.setValue(key, fixture.value(key));
        }
    }

private:
    QTemporaryDir m_folder;
};

QVariantMap allStoredKeys() {
    const QSettings stored;
    QVariantMap all;
    for (const QString& key : stored.allKeys()) {
        all.insert(key, stored.value(key));
    }
    return all;
}

WindowSettings settingsOfVersion(int version) {
    const SettingsFixture fixture(version);
    return readStoredSettings();
}

QTableView& tableNamed(const QWidget& window, const char* name) {
    const QList<QTableView*> tables = window.findChildren<QTableView*>();
    return **std::ranges::find(tables, QLatin1String(name), &QWidget::accessibleName);
}

TEST(StoredSettings, EveryStoredIdNamesOneAction) {
    const QStringList ids = settingsOfVersion(1).shortcuts.keys();
    ASSERT_EQ(ids.size(), 144);
    QWidget window;
    const std::vector<Shortcut> shortcuts = Actions(window).shortcuts();
    for (const QString& id : ids) {
        EXPECT_EQ(std::ranges::count(shortcuts, id, &Shortcut::id), 1) << id.toStdString();
    }
    for (const Shortcut& shortcut : shortcuts) {
        EXPECT_EQ(std::ranges::count(shortcuts, shortcut.id, &Shortcut::id), 1) << shortcut.id.toStdString();
    }
}

TEST(StoredSettings, Version0HasAllValuesOfVersion1) {
    const WindowSettings migrated = settingsOfVersion(0);
    const WindowSettings expected = settingsOfVersion(1);
    EXPECT_EQ(migrated.shortcuts, expected.shortcuts);
    ASSERT_EQ(expected.layouts.size(), 6);
    for (const auto& [name, json] : expected.layouts.asKeyValueRange()) {
        const QJsonObject values = QJsonDocument::fromJson(json).object();
        for (const QString& key : values.keys()) {
            EXPECT_EQ(QJsonDocument::fromJson(migrated.layouts.value(name))[key], values[key])
                << name.toStdString() << ": " << key.toStdString();
        }
    }
}

TEST(StoredSettings, TheWindowHasItsWidthsAndHiddenColumns) {
    for (const int version : {0, 1}) {
        MainWindow window(nullptr, settingsOfVersion(version));
        window.show();
        QTableView& brokers = tableNamed(window, "Brokers");
        QShowEvent shown;  // it is hidden without a cluster
        QCoreApplication::sendEvent(brokers.horizontalHeader()->viewport(), &shown);
        EXPECT_EQ(brokers.columnWidth(0), 71);
        EXPECT_EQ(brokers.columnWidth(1), 212);
        EXPECT_EQ(brokers.columnWidth(4), 93);
        window.showPage(Page::Traffic);
        EXPECT_TRUE(tableNamed(window, "Exchanges").isColumnHidden(TrafficModel::BrokerColumn));
        EXPECT_EQ(tableNamed(window, "Exchanges").columnWidth(TrafficModel::ApiColumn), 171);
    }
}

TEST(StoredSettings, TheColumnsOfATableHaveDistinctIds) {
    const MainWindow window(nullptr, {});
    for (const QTableView* table : window.findChildren<QTableView*>()) {
        QStringList ids;
        for (int column = 0; column < table->horizontalHeader()->count(); ++column) {
            ids.append(table->model()->headerData(column, Qt::Horizontal, kColumnIdRole).toString());
        }
        ids.removeAll(QString());
        EXPECT_EQ(ids.removeDuplicates(), 0) << table->accessibleName().toStdString();
    }
}

TEST(StoredSettings, TheMigrationOnlyAddsKeysAndRunsOnce) {
    const SettingsFixture fixture(0);
    const QVariantMap before = allStoredKeys();
    const WindowSettings migrated = readStoredSettings();
    EXPECT_EQ(settingsVersion(QSettings()), kSettingsVersion);
    WindowSettings edited = migrated;
    edited.shortcuts.clear();
    EXPECT_TRUE(storeChangedSettings(migrated, edited).isEmpty());
    EXPECT_TRUE(readStoredSettings().shortcuts.isEmpty());
    const QVariantMap after = allStoredKeys();
    for (const auto& [key, value] : before.asKeyValueRange()) {
        EXPECT_EQ(after.value(key), value) << key.toStdString();
    }
}

TEST(StoredSettings, StarredGroupsNotifyUntilAnotherScopeIsStored) {
    const SettingsFixture fixture(1);
    const WindowSettings before = readStoredSettings();
    EXPECT_EQ(before.notifiedGroups, NotifiedGroups::Starred);
    WindowSettings edited = before;
    edited.notifiedGroups = NotifiedGroups::None;
    EXPECT_TRUE(storeChangedSettings(before, edited).isEmpty());
    EXPECT_EQ(QSettings().value(QStringLiteral("groups/notifications")).toInt(), 2);
    EXPECT_EQ(readStoredSettings().notifiedGroups, NotifiedGroups::None);
}

TEST(StoredSettings, ALaterVersionIsReadAndLeftUntouched) {
    const SettingsFixture fixture(1);
    QSettings().setValue(QStringLiteral("version"), kSettingsVersion + 1);
    const QVariantMap before = allStoredKeys();
    const WindowSettings settings = readStoredSettings();
    EXPECT_FALSE(settings.shortcuts.isEmpty());
    EXPECT_TRUE(storeChangedSettings(settings, {}).endsWith(u"was written by a newer release"));
    EXPECT_EQ(allStoredKeys(), before);
}

TEST(StoredSettings, TheShortcutOfALaterReleasesActionSurvivesAnEdit) {
    QWidget window;
    const ShortcutsPanel panel(Actions(window).shortcuts());
    const ChangedShortcuts unknown{{QStringLiteral("later-action"), QStringLiteral("Meta+L")}};
    ChangedShortcuts stored = unknown;
    stored.insert(QStringLiteral("send"), QStringLiteral("F9"));
    EXPECT_EQ(panel.changed(stored), unknown);
}

}  // namespace
}  // namespace brokerscope
