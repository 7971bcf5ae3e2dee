#include "ui/style/member_colours.h"

#include "ui/style/palette.h"

#include <array>

namespace brokerscope {

QColor memberColour(int number) {
    // They are muted, so that red stands out, and the first six differ for every common kind of colour vision. Each has
    // a relative luminance below 0.1 or above 0.3, as a contrast of 7:1 to white or black requires.
    constexpr std::array<QRgb, 12> kColours = {0xff80a5e8, 0xffb1a38f, 0xffa7e1d0, 0xffe9b6e8, 0xffd7d8a3, 0xff8da3aa,
                                               0xffb492de, 0xff84a86f, 0xff315154, 0xff564c32, 0xff4e467f, 0xff634259};
    return QColor::fromRgb(kColours.at(static_cast<unsigned>(number) % kColours.size()));
}

QColor memberLabelColour(const QColor& ground) {
    return contrastRatio(Qt::white, ground) >= contrastRatio(Qt::black, ground) ? Qt::white : Qt::black;
}

}  // namespace brokerscope
