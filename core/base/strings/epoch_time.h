#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace brokerscope {

// Why a number is probably no time in epoch milliseconds: the time that it is read as, and what may have been meant.
// Empty from 2001 to 2099, and for 0 or less. `name` and `prefix` stand before the number, as in "--from @17".
std::string doubtAboutEpochMs(std::string_view name, std::string_view prefix, std::int64_t number);

// Whether it is in those years.
bool isPlausibleEpochMs(std::int64_t ms);
// Whether it is in those years if it is read as seconds.
bool looksLikeEpochSeconds(std::int64_t number);

}  // namespace brokerscope
