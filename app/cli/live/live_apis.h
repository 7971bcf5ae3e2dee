#pragma once

#include "app/cli/support/command_context.h"
#include "core/text/reference/schema_json.h"

#include <map>
#include <vector>

namespace brokerscope {

// Ranges of each broker by API key.
using BrokerRanges = std::map<std::int16_t, std::vector<BrokerRange>>;

// Asks every broker of the cluster for its versions. Says what went wrong and returns its status; 0, and 1 where an
// answer was an error or came unasked: `ranges` is filled.
int readBrokerRanges(const CommandContext& context, BrokerRanges& ranges);

}  // namespace brokerscope
