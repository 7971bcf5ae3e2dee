#include "core/groups/offsets/offset_file.h"

#include "core/base/files/text_decoder.h"
#include "core/base/strings/ascii.h"
#include "core/base/strings/counted.h"
#include "core/base/strings/csv_cells.h"
#include "core/base/strings/parse_integer.h"
#include "core/base/strings/text_conversion.h"
#include "core/base/strings/text_scan.h"

#include <algorithm>
#include <fmt/format.h>
#include <nlohmann/json.hpp>
#include <optional>
#include <span>
#include <sstream>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxQuotedCellBytes = 60;
constexpr std::size_t kMaxTitleLines = 4;
constexpr std::size_t kOffsetColumns = 3;  // without the group

// Every function returns what is wrong, or an empty text.
class OffsetRows {
public:
    std::string add(const std::string& topic, const std::string& partition, const std::optional<std::string>& offset) {
        const auto index = parseDigits<std::int32_t>(partition);
        const auto number = parseDigits<std::int64_t>(offset.value_or(""));
        if (topic.empty()) {
            return "the topic is missing";
        }
        if (!index) {
            return fmt::format("the partition \"{}\" must consist of digits only",
                               leadingCharacters(partition, kMaxQuotedCellBytes));
        }
        if (offset && !number) {
            return fmt::format("the offset \"{}\" must consist of digits only",
                               leadingCharacters(*offset, kMaxQuotedCellBytes));
        }
        const auto [entry, isNew] = offsets.emplace(std::pair(topic, *index), number.value_or(-1));
        if (!isNew && entry->second != number.value_or(-1)) {
            return fmt::format("{}-{} already has another offset", topic, *index);
        }
        return {};
    }

    FileOffsets offsets;
};

std::unexpected<Error> offsetFileError(std::size_t line, const std::string& problem) {
    return failure(MessageId::Other, {fmt::format("line {}: {}", line, problem)});
}

std::string addPlanEntry(OffsetRows& rows, const nlohmann::json& entry) {
    const auto isScalar = [&entry](const char* key) { return entry.contains(key) && entry.at(key).is_primitive(); };
    if (!isScalar("topic") || !isScalar("partition") || !isScalar("to")) {
        return R"(an entry of a plan needs "topic", "partition" and "to")";
    }
    const auto text = [&entry](const char* key) {
        return entry.at(key).is_string() ? entry.at(key).get<std::string>() : entry.at(key).dump();
    };
    if (entry.contains("error") && !entry.at("error").is_null()) {
        return fmt::format("the plan has an error for {}-{}; correct or remove that entry", text("topic"),
                           text("partition"));
    }
    return rows.add(text("topic"), text("partition"),
                    entry.at("to").is_null() ? std::nullopt : std::optional(text("to")));
}

// Objects one after the other, or in an array.
Result<OffsetFile> parseOffsetPlan(const std::string& text) {
    OffsetRows rows;
    std::istringstream in(text);
    while (!(in >> std::ws).eof()) {
        const auto start = text.begin() + in.tellg();
        const auto refuse = [&](const std::string& problem) {
            return offsetFileError(static_cast<std::size_t>(std::count(text.begin(), start, '\n')) + 1, problem);
        };
        nlohmann::json entries;
        try {
            in >> entries;
        } catch (const nlohmann::json::exception&) {
            return refuse("the entry that starts here is not valid JSON");
        }
        const auto* first = entries.is_array() ? entries.get_ref<const nlohmann::json::array_t&>().data() : &entries;
        for (const nlohmann::json& entry : std::span(first, entries.is_array() ? entries.size() : 1)) {
            if (const std::string problem = addPlanEntry(rows, entry); !problem.empty()) {
                return refuse(problem);
            }
        }
    }
    return OffsetFile{rows.offsets};
}

// Without the empty ones at the end. The separator is the one that gives the most.
std::vector<std::string> offsetCells(std::string_view line) {
    std::vector<std::string_view> best;
    for (const char separator : {',', ';', '\t', '|'}) {
        if (auto raw = csvCells(line, separator); raw.size() > best.size() && best.size() < kOffsetColumns) {
            best = std::move(raw);
        }
    }
    std::vector<std::string> cells;
    std::ranges::transform(best, std::back_inserter(cells),
                           [](std::string_view cell) { return std::string(trimmed(csvCellText(trimmed(cell)))); });
    while (!cells.empty() && cells.back().empty()) {
        cells.pop_back();
    }
    return cells;
}

// Positions in a row.
struct OffsetColumns {
    std::optional<std::size_t> group;
    std::size_t topic = 0;
    std::size_t partition = 1;
    std::size_t offset = 2;
    std::size_t count = kOffsetColumns;

    static std::optional<OffsetColumns> ofHeader(const std::vector<std::string>& cells) {
        std::map<std::string, std::size_t> named;
        for (std::size_t at = 0; at < cells.size(); ++at) {
            named[asciiLowered(cells[at])] = at;
        }
        const auto offset = named.find(named.contains("new-offset") ? "new-offset" : "offset");
        if (offset == named.end() || !named.contains("topic") || !named.contains("partition")) {
            return std::nullopt;
        }
        return OffsetColumns{named.contains("group") ? std::optional(named["group"]) : std::nullopt, named["topic"],
                             named["partition"], offset->second, cells.size()};
    }
};

class OffsetTable {
public:
    explicit OffsetTable(std::string group) : m_group(std::move(group)) {}

    // What is wrong; empty: nothing.
    std::string add(std::vector<std::string> cells) {
        if (const auto header = OffsetColumns::ofHeader(cells)) {
            m_columns = header;
            m_hasHeader = true;
            return {};
        }
        if (!m_columns && cells.size() == kOffsetColumns) {
            m_columns.emplace();
        } else if (!m_columns && cells.size() == kOffsetColumns + 1) {
            m_columns = {.group = 0, .topic = 1, .partition = 2, .offset = 3, .count = cells.size()};
        } else if (!m_columns) {
            return "expected topic,partition,offset or group,topic,partition,offset, or a plan in JSON";
        }
        if (m_hasHeader ? cells.size() > m_columns->count : cells.size() != m_columns->count) {
            return fmt::format("it has {} values, where earlier lines have {}", cells.size(), m_columns->count);
        }
        cells.resize(m_columns->count);
        const bool isOwn = !m_columns->group || cells[*m_columns->group] == m_group;
        if (!isOwn && otherRows++ == 0) {
            otherGroup = cells[*m_columns->group];
        }
        hasSeveralOthers = hasSeveralOthers || (!isOwn && cells[*m_columns->group] != otherGroup);
        OffsetRows ignored;
        return (isOwn ? rows : ignored)
            .add(cells[m_columns->topic], cells[m_columns->partition], cells[m_columns->offset]);
    }

    OffsetRows rows;
    std::size_t otherRows = 0;
    std::string otherGroup;  // of the first of those
    bool hasSeveralOthers = false;

private:
    std::string m_group;
    std::optional<OffsetColumns> m_columns;
    bool m_hasHeader = false;
};

Result<OffsetFile> parseOffsetTable(std::string_view text, const std::string& group) {
    OffsetTable table(group);
    std::optional<std::unexpected<Error>> title;  // an error, unless a header follows it
    std::size_t titleLines = 0;
    for (std::size_t number = 1; !text.empty(); ++number) {
        const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
        text.remove_prefix(std::min(text.size(), line.size() + (text.substr(line.size()).starts_with("\r\n") ? 2 : 1)));
        const std::vector<std::string> cells = offsetCells(line);
        if (cells.empty() || trimmed(line).starts_with('#') || line.starts_with("sep=")) {
            continue;
        }
        if (OffsetColumns::ofHeader(cells)) {
            title.reset();
        } else if (title && cells.size() < kOffsetColumns && ++titleLines < kMaxTitleLines) {
            continue;
        } else if (title) {
            break;
        }
        const std::string problem = table.add(cells);
        if (!problem.empty() && cells.size() < kOffsetColumns && table.rows.offsets.empty() && titleLines++ == 0) {
            title = offsetFileError(number, problem);
        } else if (!problem.empty()) {
            return offsetFileError(number, problem);
        }
    }
    if (title) {
        return *title;
    }
    if (table.otherRows == 0) {
        return OffsetFile{table.rows.offsets};
    }
    const std::string others =
        fmt::format("group \"{}\"{}", table.otherGroup, table.hasSeveralOthers ? " and others" : "");
    if (table.rows.offsets.empty()) {
        return failure(
            MessageId::Other,
            {fmt::format("it has offsets of {}, and none of \"{}\". To use one group's offsets, keep only its "
                         "rows and remove the first column",
                         others, group)});
    }
    return OffsetFile{table.rows.offsets, fmt::format("skipped {} of {}", counted(table.otherRows, "row"), others)};
}

}  // namespace

Result<OffsetFile> parseOffsetFile(std::string_view bytes, const std::string& group) {
    if (bytes.size() > kMaxOffsetFileBytes) {
        return failure(MessageId::Other, {fmt::format("it is larger than {} bytes", kMaxOffsetFileBytes)});
    }
    auto offsets = decodeText(bytes, NonUtf8::Refuse).and_then([&group](const std::string& text) {
        const bool isJson = trimmed(text).starts_with('{') || trimmed(text).starts_with('[');
        return isJson ? parseOffsetPlan(text) : parseOffsetTable(text, group);
    });
    if (offsets && offsets->offsets.empty()) {
        return failure(MessageId::Other, {"it has no offsets"});
    }
    return offsets;
}

}  // namespace brokerscope
