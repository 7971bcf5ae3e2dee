#include "ui/style/member_colours.h"

#include "ui/style/palette.h"

#include <array>

namespace brokerscope {

QColor memberColour(int number) {
    // Chosen for the largest min distance under simulated protanopia, deuteranopia and tritanopia. Each has a relative
    // luminance below 0.1 or above 0.3, as a contrast of 7:1 to white or black requires. Neighbours differ in
    // lightness.
    constexpr std::array<QRgb, 12> kColours = {0xff5848a8, 0xff48a870, 0xffb8b8f8, 0xff005038, 0xffb8d058, 0xffc088a8,
                                               0xff603860, 0xff78d098, 0xffa088e8, 0xff485808, 0xfff0b8d0, 0xff88a028};
    return QColor::fromRgb(kColours.at(static_cast<unsigned>(number) % kColours.size()));
}

QColor memberLabelColour(const QColor& ground) {
    return contrastRatio(Qt::white, ground) >= contrastRatio(Qt::black, ground) ? Qt::white : Qt::black;
}

}  // namespace brokerscope
