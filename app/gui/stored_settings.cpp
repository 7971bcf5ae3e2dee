#include "app/gui/stored_settings.h"

#include "app/gui/settings_migration.h"

#include <QSettings>

#include <algorithm>

namespace brokerscope {

namespace {

const QString kGeometry = QStringLiteral("window/geometry");
const QString kPage = QStringLiteral("window/page");
const QString kTheme = QStringLiteral("window/theme");
const QString kBootstrap = QStringLiteral("connection/bootstrap");
const QString kLastProfile = QStringLiteral("connection/profile");
const QString kCollection = QStringLiteral("compose/collection");
const QString kRecentFiles = QStringLiteral("files/recent");
const QString kFontSize = QStringLiteral("window/fontSize");
const QString kHexColumns = QStringLiteral("bytes/columns");
const QString kHexDecimal = QStringLiteral("bytes/decimalOffsets");
const QString kNotifiedGroups = QStringLiteral("groups/notifications");
constexpr int kMostColumns = 32;
const QString kLimits = QStringLiteral("limits");
const QString kLayouts = QStringLiteral("layouts");
const QString kShortcuts = QStringLiteral("actions");

template <typename Value>
QHash<QString, Value> storedGroup(QSettings& stored, const QString& group) {
    QHash<QString, Value> values;
    stored.beginGroup(group);
    for (const QString& name : stored.allKeys()) {
        values.insert(name, stored.value(name).value<Value>());
    }
    stored.endGroup();
    return values;
}

template <typename Value>
void addGroup(QVariantHash& keys, const QString& group, const QHash<QString, Value>& values) {
    for (const auto& [name, value] : values.asKeyValueRange()) {
        keys.insert(group + u'/' + name, value);
    }
}

QVariantHash keysOf(const WindowSettings& settings) {
    QVariantHash keys{{kGeometry, settings.geometry},
                      {kPage, settings.page},
                      {kTheme, static_cast<int>(settings.theme)},
                      {kBootstrap, settings.bootstrap},
                      {kLastProfile, settings.lastProfile},
                      {kCollection, settings.collection},
                      {kRecentFiles, settings.recentFiles},
                      {kHexColumns, settings.hex.columns},
                      {kHexDecimal, settings.hex.offsets == HexOffsets::Decimal},
                      {kNotifiedGroups, static_cast<int>(settings.notifiedGroups)},
                      {kFontSize, settings.fontSize}};
    addGroup(keys, kLimits, changedLimits(settings.limits));
    addGroup(keys, kLayouts, settings.layouts);
    addGroup(keys, kShortcuts, settings.shortcuts);
    return keys;
}

}  // namespace

WindowSettings readStoredSettings() {
    QSettings stored;
    migrateSettings(stored);
    WindowSettings settings;
    settings.geometry = stored.value(kGeometry).toByteArray();
    settings.page = stored.value(kPage).toString();
    settings.bootstrap = stored.value(kBootstrap).toString();
    settings.lastProfile = stored.value(kLastProfile).toString();
    settings.collection = stored.value(kCollection).toString();
    settings.recentFiles = stored.value(kRecentFiles).toStringList();
    const int theme = stored.value(kTheme, static_cast<int>(Theme::System)).toInt();
    settings.theme = static_cast<Theme>(std::clamp(theme, 0, static_cast<int>(Theme::HighContrastDark)));
    settings.hex.columns = std::clamp(stored.value(kHexColumns, settings.hex.columns).toInt(), 0, kMostColumns);
    settings.hex.offsets = stored.value(kHexDecimal).toBool() ? HexOffsets::Decimal : HexOffsets::Hex;
    settings.fontSize = std::max(stored.value(kFontSize).toInt(), 0);
    const int notified = stored.value(kNotifiedGroups).toInt();
    if (notified >= 0 && notified <= static_cast<int>(NotifiedGroups::None)) {
        settings.notifiedGroups = static_cast<NotifiedGroups>(notified);
    }
    settings.limits = limitsFrom(storedGroup<qulonglong>(stored, kLimits));
    settings.layouts = storedGroup<QByteArray>(stored, kLayouts);
    settings.shortcuts = storedGroup<QString>(stored, kShortcuts);
    return settings;
}

// QSettings locks its file, merges the keys that were set into it and replaces it whole.
QString storeChangedSettings(const WindowSettings& before, const WindowSettings& settings) {
    QSettings stored;
    if (settingsVersion(stored) > kSettingsVersion) {
        return QObject::tr("%1 was written by a newer release").arg(stored.fileName());
    }
    QVariantHash old = keysOf(before);
    const QVariantHash now = keysOf(settings);
    for (const auto& [key, value] : now.asKeyValueRange()) {
        if (old.take(key) != value) {
            stored.setValue(key, value);
        }
    }
    for (const QString& key : old.keys()) {
        stored.remove(key);
    }
    stored.sync();
    return stored.status() == QSettings::AccessError ? QObject::tr("%1 cannot be written").arg(stored.fileName())
                                                     : QString();
}

}  // namespace brokerscope
