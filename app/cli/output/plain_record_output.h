#pragma once

#include "app/cli/support/command_context.h"
#include "core/text/payload_text.h"
#include "core/text/record_texts.h"
#include "core/text/records/record_format.h"
#include "core/workbench/topics/record_filter.h"

#include <set>

namespace brokerscope {

// Filters the records of one topic, and writes those of an ordinary topic with their payloads. Problems go to the
// context's PayloadSession, and at its end so does the filter's tally. Not thread safe.
class PlainRecordOutput {
public:
    PlainRecordOutput(const CommandContext& context, const TopicRowContext& topic, const Filter& filter);
    ~PlainRecordOutput();
    PlainRecordOutput(const PlainRecordOutput&) = delete;
    PlainRecordOutput& operator=(const PlainRecordOutput&) = delete;

    // Before the records of each entry. False: the filter admits none of them.
    bool beginEntry(std::int32_t partition, const BatchEntry& entry, const WantedRows& wanted);
    bool admits(std::int64_t number) const { return !m_filter || m_filter->matches(static_cast<std::size_t>(number)); }
    // Whether reading the entry would neither print nor report anything.
    bool canSkipEntry() const { return m_filter && m_filter->canSkipEntry(); }
    // Empty: the filter could be evaluated for every record so far.
    std::string unknownText() const { return m_filter ? m_filter->tally().unknownText("record") : std::string(); }

    // As appendRecordMembers() and appendRecordLine(). False: a payload does not fit.
    bool appendMembers(std::string& out, const RecordView& record, const TakeText& take);
    bool appendLines(std::string& out, const RecordView& record, std::size_t indent, const TakeText& take);
    bool appendFormatted(std::string& out, const RecordFormat& format, std::int32_t partition,
                         const RecordView& record);

private:
    bool isMasked(const RecordView& record) const { return isConnectSecret(record) && !m_context.global.unmask; }
    bool noteProblems();
    void noteMissingSchema(const Diagnostic& problem);

    const CommandContext& m_context;
    std::string m_topic;
    RecordPayloads m_payloads;
    std::optional<RecordFilter> m_filter;
    std::set<std::vector<std::string>> m_missing;
};

}  // namespace brokerscope
