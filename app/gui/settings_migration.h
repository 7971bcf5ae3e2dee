#pragma once

class QSettings;

namespace brokerscope {

// Version 0, which has no `version` key, stored shortcuts and column widths under labels. Version 1 uses ids.
inline constexpr int kSettingsVersion = 1;

int settingsVersion(const QSettings& stored);

// Brings settings of an earlier version to kSettingsVersion. It only adds keys, so an earlier release that still runs,
// or runs again, finds its own.
void migrateSettings(QSettings& stored);

}  // namespace brokerscope
