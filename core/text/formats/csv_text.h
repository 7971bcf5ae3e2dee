#pragma once

#include <string>
#include <string_view>

namespace brokerscope {

// Appends a cell, in quotes where needed. An apostrophe keeps a spreadsheet from taking it for a formula.
void appendCsv(std::string& out, std::string_view field);

}  // namespace brokerscope
