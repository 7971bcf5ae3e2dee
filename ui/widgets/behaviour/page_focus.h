#pragma once

class QWidget;

namespace brokerscope {

// Gives the keyboard to a page: to what had it there `before` (null: nothing had; a stack of pages chooses something by
// itself, so that it must be asked before the page is shown), else to the page's focus proxy, else to its first list,
// else to its first field that can be typed into. GUI thread.
void focusPage(QWidget& page, QWidget* before);

}  // namespace brokerscope
