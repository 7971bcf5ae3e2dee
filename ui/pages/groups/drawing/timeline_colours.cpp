#include "ui/pages/groups/drawing/timeline_colours.h"

#include "ui/style/palette.h"

#include <algorithm>
#include <array>
#include <utility>

namespace brokerscope {
namespace {

enum class Mood : std::uint8_t { Settled, Waiting, Moving, Idle, Gone };

constexpr std::array<std::pair<std::string_view, Mood>, 10> kMoods = {{{"Stable", Mood::Settled},
                                                                       {"Empty", Mood::Idle},
                                                                       {"Dead", Mood::Gone},
                                                                       {"PreparingRebalance", Mood::Waiting},
                                                                       {"CompletingRebalance", Mood::Moving},
                                                                       {"Assigning", Mood::Waiting},
                                                                       {"Reconciling", Mood::Moving},
                                                                       {"NotReady", Mood::Waiting},
                                                                       {"Initializing", Mood::Waiting},
                                                                       {"Unknown", Mood::Idle}}};

Mood moodOf(std::string_view state) {
    const auto found = std::ranges::find(kMoods, state, &std::pair<std::string_view, Mood>::first);
    return found == kMoods.end() ? Mood::Idle : found->second;
}

}  // namespace

QColor stateColour(const Palette& palette, std::string_view state) {
    constexpr std::array<qreal, 5> kStrengths = {0.13, 0.85, 0.6, 0.05, 0.35};  // by Mood
    return palette.blend(palette.text, kStrengths.at(static_cast<std::size_t>(moodOf(state))));
}

QColor readColour(const Palette& palette) {
    constexpr qreal kStrength = 0.13;
    return palette.blend(palette.accent, kStrength);
}

QColor growthColour(const Palette& palette) {
    constexpr qreal kStrength = 0.45;
    return palette.blend(palette.warning, kStrength);
}

QColor pauseColour(const Palette& palette) {
    constexpr qreal kStrength = 0.75;
    return palette.blend(palette.muted, kStrength);
}

}  // namespace brokerscope
