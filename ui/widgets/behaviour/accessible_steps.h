#pragma once

#include <QString>

class QWidget;

// What screen readers hear of views that paint themselves. GUI thread.
namespace brokerscope {

// From now on panes are groups in the accessible tree, messages are notifications, and only the view with the keyboard
// takes the accessible focus. Qt reports a plain QFrame as an inactive window, in which Orca ignores the focus. Calling
// it again does no harm.
void installAccessibleViews();

// In the view's constructor. It becomes a list, whose one item is the place of the keyboard in it.
void enableSpokenSteps(QWidget& view);
// Names that item, and moves the accessible focus to it if the view has the keyboard focus. Empty: there is none.
// Each call replaces the item, because a changed description is not spoken.
void speakStep(QWidget& view, const QString& text);

}  // namespace brokerscope
