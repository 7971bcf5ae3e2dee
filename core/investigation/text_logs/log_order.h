#pragma once

#include "core/base/files/byte_source.h"
#include "core/base/strings/written_time.h"
#include "core/capture/log_lines/log_dates.h"
#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

// Puts the entries of one file oldest first, and gives their times a day and a zone.
void completeLogTimes(std::vector<LogEntry>& entries, const ZoneOffset& zone, std::int64_t nowMs);

// A place where a writer's clock went back.
struct ClockStep {
    const LogEntry* entry = nullptr;  // the first after it, in the vector given to followLineOrder()
    std::int64_t addedMs = 0;         // to its time
};

// Puts the files of each clock one after the other, and makes their times follow the order of the lines where a
// clock went back. Lines that only follow older ones because logs were concatenated keep their times.
std::vector<ClockStep> followLineOrder(std::vector<LogEntry>& entries);

}  // namespace brokerscope
