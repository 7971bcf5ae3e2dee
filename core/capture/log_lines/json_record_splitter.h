#pragma once

#include "core/capture/log_lines/log_lines.h"

#include <string>
#include <vector>

namespace brokerscope {

// Cuts a JSON export of any size into its records, and passes each on as one line, under the number of the line in
// which it starts or, if that is taken, the next free one. A list holds records from its first element with both a
// timestamp and a sentence; what remains of a top-level value is a record too. Text between the values passes through.
// Borrows the sinks.
class JsonRecordSplitter {
public:
    // Whether text that starts like this is JSON, other than one flat record per line.
    static bool isNeededFor(std::string_view head);

    explicit JsonRecordSplitter(const LogLineSinks& sinks) : m_sinks(sinks) {}

    void addChunk(std::string_view text);
    LogLineCounts finish(bool isComplete);
    bool isWanted() const { return m_isWanted; }

private:
    // An object, a list or a string that has not ended.
    struct OpenValue {
        char opener = '{';
        std::size_t start = 0;  // in m_text
        std::uint64_t line = 0;
        bool holdsRecords = false;
        std::string origin = {};  // of those records, from the fields before the list
    };

    void addCharacter(char c);
    void addStructure(char c);
    void closeValue();
    void endLine();
    void flush();
    void passOn(std::string_view record, std::uint64_t line);

    const LogLineSinks& m_sinks;
    LogLineCounts m_counts;
    std::string m_text;  // of the top-level value, without the records that were passed on
    std::uint64_t m_textLine = 1;
    std::uint64_t m_lastNumber = 0;
    std::vector<OpenValue> m_open;
    bool m_isEscaped = false;
    bool m_isPlainLine = false;
    bool m_isLineStart = true;
    bool m_isOverlong = false;
    bool m_isWanted = true;
};

}  // namespace brokerscope
