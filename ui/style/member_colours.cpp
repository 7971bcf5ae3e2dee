#include "ui/style/member_colours.h"

#include "ui/style/palette.h"

#include <array>

namespace brokerscope {

QColor memberColour(int number) {
    // The first six have the hues of the Okabe-Ito palette, without its red. Each colour has a relative luminance below
    // 0.1 or above 0.3, as a contrast of 7:1 to white or black requires.
    constexpr std::array<QRgb, 12> kColours = {0xff23499e, 0xffeda63a, 0xff1fae85, 0xffd98cba, 0xfff0e442, 0xff8adcf0,
                                               0xff6b2f9e, 0xffa6d854, 0xff005f63, 0xffd9c3a0, 0xffb5a8f5, 0xff8a2a66};
    return QColor::fromRgb(kColours.at(static_cast<unsigned>(number) % kColours.size()));
}

QColor memberLabelColour(const QColor& ground) {
    return contrastRatio(Qt::white, ground) >= contrastRatio(Qt::black, ground) ? Qt::white : Qt::black;
}

}  // namespace brokerscope
