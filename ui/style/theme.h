#pragma once

#include <cstdint>

namespace brokerscope {

// Which colours the window wears. System follows the desktop: light or dark by the luminance of its own palette.
// Settings store the numbers.
enum class Theme : std::uint8_t { System = 0, Light = 1, Dark = 2, HighContrastLight = 3, HighContrastDark = 4 };

}  // namespace brokerscope
