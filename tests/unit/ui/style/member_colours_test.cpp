#include "ui/style/member_colours.h"

#include "ui/style/palette.h"

#include <gtest/gtest.h>

#include <cmath>
#include <numeric>

namespace brokerscope {
namespace {

using Channels = std::array<double, 3>;
using ColourMatrix = std::array<Channels, 3>;

constexpr int kMemberColourCount = 12;

// For linear RGB at full severity, from Machado, Oliveira and Fernandes (2009).
const std::map<std::string, ColourMatrix> kVisions{
    {"normal", {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}}},
    {"protanopia", {{{0.152, 1.053, -0.205}, {0.115, 0.786, 0.099}, {-0.004, -0.048, 1.052}}}},
    {"deuteranopia", {{{0.367, 0.861, -0.228}, {0.280, 0.673, 0.047}, {-0.012, 0.043, 0.969}}}},
    {"tritanopia", {{{1.256, -0.077, -0.179}, {-0.078, 0.931, 0.148}, {0.005, 0.691, 0.304}}}}};
// From linear sRGB to XYZ, divided by the white point D65.
constexpr ColourMatrix kToRelativeXyz{{{0.434, 0.376, 0.190}, {0.213, 0.715, 0.072}, {0.018, 0.109, 0.873}}};

Channels transformed(const ColourMatrix& matrix, const Channels& colour) {
    Channels result{};
    std::ranges::transform(matrix, result.begin(), [&colour](const Channels& row) {
        return std::clamp(std::inner_product(row.begin(), row.end(), colour.begin(), 0.0), 0.0, 1.0);
    });
    return result;
}

// No member's colour is dark enough for the linear part of CIELAB.
Channels labOf(const QColor& colour, const ColourMatrix& vision) {
    const auto linear = [](int channel) { return relativeLuminance(QColor(channel, channel, channel)); };
    const Channels rgb{linear(colour.red()), linear(colour.green()), linear(colour.blue())};
    const auto [x, y, z] = transformed(kToRelativeXyz, transformed(vision, rgb));
    return {116 * std::cbrt(y) - 16, 500 * (std::cbrt(x) - std::cbrt(y)), 200 * (std::cbrt(y) - std::cbrt(z))};
}

TEST(MemberColours, TheFirstSixStayApartForEveryCommonKindOfColourVision) {
    constexpr double kMinDistance = 15;  // six times the difference that is just noticeable
    for (const auto& [name, vision] : kVisions) {
        const int count = name == "normal" ? kMemberColourCount : 6;
        for (int first = 0; first < count; ++first) {
            const Channels one = labOf(memberColour(first), vision);
            for (int second = first + 1; second < count; ++second) {
                const Channels other = labOf(memberColour(second), vision);
                EXPECT_GE(std::hypot(one[0] - other[0], one[1] - other[1], one[2] - other[2]), kMinDistance)
                    << name << ": " << first << " and " << second;
            }
        }
    }
}

TEST(MemberColours, TheFirstSixHaveSixHuesAndNoneIsRed) {
    for (int first = 0; first < kMemberColourCount; ++first) {
        const int hue = memberColour(first).hsvHue();
        EXPECT_TRUE(hue > 30 && hue < 330) << first;
        for (int second = first + 1; second < 6; ++second) {
            EXPECT_GE(std::abs(hue - memberColour(second).hsvHue()), 18) << first << " and " << second;
        }
    }
}

TEST(MemberColours, LabelsHaveTheContrastOfTheHighContrastThemes) {
    for (int number = 0; number < kMemberColourCount; ++number) {
        EXPECT_GE(contrastRatio(memberLabelColour(memberColour(number)), memberColour(number)), 7) << number;
    }
}

}  // namespace
}  // namespace brokerscope
