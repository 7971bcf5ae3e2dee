#pragma once

#include "app/cli/support/command_context.h"
#include "core/value/filter/search_tally.h"

namespace brokerscope {

// Says on stderr what a search could not evaluate, and what it searched if nothing matched. `noun` is "record" or
// "exchange". Returns 1 if something could not be evaluated, 2 if no schema has a path of the filter, and else 0.
int reportSearch(const CommandContext& context, const Filter& filter, const SearchTally& tally, std::string_view noun);

}  // namespace brokerscope
