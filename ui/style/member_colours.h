#pragma once

#include <QColor>

namespace brokerscope {

// The colours that stand for the members of a group, in every theme: no grey, none like a warning or an error, and dark
// enough for white text. Any number is taken; they repeat after twelve.
QColor memberColour(int number);

}  // namespace brokerscope
