#pragma once

namespace brokerscope {

// A default button with this property set to true has the colour of errors.
inline constexpr const char* kDestructiveProperty = "isDestructive";

}  // namespace brokerscope
