#include "app/gui/stored_settings.h"

#include <QSettings>

#include <algorithm>

namespace brokerscope {

namespace {

const QString kGeometry = QStringLiteral("window/geometry");
const QString kPage = QStringLiteral("window/page");
const QString kTheme = QStringLiteral("window/theme");
const QString kBootstrap = QStringLiteral("connection/bootstrap");
const QString kCollection = QStringLiteral("compose/collection");
const QString kFontSize = QStringLiteral("window/fontSize");
const QString kHexColumns = QStringLiteral("bytes/columns");
const QString kHexDecimal = QStringLiteral("bytes/decimalOffsets");
constexpr int kMostColumns = 32;
const QString kLimits = QStringLiteral("limits");
const QString kLayouts = QStringLiteral("layouts");
const QString kShortcuts = QStringLiteral("shortcuts");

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
void storeGroup(QSettings& stored, const QString& group, const QHash<QString, Value>& values) {
    if (values != storedGroup<Value>(stored, group)) {
        stored.remove(group);
        for (const auto& [name, value] : values.asKeyValueRange()) {
            stored.setValue(group + u'/' + name, value);
        }
    }
}

}  // namespace

WindowSettings readStoredSettings() {
    QSettings stored;
    WindowSettings settings;
    settings.geometry = stored.value(kGeometry).toByteArray();
    settings.page = stored.value(kPage).toString();
    settings.bootstrap = stored.value(kBootstrap).toString();
    settings.collection = stored.value(kCollection).toString();
    const int theme = stored.value(kTheme, static_cast<int>(Theme::System)).toInt();
    settings.theme = static_cast<Theme>(std::clamp(theme, 0, static_cast<int>(Theme::HighContrastDark)));
    settings.hex.columns = std::clamp(stored.value(kHexColumns, settings.hex.columns).toInt(), 0, kMostColumns);
    settings.hex.offsets = stored.value(kHexDecimal).toBool() ? HexOffsets::Decimal : HexOffsets::Hex;
    settings.fontSize = std::max(stored.value(kFontSize).toInt(), 0);
    settings.limits = limitsFrom(storedGroup<qulonglong>(stored, kLimits));
    settings.layouts = storedGroup<QByteArray>(stored, kLayouts);
    settings.shortcuts = storedGroup<QString>(stored, kShortcuts);
    return settings;
}

// QSettings replaces its file whole, and only where something was set.
QString storeSettings(const WindowSettings& settings) {
    QSettings stored;
    const auto store = [&stored](const QString& key, const QVariant& value) {
        if (stored.value(key).toByteArray() != value.toByteArray()) {
            stored.setValue(key, value);
        }
    };
    store(kGeometry, settings.geometry);
    store(kPage, settings.page);
    store(kTheme, static_cast<int>(settings.theme));
    store(kBootstrap, settings.bootstrap);
    store(kCollection, settings.collection);
    store(kHexColumns, settings.hex.columns);
    store(kHexDecimal, settings.hex.offsets == HexOffsets::Decimal);
    store(kFontSize, settings.fontSize);
    storeGroup(stored, kLimits, changedLimits(settings.limits));
    storeGroup(stored, kLayouts, settings.layouts);
    storeGroup(stored, kShortcuts, settings.shortcuts);
    stored.sync();
    return stored.status() == QSettings::AccessError ? stored.fileName() : QString();
}

}  // namespace brokerscope
