#include "core/investigation/text_logs/describe_table.h"

#include "core/base/strings/parse_integer.h"
#include "core/base/strings/shell_word.h"
#include "core/base/strings/utf8.h"
#include "core/groups/events/undated_time.h"
#include "core/groups/lag/lag_analysis.h"

#include <algorithm>
#include <fmt/format.h>
#include <utility>

namespace brokerscope {
namespace {

constexpr std::int64_t kTableMs = undatedTime(1);
constexpr std::int64_t kMaxTablePartition = 1'000'000;

std::vector<std::string> tableCells(std::string_view line) {
    constexpr std::string_view kSeparators = " \t|";
    std::vector<std::string> cells;
    for (std::size_t at = 0; (at = line.find_first_not_of(kSeparators)) != std::string_view::npos;) {
        const std::string_view cell = line.substr(at, line.find_first_of(kSeparators, at) - at);
        cells.push_back(displayUtf8(asBytes(cell)));
        line.remove_prefix(at + cell.size());
    }
    return cells;
}

EventEvidence evidenceOfRow(const DescribeTable::Row& row) {
    return {EventSource::ClientLog, 0, ExchangeId::None, {}, static_cast<std::uint32_t>(row.line->number), row.line};
}

// For names with blanks. Empty: the line is not aligned with the header, whose columns begin at `starts`.
std::vector<std::string> alignedCells(std::string_view line, const std::vector<std::size_t>& starts) {
    std::vector<std::string> cells;
    std::size_t column = 0;  // in characters
    for (std::size_t at = 0; at < line.size(); ++at) {
        const bool continuesCharacter = (static_cast<unsigned char>(line[at]) & 0xC0U) == 0x80U;
        if (!continuesCharacter && cells.size() < starts.size() && column++ == starts[cells.size()]) {
            if (at > 0 && line[at - 1] != ' ') {
                return {};
            }
            cells.emplace_back();
        }
        if (!cells.empty()) {
            cells.back() += line[at];
        }
    }
    for (std::string& cell : cells) {
        cell = displayUtf8(asBytes(std::string_view(cell).substr(0, cell.find_last_not_of(" |") + 1)));
    }
    return cells;
}

}  // namespace

std::vector<GroupEvent> DescribeTable::events() const {
    std::map<std::string, std::pair<const Row*, Assignment>> members;
    for (const auto& [partition, row] : rows) {
        auto& [last, assignment] = members[row.memberId];
        last = &row;
        assignment.push_back({partition.first, {}, TaskRole::Active, {partition.second}, {}});
    }
    members.erase("");
    std::vector<GroupEvent> all;
    EventEvidence ofGroup = evidenceOfRow(rows.begin()->second);
    ofGroup.index = 0;
    all.push_back({group, GroupType::Unknown, ofGroup, kTableMs, 0, GroupStatus()});
    for (const auto& [id, owner] : members) {
        MemberStatus member;
        member.memberId = id;
        member.host = owner.first->host;
        member.clientId = owner.first->clientId;
        member.assigned = std::make_shared<const Assignment>(normalized(owner.second));
        all.push_back({group, GroupType::Unknown, evidenceOfRow(*owner.first), kTableMs, 0, std::move(member)});
    }
    return all;
}

TimedOffsets DescribeTable::offsets() const {
    TimedOffsets reading{kTableMs, {}};
    reading.offsets.group = group;
    for (const auto& [partition, row] : rows) {
        reading.offsets.partitions.push_back(row.offsets);
    }
    return reading;
}

LoggedProblem DescribeTable::summary() const {
    const auto lagOfRow = [](const auto& row) { return row.second.offsets.lag().value_or(0); };
    const Row& worst = std::ranges::max_element(rows, {}, lagOfRow)->second;
    const GroupLag total = lagOf(offsets(), SchemaRegistry::embedded());
    std::string text = "The total lag is unknown";
    if (total.lag >= 0) {
        text = fmt::format("The table shows a lag of {}{}", total.isPartial() ? ">=" : "", total.lag);
    }
    if (const std::int64_t lag = worst.offsets.lag().value_or(0); lag > 0) {
        text += fmt::format("; the largest part, {}, is in {}-{} from offset {}", lag, worst.offsets.topic,
                            worst.offsets.partition, worst.offsets.committed);
        text += worst.host.empty() ? "" : fmt::format(" (owner: {} on {})", worst.clientId, worst.host);
    }
    const auto addCount = [&](std::string_view label, auto applies) {
        if (const auto count = std::ranges::count_if(rows, applies, &decltype(rows)::value_type::second); count > 0) {
            text += fmt::format(". Partitions {}: {} of {}", label, count, rows.size());
        }
    };
    addCount("without an owner", [this](const Row& row) { return hasOwnerColumn && row.memberId.empty(); });
    addCount("without a committed offset", [](const Row& row) { return row.offsets.committed < 0; });
    addCount("committed beyond the log end", [](const Row& row) { return row.offsets.lag().value_or(0) < 0; });
    if (total.isPartial()) {
        text += ". " + total.problem;
    }
    LoggedProblem problem{
        .finding = "LAG_SNAPSHOT", .subject = {.group = group}, .lines = {{kTableMs, evidenceOfRow(worst)}}};
    problem.latest.detail = std::move(text);
    const std::string argument = suggestedArgument(group);
    problem.latest.next = "bscope groups describe " + (argument.empty() ? "GROUP" : argument) + " -b HOST:PORT";
    return problem;
}

void DescribeTableReader::setHeader(std::string_view line) {
    m_columns = tableCells(line);
    m_starts.clear();
    for (const std::string& column : m_columns) {
        m_starts.push_back(line.find(column, m_starts.empty() ? 0 : line.find(' ', m_starts.back())));
    }
}

bool DescribeTableReader::addRow(std::string_view line, const LogPlace& place) {
    std::vector<std::string> cells = tableCells(line);
    const bool isOtherHeader = !cells.empty() && (cells.front() == "GROUP" || cells.front() == "TOPIC");
    if (isOtherHeader) {
        m_columns.clear();
    }
    if (cells.size() > m_columns.size()) {
        if (auto aligned = alignedCells(line, m_starts); aligned.size() == m_columns.size()) {
            cells = std::move(aligned);
        }
    }
    const auto cell = [&](std::string_view name) {
        const auto column = static_cast<std::size_t>(std::ranges::find(m_columns, name) - m_columns.begin());
        return column < std::min(m_columns.size(), cells.size()) && cells[column] != "-" ? cells[column]
                                                                                         : std::string();
    };
    const std::int64_t partition = parseInteger<std::int64_t>(cell("PARTITION")).value_or(-1);
    const std::int64_t committed = parseInteger<std::int64_t>(cell("CURRENT-OFFSET")).value_or(-1);
    const std::int64_t logEnd = parseInteger<std::int64_t>(cell("LOG-END-OFFSET")).value_or(-1);
    if (partition < 0 || partition > kMaxTablePartition || std::max(committed, logEnd) < 0) {
        return false;
    }
    if (++m_rows > kMaxRows) {
        return true;
    }
    DescribeTable::Row row;
    row.memberId = cell("CONSUMER-ID");
    row.host = cell("HOST");
    row.clientId = cell("CLIENT-ID");
    row.line = std::make_shared<const LogPlace>(place);
    row.offsets.topic = cell("TOPIC");
    row.offsets.partition = static_cast<std::int32_t>(partition);
    row.offsets.committed = committed;
    row.offsets.logEnd = logEnd;
    const std::string group = cell("GROUP").empty() ? std::string(kUnnamedGroup) : cell("GROUP");
    DescribeTable& table = m_tables[group];
    table.group = group;
    table.hasOwnerColumn = std::ranges::find(m_columns, "CONSUMER-ID") - m_columns.begin() <
                           std::min(std::ssize(cells), std::ssize(m_columns));
    table.rows[{row.offsets.topic, row.offsets.partition}] = row;
    return true;
}

std::vector<DescribeTable> DescribeTableReader::takeTables() {
    std::vector<DescribeTable> tables;
    for (auto& [group, table] : std::exchange(m_tables, {})) {
        tables.push_back(std::move(table));
    }
    return tables;
}

}  // namespace brokerscope
