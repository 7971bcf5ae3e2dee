#pragma once

#include "core/base/error.h"
#include "core/workbench/topics/reading_start.h"
#include "core/workbench/workbench.h"

#include <string_view>

namespace brokerscope {

// Reads --from into `options`: beginning, end, an offset, @ with ms since 1970 or a time of a day as readTime() takes
// it; without a zone it is UTC, as every time here. Errors: InvalidValue, and those of checkTimeUnit().
Result<void> readFetchFrom(std::string_view text, FetchOptions& options);

// The same, and -N for N offsets before the end.
Result<void> readFetchFromOrTail(std::string_view text, FetchOptions& options);

// Reads --until, which takes the forms of readFetchFrom(). Errors: the same, and Other for an end before the start.
Result<ReadingEnd> readFetchUntil(std::string_view text, const FetchOptions& start);

// Refuses an @NUMBER that is probably not in milliseconds, and accepts any other text. Errors: Other.
Result<void> checkTimeUnit(std::string_view option, std::string_view text);

// TOPIC or TOPIC:PARTITION. Errors: InvalidValue.
Result<void> readFetchTopic(std::string_view text, FetchOptions& options);

}  // namespace brokerscope
