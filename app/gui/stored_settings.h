#pragma once

#include "ui/workspace/window_settings.h"

namespace brokerscope {

// What the window remembers, in the place where the system keeps settings of programs.
WindowSettings readStoredSettings();
// Stores only what differs from `before`, so that what another running program has stored stays. Settings of a later
// version are left untouched. Returns the reason why nothing was stored; empty: success.
QString storeChangedSettings(const WindowSettings& before, const WindowSettings& settings);

}  // namespace brokerscope
