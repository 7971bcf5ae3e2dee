#pragma once

#include <QColor>

namespace brokerscope {

// The colours that stand for the members of a group, in every theme; none is grey or red. The first six are distinct
// for the three common kinds of colour blindness too. Any number is taken; they repeat after twelve.
QColor memberColour(int number);
// Black or white. On a member's colour its contrast is at least 7:1.
QColor memberLabelColour(const QColor& ground);

}  // namespace brokerscope
