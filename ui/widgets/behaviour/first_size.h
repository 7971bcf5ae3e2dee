#pragma once

#include <QSize>

class QWidget;

namespace brokerscope {

// The size that a window begins with: the wanted one, in as many characters as it has at the standard font size, but
// never more than its screen has room for.
QSize firstSize(QSize wanted, const QWidget& window);

// Shrinks and moves a window whose geometry was stored on a larger screen. A maximized one stays as it is.
void fitToScreen(QWidget& window);

// For a large dialog: Qt would centre it on its parent, which can put its title bar above the screen.
void centreOnScreen(QWidget& window);

}  // namespace brokerscope
