#include "ui/widgets/behaviour/default_keys.h"

#include <map>
#include <string_view>

namespace brokerscope {

QKeySequence defaultKeys(const char* portable, QOperatingSystemVersion::OSType system) {
    // On macOS Qt reads Ctrl as Command, Alt as Option, and Meta as Control.
    static const std::map<std::string_view, const char*> s_onMacs{
        // The system has these: hide the application, minimize the window, and hide the Dock.
        {"Ctrl+H", "Meta+H"},
        {"Ctrl+M", "Meta+M"},
        {"Alt+D", "Ctrl+Alt+T"},
        // Mac keyboards, or those of the laptops, lack these keys.
        {"Ins", "Ctrl+Alt+I"},
        {"Shift+Ins", "Ctrl+Alt+Shift+I"},
        {"Del", "Backspace"},
        {"Ctrl+Shift+Del", "Ctrl+Shift+Backspace"},
        {"Ctrl+PgDown", "Ctrl+Alt+Right"},
        {"Ctrl+PgUp", "Ctrl+Alt+Left"}};
    const std::string_view text(portable);
    if (system != QOperatingSystemVersion::MacOS) {
        return QKeySequence::fromString(QLatin1String(portable));
    }
    if (const auto replaced = s_onMacs.find(text); replaced != s_onMacs.end()) {
        return QKeySequence::fromString(QLatin1String(replaced->second));
    }
    constexpr std::string_view kOption = "Alt+";
    const bool typesCharacter = text.starts_with(kOption) && text.size() == kOption.size() + 1;
    return QKeySequence::fromString(QLatin1String(typesCharacter ? "Ctrl+" : "") + QLatin1String(portable));
}

}  // namespace brokerscope
