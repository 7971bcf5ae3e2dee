#pragma once

class QWidget;

namespace brokerscope {

// A press outside a popup closes it and is lost. With this, a press on a button also clicks that button: for lists of
// completions, which open unasked while the user types. GUI thread.
void passClicksToButtons(QWidget& popup);

}  // namespace brokerscope
