#pragma once

#include <cstdint>

class QComboBox;
class QWidget;

namespace brokerscope {

// For lists of completions, which open unasked while the user types. GUI thread.

// A press outside a popup closes it and is lost. With this, it also clicks whatever is there.
void passClicksThrough(QWidget& popup);
// Whether a box accepts only what it lists, such as error codes, or also new names, such as topics.
enum class ListKind : std::uint8_t { Open, Closed };
// For an editable box whose completer has its final model. Besides passClicksThrough(), an exact match closes the list,
// and Tab and Enter take the selected suggestion. Of a closed list they also take the only one, unless a number was
// typed. The wheel goes to the parent, and so do the arrow keys of an open list while it shows no suggestions.
void refineCompletion(QComboBox& box, ListKind kind);

}  // namespace brokerscope
