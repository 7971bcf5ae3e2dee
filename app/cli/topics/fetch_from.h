#pragma once

#include "app/cli/support/command_context.h"
#include "core/base/error.h"
#include "core/workbench/workbench.h"

#include <string_view>

namespace brokerscope {

// Reads --from into `options`: beginning, end, an offset, @ with ms since 1970 or a time of a day as readTime() takes
// it; without a zone it is UTC, as every time here. Errors: InvalidValue.
Result<void> readFetchFrom(std::string_view text, FetchOptions& options);

// The same, and -N for N offsets before the end.
Result<void> readFetchFromOrTail(std::string_view text, FetchOptions& options);

// For an @NUMBER that is probably not in milliseconds: the time that it is read as, and what may have been meant.
// Empty for any other text.
std::string doubtAboutTime(std::string_view option, std::string_view text);
std::string doubtAboutEpochMs(std::string_view name, std::string_view prefix, std::int64_t number);
void warnOfDoubtfulTime(const CommandContext& context, std::string_view option, std::string_view text);

// TOPIC or TOPIC:PARTITION. Errors: InvalidValue.
Result<void> readFetchTopic(std::string_view text, FetchOptions& options);

}  // namespace brokerscope
