#pragma once

#include "core/base/error.h"

#include <string>
#include <vector>

namespace brokerscope {

// One rule that clients rely on, with the requests that test it (resources/scenarios, docs/reference/pages.md).
struct Scenario {
    std::string name;         // "bad-crc"
    std::string area;         // "records"
    std::string rule;         // what Kafka does, in a sentence
    std::string consequence;  // what a client suffers if a broker breaks the rule
    std::string definition;   // its JSON, for scenarioChain()
};

// By area, in the order of a run. Any thread.
const std::vector<Scenario>& allScenarios();

// Those that `names` name, directly or by their area; all of them for no names. Errors: InvalidValue, with the nearest
// name.
Result<std::vector<const Scenario*>> selectScenarios(const std::vector<std::string>& names);

}  // namespace brokerscope
