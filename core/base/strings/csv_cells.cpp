#include "core/base/strings/csv_cells.h"

namespace brokerscope {

std::size_t csvCellEnd(std::string_view row, std::size_t from) {
    std::size_t quote = row.find('"', from);
    while (quote != std::string_view::npos && row.substr(quote + 1).starts_with('"')) {
        quote = row.find('"', quote + 2);
    }
    return quote;
}

std::vector<std::string_view> csvCells(std::string_view row, char separator) {
    std::vector<std::string_view> cells;
    for (std::size_t end = 0; end != std::string_view::npos; row.remove_prefix(end + 1)) {
        end = row.find(separator, row.starts_with('"') ? csvCellEnd(row, 1) : 0);
        cells.push_back(row.substr(0, end));
    }
    return cells;
}

std::string csvCellText(std::string_view cell) {
    if (!cell.starts_with('"')) {
        return std::string(cell);
    }
    std::string text;
    for (std::size_t at = 1; at < cell.size(); ++at) {
        at += cell[at] == '"' ? 1 : 0;
        text += cell.substr(at, 1);
    }
    return text;
}

}  // namespace brokerscope
