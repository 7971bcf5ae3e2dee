#pragma once

#include "core/investigation/text_logs/log_entry.h"

namespace brokerscope {

// Finds the one error of each record, which is a line with its stack trace. Not thread safe.
class ErrorRecords {
public:
    // Takes every line, before the functions below. True: it starts a record.
    bool startsRecord(std::string_view line);
    // Whether the line is an error, or a warning of Kafka or one of its clients.
    static bool isComplaint(std::string_view line);
    // Fills in the message, shape, client and group of such a line. It is inferred if it does not mention Kafka.
    static void describeUnrecognized(std::string_view line, LogEntry& entry);
    // At that level, clients log the errors that they expect and handle.
    static bool isDebugOutput(std::string_view line);

    // Adds the errors in the text, which may have several lines.
    void addErrors(std::string_view text, const LogEntry& place);
    // Adds a text that may name the client or its library.
    void addContext(std::string_view text);
    bool hasErrors() const { return !m_errors.empty(); }
    // Ends the record. `isAboutKafka`: that is known, so that a generic wording needs no other sign.
    std::optional<LogEntry> takeError(bool isAboutKafka);

private:
    std::vector<LogEntry> m_errors;
    LogEntry m_names;
    bool m_mentionsKafka = false;
    bool m_hasException = false;  // a further one starts a record, unless it is a cause
    bool m_isFirstLine = true;
};

}  // namespace brokerscope
