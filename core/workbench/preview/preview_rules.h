#pragma once

#include "core/text/exchanges/cell_text.h"

#include <map>

namespace brokerscope {

class PreviewBuilder;

// What an API does beyond the values that its preview lists: an entry of resources/write_rules.json, which describes
// the members. Each may be empty.
// A test fails for a writing API without an entry.
struct WriteRule {
    std::string caveat;
    std::string caveatIfUnchanged;
    std::string irreversible;
    std::string verb;
    std::string noun;
};
const std::map<std::string, WriteRule, std::less<>>& writeRules();  // by API

// Adds the effects of a well-formed request body. Without `areResourcesKnown`, nothing is read.
void previewRequest(PreviewBuilder& out, const NodeRef& body, bool areResourcesKnown);

// Why this API's example must not be sent unedited; empty: it may.
std::string_view exampleHazard(std::string_view api);

}  // namespace brokerscope
