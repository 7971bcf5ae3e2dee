#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace brokerscope {

// The quote that ends a cell whose text starts at `from`; npos: none.
std::size_t csvCellEnd(std::string_view row, std::size_t from);
// With their quotes.
std::vector<std::string_view> csvCells(std::string_view row, char separator);
std::string csvCellText(std::string_view cell);

}  // namespace brokerscope
