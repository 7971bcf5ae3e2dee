#include "ui/style/member_colours.h"

#include <array>

namespace brokerscope {

QColor memberColour(int number) {
    // Neighbours are far apart in hue, and so are numbers six apart, which meet in a rolling restart.
    constexpr std::array<QRgb, 12> kHues = {0xff2a72b8, 0xffa8620c, 0xff8052bd, 0xff1d8259, 0xffbb3f80, 0xff0d7c8c,
                                            0xff77740f, 0xff4a50c4, 0xffb4492a, 0xff9c35a8, 0xff3f7d1d, 0xff85593f};
    return QColor::fromRgb(kHues.at(static_cast<unsigned>(number) % kHues.size()));
}

}  // namespace brokerscope
