#pragma once

#include "core/investigation/findings/occurrence.h"
#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

std::string valueOfError(const LogEntry& error, LogField field);  // empty: absent
std::optional<TopicRecordPlace> recordOfError(const LogEntry& error);
// The catalogue's texts with the values of that line. `bootstrap` is any broker address of its writer, or empty.
Occurrence textsOfError(const KnownError& known, const LogEntry& error, const std::string& bootstrap);

}  // namespace brokerscope
