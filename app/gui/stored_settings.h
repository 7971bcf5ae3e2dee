#pragma once

#include "ui/workspace/window_settings.h"

namespace brokerscope {

// What the window remembers, in the place where the system keeps settings of programs.
WindowSettings readStoredSettings();
// Gives the file that could not be written, and is as it was; empty: they are stored.
QString storeSettings(const WindowSettings& settings);
// The same of what differs from `before` alone, so that what another running program has stored stays.
QString storeChangedSettings(const WindowSettings& before, const WindowSettings& settings);

}  // namespace brokerscope
