#pragma once

#include "core/value/filter/filter.h"

#include <string_view>

namespace brokerscope {

// False: no value in this JSON text can pass the test of a path, because the text lacks the test's literal. True says
// nothing. It parses nothing, and is true wherever an escape or another spelling of a number or time could match.
bool jsonMayPass(std::string_view json, const FilterTest& test);

}  // namespace brokerscope
