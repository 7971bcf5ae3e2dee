#include "core/capture/log_lines/csv_layout.h"

#include "core/base/strings/ascii.h"
#include "core/base/strings/csv_cells.h"
#include "core/capture/log_lines/keyed_values.h"
#include "core/capture/log_lines/log_time.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

namespace brokerscope {
namespace {

constexpr std::size_t kMaxColumnNameBytes = 100;
constexpr auto kMessageColumns =
    std::to_array<std::string_view>({"message", "@message", "_raw", "msg", "log", "line", "content", "text", "body",
                                     "textpayload", "logmessage", "logentry", "_source.message"});

// A date or a clock time alone is recognized under a header in any language.
std::string columnKey(const std::string& name, const std::string& text) {
    constexpr std::size_t kMaxClockBytes = 18;
    if (text.size() > kMaxClockBytes) {
        return name;
    }
    if (const auto time = findLogTime(text, 0)) {
        return time->form == LogTime::Form::Clock && !time->needsDateOrder ? "time" : name;
    }
    const LogTime midnight = findLogTime(text + " 00:00:00", 0).value_or(LogTime());
    const bool hasYear = text.size() >= std::string_view("1.2.2026").size() && text.find("20") != std::string::npos;
    return hasYear && (midnight.form == LogTime::Form::NoZone || midnight.needsDateOrder) ? "date" : name;
}

}  // namespace

std::optional<CsvLayout> CsvLayout::fromHeader(std::string_view line) {
    for (const char separator : {',', ';', '\t', '|'}) {
        CsvLayout layout;
        layout.m_separator = separator;
        for (const std::string_view cell : csvCells(line, separator)) {
            const std::string name = asciiLowered(csvCellText(withoutIndent(cell)));
            layout.m_names.push_back(name.substr(0, name.find_last_not_of(' ') + 1));
        }
        const std::vector<std::string>& names = layout.m_names;
        const auto message = std::ranges::find_first_of(names, kMessageColumns);
        const bool areNames = std::ranges::all_of(names, [](const std::string& name) {
            return name.size() <= kMaxColumnNameBytes && name.find(':') == std::string::npos;
        });
        if (names.size() > 1 && areNames && message != names.end()) {
            layout.m_message = static_cast<std::size_t>(message - names.begin());
            return layout;
        }
    }
    return std::nullopt;
}

bool CsvLayout::endsInCell(std::string_view line, bool wasOpen) const {
    const std::size_t closed = wasOpen ? csvCellEnd(line, 0) : 0;
    if (closed == std::string_view::npos) {
        return true;
    }
    const std::string_view last = csvCells(line.substr(wasOpen ? closed + 1 : 0), m_separator).back();
    return last.starts_with('"') && csvCellEnd(last, 1) == std::string_view::npos;
}

std::string CsvLayout::toJson(std::string_view row) const {
    const std::vector<std::string_view> cells = csvCells(row, m_separator);
    if (cells.size() <= m_message) {
        return std::string(row);
    }
    const std::size_t surplus = cells.size() - std::min(cells.size(), m_names.size());
    nlohmann::json object = nlohmann::json::object();
    for (std::size_t column = 0; column + surplus < cells.size(); ++column) {
        std::string text = csvCellText(cells[column > m_message ? column + surplus : column]);
        for (std::size_t more = 1; column == m_message && more <= surplus; ++more) {
            text.append(1, m_separator).append(cells[column + more]);
        }
        const std::string key = columnKey(m_names[column], text);
        object[key] = std::move(text);
    }
    return object.dump(-1, ' ', false, nlohmann::json::error_handler_t::replace);
}

}  // namespace brokerscope
