#include "core/proxy/fault_rule.h"

#include <cstdlib>

using namespace brokerscope;

// The text of an accepted rule is one rule with the same action.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
    const SchemaRegistry& registry = SchemaRegistry::embedded();
    for (const FaultRule& rule : parseFaultRules(asText({data, size}), registry).value_or(std::vector<FaultRule>())) {
        const auto again = parseFaultRules('\n' + rule.text, registry);
        if (!again || again->size() != 1 || again->front().action != rule.action) {
            std::abort();
        }
    }
    return 0;
}
