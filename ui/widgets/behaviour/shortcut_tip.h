#pragma once

class QWidget;

namespace brokerscope {

// The tool tip of `widget` ends with the keys that an action of its window has at that moment. An action is known by
// its usual keys as portable text, which are its objectName(). GUI thread.
void addShortcutToTip(QWidget& widget, const char* usualKeys);

}  // namespace brokerscope
