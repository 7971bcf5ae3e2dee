#pragma once

#include <QComboBox>

namespace brokerscope {

// Chooses one of the palette's tints: the current index is its number. GUI thread.
QComboBox* makeTintBox(QWidget* parent);
QIcon tintIcon(int tint, const QPalette& palette);

}  // namespace brokerscope
