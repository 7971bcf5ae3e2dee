#pragma once

#include "core/groups/lag/recorded_offsets.h"
#include "core/investigation/text_logs/log_entry.h"
#include "core/investigation/text_logs/text_logs.h"

namespace brokerscope {

// One moment of a group, as kafka-consumer-groups --describe prints it.
struct DescribeTable {
    struct Row {
        PartitionOffsets offsets;
        std::string memberId;  // empty: the partition has no owner
        std::string host;
        std::string clientId;
        std::shared_ptr<const LogPlace> line;
    };

    std::string group;
    bool hasOwnerColumn = false;
    std::map<std::pair<std::string, std::int32_t>, Row> rows;  // by topic and partition; never empty

    // The table has no time, so all of these are undated.
    std::vector<GroupEvent> events() const;
    TimedOffsets offsets() const;
    LoggedProblem summary() const;
};

// Collects those tables from lines. Of repeated rows the last counts. Not thread safe.
class DescribeTableReader {
public:
    static constexpr std::size_t kMaxRows = 100'000;

    void setHeader(std::string_view line);
    bool hasHeader() const { return !m_columns.empty(); }
    bool isOverfull() const { return m_rows > kMaxRows; }
    // False: the line is no row.
    bool addRow(std::string_view line, const LogPlace& place);
    std::vector<DescribeTable> takeTables();

private:
    std::vector<std::string> m_columns;
    std::vector<std::size_t> m_starts;
    std::map<std::string, DescribeTable> m_tables;
    std::size_t m_rows = 0;
};

}  // namespace brokerscope
