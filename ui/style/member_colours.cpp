#include "ui/style/member_colours.h"

#include <array>

namespace brokerscope {

QColor memberColour(int number) {
    // Neighbours are far apart in hue, and so are numbers six apart, which meet in a rolling restart.
    constexpr std::array<QRgb, 12> kHues = {0xff2a72b8, 0xff1d8259, 0xff8052bd, 0xff0d7c8c, 0xffbb3f80, 0xff5d7a12,
                                            0xff9c35a8, 0xff4a50c4, 0xff3f7d1d, 0xffa04670, 0xff1a7a6e, 0xff6a5acd};
    return QColor::fromRgb(kHues.at(static_cast<unsigned>(number) % kHues.size()));
}

}  // namespace brokerscope
