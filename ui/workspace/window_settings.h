#pragma once

#include "core/base/limits.h"
#include "core/workbench/connecting/profile.h"
#include "ui/hexview/hex_options.h"
#include "ui/style/theme.h"

#include <QByteArray>
#include <QHash>
#include <QStringList>

namespace brokerscope {

// Keys that are not the usual ones, as portable text, by Shortcut::id; an empty text: none.
using ChangedShortcuts = QHash<QString, QString>;

// The groups whose problems and recoveries the desktop reports. Settings store the numbers.
enum class NotifiedGroups : std::uint8_t { Starred, All, None };

// What the window remembers from one run to the next. A value: whoever owns the place where it is kept reads it before
// the window is made and writes it when it changes. Empty parts stand for the first start.
struct WindowSettings {
    QByteArray geometry;                 // of the window
    QString page;                        // pageName() of the page that was shown
    QHash<QString, QByteArray> layouts;  // splitters and columns by their name
    QString bootstrap;                   // the last address that was connected to
    QString lastProfile;                 // id of the profile whose window was used last; empty: none
    QString collection;                  // the folder of requests that was open; empty: none
    QStringList recentFiles;             // absolute paths, the latest first
    Theme theme = Theme::System;
    Limits limits;
    HexOptions hex{.columns = 0};
    ChangedShortcuts shortcuts;
    int fontSize = 0;  // pixels of plain text; 0: as the desktop has it
    NotifiedGroups notifiedGroups = NotifiedGroups::Starred;
    bool starsStartWatch = true;  // false after --page compose. Not remembered
    // Where what was sent and what is being written is kept; empty: nowhere. Not remembered: whoever starts the window
    // knows.
    QString dataFolder;
    QString localDataFolder;  // for History, which is too large to roam on Windows; empty: dataFolder. Not remembered
    Profile profile;          // whose window it is; without a name: nobody's. Not remembered either
};

// The limits that are not as they are by default, by name, and back again; a name that nobody knows, and a zero, are
// passed over. Only these are stored, so that a better default of a later version counts.
QHash<QString, qulonglong> changedLimits(const Limits& limits);
Limits limitsFrom(const QHash<QString, qulonglong>& changed);

}  // namespace brokerscope
