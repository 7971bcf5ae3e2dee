#pragma once

#include "ui/style/member_colours.h"

#include <QColor>
#include <QString>

#include <string_view>

namespace brokerscope {

struct Palette;

// What the colours of a timeline mean; each is one of the palette's.

// A group's state by the protocol's own word, in greys, since hues stand for members: faint while it is stable or
// empty, strong while it rebalances. An unknown word is drawn like Empty.
QColor stateColour(const Palette& palette, std::string_view state);

// Of partitions that are being read, in a folded timeline.
QColor readColour(const Palette& palette);
// Of a period in which the lag grew.
QColor growthColour(const Palette& palette);
// Of a pause that deserves no warning, and of an event without one.
QColor pauseColour(const Palette& palette);

}  // namespace brokerscope
