#pragma once

#include "ui/workspace/action_id.h"

#include <span>

namespace brokerscope {

struct MenuSpec {
    const char* title = "";            // not translated: Actions::tr() does that
    const MenuSpec* parent = nullptr;  // null: the menu bar
};

struct ActionSpec {
    static constexpr int kCheckable = 1;
    static constexpr int kNewSection = 2;  // a separator precedes the action, or the submenu that it opens
    static constexpr int kUnlisted = 4;    // its menu does not show it, but its shortcut and the search do

    ActionId id = ActionId::Connect;
    const char* settingsId = "";  // a custom shortcut is stored under it, so it never changes
    const MenuSpec* menu = nullptr;
    const char* label = "";     // not translated
    const char* icon = "";      // empty: none
    const char* shortcut = "";  // portable text; empty: none
    int flags = 0;
};

// Every action of the window, in the order of the menu bar. No default shortcut uses Ctrl+Alt: desktops reserve many of
// those, and Windows takes the combination for AltGr.
std::span<const ActionSpec> actionSpecs();

}  // namespace brokerscope
