#pragma once

#include "core/base/files/byte_source.h"
#include "core/base/strings/written_time.h"
#include "core/capture/log_lines/log_time.h"
#include <string>

namespace brokerscope {

inline constexpr std::int64_t kMaxSmallStepMs = 5'000;  // as time synchronization makes them

// What the rotated files of one writer share: the path up to ".log" or to a date.
std::string rotationStem(const std::string& path);

// How a file writes dates such as 03/04/2026: by a date that is valid only one way, else by the way that keeps its
// dates closer together, else by the way that is not in the future. Reads the file until that is clear.
DateOrder dateOrderOf(const ByteSource& source, std::int64_t nowMs);

// A time of the hour that autumn repeats is its first occurrence, unless the file has passed that.
std::int64_t utcOfLocalTime(std::int64_t localMs, const ZoneOffset& zone, std::int64_t previousMs);

}  // namespace brokerscope
