#pragma once

#include <cstdint>
#include <string>

namespace brokerscope {

// "16 ms", "7.4 s", "45 s", "2 min 5 s", "3 d 4 h"; "unknown" below 0.
std::string roundedDuration(std::int64_t ms);

}  // namespace brokerscope
