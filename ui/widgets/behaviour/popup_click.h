#pragma once

class QComboBox;
class QWidget;

namespace brokerscope {

// For lists of completions, which open unasked while the user types. GUI thread.

// A press outside a popup closes it and is lost. With this, it also clicks whatever is there.
void passClicksThrough(QWidget& popup);
// For an editable box whose completer has its final model. Besides passClicksThrough(), an exact match closes the list,
// and Tab and Enter take the selected or the only suggestion. A number is left as it was typed.
void refineCompletion(QComboBox& box);

}  // namespace brokerscope
