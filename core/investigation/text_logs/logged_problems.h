#pragma once

#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/text_logs.h"

namespace brokerscope {

// Which of a process's errors are worth reporting. One that is rarer than its threshold is always reported, as minor.
enum class ErrorInterest : std::uint8_t {
    Lasting,  // its log shows that it works
    Brief,    // it does not, so an error that clients retry is reported too, as minor
    Any  // someone asks about these few lines: once is enough, and a routine line is explained if there is nothing else
};

struct LoggingProcess {
    ErrorInterest interest = ErrorInterest::Any;
    std::uint64_t lines = 0;   // of its file
    bool isUnrelated = false;  // to Kafka
};

// Removes the errors from the entries, which are in order of time, and turns each episode of one into a problem, with
// the catalogue's texts filled in.
std::vector<LoggedProblem> takeLoggedProblems(std::vector<LogEntry>& entries,
                                              std::span<const LoggingProcess> processes);

}  // namespace brokerscope
