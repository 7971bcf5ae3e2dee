#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// A "sep=" line, a title or blank lines may precede the header.
inline constexpr std::uint64_t kMaxCsvHeaderLine = 4;

// The columns of a log that was exported as a table.
class CsvLayout {
public:
    // Nothing: the line is no header with a column for the message.
    static std::optional<CsvLayout> fromHeader(std::string_view line);

    // Whether a quoted cell is open at the end of the line; `wasOpen`: at its start.
    bool endsInCell(std::string_view line, bool wasOpen) const;
    // The row as a JSON object with the column names in lower case. Surplus cells belong to an unquoted message.
    std::string toJson(std::string_view row) const;

private:
    char m_separator = ',';
    std::vector<std::string> m_names;
    std::size_t m_message = 0;
};

}  // namespace brokerscope
